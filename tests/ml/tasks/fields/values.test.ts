// Numbers, units and dates as letters write them give the right value or carry a doubt, and cells give their field's type.

import { expect, it } from 'vitest';
import { inferField } from '../../../../src-enclave/common/schemas/tasks/fields/infer-field.ts';
import { cellReader, statedCells } from '../../../../src-enclave/common/schemas/tasks/fields/cells.ts';
import { findDates } from '../../../../src-enclave/common/schemas/tasks/fields/dates.ts';
import { findNumbers, numberReader } from '../../../../src-enclave/common/schemas/tasks/fields/numbers.ts';
import { parseUnit } from '../../../../src-enclave/common/schemas/tasks/fields/units.ts';

const shown = ({ value, doubt }: { value: unknown; doubt: string | null }): string =>
  `${String(value)}${doubt === null ? '' : ` ${doubt}`}`;

it.each([
  ['weight', 'kg', 1, '72,5 kg', '72.5'],
  ['weight', 'kg', 1, '3\u2009450\u2009g', '3.5'],
  ['weight', 'kg', 1, '154\u202Flbs', '69.9'],
  ['weight', 'kg', 1, '7 lb 4 oz', '3.3; 0.1 partial'],
  ['weight', 'kg', 1, '31 kg/m²', '31 unit'],
  ['weight', 'kg', 0, '72.5 kg', '73 rounded'],
  ['weight', 'g', 0, '1,250 g', '1 ambiguous; 1250 ambiguous'],
  ['weight', 'g', 1, '1.250 g bei 36,5 °C', '1250; 36.5 unit'],
  ['weight', 'g', 1, '1.234,5 g and 1,234,567 g', '1234.5; 1234567'],
  ['creatinine', 'mg/dL', 2, '88,4\u00A0µmol/l', '1'],
  ['Kreatinin', 'µmol/L', 0, '1·2 mg·dL−1', '106'],
  ['creatinine', 'mg/dL', 2, '1.1 mg/dl per protocol', '1.1'],
  ['creatinine', 'mg/dL', 2, '88 foo/L', '88 unit'],
  ['troponin', 'ng/L', 0, '12 pmol/L', '12 unit'],
  ['calcium', 'mmol/L', 1, '5 mEq/L, 2.4 mM', '2.5; 2.4'],
  ['platelets', '10^9/L', 0, '250 × 10⁹/L, 90 x109/l, 150000/µL', '250; 90; 150'],
  ['temperature', '°C', 1, '101.3 °F', '38.5'],
  ['age', 'years', 0, 'an 18-month-old, a 68 y/o, ein 70-jähriger', '1; 68; 70'],
  ['pulse', '/min', 0, '80 beats per minute, 70 b.p.m.', '80; 70'],
  ['crp', 'mg/L', 0, 'CRP <5 mg/L, then below 3, age 90+', '5 bound; 3 bound; 90 bound'],
  ['ef', '%', 0, 'EF 50–55 %, between 40 and 45%', '50 range; 55 range; 40 range; 45 range'],
  ['size', 'mm', 0, '2 bis 3 cm', '20 range; 30 range'],
  ['excess', 'mmol/L', 1, 'BE −3.5, BE -2', '-3.5; -2 ambiguous; 2 ambiguous'],
])('reads %s in %s with %i decimals from "%s"', (name, unit, decimals, text, expected) => {
  const read = numberReader({ name, type: 'number', unit, decimals });
  expect(findNumbers(text).map(read).map(shown).join('; ')).toBe(expected);
});

it('flags a number outside the limits of its field', () => {
  const read = numberReader({ name: 'ef', type: 'number', decimals: 0, minimum: 5, maximum: 90 });
  expect(findNumbers('EF 55, EF 550').map(read).map(shown)).toEqual(['55', '550 limits']);
});

it.each([
  ['am 03.04.2021 und 3. März 2020', '2021-04-03; 2020-03-03'],
  ['03/04/2021 and 25/04/2021', '2021-04-03; 2021-04-25'],
  ['03/04/2021 and 04/25/2021', '2021-03-04; 2021-04-25'],
  ['03/04/2021', '2021-04-03 ambiguous; 2021-03-04 ambiguous'],
  ['05/05/2021, 2021-12-01T10:00', '2021-05-05; 2021-12-01'],
  ['March 3rd, 2021; 3-Mar-2021; 3 de marzo de 2021', '2021-03-03; 2021-03-03; 2021-03-03'],
  ['vom 01.02.2021-05.02.2021', '2021-02-01; 2021-02-05'],
  [
    '3 fevrier 2021, 4 aout 2021, 5 decembre 2021, 6 de setiembre de 2021',
    '2021-02-03; 2021-08-04; 2021-12-05; 2021-09-06',
  ],
  ['14.05.21', '2021-05-14 ambiguous'],
  ['31.02.2021, 120/80, 1-0-1, 10.1.12.13', ''],
])('reads the dates in "%s"', (text, expected) => {
  expect(findDates(text).map(shown).join('; ')).toBe(expected);
});

it('recognises a unit only if it is the whole text', () => {
  expect(['mL/min/1.73 m²', '1/min', 'mm Hg', 'furlong', 'kg extra'].map((unit) => parseUnit(unit) !== null)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
});

const fourTimes = (...cells: string[]): string[] => cells.flatMap((cell) => [cell, cell, cell, cell]);

it.each([
  [['1,5', '1,250', '', 'NA', '-2'], { type: 'number', decimals: 2 }, [1.5, 1.25, null, null, -2]],
  [['70 kg', '500 g', '80.5'], { type: 'number', unit: 'kg' }, [70, 0.5, 80.5]],
  [['13/01/2020', '02/03/2020', '2020-05-06 10:30'], { type: 'date' }, ['2020-01-13', '2020-03-02', '2020-05-06']],
  [['ja', 'No', '1', ''], { type: 'boolean' }, [true, false, true, null]],
  [fourTimes('Left', 'left'), { type: 'category', options: [{ label: 'Left' }] }, fourTimes('Left', 'Left')],
  [
    [...fourTimes('home', 'home', 'home'), 'her son'],
    { type: 'text' },
    [...fourTimes('home', 'home', 'home'), 'her son'],
  ],
  [['apixaban', 'vitamin B12'], { type: 'text' }, ['apixaban', 'vitamin B12']],
])('infers and reads the column %j', (cells, expected, values) => {
  const field = inferField('x', statedCells(cells));
  expect(field).toMatchObject(expected);
  expect(cells.map(cellReader(field, statedCells(cells)))).toMatchObject(values.map((value) => ({ value })));
});

it.each([[['5', '7', '<5']], [['5', '7', '10-15']], [['1,250', '2']], [['02/03/2020']], [['70 kg', '80 cm']]])(
  'does not guess a cell of %j',
  (cells) => {
    expect(cells.map(cellReader(inferField('x', cells), cells)).filter((cell) => 'problem' in cell)).toHaveLength(1);
  },
);
