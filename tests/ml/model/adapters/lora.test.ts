import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { initialValues } from '../../../../src-enclave/ml/model/adapters/adapter.ts';
import { loraAdapter, selectLoraTargets, type LoraConfig } from '../../../../src-enclave/ml/model/adapters/lora.ts';
import type { LinearSite } from '../../../../src-enclave/ml/model/families/forward.ts';

const site = (path: string, inputSize = 3, outputSize = 2): LinearSite => ({
  path,
  inputSize,
  outputSize,
  hasBias: false,
});
const sites = [0, 1, 10].flatMap((layer) => [
  site(`bert.encoder.layer.${layer}.attention.self.query`),
  site(`bert.encoder.layer.${layer}.attention.output.dense`),
  site(`bert.encoder.layer.${layer}.output.dense`, 4, 3),
]);

const plain: LoraConfig = {
  kind: 'lora',
  rank: 4,
  alpha: 8,
  dropout: 0,
  isRankStabilized: false,
  targets: ['query'],
  rankPattern: {},
  alphaPattern: {},
  layersToTransform: null,
};
const select = (change: Partial<LoraConfig>) =>
  selectLoraTargets({ ...plain, ...change }, sites).map(({ site: { path }, rank, scale }) => ({
    path: path.replace('bert.encoder.layer.', ''),
    rank,
    scale,
  }));

describe('selectLoraTargets', () => {
  it('matches module names, path suffixes and whole paths', () => {
    expect(select({ targets: ['query'] }).map(({ path }) => path)).toEqual([
      '0.attention.self.query',
      '1.attention.self.query',
      '10.attention.self.query',
    ]);
    expect(select({ targets: ['dense'] })).toHaveLength(6);
    expect(select({ targets: ['attention.output.dense'] })).toHaveLength(3);
    expect(select({ targets: ['bert.encoder.layer.1.output.dense'] }).map(({ path }) => path)).toEqual([
      '1.output.dense',
    ]);
    expect(select({ targets: 'all-linear' })).toHaveLength(9);
  });

  it('does not match part of a name', () => {
    expect(() => select({ targets: ['uery'] })).toThrow(expect.objectContaining({ code: 'adapter-invalid' }));
  });

  it('lists the missing and the available targets in a short error message', () => {
    expect(() => select({ targets: ['query', 'c_attn'] })).toThrow(
      /named c_attn\. The available targets are: query, dense\./,
    );
    const many = Array.from({ length: 10_000 }, (_, index) => `${'x'.repeat(500)}${index}`);
    const failed = (() => {
      try {
        return select({ targets: many });
      } catch (error) {
        return error;
      }
    })();
    expect(failed).toMatchObject({ code: 'adapter-invalid' });
    expect(String(failed).length).toBeLessThan(500);
  });

  it('selects only the given layers', () => {
    expect(select({ layersToTransform: [1, 10] }).map(({ path }) => path)).toEqual([
      '1.attention.self.query',
      '10.attention.self.query',
    ]);
    expect(() => select({ layersToTransform: [2] })).toThrow(expect.objectContaining({ code: 'adapter-invalid' }));
  });

  it('gives rank and alpha by the first pattern that fits the end of a path', () => {
    const found = select({
      targets: 'all-linear',
      rankPattern: { 'layer.1.output.dense': 16, 'output.dense': 2 },
      alphaPattern: { 'attention.output.dense': 10, dense: 32 },
    });
    expect(found.slice(3, 6)).toEqual([
      { path: '1.attention.self.query', rank: 4, scale: 2 },
      { path: '1.attention.output.dense', rank: 2, scale: 5 },
      { path: '1.output.dense', rank: 16, scale: 2 },
    ]);
    expect(found.at(-1)).toEqual({ path: '10.output.dense', rank: 2, scale: 16 });
  });

  it('divides by the root of the rank when stabilised', () => {
    expect(select({ isRankStabilized: true, rankPattern: { query: 16 } })[0]?.scale).toBe(2);
  });
});

describe('loraAdapter', () => {
  it('trains exactly A and B of each target under PEFT’s names', () => {
    const { parameters } = loraAdapter({ ...plain, targets: ['bert.encoder.layer.1.output.dense'] }, sites);
    expect(parameters.map(({ name, shape }) => ({ name, shape }))).toEqual([
      { name: 'base_model.model.bert.encoder.layer.1.output.dense.lora_A.weight', shape: [4, 4] },
      { name: 'base_model.model.bert.encoder.layer.1.output.dense.lora_B.weight', shape: [3, 4] },
    ]);
  });

  it('starts as the base model: B is zero, A is not and lies within PEFT’s bound', () => {
    for (const parameter of loraAdapter(plain, sites).parameters) {
      const values = initialValues(parameter, createRandom(1, parameter.name));
      const largest = values.reduce((high, value) => Math.max(high, Math.abs(value)), 0);
      const [least, most] = parameter.name.endsWith('lora_B.weight') ? [0, 0] : [0.1, 1 / Math.sqrt(3)];
      expect(largest).toBeGreaterThanOrEqual(least);
      expect(largest).toBeLessThanOrEqual(most);
    }
  });
});
