import { describe, expect, it } from 'vitest';
import { addedDetails } from '../../../../src-enclave/ml/training/grounding/added-details.ts';

describe('details in a response that are not in its input', () => {
  it.each([
    ['I am seventy six years old.', 'A 76-year-old.', []],
    ['I am seventy six years old.', 'A 67-year-old.', ['number 67-year']],
    ['Sie ist sechsundsiebzig.', '76 Jahre, seit drei Tagen Husten.', ['number drei Tagen']],
    ['Surgery in nineteen eighty five, and in two thousand and four.', 'Operated in 1985 and 2004.', []],
    ['Metformin five hundred milligrams.', 'Metformin 500mg.', []],
    ['Metformin 500 mg for 5 days.', 'Metformin 5 mg, then 500 mcg.', ['dose 5 mg', 'dose 500 mcg']],
    ['Bisoprolol 2,5 mg, Heparin 5.000 IE', 'Bisoprolol 2.5 mg, heparin 5000 units', []],
    ['Takes two point five M G.', 'Takes 2.5 mg.', []],
    ['Seen on April fifteenth for an M R I.', 'MRI on 04/15, and again on 04/16.', ['number 16']],
    ['T2DM, cough x3d', 'Type 2 diabetes. Cough for 3 days.', []],
    ['Cough and fever.', '1. Cough\n2. Fever. No one knows of a B12 deficiency.', ['number B12']],
    ['Seen by Doctor Kumar for gout.', 'Dr. Kumar and Dr. Miller gave metformin.', ['name Miller', 'name metformin']],
  ])('%s → %s', (input, answer, wanted) => {
    const found = addedDetails(answer, input);
    expect(found.map(({ kind, start, end }) => `${kind} ${answer.slice(start, end)}`)).toEqual(wanted);
  });
});
