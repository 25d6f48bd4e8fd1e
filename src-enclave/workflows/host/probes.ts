// Probes this computer's capabilities in a separate process. A graphics driver may crash that process, and the probe's memory is released
// when it exits.

import { fileURLToPath } from 'node:url';
import { hasNvidiaDriver, isCudaSetUp } from '../../common/base/cuda.ts';
import { ownModule } from '../../common/base/source-program.ts';
import {
  cacheGpu,
  gpuOutcomeSchema,
  knownGpu,
  wantedGpu,
  type GpuOutcome,
  type GpuTest,
} from '../../ml/engine/gpu-probe-result.ts';
import { confinementSchema, type Confinement } from '../../common/ipc/app-records.ts';
import type { GpuProvider } from '../../common/options/gpu-providers.ts';
import type { Fork } from './enclave-process.ts';
import { nodeFork } from './node-fork.ts';
import { driverSettings, scrubbedEnvironment } from './scrubbed-environment.ts';

/** The time limit for a probe, which the user has to wait for once. A real device responds within a few seconds. */
const probeTimeoutMs = 20_000;
/** The limit for the test that decides where a run computes. It is generous, so that a busy computer does not fail it. */
const decidingTimeoutMs = 180_000;
const timedOut = { kind: 'timed-out' } as const;

export type ProbeOptions = { readonly fork?: Fork; readonly modulePath?: string; readonly milliseconds?: number };

/** Runs a probe and returns its result, null if the process exits without one, or `timedOut`. */
async function runProbe(
  args: readonly string[],
  {
    fork = nodeFork,
    modulePath = fileURLToPath(ownModule(import.meta.url, '../../programs/support/probe-process.ts', 'probe')),
    milliseconds = probeTimeoutMs,
  }: ProbeOptions,
  onOutput: (line: string) => void = () => {},
): Promise<unknown> {
  const child = fork({
    modulePath,
    args,
    environment: { ...scrubbedEnvironment(process.env), ...driverSettings(process.env) },
    name: 'Cloister hardware probe',
    onOutput,
  });
  const answer = await new Promise<unknown>((resolve) => {
    const limit = setTimeout(() => resolve(timedOut), milliseconds);
    child.onMessage(resolve);
    child.onExit(() => {
      clearTimeout(limit);
      resolve(null);
    });
  });
  child.kill();
  return answer;
}

/** Tests every provider in a process of its own, so that a driver that crashes or hangs does not hide the others. */
export async function testGpus(
  providers: readonly GpuProvider[],
  storeRoot: string,
  threads: number,
  probe: ProbeOptions = {},
): Promise<readonly GpuTest[]> {
  const outcomeOf = async (provider: GpuProvider): Promise<GpuOutcome> => {
    if (provider === 'cuda' && !isCudaSetUp()) return { kind: hasNvidiaDriver() ? 'not-installed' : 'absent' };
    // ONNX Runtime names a missing library only in its log.
    const missing: string[] = [];
    const answer = await runProbe(['graphics', storeRoot, String(threads), provider], probe, (line) =>
      missing.push(...(/[\w.-]+: cannot open shared object file/.exec(line) ?? [])),
    );
    const outcome = gpuOutcomeSchema.safeParse(answer).data ?? { kind: 'crashed' };
    return outcome.kind === 'failed' ? { ...outcome, error: [outcome.error, ...new Set(missing)].join('; ') } : outcome;
  };
  const tests: GpuTest[] = [];
  for (const provider of providers) tests.push({ provider, outcome: await outcomeOf(provider) });
  return tests;
}

/** Tests the wanted GPU once for each driver (engine/gpu-probe-result.ts). Does nothing if no GPU is visible. */
export async function probeGpu(storeRoot: string, threads: number, probe: ProbeOptions = {}): Promise<void> {
  const wanted = wantedGpu();
  if (wanted === null || (await knownGpu(storeRoot)) !== undefined) return;
  await cacheGpu(
    storeRoot,
    await testGpus([wanted], storeRoot, threads, { milliseconds: decidingTimeoutMs, ...probe }),
  );
}

/** Tests confinement in a separate process. Throws if the process returns no result. */
export async function tryConfinement(): Promise<Confinement> {
  return confinementSchema.parse(await runProbe(['confinement'], {}));
}
