import { expect, it, onTestFinished, vi } from 'vitest';
import { withChangedTensors } from '../../../src-enclave/ml/model/weights/changed-store.ts';
import { weightBytes } from '../../../src-enclave/ml/model/weights/weight-bytes.ts';
import type { WeightFormat } from '../../../src-enclave/ml/model/weights/weight-store.ts';
import type { Integers } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import {
  computingFor,
  quantisationError,
  chooseArithmetic,
  chooseInferenceArithmetic,
  trainingComputing,
} from '../../../src-enclave/workflows/runs/compute/model-computing.ts';
import { openNamedModel } from '../../../src-enclave/workflows/runs/run-model.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { openGolden } from '../../support/golden-models.ts';
import { serverArithmetics } from '../../../src-enclave/workflows/runs/compute/server-engine.ts';

it('chooses int8 for a model that tolerates quantisation, but not for one with outlier activations', async () => {
  const storeRoot = temporaryFolder();
  const choice = { storeRoot, threads: 1, engine: 'onnx', arithmetic: 'auto' } as const;
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'avx2,vnni');
  const builtIn = await openNamedModel(storeRoot, 'minilm-med');
  try {
    expect(await quantisationError(builtIn, 1)).toBeLessThan(0.15);
    expect((await computingFor(builtIn, choice)).arithmetic).toBe('int8');

    const name = 'bert.encoder.layer.2.output.LayerNorm.bias';
    const values = builtIn.weights.read(name);
    values[0] = 100;
    const shape = [values.length];
    const weights = withChangedTensors(builtIn.weights, new Map([[name, { shape, values }]]));
    const withHugeNumbers = { ...builtIn, weights, path: '/elsewhere' };
    expect((await computingFor(withHugeNumbers, choice)).arithmetic).toBe('float32');
    expect((await computingFor(withHugeNumbers, { ...choice, arithmetic: 'int8' })).arithmetic).toBe('int8');
    expect((await computingFor(withHugeNumbers, { ...choice, engine: 'auto' })).arithmetic).toBe('int16');
  } finally {
    builtIn.close();
  }
});

it('allows int16 for a model of any size, and prefers it for group-quantised weights', async () => {
  const place = { storeRoot: temporaryFolder(), threads: 1 };
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'avx2,vnni');
  const builtIn = await openNamedModel(place.storeRoot, 'minilm-med');
  onTestFinished(() => builtIn.close());
  const withMatrix = (size: number, format: WeightFormat) => {
    const tensors = new Map([['w', { name: 'w', shape: [size, size], format, region: null }]]);
    return { ...builtIn, weights: { ...builtIn.weights, tensors } };
  };
  expect(await chooseArithmetic(withMatrix(1000, 'F16'), place)).toBe('int8');
  expect(await chooseArithmetic(withMatrix(1000, 'INT4_GROUPS'), place)).toBe('int16');
  expect(await chooseArithmetic({ ...withMatrix(3e6, 'F16'), path: '/elsewhere' }, place)).toBe('int16');
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'avx2');
  for (const format of ['F16', 'Q4_K'] as const)
    expect(await chooseArithmetic(withMatrix(1024, format), place)).toBe('int16');
  expect(await chooseArithmetic(withMatrix(1024, 'Q4_K'), place, ['int8'])).toBe('float32');
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'none');
  for (const format of ['BF16', 'Q8_0'] as const)
    expect(await chooseArithmetic(withMatrix(1024, format), place)).toBe('float32');
  // This matrix takes 15.4 GB in float32, like MedGemma-4b.
  const large = (format: WeightFormat, memory: number, among: readonly Integers[] = ['int16', 'int8']) =>
    chooseArithmetic(withMatrix(62_000, format), place, among, memory);
  expect(await large('BF16', 15 * 2 ** 30)).toBe('int16');
  expect(await large('BF16', 32e9)).toBe('float32');
  expect(await large('BF16', 15 * 2 ** 30, ['int8'])).toBe('float32');
  expect(await large('INT8_ROWS', 5e9)).toBe('float32');
  const bytes = (format: WeightFormat): number[] =>
    (['int16', 'float32'] as const).map((way) => weightBytes(withMatrix(1024, format).weights, way) / 1024 ** 2);
  expect((['BF16', 'Q4_0', 'Q4_K', 'Q6_K'] as const).map(bytes)).toEqual([
    [2, 4],
    [0.625, 0.625],
    [0.625, 4],
    [1.25, 4],
  ]);
});

it('uses int8 only for the gradients of a new run, and lets a resumed run keep its arithmetics', async () => {
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'avx2,vnni');
  const choice = { storeRoot: temporaryFolder(), engine: 'auto', arithmetic: 'auto' } as const;
  const model = await openNamedModel(choice.storeRoot, 'minilm-med');
  onTestFinished(() => model.close());
  expect(await trainingComputing(model, choice)).toEqual({
    engine: 'onnx',
    arithmetic: 'int8',
    inferenceArithmetic: 'int16',
  });
  // The first plan is that of a run whose GPU is gone, and the second that of an int8 run of 0.3.0.
  for (const plan of [{}, { arithmetic: 'int8' }, { arithmetic: 'int8', inferenceArithmetic: 'float32' }] as const)
    expect(await trainingComputing(model, choice, plan)).toEqual({ engine: 'onnx', arithmetic: 'float32', ...plan });
  const littleMemory = 1e8;
  expect(await chooseArithmetic(model, choice, undefined, littleMemory)).toBe('int16');
  expect(await chooseInferenceArithmetic(model, choice, littleMemory)).toBeUndefined();
});

it('trains a wide model in int8 only with AMX, also on the server of a split study', async () => {
  const choice = { storeRoot: temporaryFolder(), engine: 'auto', arithmetic: 'auto' } as const;
  const narrow = openGolden('llama_tied');
  onTestFinished(() => narrow.close());
  const wide = { ...narrow, parameters: 2e8, config: { ...narrow.config, hiddenSize: 2048 } };
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'avx2,vnni');
  expect(await chooseArithmetic(wide, choice)).toBe('int16');
  vi.stubEnv('CLOISTER_CPU_FEATURES', 'avx2,vnni,amx');
  expect(await chooseArithmetic(narrow, choice)).toBe('int16');
  expect(await trainingComputing(wide, choice)).toMatchObject({ arithmetic: 'int8', inferenceArithmetic: 'int16' });
  expect(await serverArithmetics(wide, choice.storeRoot)).toMatchObject({ arithmetic: 'int8' });
});
