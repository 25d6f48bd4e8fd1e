// Reports which GPU training uses, and why each of the others is not used. It reports the cached tests, on which runs rely. Without them
// it tests the GPUs itself and stores nothing. A GPU is optional, so this check never fails.

import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { assertNever } from '../../../common/base/expect.ts';
import { mayConfigureKernel } from '../../../security/confinement/allowed-paths.ts';
import {
  fastestGpu,
  gpuCacheFile,
  knownGpuTests,
  maxTimeRatio,
  type GpuOutcome,
  type GpuTest,
} from '../../../ml/engine/gpu-probe-result.ts';
import { gpuName } from '../../../common/options/gpu-providers.ts';
import { usualThreads } from '../../../common/options/threads.ts';
import { testGpus, type ProbeOptions } from '../probes.ts';
import { caution, fine, makeCheck, type Check, type Finding } from './check.ts';

const percent = (share: number): string => `${Math.round(100 * share)}%`;

const texts = {
  id: 'gpu',
  title: 'GPU',
  why: `A GPU is optional. Training uses one if it computes a test step correctly in at most ${percent(maxTimeRatio)} of the CPU's time.`,
} as const;

function describe(outcome: GpuOutcome): string {
  switch (outcome.kind) {
    case 'correct':
      return `is correct and takes ${percent(outcome.seconds / outcome.cpuSeconds)} of the CPU's time`;
    case 'absent':
      return 'has no device';
    case 'not-installed':
      return "is not part of this installation, although NVIDIA's driver is loaded";
    case 'failed':
      return `failed (${outcome.error})`;
    case 'wrong':
      return 'computed wrong results';
    case 'crashed':
      return 'crashed';
    case 'timed-out':
      return 'did not finish the test within the time limit';
    default:
      return assertNever(outcome);
  }
}

function fixesOf({ provider, outcome: { kind } }: GpuTest): readonly string[] {
  if (kind === 'absent') return [];
  if (provider !== 'cuda') return kind === 'correct' ? [] : ['To use this GPU, please update its driver.'];
  return [
    ...(kind === 'correct' ? [] : ['To use CUDA, please follow "Setting up CUDA" in docs/reference/engines.md.']),
    ...(mayConfigureKernel()
      ? ['Please run Cloister as an ordinary user: as root, cloister join cannot use CUDA.']
      : []),
  ];
}

function findingOf(tests: readonly GpuTest[], retest: readonly string[]): Finding {
  const present = tests.filter(({ outcome }) => outcome.kind !== 'absent');
  if (present.length === 0)
    return fine('Training uses the CPU, because no GPU with a driver for DirectML, Core ML, CUDA or Vulkan was found.');
  const used = fastestGpu(present);
  const found = [
    `Training uses ${used === null ? 'the CPU' : gpuName(used)}.`,
    ...present.map(({ provider, outcome }) => `${gpuName(provider)} ${describe(outcome)}.`),
    ...retest,
  ].join(' ');
  const fixes = new Set(present.filter(({ provider }) => used === null || provider === 'cuda').flatMap(fixesOf));
  return fixes.size === 0 ? fine(found) : caution(found, [...fixes].join(' '));
}

export type GpuCheckOptions = ProbeOptions & { readonly storeRoot: string };

export async function checkGpu({ storeRoot, ...probe }: GpuCheckOptions): Promise<Check> {
  return await makeCheck(texts, async () => {
    const known = await knownGpuTests(storeRoot);
    if (known !== undefined) return findingOf(known, [`To test again, delete ${gpuCacheFile(storeRoot)}.`]);
    const folder = await mkdtemp(join(tmpdir(), 'cloister-gpu-'));
    try {
      return findingOf(await testGpus(folder, usualThreads(availableParallelism()), probe), []);
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  });
}
