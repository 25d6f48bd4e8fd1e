// Made-up letters with their filled forms, which have a field of each type.

import { createRandom } from '../../src-enclave/common/base/random.ts';
import type { Form } from '../../src-enclave/common/schemas/tasks/fields/form.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';

const drugs =
  'apixaban ramipril bisoprolol metformin torasemide digoxin amlodipine candesartan warfarin insulin heparin atenolol'.split(
    ' ',
  );
const fillers = 'wound gait appetite mood sleep vision hearing balance speech skin swallowing memory'.split(' ');

export const surgeryForm: Form = {
  fields: [
    { name: 'weight_kg', type: 'number', unit: 'kg', decimals: 1 },
    { name: 'surgery', type: 'date' },
    { name: 'side', type: 'category', options: [{ label: 'left' }, { label: 'right' }] },
    { name: 'fever', type: 'boolean' },
    { name: 'drug', type: 'text' },
  ],
};

/** Each patient has two letters. The weight is not stated in every fourth letter. */
export function filledLetters(count: number) {
  return Array.from({ length: count }, (_, row) => {
    const random = createRandom(row, 'form');
    const [weight, day, month] = [(500 + random.integer(500)) / 10, 13 + random.integer(15), 1 + random.integer(9)];
    const [side, fever] = [random.integer(2) === 0 ? 'left' : 'right', random.integer(2) === 0];
    const drug = `${drugs[random.integer(drugs.length)]}${random.integer(3) === 0 ? ' retard' : ''}`;
    const sentences = [
      `Admitted on ${day - 1}.0${month}.2021 for ${2 + random.integer(9)} days.`,
      `The ${side} hip was operated on ${day}.0${month}.2021.`,
      row % 4 === 3 ? 'Not on the scales.' : `Body weight was ${String(weight).replace('.', ',')} kg.`,
      `The patient lost ${1 + random.integer(9)} kg.`,
      fever ? 'There was fever at night.' : 'There was no fever at night.',
      `We started ${drug} today.`,
      `Unchanged are ${random
        .shuffle([...fillers])
        .slice(0, 5)
        .join(', ')}.`,
    ];
    const text = random.shuffle(sentences).join(' ');
    const surgery = `2021-0${month}-${day}`;
    return { patient: `p${row >> 1}`, text, weight_kg: row % 4 === 3 ? null : weight, surgery, side, fever, drug };
  });
}

export const filledTexts = (count: number): readonly EncodedText[] =>
  filledLetters(count).map(({ text, weight_kg: weight, surgery, side, fever, drug }, row) => ({
    ids: [row],
    typeIds: [],
    target: { kind: 'labels', labels: [] },
    filled: { text, values: [weight, surgery, side, fever, drug] },
  }));

export const asJsonLines = (rows: readonly object[]): string => rows.map((row) => `${JSON.stringify(row)}\n`).join('');

/** The roles of these letters' columns in an import, without the date, which would need a second signature. */
export const letterColumns = {
  patient: 'person',
  text: 'text',
  weight_kg: 'answer',
  side: 'answer',
  fever: 'answer',
  drug: 'answer',
} as const;

/** A REDCap data dictionary for these letters, with the columns of REDCap's own download. */
export const surgeryDictionary = `\uFEFF"Variable / Field Name","Form Name","Field Type","Field Label","Choices, Calculations, OR Slider Labels","Field Note","Text Validation Type OR Show Slider Number","Text Validation Min","Text Validation Max"
record_id,hip,text,Record ID,,,,,
intro,hip,descriptive,Fill this in,,,,,
weight_kg,hip,text,<b>Weight</b>,,kg,number_1dp_comma_decimal,30,250
surgery,hip,text,Date of surgery,,,date_dmy,,
side,hip,radio,Side,"1, left | 2, right",,,,
fever,hip,yesno,Fever,,,,,
drug,hip,text,New drug,,,,,
bmi,hip,calc,BMI,[weight_kg]/4,,,,
`;
