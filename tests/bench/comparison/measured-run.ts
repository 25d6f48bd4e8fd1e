// Runs one command of the comparison, or resumes it, and measures its CPU time.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { runEventSchema, type RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';

export type MeasuredRun = {
  readonly events: readonly RunEvent[];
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

export async function measuredRun([command = '', ...flags]: readonly string[], folder: string): Promise<MeasuredRun> {
  const eventsFile = join(folder, 'metrics.jsonl');
  const isResumed = existsSync(eventsFile);
  if (!isResumed) rmSync(folder, { recursive: true, force: true });
  const main = join(import.meta.dirname, '../../../src-enclave/programs/cli/main.ts');
  const args = [main, command, ...(isResumed ? ['--resume'] : flags), '--out', folder, '--json'];
  const before = cpuSeconds(process.pid);
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  let [atTest, lastLine] = [Number.NaN, ''];
  for await (lastLine of createInterface({ input: child.stdout })) {
    const event = runEventSchema.safeParse(JSON.parse(lastLine)).data;
    if (event?.kind === 'evaluation' && event.setting === 'federated') atTest = cpuSeconds(child.pid);
  }
  await closed;
  if (child.exitCode !== 0)
    throw new Error(`The run in ${folder} did not finish. Repeat the command to resume it.\n${lastLine}`);
  const total = cpuSeconds(process.pid) - before;
  const lines = readFileSync(eventsFile, 'utf8').trimEnd().split('\n');
  const events = lines.map((line) => runEventSchema.parse(JSON.parse(line)));
  const local = events.some((event) => event.kind === 'result' && event.localOnly) ? total - atTest : 0;
  return { events, cpu: isResumed || Number.isNaN(total - local) ? null : { main: total - local, local } };
}
