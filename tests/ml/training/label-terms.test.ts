// A label's word weights must not list one patient's letter.

import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { countTerms, type TermWeights } from '../../../src-enclave/ml/model/heads/word-head.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { fitLinearStage } from '../../../src-enclave/ml/training/linear/fit-linear.ts';
import { LinearSite } from '../../../src-enclave/ml/training/linear/text-site.ts';
import { initialAdapter, linearRows, linearTask, shapes, toyEncoder } from '../../support/linear-rows.ts';
import { fittedWordHead, labelledText } from '../../support/word-models.ts';

const shape = shapes['multi-label'];
const rare = 2;
const others = linearRows(shape, 160).filter(({ target }) => target.kind === 'labels' && !target.labels.includes(rare));

const letter = (text: string, row: number, person = `p${row}`): EncodedText => ({
  ...labelledText(text, 0, 900 + row),
  person,
  target: { kind: 'labels', labels: [rare] },
});

const weightedTerms = ({ terms, weight }: TermWeights, label = rare): number[] =>
  [...terms].filter((_, place) => weight[place * (weight.length / terms.length) + label] !== 0);

async function fitted(letters: readonly EncodedText[]) {
  const site = new LinearSite({ ...shape, train: [...others, ...letters], encoder: toyEncoder });
  const { model, baseline } = await site.run(fitLinearStage(linearTask(shape), initialAdapter(shape), true));
  return [model.words, model.words?.chars, baseline?.words].map((one) => weightedTerms(expectDefined(one, 'words')));
}

it.each([
  ['one person', [letter('knee rash', 0)]],
  ['four people', [0, 1, 2, 3].map((row) => letter('knee rash', row))],
  ['one person with twenty letters', Array.from({ length: 20 }, (_, row) => letter('knee rash', row, 'her'))],
])('gives no word weights to a label of %s', async (_, letters) => {
  expect(await fitted(letters)).toEqual([[], [], []]);
});

it('weighs only the terms that five people with the label share', async () => {
  const own = ['knee', 'knee', 'knee', 'knee', 'throat'];
  const [words, chars] = await fitted(own.map((word, row) => letter(`rash ${word}`, row)));
  expect(words).toEqual([...countTerms('words', ['rash']).keys()]);
  expect(new Set(chars)).toEqual(new Set(countTerms('chars', ['rash']).keys()));
});

it('gives word weights to a label that every person has in one letter and lacks in another', async () => {
  const rows = others.map((_, row) => ({
    ...labelledText(row % 2 ? 'rash' : 'cough', row % 2, row),
    person: `p${row >> 1}`,
  }));
  const head = await fittedWordHead(rows);
  expect([...weightedTerms(head, 0), ...weightedTerms(head, 1)]).not.toEqual([]);
});

it('gives no word weights to a label that one person lacks in twenty letters', async () => {
  const train = others.map((text, row) =>
    row < 20 ? { ...text, person: 'her' } : letter(`knee ${text.source?.join()}`, row),
  );
  const site = new LinearSite({ ...shape, train, encoder: toyEncoder });
  const { baseline } = await site.run(fitLinearStage(linearTask(shape), initialAdapter(shape), true));
  expect(weightedTerms(expectDefined(baseline, 'baseline').words)).toEqual([]);
});

it('gives no word weights to a label that only one person lacks', async () => {
  const rows = others.map(({ source = [] }, row) => labelledText(source.join(), Number(row > 0), row));
  const head = await fittedWordHead(rows);
  expect(head.terms.length).toBeGreaterThan(10);
  expect([weightedTerms(head, 0), weightedTerms(head, 1)]).toEqual([[], []]);
});
