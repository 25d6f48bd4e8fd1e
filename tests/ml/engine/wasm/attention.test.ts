// Attention in tiles beside the float64 reference, which has the whole matrix of scores.

import { afterAll, expect, it } from 'vitest';
import { ReferenceExecutor } from '../../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { relativeDistance } from '../../../../src-enclave/ml/engine/relative-distance.ts';
import { WasmExecutor } from '../../../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import type { Band } from '../../../../src-enclave/ml/tensor/operation.ts';
import { allKeys, earlierKeys } from '../../../../src-enclave/ml/tensor/operators.ts';
import { masked } from '../../../../src-enclave/ml/tensor/whole-attention.ts';
import { operatorProgram } from '../../../support/programs.ts';
import { noWeights } from '../../../../src-enclave/ml/engine/executor.ts';

const alone = new WasmExecutor(noWeights, { threads: 1 });
const together = new WasmExecutor(noWeights, { threads: 3 });
afterAll(async () => await Promise.all([alone.dispose(), together.dispose()]));

type Case = {
  readonly band: Band;
  readonly queries: number;
  readonly prefix?: number;
  readonly heads?: readonly [all: number, groups: number];
  readonly width?: number;
  /** Of each text, the tokens that are no padding. */
  readonly texts?: readonly (readonly [from: number, to: number])[];
  /** Of the parameters. */
  readonly most?: number;
};

function attentionProgram({
  band,
  queries,
  prefix = 0,
  heads = [1, 1],
  width = 8,
  texts = [[0, queries]],
  most = 2,
}: Case) {
  const [batch, keys] = [texts.length, prefix + queries];
  const isReal = (count: number): readonly boolean[] =>
    texts.flatMap(([from, to]) =>
      Array.from({ length: count }, (_, place) => place + queries - count).map(
        (at) => at < 0 || (at >= from && at < to),
      ),
    );
  const keyShape = [batch, heads[1], keys, width];
  return operatorProgram({
    name: 'attention',
    parameters: { q: [batch, heads[0], queries, width], k: keyShape, v: keyShape },
    range: [-most, most],
    build: (op, t, graph) => {
      const bias = Float32Array.from(isReal(keys), (isSeen) => (isSeen ? 0 : masked));
      const mixed = op.attention(t('q'), t('k'), t('v'), graph.constant('bias', [batch, 1, 1, keys], bias), 0.4, band);
      return op.mul(mixed, graph.constant('real', [batch, 1, queries, 1], Float32Array.from(isReal(queries), Number)));
    },
  });
}

const near: Band = { before: 20, after: 20, isPrefixSeen: true };
const sliding: Band = { before: 32, after: 0, isPrefixSeen: false };

it.each<[string, Case]>([
  [
    'all keys of padded texts',
    {
      band: allKeys,
      queries: 132,
      texts: [
        [0, 70],
        [0, 1],
        [0, 132],
      ],
    },
  ],
  ['earlier keys with grouped heads', { band: earlierKeys, queries: 136, heads: [4, 2], width: 16 }],
  ['earlier keys behind a prefix, in odd sizes', { band: earlierKeys, queries: 131, prefix: 67, width: 22 }],
  ['near keys and a prefix', { band: near, queries: 200, prefix: 4, texts: [[0, 171]] }],
  ['a sliding window that leaves the prefix', { band: sliding, queries: 197, prefix: 9, heads: [2, 1], width: 5 }],
  ['a text with padding in front', { band: earlierKeys, queries: 140, texts: [[75, 138]] }],
  ['so many keys that rows are rounded', { band: earlierKeys, queries: 72, prefix: 184, heads: [2, 1], width: 32 }],
  [
    'so many in odd sizes',
    {
      band: near,
      queries: 67,
      prefix: 190,
      width: 7,
      texts: [
        [0, 67],
        [0, 30],
      ],
    },
  ],
  ['scores that are far apart', { band: allKeys, queries: 132, most: 8 }],
])('matches the reference for %s, with the same bits on any number of threads', async (_, given) => {
  const { program, inputs } = attentionProgram(given);
  const tolerance = given.queries + (given.prefix ?? 0) < 256 ? 2e-5 : 2e-4;
  const wanted = await (await new ReferenceExecutor(noWeights).compile(program)).run(inputs);
  const found = await (await alone.compile(program)).run(inputs);
  const [result = [], wantedResult = []] = [found, wanted].map(({ outputs }) => outputs.get('result'));
  expect(relativeDistance(Float32Array.from(result), Float32Array.from(wantedResult))).toBeLessThan(tolerance);
  expect(relativeDistance(found.gradients, wanted.gradients)).toBeLessThan(tolerance);
  const again = await (await together.compile(program)).run(inputs);
  expect(relativeDistance(again.gradients, found.gradients)).toBe(0);
});
