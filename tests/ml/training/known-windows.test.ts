import { describe, expect, it } from 'vitest';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { keyOf, KnownWindows, overDistinctWindows } from '../../../src-enclave/ml/training/batching/known-windows.ts';
import { addWindowGradients, joined } from '../../../src-enclave/ml/training/batching/window-steps.ts';
import { windowsOf } from '../../../src-enclave/ml/training/batching/windows.ts';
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
    expect(computed).toEqual([[7], [1, 23], [12, 3]]);
  });

  it('gives the batches of one padded length nearly the same size', async () => {
    const windows = Array.from({ length: 100 }, (_, at) => Array.from({ length: 4 + Math.floor(at / 4) }, () => at));
    const sizes: (readonly number[])[] = [];
    await overDistinctWindows([textOf(...windows)], async (batch) => {
      sizes.push([batch.length, batch.flatMap(({ ids }) => Array.from(ids)).length]);
      return batch.map(() => Float32Array.of(0));
    });
    expect(sizes).toEqual(Array.from({ length: 4 }, () => [25, 400]));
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

  it('keeps that bound if short results follow long ones', async () => {
    const known = new Map<string, Float32Array>();
    await overDistinctWindows([textOf([1], [2])], recordingModel(2 ** 22).compute, known);
    await overDistinctWindows([textOf([3])], recordingModel(1).compute, known);
    expect([...known.values()].map(({ length }) => length)).toEqual([2 ** 22, 1]);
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

it('a session remembers the hidden states of windows for each cut, and callers may change their copies', async () => {
  const session = tinySession('bert', meanHead());
  const [text, parameters] = [textOf([5, 6, 7], [8, 9], [5, 6, 7]), someParameters(session.definition)];
  const states = async (cut: number) => await session.hiddenStates([text], 4, cut, parameters);
  const expected = structuredClone(await states(1));
  (await states(1))[0]?.fill(0);
  expect(await states(0)).not.toEqual(expected);
  expect(await states(1)).toEqual(expected);
  const windows = await session.hiddenStates(windowsOf(text), 4, 1, parameters);
  expect([joined(windows)]).toEqual(expected);
});

it('a step differentiates a repeated window once, and gets the gradient of all its places', async () => {
  const texts = [textOf([5, 6], [7]), textOf([5, 6], [8], [5, 6])];
  const step = async (identityOf: (window: EncodedText) => unknown) => {
    const [gradient, differentiated] = [new Float32Array(9), [] as number[]];
    const model = {
      classes: 2,
      identityOf,
      logits: async () => [new Float32Array(4), new Float32Array(6)],
      // Each first id has a parameter of its own, which is the second label's logit.
      gradients: async (batch: readonly EncodedText[], slopes: Float32Array) => {
        const own = new Float32Array(gradient.length);
        for (const [row, { ids }] of batch.entries()) {
          const id = ids[0] ?? 0;
          differentiated.push(id);
          own[id] = (own[id] ?? 0) + (slopes[2 * row + 1] ?? 0);
        }
        return own;
      },
    };
    await addWindowGradients(model, texts, { weight: 1 }, gradient);
    return { gradient: [...gradient], differentiated: differentiated.toSorted((a, b) => a - b) };
  };
  const [once, each] = [await step(keyOf), await step((window) => window)];
  expect([once.differentiated, each.differentiated]).toEqual([
    [5, 7, 8],
    [5, 5, 5, 7, 8],
  ]);
  expect(once.gradient).toEqual(each.gradient.map((value) => expect.closeTo(value, 6)));
  expect(once.gradient[5]).toBeCloseTo(-(1 / 4 + 1 / 3), 6);
});
