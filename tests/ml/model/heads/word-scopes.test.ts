import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { wordLogits } from '../../../../src-enclave/ml/model/heads/word-head.ts';
import { splitWords, wordsByScope } from '../../../../src-enclave/ml/model/heads/word-scopes.ts';
import { scopedSentences } from '../../../support/scoped-sentences.ts';
import { fittedWordHead, labelledText } from '../../../support/word-models.ts';

it.each(scopedSentences.flatMap((texts, scope) => texts.map((text) => [text, scope] as const)))(
  'puts the finding of %j into scope %i',
  (text, scope) => {
    expect(wordsByScope(text).findIndex((words) => words.includes('sepsis'))).toBe(scope);
  },
);

it('loses no word and repeats none', () => {
  const pieces = fc.constantFrom(...scopedSentences.flat().flatMap((text) => text.split(/\b/)), '3.5', '发热');
  const property = fc.property(fc.array(pieces, { size: 'medium' }), (some) => {
    const text = some.join(' ');
    expect(wordsByScope(text).flat().toSorted()).toEqual(splitWords(text).toSorted());
  });
  fc.assert(property, { seed: 1 });
});

async function marginsAfter(positive: string, negative: string) {
  const rows = Array.from({ length: 60 }, (_, row) =>
    labelledText(row % 3 ? negative : positive, row % 3 ? 0 : 1, row),
  );
  const head = await fittedWordHead(rows);
  return (text: string): number => wordLogits(head, [text])[1] ?? 0;
}

it('does not count a negated word as a finding, although no training text has a negation', async () => {
  const marginOf = await marginsAfter('Treated for sepsis.', 'Treated for gout.');
  const [affirmed = [], ...others] = scopedSentences;
  expect(affirmed.filter((text) => marginOf(text) <= 0)).toEqual([]);
  expect(others.flat().filter((text) => marginOf(text) >= 0)).toEqual([]);
});

it.each(['There is no', 'Her mother had'])('learns a label that depends on “%s”', async (cue) => {
  const marginOf = await marginsAfter(`Gout. ${cue} sepsis.`, `Sepsis. ${cue} gout.`);
  expect(marginOf(`${cue} sepsis.`)).toBeGreaterThan(0);
  expect(marginOf('Sepsis.')).toBeLessThan(0);
});

it('counts every mention alike if the labels also follow negated findings', async () => {
  const rows = Array.from({ length: 120 }, (_, row) =>
    labelledText(`${row % 2 ? 'No' : 'Has'} ${row % 3 ? 'gout' : 'sepsis'}.`, row % 3 ? 0 : 1, row),
  );
  const head = await fittedWordHead(rows);
  expect(head.counting).toBe('plain');
  expect(wordLogits(head, ['Her mother had sepsis.'])[1]).toBeGreaterThan(0);
});
