// The linear extractor reads wrapped lines, headings and page footers as the reader of notes does.

import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Form } from '../../../../src-enclave/common/schemas/tasks/fields/form.ts';
import { schemaFor, wordHeadOf, wordTensors } from '../../../../src-enclave/ml/model/adapters/word-file.ts';
import type { WordHead } from '../../../../src-enclave/ml/model/heads/word-head.ts';
import { formFiller } from '../../../../src-enclave/ml/training/fields/fill-form.ts';
import { fitAtSite } from '../../../../src-enclave/ml/training/fields/fit-at-site.ts';
import { layoutOf } from '../../../../src-enclave/ml/training/fields/layout.ts';
import { withMention } from '../../../support/asserted-sentences.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

it.each([
  ['No pain. Dr. Lee found «gout». Well.', 'Dr. Lee found «gout».'],
  ['No pain.She has «gout».Well.', 'She has «gout».'],
  ['no pain\n«gout»\nno rash', '«gout»'],
  ['She has no\r\n«gout».', 'She has no «gout».'],
  ['There was no sign of\n\nPage 1 of 2\n\n«gout».', 'There was no sign of «gout».'],
  ['FAMILY HISTORY\nAsthma\n«Gout»', 'FAMILY HISTORY: «Gout»'],
  ['Family history: asthma. «Gout».', 'Family history: «Gout».'],
  ['Family history: «gout».', 'Family history: «gout».'],
  ['Family history:\n- Asthma\nWeight: «80 kg»', 'Weight: «80 kg»'],
  ['Well.\n«Gout»:\nnever had it\n\nSeen.', '«Gout»: never had it'],
  ['Well. Wt. «80 kg». Seen.', 'Wt. «80 kg».'],
  ['Seen. 2. «Gout»: yes, rash: no', '2. «Gout»: yes, rash: no'],
  ['1. No pain. 2. «Gout».', '2. «Gout».'],
  ['No pneumothorax. 8 mm «nodule».', '8 mm «nodule».'],
  ['Suspected «gout». This was ruled out.', 'Suspected «gout». This was ruled out.'],
])('finds the sentence in %j', (marked, wanted) => {
  const { text, mention: range } = withMention(marked);
  const { before, mention, after } = layoutOf(text, true).sentenceAround(range);
  expect(`${before}«${mention}»${after}`.replaceAll(/\s+/g, ' ').trim()).toBe(wanted);
});

it('ends a sentence after a decimal number only for an older extractor that was fitted that way', () => {
  const [letter, number] = ['K 4.2 Na 140', { start: 2, end: 5 }];
  expect(layoutOf(letter).isSentenceEnd(number)).toBe(true);
  expect(layoutOf(letter, true).isSentenceEnd(number)).toBe(false);
});

it('keeps every word of a letter without page numbers at its offset', () => {
  const pieces = ['\n', '\r\n', ' ', '. ', ': ', 'no', 'Yes', 'Plan', '70', '- ', '[x]', '😀', 'This was ruled out'];
  const spaced = (text: string): string => text.replaceAll(/\s/g, ' ');
  fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...pieces), size: 'medium' }), (letter) => {
      expect(spaced(layoutOf(letter, true).text)).toBe(spaced(letter));
    }),
    { numRuns: 500 },
  );
});

describe('an extractor that was trained on plain sentences', () => {
  const form: Form = {
    fields: [
      { name: 'diabetes', type: 'boolean' },
      { name: 'weight', type: 'number', unit: 'kg', decimals: 0 },
    ],
  };
  let head: WordHead;
  beforeAll(async () => {
    const wordings = { 'She has diabetes.': true, 'She has no diabetes.': false, 'Lives alone.': null };
    const rows = Object.entries(wordings).flatMap(([wording, diabetes]) =>
      [60, 65, 70, 75, 80, 85, 90, 95].map((weight) => ({
        ids: [],
        typeIds: [],
        target: { kind: 'labels', labels: [] } as const,
        filled: { text: `${wording} Her weight was ${weight} kg.`, values: [diabetes, weight] },
      })),
    );
    head = await fitAtSite(form, rows, {});
  });

  it.each(['\n', '\r\n', '\n\nPage 1 of 2\n\n'])('reads across %j, and quotes the letter', async (gap) => {
    const letter = `She has no${gap}diabetes. Her weight was${gap}70 kg.`;
    expect(await formFiller(form, head)(letter)).toMatchObject([
      { value: false, review: null },
      { value: 70, review: null, quote: { start: letter.indexOf('70'), end: letter.length - 1 } },
    ]);
  });

  it('does not give the patient a finding of the family history', async () => {
    const [diabetes] = await formFiller(form, head)('FAMILY HISTORY\nAsthma\nDiabetes\n\nHer weight was 70 kg.');
    expect(diabetes?.value).toBeNull();
  });

  it('stores its layout rules, so that an older extractor keeps its own', async () => {
    expect(wordHeadOf(wordTensors(head), head.bias.length)).toEqual(head);
    const { readsStatements: _, ...earlier } = head;
    expect([head, earlier].map(schemaFor)).toEqual([3, 2]);
    const [diabetes] = await formFiller(form, earlier)('She has no\ndiabetes. Her weight was 70 kg.');
    expect(diabetes?.value).toBe(true);
  });
});
