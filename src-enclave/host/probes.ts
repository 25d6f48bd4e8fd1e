// Probes this computer's capabilities in a separate process. A graphics driver may crash that process, and the probe's memory is released
// when it exits.

import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { ownModule } from '../base/source-program.ts';
import { gpuProviderSchema, cacheGpu, knownGpu } from '../engine/gpu-probe-result.ts';
import { confinementSchema, type Confinement } from '../protocol/contracts/app-records.ts';
import type { Fork } from './enclave-process.ts';
import { nodeFork } from './node-fork.ts';
import { driverSettings, scrubbedEnvironment } from './scrubbed-environment.ts';

/** The time limit for a probe, which the user has to wait for once. A real device responds within a few seconds. */
const probeTimeoutMs = 20_000;
const answerSchema = z.object({ graphics: gpuProviderSchema.nullable() });

type ProbeOptions = { readonly fork?: Fork; readonly modulePath?: string; readonly milliseconds?: number };

/** Runs a probe and returns its result, or null if the process exits without one or times out. */
async function runProbe(
  args: readonly string[],
  {
    fork = nodeFork,
    modulePath = fileURLToPath(ownModule(import.meta.url, '../client/probe-process.ts', 'probe')),
    milliseconds = probeTimeoutMs,
  }: ProbeOptions,
): Promise<unknown> {
  const child = fork({
    modulePath,
    args,
    environment: { ...scrubbedEnvironment(process.env), ...driverSettings(process.env) },
    name: 'Cloister hardware probe',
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

/**
 * Probes the GPU once for each driver (engine/gpu-probe-result.ts). No result counts as no usable GPU. Does nothing if there is no such
 * device.
 */
export async function probeGpu(storeRoot: string, threads: number, probe: ProbeOptions = {}): Promise<void> {
  if ((await knownGpu(storeRoot)) !== undefined) return;
  const answer = await runProbe(['graphics', storeRoot, String(threads)], probe);
  await cacheGpu(storeRoot, answerSchema.safeParse(answer).data?.graphics ?? null);
}

/** Tests confinement in a separate process. Throws if the process returns no result. */
export async function tryConfinement(): Promise<Confinement> {
  return confinementSchema.parse(await runProbe(['confinement'], {}));
}

/**
 * Measures in a separate process whether integer arithmetic is faster, and saves the result in the model store. If that fails, the code
 * that needs the result measures it itself.
 */
export async function tryIntegersApart(storeRoot: string, probe: ProbeOptions = {}): Promise<void> {
  await runProbe(['integers', storeRoot], probe);
}
