// Counting words as scikit-learn does, the folds that it is tried in, and when it is blended with a model.

import { expect, it } from 'vitest';
import { createRandom } from '../../src-enclave/base/random.ts';
import { wordsOf } from '../../src-enclave/model/heads/word-head.ts';
import { softmax } from '../../src-enclave/tasks/single-label/decision.ts';
import { foldsOf } from '../../src-enclave/training/evaluation/folds.ts';
import { fitBlend } from '../../src-enclave/training/head-first/blend.ts';
import { fitWordModel } from '../../src-enclave/training/linear/word-model.ts';
import { classTarget, classOf } from '../../src-enclave/model/objectives/objective.ts';
import { logPrior } from '../../src-enclave/training/linear/label-prior.ts';

const notes = [
  ['dry cough and fever', 0],
  ['fever and dry cough, cough at night', 0],
  ['no fever, dry cough', 0],
  ['cough and chest pain', 0],
  ['knee pain at night', 1],
  ['swollen knee and knee pain', 1],
  ['chest pain and no cough', 2],
  ['chest pain at rest, no fever', 2],
] as const;
const counted = notes.map(([text, label]) => ({ words: wordsOf(text), target: classTarget(label) }));

it('gives the probabilities of scikit-learn', async () => {
  // TfidfVectorizer(ngram_range=(1, 2), sublinear_tf=True, min_df=2), LogisticRegression(C=10, class_weight='balanced')
  const expected = [0.248, 0.245, 0.506];
  const model = await fitWordModel(counted, 3);
  expect(model.head.terms).toHaveLength(17);
  for (const [label, share] of softmax(model.logits({ words: wordsOf('Fever and chest pain at night') })).entries())
    expect(share).toBeCloseTo(expected[label] ?? 0, 1.7);
});

it('keeps no word that the texts of one person alone have', async () => {
  const texts = ['Mrs Quill coughs', 'Mrs Quill sleeps', 'he coughs'].map((text, row) => ({
    words: wordsOf(text),
    target: classTarget(row % 2),
    person: row < 2 ? 'quill' : 'other',
  }));
  expect([...(await fitWordModel(texts, 2)).head.terms]).toEqual([...wordsOf('coughs')].map((word) => word % 2 ** 24));
});

it('deals a rare label evenly into folds, and a person into one', () => {
  const texts = Array.from({ length: 100 }, (_, row) => ({
    target: classTarget(row % 10 === 0 ? 1 : 0),
    person: `p${row >> 1}`,
  }));
  const folds = foldsOf(texts, 5, 3);
  const cases = [0, 1, 2, 3, 4].map((fold) => texts.filter((text, row) => classOf(text) === 1 && folds[row] === fold));
  expect(cases.map(({ length }) => length)).toEqual([2, 2, 2, 2, 2]);
  expect(folds.every((fold, row) => fold === folds[row ^ 1])).toBe(true);
});

it.each([
  ['know more than the model', 0.5, 2, true],
  ['know nothing', 2, 0, false],
])('counts words where they %s, or not', async (_, ofModel, ofWords, isCounted) => {
  const random = createRandom(1, 'blend');
  const rows = Array.from({ length: 300 }, (__, row) => {
    const logits = (gap: number): number[] => [0, gap * ((row % 2) - 0.5) + random.normal()];
    return { target: classTarget(row % 2), model: logits(ofModel), words: logits(ofWords) };
  });
  const { best } = await fitBlend(rows, logPrior([150, 150]));
  expect(best.words > 1).toBe(isCounted);
  expect(best.words === 0).toBe(!isCounted);
});
