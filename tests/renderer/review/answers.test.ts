// What the review view starts from, and what it saves of a form.

import { expect, it } from 'vitest';
import { fieldEntry } from '../../../src-renderer/features/review/form-entries.ts';
import { predictedLabels, type FormValue } from '../../../src-renderer/features/review/letter.ts';

it.each([
  ['fall; ulcer', [0, 2]],
  ['fall risk', [1]],
  ['', []],
  ['fall; other', null],
])('reads the prediction "%s" as the labels %j', (value, labels) => {
  expect(predictedLabels(value, ['ulcer', 'fall risk', 'fall'])).toEqual(labels);
});

const field = { name: 'lvef', type: 'number', decimals: 0 } as const;
const suggestion = { value: 60, quote: null, review: null };

it.each<[string, Omit<FormValue, 'field'>, string | undefined, string, boolean, boolean]>([
  ['saves an untouched suggestion', { suggestion }, undefined, '60', true, false],
  ['saves a corrected suggestion', { suggestion }, '11', '11', true, false],
  ['counts an untouched field without a suggestion as unanswered', {}, undefined, '', true, true],
  ['keeps a saved value instead of the suggestion', { saved: 50, suggestion }, undefined, '50', false, false],
  ['keeps a saved "not stated" instead of the suggestion', { saved: null, suggestion }, undefined, '', false, false],
  ['saves a value that was cleared', { saved: 50 }, '', '', true, false],
  ['keeps a hidden value while its field is empty', { isHidden: true, suggestion }, undefined, '', false, false],
  ['replaces a hidden value with a typed one', { isHidden: true }, '11', '11', true, false],
])('%s', (_, value, typed, entry, isSent, isUnanswered) => {
  expect(fieldEntry({ field, ...value }, typed)).toEqual({ entry, isSent, isUnanswered });
});
