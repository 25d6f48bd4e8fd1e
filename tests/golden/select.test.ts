// Which heads and rows SPF trains, and what masked AdamW steps make of them, against NumPy and PyTorch.

import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { selectSparseRows } from '../../src-enclave/ml/model/adapters/sparse.ts';
import { readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { initAdamW, updateAdamW } from '../../src-enclave/ml/training/optimizer/adamw.ts';
import { goldenJson, goldenNames, goldenPath } from '../support/golden.ts';
import { floats, largestDifference, numberOf, record } from '../support/golden-models.ts';

const ratios = ['0.1', '0.25', '0.5'];
const cases = goldenNames('select')
  .filter((name) => name.endsWith('.json'))
  .map((name) => ({ name: name.replace('.json', '') }));

it('there are selections to check', () => {
  expect(cases.length).toBeGreaterThan(0);
});

describe.each(cases)('$name', ({ name }) => {
  const facts = record(goldenJson('select', `${name}.json`));
  const file = readSafetensorsFile(goldenPath('select', `${name}.safetensors`));
  const [hidden, heads, headDim] = [numberOf(facts['hidden']), numberOf(facts['heads']), numberOf(facts['head_dim'])];
  const fused = floats(file, 'qkv');
  /** First row of a head in the fused matrix; `part` is 0 for Q, 1 for K, 2 for V. */
  const fusedRow = (part: number, head: number): number =>
    facts['layout'] === 'block' ? (part * heads + head) * headDim : (head * 3 + part) * headDim;
  const modules = ['self_attn.q_proj', 'self_attn.k_proj', 'self_attn.v_proj', 'mlp.ffn.lin1'];
  const weights = new Map(
    modules.map((module, part) => {
      const own = new Float32Array(heads * headDim * hidden);
      for (let head = 0; head < heads; head++) {
        const start = fusedRow(part, head) * hidden;
        own.set(part < 3 ? fused.subarray(start, start + headDim * hidden) : [], head * headDim * hidden);
      }
      return [`model.layers.0.${module}.weight`, part < 3 ? own : floats(file, 'ffn')];
    }),
  );
  const read = (weight: string): Float32Array => expectDefined(weights.get(weight), weight);
  const sites = modules.map((module) => {
    const path = `model.layers.0.${module}`;
    return { path, inputSize: hidden, outputSize: read(`${path}.weight`).length / hidden, hasBias: false };
  });

  it.each(ratios)('selects the same heads and rows at a ratio of %s', (ratio) => {
    const expected = record(record(record(facts['selections'])[ratio])['indices']);
    const selected = selectSparseRows({ ratio: Number(ratio), ranking: 'separate' }, sites, headDim, read);
    const rows = modules.map((module) => expectDefined(selected.get(`model.layers.0.${module}`), module));
    const headsOf = (chosen: readonly number[]) =>
      chosen.filter((row) => row % headDim === 0).map((row) => row / headDim);
    const [q = [], k = [], v = [], ffn = []] = rows;
    expect({ q: headsOf(q), k: headsOf(k), v: headsOf(v), ffn }).toEqual(expected);
    expect(q).toHaveLength(headsOf(q).length * headDim);
  });

  it.each(ratios)('takes the same AdamW steps on them, at a ratio of %s', (ratio) => {
    const { lr, weight_decay: decay, steps } = record(facts['optimizer']);
    const selection = record(record(facts['selections'])[ratio]);
    for (const [matrix, chosen] of [
      ['qkv', selection['qkv_rows']],
      ['ffn', record(selection['indices'])['ffn']],
    ] as const) {
      const weight = floats(file, matrix).slice();
      const state = initAdamW(weight.length);
      const segments = z
        .array(z.int())
        .parse(chosen)
        .map((row) => ({
          start: row * hidden,
          end: (row + 1) * hidden,
          learningRate: numberOf(lr),
        }));
      for (let step = 0; step < numberOf(steps); step++)
        updateAdamW(state, weight, floats(file, `grad_${matrix}.${step}`), {
          segments,
          weightDecay: numberOf(decay),
        });
      expect(largestDifference(weight, floats(file, `rowmask.r${ratio}.${matrix}`))).toBeLessThan(1e-6);
    }
  });
});
