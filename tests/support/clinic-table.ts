// A dataset of made-up clinic letters with record IDs. The first letters have a filled form.

import { writeFileSync } from 'node:fs';
import type { ImportAnswers } from '../../src-enclave/common/schemas/datasets/import-steps.ts';
import { isNhsNumber } from '../../src-enclave/data/identifiers/detectors/checksums.ts';
import { filledLetters } from './filled-forms.ts';
import { questionAnswers } from './steward.ts';

export function writeClinicLetters(path: string, rows = 40, filled = 30): void {
  const lines = filledLetters(rows).map(({ patient, text, fever, side }, row) => {
    const lvef = 20 + (row % 50);
    const form = row < filled ? [lvef, fever ? 'yes' : 'no', side] : ['', '', ''];
    return [`N-${row}`, patient, `"LVEF was ${lvef}%. ${text}"`, ...form].join();
  });
  writeFileSync(path, ['note_id,patient,letter,lvef,fever,side', ...lines].join('\n'));
}

export const clinicAnswers: ImportAnswers = questionAnswers({
  task: { task: 'fields', dataset: 'letters', title: 'Clinic letters', noun: 'letter', description: '', licence: '' },
  fields: {
    columns: { patient: 'person', letter: 'text', lvef: 'answer', fever: 'answer', side: 'answer' },
    recordId: 'note_id',
  },
});

/** Valid NHS numbers from the range 999, which is reserved for tests. */
export const nhsNumbers = Array.from({ length: 400 }, (_, at) => String(9_991_002_000 + at)).filter(isNhsNumber);
