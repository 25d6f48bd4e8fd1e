import { expect, it } from 'vitest';
import { fieldEntry } from '../../../src-renderer/features/labels/form-entries.ts';

const predicted = [60, 62, false].map((value) => ({ value, confidence: null, isReliable: false }));
const corrected = (row: Parameters<typeof fieldEntry>[0]) =>
  ['11', undefined, undefined].map((typed, at) => fieldEntry(row, at, typed));

it('keeps the predictions of the untouched fields when one field is corrected', () => {
  expect(corrected({ part: 'train', human: null, predicted })).toEqual(
    ['11', '62', 'false'].map((entry) => ({ entry, isSent: true, isUnanswered: false })),
  );
});

it.each([
  { part: 'test', predicted },
  { part: 'train', predicted: null },
] as const)('asks about the untouched fields of a $part row that has no suggestions', (row) => {
  const asked = { entry: '', isUnanswered: true };
  expect(corrected({ ...row, human: null })).toMatchObject([{ entry: '11', isUnanswered: false }, asked, asked]);
});

it('never replaces a human value with a prediction, not even "not stated"', () => {
  expect(corrected({ part: 'train', human: [50, null, true], predicted })).toMatchObject([
    { entry: '11', isSent: true },
    { entry: '', isSent: false, isUnanswered: false },
    { entry: 'true', isSent: false },
  ]);
});
