// Finds out what computes fast on this computer, in a process of its own: a graphics driver may take that down, and what a probe
// took of memory ends with it.

import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { ownModule } from '../base/source-program.ts';
import { gpuProviderSchema, keepGpu, knownGpu } from '../engine/gpu-probe-result.ts';
import { confinementSchema, type Confinement } from '../protocol/contracts/app-records.ts';
import type { Fork } from './enclave-process.ts';
import { nodeFork } from './node-fork.ts';
import { driverSettings, scrubbedEnvironment } from './scrubbed-environment.ts';

/** People wait for it, once. A real device answers in a few seconds. */
const longestMs = 20_000;
const answerSchema = z.object({ graphics: gpuProviderSchema.nullable() });

type ProbeOptions = { readonly fork?: Fork; readonly modulePath?: string; readonly milliseconds?: number };

/** Null where the process ends without one, or takes too long. */
async function answerOf(
  args: readonly string[],
  {
    fork = nodeFork,
    modulePath = fileURLToPath(ownModule(import.meta.url, '../client/probe-process.ts', 'probe')),
    milliseconds = longestMs,
  }: ProbeOptions,
): Promise<unknown> {
  const child = fork({
    modulePath,
    args,
    environment: { ...scrubbedEnvironment(process.env), ...driverSettings(process.env) },
    name: 'Cloister trial',
    onOutput: () => {},
  });
  const answer = await new Promise<unknown>((resolve) => {
    const limit = setTimeout(() => resolve(null), milliseconds);
    child.onMessage(resolve);
    child.onExit(() => {
      clearTimeout(limit);
      resolve(null);
    });
  });
  child.kill();
  return answer;
}

/** Once for each driver (engine/gpu-probe-result.ts); no answer is a no. Does nothing where there is no such device. */
export async function probeGpu(storeRoot: string, threads: number, probe: ProbeOptions = {}): Promise<void> {
  if ((await knownGpu(storeRoot)) !== undefined) return;
  const answer = await answerOf(['graphics', storeRoot, String(threads)], probe);
  await keepGpu(storeRoot, answerSchema.safeParse(answer).data?.graphics ?? null);
}

/** @throws where the process gives no answer. */
export async function tryConfinement(): Promise<Confinement> {
  return confinementSchema.parse(await answerOf(['confinement'], {}));
}

/** The process keeps its answer in the store; where it has none, whoever needs one finds it out. */
export async function tryIntegersApart(storeRoot: string, probe: ProbeOptions = {}): Promise<void> {
  await answerOf(['integers', storeRoot], probe);
}
