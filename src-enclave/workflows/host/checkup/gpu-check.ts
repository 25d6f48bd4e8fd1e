// Reports which GPU training uses, and recommends another one if it is faster. It reports the cached tests, on which runs rely, and tests
// the other GPUs without storing anything. A GPU is optional, so this check never fails.

import { mkdtemp } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { assertNever } from '../../../common/base/expect.ts';
import { mayConfigureKernel } from '../../../security/confinement/allowed-paths.ts';
import {
  chosenGpu,
  knownGpu,
  gpuCacheFile,
  knownGpuTests,
  type GpuOutcome,
  type GpuTest,
} from '../../../ml/engine/gpu-probe-result.ts';
import { gpuName, gpuProvidersOn, type GpuProvider } from '../../../common/options/gpu-providers.ts';
import { usualThreads } from '../../../common/options/threads.ts';
import { testGpus, type ProbeOptions } from '../probes.ts';
import { caution, fine, makeCheck, type Check, type Finding } from './check.ts';
import { discardFolder } from '../../../common/base/discard-folder.ts';

/** A GPU is recommended if it needs at most this share of the CPU's time. Other work disturbs the timing, so a small gain does not count. */
const maxTimeRatio = 0.7;

const percent = (share: number): string => `${Math.round(100 * share)}%`;

const texts = {
  id: 'gpu',
  title: 'GPU',
  why: 'A GPU is optional. Training uses CUDA, or the GPU that CLOISTER_GPU names, if it computes a test step correctly.',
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
    ...(kind === 'correct' ? [] : ['To use CUDA, please follow "Setting up CUDA" in docs/hardware.md.']),
    ...(mayConfigureKernel()
      ? ['Please run Cloister as an ordinary user: as root, cloister join cannot use CUDA.']
      : []),
  ];
}

function recommendation(tests: readonly GpuTest[], used: GpuProvider | null): readonly string[] {
  const faster = tests.flatMap(({ provider, outcome }) =>
    outcome.kind === 'correct' && outcome.seconds <= maxTimeRatio * outcome.cpuSeconds
      ? [{ provider, ...outcome }]
      : [],
  );
  const fastest = faster.toSorted((a, b) => a.seconds - b.seconds)[0]?.provider;
  if (fastest === undefined || fastest === used) return [];
  return [`To train faster on ${gpuName(fastest)}, please set the environment variable CLOISTER_GPU to ${fastest}.`];
}

function findingOf(tests: readonly GpuTest[], used: GpuProvider | null, retest: readonly string[]): Finding {
  const present = tests.filter(({ outcome }) => outcome.kind !== 'absent');
  if (present.length === 0)
    return fine('Training uses the CPU, because no GPU with a driver for DirectML, Core ML, CUDA or Vulkan was found.');
  const found = [
    `Training uses ${used === null ? 'the CPU' : gpuName(used)}.`,
    ...present.map(({ provider, outcome }) => `${gpuName(provider)} ${describe(outcome)}.`),
    ...retest,
  ].join(' ');
  const fixes = new Set([
    ...recommendation(present, used),
    ...present.filter(({ provider }) => used === null || provider === 'cuda').flatMap(fixesOf),
  ]);
  return fixes.size === 0 ? fine(found) : caution(found, [...fixes].join(' '));
}

export type GpuCheckOptions = ProbeOptions & { readonly storeRoot: string };

export async function checkGpu({ storeRoot, ...probe }: GpuCheckOptions): Promise<Check> {
  return await makeCheck(texts, async () => {
    const known = await knownGpuTests(storeRoot);
    if (known?.length === 0) return findingOf([], null, []);
    const untested = gpuProvidersOn(process.platform).filter((one) => !known?.some(({ provider }) => provider === one));
    const retest = known === undefined ? [] : [`To test again, delete ${gpuCacheFile(storeRoot)}.`];
    const folder = await mkdtemp(join(tmpdir(), 'cloister-gpu-'));
    try {
      const fresh = await testGpus(untested, folder, usualThreads(availableParallelism()), probe);
      const cached = await knownGpu(storeRoot);
      return findingOf([...(known ?? []), ...fresh], cached === undefined ? chosenGpu(fresh) : cached, retest);
    } finally {
      discardFolder(folder);
    }
  });
}
