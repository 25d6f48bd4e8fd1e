// The assertion model itself, without the cache that the extractor's tests use.

import { expect, it } from 'vitest';
import { judgeIn } from '../../../src-enclave/ml/training/assertion/judge.ts';
import { sentenceAround } from '../../../src-enclave/ml/training/assertion/sentence.ts';
import { layoutOf } from '../../../src-enclave/ml/training/fields/layout.ts';
import { assertedSentences, withMention } from '../../support/asserted-sentences.ts';

it('judges most wordings that it was not trained on', async () => {
  const right = await Promise.all(
    assertedSentences().map(
      async ({ wanted, text, mention }) => (await judgeIn(layoutOf(text, true))(mention)).assertion === wanted,
    ),
  );
  expect(right.filter(Boolean).length / right.length).toBeGreaterThan(0.75);
});

it('reads the opening of a sentence that exceeds the window', async () => {
  const { text, mention } = withMention(`She denies ${'cough, fever, rash, '.repeat(12)}or «diabetes».`);
  expect(await judgeIn(layoutOf(text, true))(mention)).toMatchObject({ assertion: 'negated' });
});

it.each([
  ['No consolidation, large effusion or «pneumothorax» identified.', 'negated'],
  ['No nodule, suspicious opacity, «pneumothorax», or effusion.', 'negated'],
  ['No masses, «hepatomegaly», or splenomegaly were noted.', 'negated'],
  ['No fever or rash since the «surgery».', 'affirmed'],
  ['No fever or rash, but «gout».', 'affirmed'],
  ['No fever, taking «aspirin» or ibuprofen.', 'affirmed'],
  ['He has «gout» without fever or rash.', 'affirmed'],
])('denies the items of a list, and nothing beyond it: %j', async (marked, assertion) => {
  const { text, mention } = withMention(marked);
  expect(await judgeIn(layoutOf(text, true))(mention)).toMatchObject({ assertion });
});

it.each([
  ['No pain. Dr. Lee found «gout». Well.', 'Dr. Lee found «».'],
  ['Well. «Gout»? No. Seen.', '«»? No.'],
  ['no pain\n«gout»\nno rash', '«»'],
  [
    'When we asked her this morning, she said that she has no\n«gout».',
    'When we asked her this morning, she said that she has no «».',
  ],
  ['Family history:\r\n- Asthma\r\n- «Gout»\r\n', 'Family history: - «»'],
  ['Family history:\nWeight: «80 kg»', 'Weight: «»'],
])('finds the sentence in %j for an extractor of release 0.3.0', (marked, wanted) => {
  const { text, mention } = withMention(marked);
  const { before, after } = sentenceAround(text, mention);
  expect(`${before}«»${after}`.replaceAll(/\s+/g, ' ').trim()).toBe(wanted);
});
