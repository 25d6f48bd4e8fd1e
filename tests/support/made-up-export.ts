// An export of a made-up hospital as CSV, with what real ones have: numbers and names in the text, rows with a quote too many,
// rows without an answer, a column that says the same in every row.

import { createRandom } from '../../src-enclave/common/base/random.ts';

const sentences = {
  cardiology: [
    'The electrocardiogram showed sinus rhythm without ischaemia',
    'Beta blockers were continued and the ankles were less swollen',
    'An echocardiogram found a slightly reduced ejection fraction',
    'Chest pain came on exertion and settled with rest',
    'Atrial fibrillation was rate controlled before discharge',
    'The stent placed last winter remains open on angiography',
    'Palpitations have become rare since the dose was raised',
    'Valve function is unchanged and no surgery is planned',
  ],
  respiratory: [
    'Wheezing improved with inhaled salbutamol and steroids',
    'The chest radiograph cleared after a course of antibiotics',
    'Spirometry showed an obstructive pattern with good reversal',
    'Oxygen was weaned over three nights without desaturation',
    'A productive cough had lasted two weeks before admission',
    'Home nebulisers were arranged and the technique was checked',
    'Sleep apnoea is treated with a mask that fits at last',
    'Pleural fluid was drained and grew no organisms',
  ],
} as const;
const endings = [
  'Follow-up is planned in the clinic',
  'The general practitioner will repeat the blood tests',
  'Diet and exercise were discussed at length',
  'No new medication was started on the ward',
  'The family was present at the last visit',
  'A district nurse will call in the first week',
];
export type Ward = keyof typeof sentences;
const wards: readonly Ward[] = ['cardiology', 'respiratory'];

export const firstPerson = 4_471_200;

/** Two letters a person. `bad` rows have a column too many. */
export function madeUpExport({
  people = 150,
  bad = 2,
}: { readonly people?: number; readonly bad?: number } = {}): string {
  const random = createRandom(7, 'made-up-export');
  const pick = <T>(list: readonly T[]): T => {
    const chosen = list[random.integer(list.length)];
    if (chosen === undefined) throw new RangeError('an empty list');
    return chosen;
  };
  const lines = ['hospital_no,letter_text,ward,country,discharge_date'];
  for (let person = 0; person < people; person++)
    for (let letter = 0; letter < 2; letter++) {
      const ward = wards[(person + letter) % 2] ?? 'cardiology';
      const text = [
        pick(sentences[ward]),
        pick(sentences[ward]),
        pick(endings),
        `Weight ${50 + random.integer(60)} kg, pulse ${55 + random.integer(50)}`,
        ...(person % 7 === 0 ? ['Seen by Dr. Anna Becker'] : []),
        ...(person % 5 === 0 ? [`Questions are answered on 0171 555 0${100 + (person % 800)}`] : []),
      ].join('. ');
      const answer = person % 40 === 39 ? '' : ward;
      lines.push(`${firstPerson + person},"${text}.",${answer},GB,202${1 + (person % 4)}-0${1 + (person % 9)}-11`);
    }
  for (let row = 0; row < bad; row++)
    lines.splice(40 * (row + 1), 0, `${firstPerson},"One",cardiology,GB,2021-01-11,extra`);
  return `${lines.join('\n')}\n`;
}
