import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { windowsOf } from '../../../src-enclave/ml/training/batching/windows.ts';
import { keyPassages } from '../../../src-enclave/ml/training/head-first/key-passages.ts';
import { planTuning } from '../../../src-enclave/ml/training/linear/tuning-plan.ts';

/** Each window is one token, and its logit for the second class is that token minus 10. */
const frozen = {
  features: { width: 1, classes: 2 },
  read: () => Promise.resolve(),
  headOf: () => Float64Array.of(0, 1, 0, -10),
  vectorsOf: ({ ids }: EncodedText) => Float32Array.from(ids),
};
const letter = (label: number, ...ids: number[]): EncodedText => ({
  ids,
  typeIds: [],
  target: classTarget(label),
  windows: ids.map(() => 1),
});
const readOf = async (text: EncodedText, step = 0): Promise<EncodedText> =>
  expectDefined((await keyPassages(frozen, [text], new Float32Array(), step))[0], 'text');

it('reads the two most influential windows and another, which depends only on the step', async () => {
  const text = letter(1, 3, 14, 5, 4, 12, 6);
  const steps = await Promise.all(Array.from({ length: 30 }, (_, step) => readOf(text, step)));
  expect(new Set(steps.map(({ ids }) => [...ids].join()))).toEqual(
    new Set(['14,12,3', '14,12,4', '14,12,5', '14,12,6']),
  );
  const again = await readOf(text, 7);
  expect(again).toEqual(steps[7]);
  expect(windowsOf(again)[0]).toBe(windowsOf(text)[1]);
});

it('reads all of a text that the head gets wrong', async () => {
  expect((await readOf(letter(1, 3, 4, 5, 6, 7))).ids).toHaveLength(5);
  expect((await readOf(letter(0, 3, 4, 5, 6, 7))).ids).toHaveLength(3);
});

it('leaves a short text as it is', async () => {
  const text = { ids: [1, 2], typeIds: [], target: classTarget(1) };
  expect(await readOf(text)).toBe(text);
});

it.each([
  ['sentences', 1, false, {}],
  ['notes', 4, false, { maxEpochs: 5, readsKeyPassages: true }],
  ['letters', 30, false, { maxEpochs: 2, readsKeyPassages: true }],
  ['letters that the linear stage cannot classify', 30, true, { maxEpochs: 6 }],
] as const)('plans the fine-tuning of %s', (_, windows, isUnsolved, plan) => {
  const counts = { rows: 300, windows: 300 * windows, validationRows: 0, labels: [200, 100] };
  const facts = { counts, isUnsolved, hasLearned: true, isTuned: false, positive: 1, scales: [1], loss: 0.3 };
  const settings = { mode: 'train' } as const;
  expect(planTuning(settings, facts)).toMatchObject({ maxEpochs: undefined, readsKeyPassages: false, ...plan });
  expect(planTuning(settings, { ...facts, hasRandomHead: true }).readsKeyPassages).toBe(false);
});
