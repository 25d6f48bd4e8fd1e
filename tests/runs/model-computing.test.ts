import { expect, it, onTestFinished } from 'vitest';
import { fasterIntegers } from '../../src-enclave/engine/choose-arithmetic.ts';
import { withChangedTensors } from '../../src-enclave/model/weights/changed-store.ts';
import { computingFor, movedByRounding, suitingArithmetic } from '../../src-enclave/runs/compute/model-computing.ts';
import { openNamedModel } from '../../src-enclave/runs/run-model.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('8 bits are for models that bear to be rounded, and not for one with a few huge numbers in each row', async () => {
  const storeRoot = temporaryFolder();
  const choice = { storeRoot, threads: 1, engine: 'onnx', arithmetic: 'auto' } as const;
  await fasterIntegers(
    storeRoot,
    async () => await Promise.resolve({ int8: { distance: 0.01, ratio: 0.4 }, int16: { distance: 0, ratio: 0.7 } }),
  );
  const builtIn = await openNamedModel(storeRoot, 'minilm-med');
  try {
    expect(await movedByRounding(builtIn, 1)).toBeLessThan(0.15);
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

it('16 bits are neither for a model that is too large for them, nor for one that is held in 4', async () => {
  const place = { storeRoot: temporaryFolder(), threads: 1 };
  await fasterIntegers(place.storeRoot, async () => await Promise.resolve({ int16: { distance: 0, ratio: 0.7 } }));
  const builtIn = await openNamedModel(place.storeRoot, 'minilm-med');
  onTestFinished(() => builtIn.close());
  const withMatrix = async (size: number, format: 'F16' | 'INT4_GROUPS'): Promise<string> => {
    const tensors = new Map([['w', { name: 'w', shape: [size, size], format, region: null }]]);
    return await suitingArithmetic(
      { ...builtIn, parameters: size * size, weights: { ...builtIn.weights, tensors } },
      place,
    );
  };
  expect(await withMatrix(20_000, 'F16')).toBe('int16');
  expect(await withMatrix(30_000, 'F16')).toBe('float32');
  expect(await withMatrix(1000, 'INT4_GROUPS')).toBe('float32');
});
