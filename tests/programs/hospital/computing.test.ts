// What a hospital computes a study with.

import { expect, it, onTestFinished, vi } from 'vitest';
import { computingIn } from '../../../src-enclave/programs/hospital/open-study-resources.ts';
import { cacheGpu } from '../../../src-enclave/ml/engine/gpu-probe-result.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

type Folder = Parameters<typeof computingIn>[0];

function newFolder(): Folder {
  let kept: ReturnType<Folder['arithmetic']> | undefined;
  return { arithmetic: async (choose) => await (kept ??= choose()) };
}

it('a new study uses the detected GPU, and a study in progress keeps its engine and arithmetic', async () => {
  vi.stubEnv('CLOISTER_GPU', 'webgpu');
  vi.stubEnv('VK_DRIVER_FILES', '/drivers/one');
  onTestFinished(() => void vi.unstubAllEnvs());
  const job = { storeRoot: temporaryFolder(), weights: 'stored', threads: 1 } as const;
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'avx2');
  const [begun, later, model] = [newFolder(), newFolder(), 'minilm-med'];
  expect(await computingIn(begun, job, model)).toEqual({ arithmetic: 'int16' });
  await cacheGpu(job.storeRoot, [{ provider: 'webgpu', outcome: { kind: 'correct', seconds: 1, cpuSeconds: 2 } }]);
  expect(await computingIn(begun, job, model)).toEqual({ arithmetic: 'int16' });
  expect(await computingIn(later, job, model)).toEqual({ arithmetic: 'float32', engine: 'webgpu' });
  // An engine that is named holds, and only the CPU's has integers.
  expect(await computingIn(later, { ...job, engine: 'onnx' }, model)).toEqual({ arithmetic: 'float32' });
  expect(await computingIn(begun, { ...job, engine: 'cuda' }, model)).toEqual({ arithmetic: 'float32' });
  expect(await computingIn(newFolder(), { ...job, engine: 'onnx' }, model)).toEqual({ arithmetic: 'int16' });
});
