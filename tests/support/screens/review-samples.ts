// One made-up letter with a prediction for each task, as the test double gives it to the review view.

import type { DatasetCard, OpenedRow } from '../../../src-main/contract/index.ts';

export const sampleLetter = {
  first:
    'Dear colleague,\n\nWe report on [NAME], who was with us with a pneumonia. On the second night she was restless and did not know where she was. This cleared over four days.\n\nShe takes apixaban and ramipril, and weighs 71-73 kg.',
  second: null,
};

const rangeOf = (words: string, text = sampleLetter.first) => ({
  start: text.indexOf(words),
  end: text.indexOf(words) + words.length,
});
const predicted = (value: string | number | null, probability?: number) => ({
  value,
  confidence: null,
  probability,
  isReliable: false,
});

const deciding = 'On the second night she was restless and did not know where she was.';
const passage = { field: 'first', ...rangeOf(deciding) } as const;
const response = 'She had a pneumonia and was confused for four days. She takes warfarin.';

export function samplePrediction({ task, form }: DatasetCard): Pick<OpenedRow, 'predicted' | 'reasons'> {
  if (form !== undefined)
    return {
      predicted: form.fields.map((_, at) => (at === 0 ? predicted(71, 0.62) : predicted(null, 0.97))),
      reasons: { notes: [], fields: [{ quote: rangeOf('71'), review: 'range' }] },
    };
  if (task === 'spans')
    return {
      predicted: [predicted('drug: apixaban', 0.93)],
      reasons: {
        notes: [],
        spans: [
          { ...rangeOf('pneumonia'), label: 'disease' },
          { ...rangeOf('apixaban'), label: 'drug' },
        ],
      },
    };
  if (task === 'generation') {
    const statements = [
      { ...rangeOf('She had a pneumonia and was confused for four days.', response), source: deciding },
      { ...rangeOf('She takes warfarin.', response), source: null },
    ];
    const checked = { statements, unsupported: [{ kind: 'finding' as const, ...rangeOf('warfarin', response) }] };
    return { predicted: [predicted(response)], reasons: { notes: ['unsupported'], checked } };
  }
  const shares =
    task === 'multi-label' ? { delirium: 0.94, fall: 0.21, 'pressure ulcer': 0.02 } : { yes: 0.87, no: 0.13 };
  const probabilities = Object.entries(shares).map(([label, probability]) => ({ label, probability }));
  return task === 'multi-label'
    ? {
        predicted: [predicted('delirium', 0.79)],
        reasons: { notes: [], probabilities, passages: [{ ...passage, label: 'delirium' }] },
      }
    : {
        predicted: [predicted('yes', 0.87)],
        reasons: { notes: ['wording'], probabilities, passages: [{ ...passage, label: 'yes' }] },
      };
}
