// Runs one command of the comparison, or resumes it, and measures its CPU time.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { ComparedMethod } from '../../../src-enclave/common/options/compared-methods.ts';
import { runEventSchema } from '../../../src-enclave/common/schemas/results/run-events.ts';

export type MeasuredRun = {
  readonly folder: string;
  /** The CPU seconds until the main model was tested, and those of the local-only models after it. Null if unknown. */
  readonly cpu: { readonly main: number; readonly local: number } | null;
};

/**
 * Returns the CPU seconds of a process and of its children that have ended, or NaN outside Linux. These are fields 14 to 17 of
 * proc_pid_stat(5), in ticks of 10 ms.
 */
function cpuSeconds(pid: number | undefined): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const ticks = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .slice(11, 15);
    return ticks.reduce((sum, field) => sum + Number(field), 0) / 100;
  } catch {
    return Number.NaN;
  }
}

/** Runs a command that trains at most one federation, and returns its last line. The CPU time is known if it trained from the start. */
async function runCommand(args: readonly string[], folder: string) {
  const main = join(import.meta.dirname, '../../../src-enclave/programs/cli/main.ts');
  const before = cpuSeconds(process.pid);
  const child = spawn(process.execPath, [main, ...args, '--out', folder, '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  let [atTest, lastLine, isWhole, hasLocal] = [Number.NaN, '', false, false];
  for await (lastLine of createInterface({ input: child.stdout })) {
    const event = runEventSchema.safeParse(JSON.parse(lastLine)).data;
    if (event?.kind === 'started') isWhole = !event.resumed;
    if (event?.kind !== 'evaluation') continue;
    if (event.setting === 'federated') atTest = cpuSeconds(child.pid);
    hasLocal ||= event.setting === 'localOnly';
  }
  await closed;
  if (child.exitCode !== 0)
    throw new Error(`The run in ${folder} did not finish. Repeat the command to resume it.\n${lastLine}`);
  const total = cpuSeconds(process.pid) - before;
  const local = hasLocal ? total - atTest : 0;
  return { lastLine, cpu: isWhole && !Number.isNaN(total - local) ? { main: total - local, local } : null };
}

/** Runs `train` or `simulate`. */
export async function measuredRun([command = '', ...flags]: readonly string[], folder: string): Promise<MeasuredRun> {
  const isResumed = existsSync(join(folder, 'metrics.jsonl'));
  if (!isResumed) rmSync(folder, { recursive: true, force: true });
  const { cpu } = await runCommand([command, ...(isResumed ? ['--resume'] : flags)], folder);
  return { folder, cpu };
}

const comparedSchema = z.object({
  methods: z.array(z.object({ method: z.string(), out: z.string() })),
  missing: z.array(z.object({ reason: z.string() })),
});

/** Runs `cloister compare`, and returns the run of the last of `methods`. The others must have finished in this folder. */
export async function measuredMethod(
  methods: readonly ComparedMethod[],
  flags: readonly string[],
  folder: string,
): Promise<MeasuredRun> {
  const resume = existsSync(join(folder, 'comparison.json')) ? ['--resume'] : [];
  const { lastLine, cpu } = await runCommand(['compare', ...flags, '--methods', methods.join(), ...resume], folder);
  const compared = comparedSchema.parse(JSON.parse(lastLine));
  const [refused] = compared.missing;
  if (refused !== undefined) throw new Error(refused.reason);
  const run = compared.methods.find(({ method }) => method === methods.at(-1));
  return { folder: expectDefined(run, 'run of the method').out, cpu };
}
