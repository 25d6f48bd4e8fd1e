import { describe, expect, it } from 'vitest';
import { openCheckpoint, withInt8Weights } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { goldenPath } from '../../../support/golden.ts';
import { embeddedModels } from '../../../../src-enclave/ml/model/built-in.ts';

describe('a model with int8 weights', () => {
  const stored = openCheckpoint(goldenPath('models', 'bert'));
  const { weights, weightFormat } = withInt8Weights(stored);
  const names = [...stored.weights.tensors.values()];

  it('has its matrices rounded by output channel', () => {
    expect(weightFormat).toBe('int8 rows');
    for (const { name, shape } of names.filter((tensor) => tensor.shape.length === 2)) {
      const [exact, read] = [stored.weights.read(name), weights.read(name, true)];
      const { scales } = weights.int8Rows(name) ?? { scales: new Float32Array() };
      const columns = shape[1] ?? 0;
      const isNear = read.every(
        (value, i) => Math.abs(value - (exact[i] ?? 0)) <= 0.501 * (scales[Math.floor(i / columns)] ?? 0),
      );
      expect(isNear, name).toBe(true);
      expect(weights.tensors.get(name)).toMatchObject({ format: 'INT8_ROWS', region: null });
    }
  });

  it('has everything else as stored', () => {
    for (const { name } of names.filter((tensor) => tensor.shape.length !== 2)) {
      expect(weights.int8Rows(name)).toBeNull();
      expect(weights.read(name)).toEqual(stored.weights.read(name));
    }
  });

  it('keeps the stored weights if they are already int8 rows', () => {
    const embedded = openCheckpoint(embeddedModels()['minilm-med']);
    const name = 'bert.encoder.layer.0.output.dense.weight';
    const same = withInt8Weights(embedded).weights;
    expect(same.int8Rows(name)).toEqual(embedded.weights.int8Rows(name));
    expect(same.read(name)).toEqual(embedded.weights.read(name));
    embedded.close();
  });
});
