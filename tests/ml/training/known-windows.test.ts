import { describe, expect, it } from 'vitest';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { KnownWindows, overDistinctWindows } from '../../../src-enclave/ml/training/batching/known-windows.ts';
import { meanHead, someParameters, tinySession } from './tiny-models.ts';

function textOf(...windows: readonly (readonly number[])[]): EncodedText {
  const ids = windows.flat();
  return { ids, typeIds: ids.map(() => 0), target: classTarget(1), windows: windows.map(({ length }) => length) };
}

/** A model whose result starts with a window's first id, and which records the windows that it computes. */
function recordingModel(width = 1) {
  const computed: number[][] = [];
  const compute = async (batch: readonly EncodedText[]) =>
    batch.map(({ ids }) => {
      computed.push(Array.from(ids));
      return new Float32Array(width).fill(ids[0] ?? 0, 0, 1);
    });
  return { computed, compute };
}

describe('overDistinctWindows', () => {
  it('computes a repeated window once, and returns it in each of its places', async () => {
    const { computed, compute } = recordingModel();
    const results = await overDistinctWindows([textOf([1, 23], [12, 3], [1, 23]), textOf([12, 3], [7])], compute);
    expect(results).toEqual([Float32Array.of(1, 12, 1), Float32Array.of(12, 7)]);
    expect(computed).toEqual([[1, 23], [12, 3], [7]]);
  });

  it('tells windows apart that differ only in where the second text of a pair starts', async () => {
    const { computed, compute } = recordingModel();
    await overDistinctWindows([textOf([4, 5]), { ...textOf([4, 5]), typeIds: [0, 1] }], compute);
    expect(computed).toHaveLength(2);
  });

  it('remembers results until a parameter changes, also in place', async () => {
    const { computed, compute } = recordingModel();
    const [known, parameters] = [new KnownWindows(), Float32Array.of(1, 2)];
    await overDistinctWindows([textOf([4], [5])], compute, known.at(parameters));
    await overDistinctWindows([textOf([5], [6])], compute, known.at(parameters.slice()));
    parameters[1] = 3;
    await overDistinctWindows([textOf([5])], compute, known.at(parameters));
    expect(computed).toEqual([[4], [5], [6], [5]]);
  });

  it('keeps a bounded number of values, those used last, and no tokens', async () => {
    const { computed, compute } = recordingModel(2 ** 22);
    const known = new Map<string, Float32Array>();
    for (const id of [10_001, 10_002, 10_001, 10_003, 10_001, 10_002])
      await overDistinctWindows([textOf([id])], compute, known);
    expect(computed.flat()).toEqual([10_001, 10_002, 10_003, 10_002]);
    expect(known.size).toBe(2);
    expect([...known.keys()].join()).not.toContain('1000');
  });
});

it('a session gives the same bits for remembered and computed windows, and follows its parameters', async () => {
  const session = tinySession('bert', meanHead());
  const [first, second] = [textOf([5, 6, 7], [8, 9]), textOf([8, 9], [10, 11, 12], [5, 6, 7])];
  const parameters = someParameters(session.definition);
  const logits = async () => (await session.predict([second], 4, parameters)).logits;
  await session.predict([first], 4, parameters);
  const remembered = await logits();
  session.forgetResults();
  expect(await logits()).toEqual(remembered);
  parameters.set(someParameters(session.definition, 2));
  expect(await logits()).not.toEqual(remembered);
});
