// The test double's calls for reviewing forms. They return one made-up letter.

import type { AppContract, FilledValue, Handlers } from '../../../src-main/contract/index.ts';
import type { formReviewCalls } from '../../../src-enclave/common/ipc/form-review-calls.ts';
import { surgeryForm } from '../filled-forms.ts';

const text =
  'Dear colleague,\n\nWe report on [name], whose left hip was operated on 14.03.2021. Body weight was 71-73 kg. There was no fever at night. We started apixaban today.';

const found = [
  [71, '71', 0.62, 'range'],
  ['2021-03-14', '14.03.2021', 0.84, 'unsure'],
  ['left', 'left', 0.97, null],
  [false, 'no fever', 0.98, null],
  ['apixaban', 'apixaban', 0.99, null],
] as const;

const values = surgeryForm.fields.flatMap((field, at): FilledValue[] =>
  found.slice(at, at + 1).map(([value, words, confidence, review]) => {
    const start = text.indexOf(words);
    return { field, value, confidence, review, quote: { start, end: start + words.length } };
  }),
);

export const formReviewDouble: Pick<Handlers<AppContract>['models'], keyof typeof formReviewCalls> = {
  formQueue: () => ({ version: 1, rows: [12, 3, 40], later: 0, next: 41, by: 'M. Okafor' }),
  showForm: () => ({
    text,
    isTestRow: false,
    values: values.map((one) => ({ ...one, score: { right: 22, given: 24 }, isHidden: false })),
  }),
  readForm: () => ({ form: surgeryForm, notes: [], columns: [] }),
  formsLearned: () => undefined,
  missingForms: () => 0,
  draftForm: () => undefined,
};
