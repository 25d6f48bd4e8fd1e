// A quantity is read whole or carries a doubt, only measurements and real dates settle a notation, and a field's unit is found.

import { expect, it } from 'vitest';
import { findDates } from '../../../../src-enclave/common/schemas/tasks/fields/dates.ts';
import { unitInLetters, unitOfField } from '../../../../src-enclave/common/schemas/tasks/fields/field-unit.ts';
import { numberReader } from '../../../../src-enclave/common/schemas/tasks/fields/numbers.ts';
import { formNotes } from '../../../../src-enclave/workflows/runs/fields/form-notes.ts';
import { candidatesOf } from '../../../../src-enclave/ml/training/fields/candidates.ts';
import { Letter } from '../../../../src-enclave/ml/training/fields/letter.ts';

const shown = (all: readonly { value: unknown; doubt: string | null }[]): string =>
  all.map(({ value, doubt }) => `${String(value)} ${doubt ?? ''}`.trim()).join('; ');

function readAll(text: string, unit: string, decimals = 1) {
  const read = numberReader({ name: 'creatinine', type: 'number', decimals, ...(unit && { unit }) });
  return new Letter(text).numbers.map(({ mention }) => read(mention));
}

it.each([
  [
    'cm',
    180.3,
    [
      '5 ft 11 in',
      '5ft11',
      `5'11"`,
      '5′ 11″',
      '5’11',
      '5 feet, 11 inches',
      '5 ft. 11 in.',
      'five foot eleven',
      '71 in.',
      '71 in tall',
      '71"',
      '71 [in_i]',
      'Height (in): 71',
    ],
  ],
  ['cm', 180, ['1m80', '1 m 80', '1 m 80 cm', '1,80 m']],
  ['cm', 157.5, ['5ft2', '5-foot-2']],
  [
    'kg',
    71.7,
    [
      '11 st 4 lb',
      '11st4',
      '11 stone 4',
      '158 [lb_av]',
      'Weight (lb): 158',
      'Weight in pounds: 158',
      '158 (lbs)',
      '158#',
      'Weight (lb):\n158',
    ],
  ],
  ['kg', 69.9, ['11 stone']],
  ['months', 27, ['2 years, 3 months old']],
  ['in', 71.5, [`5' 11 1/2"`]],
  ['g', 3450, ['3kg450', '3 kg 450 g']],
  ['days', 268, ['38+2 weeks', '38w2d', '38 weeks and 2 days', '38 weeks + 2', '38+2 SSW']],
  ['min', 90, ['1h30', '1 h 30 min', '1½ hours', '1 1/2 hours', 'one and a half hours']],
  [
    'mm',
    120,
    [
      '12 x 8 cm',
      '8×12cm',
      '3 x 12 x 8 cm',
      '12 cm x 80 mm',
      '8 by 12 cm',
      '12- x 8-cm',
      '12 (AP) x 8 cm',
      '12*8 cm',
      '12 x 10 cm',
    ],
  ],
  [
    'copies/mL',
    1_200_000,
    [
      '1.2 million copies/mL',
      '1,2 Mio. Kopien/ml',
      '1200k copies/mL',
      '1.2M copies/mL',
      '1.2 x 10^6 copies/mL',
      '1.2×10⁶ copies/mL',
      '1.2×106 copies/mL',
      '1.2E+06',
      '1 200 000',
      '1.2 million',
      '1.2 million/mL',
      '1200000 {copies}/mL',
    ],
  ],
  ['', 100_000, ['10^5 CFU/mL', '10⁵', '100k', '100 thousand']],
  ['10*9/L', 250, ['250 K/µL', '250 Tsd/µl', '250 10*3/uL', '2.5 lakh/cu mm']],
  ['[IU]', 2_400_000, ['2.4 MU', '2.4 million units']],
  ['Cel', 38.5, ['101.3 F', '101.3 degrees Fahrenheit', '101.3 [degF]', '38.5 C']],
  ['mg/dL', 1, ['Creatinine (µmol/L) 88', 'Creatinine, µmol/L: 88']],
  ['/min', 72, ['72 1/min', '72 b/min', '72 x/minute', '72/bpm', '72 {beats}/min']],
  ['kg/m2', 24, ['24 kg.m-2']],
])('reads a whole quantity in "%s" as %d', (unit, value, texts) => {
  const certain = (text: string): string => shown(readAll(text, unit).filter(({ doubt }) => doubt === null));
  expect(texts.map((text) => `${text}: ${certain(text)}`)).toEqual(texts.map((text) => `${text}: ${value}`));
});

it.each([
  [
    'bound',
    '%',
    [
      '55% or more',
      '55 % oder mehr',
      'exceeds 55%',
      'in excess of 55%',
      'no better than 55%',
      '55%+',
      'max. 55%',
      '55% at best.',
      '>/= 55%',
      '55% and above.',
    ],
  ],
  ['bound', 'mm', ['up to 12 x 8 cm']],
  ['range', '%', ['55 ± 5%', '55% +/- 5', '50 or 55%', 'in the 50s']],
  ['range', 'cm', ['5 ft 10 in to 6 ft']],
  ['partial', 'mg', ['2 x 500 mg', '500 mg x 2', '1/2 mg', '1 g 500']],
  ['partial', '°C', ['38°5']],
  ['partial', '', ['two thousand five hundred']],
  ['unit', 'copies/mL', ['4.5 log copies/mL', '4.5 log10', '45 IU/mL']],
  ['ambiguous', 'cm', ['172. 5 cm', '71 in clinic', '12 and 8 mm']],
])('sets the doubt %s on a value in %s', (doubt, unit, texts) => {
  expect(texts.map((text) => [text, readAll(text, unit)[0]?.doubt])).toEqual(texts.map((text) => [text, doubt]));
});

it.each([
  ['kg', '70 kg 154 lb', '70; 69.9'],
  ['kg', '12.03.2021 - 70 kg', '70'],
  ['kg', '70 kg\n- 72 kg', '70; 72'],
  ['mmol/L', 'Na 140 K 4.1', '140; 4.1'],
  ['mmHg', '120 over 80', '120; 80'],
  ['years', '65 F, 70 in March', '65; 70'],
  ['%', '55% and over the next days', '55'],
  ['%', 'SpO2 - 98%', '2; 98'],
  ['mg', '25 mg two times a day', '25; 2'],
  ['', 'E4V3M5', '4; 3; 5'],
  ['/min', 'Heart rate (HR) 72, on 3 May 80', '72; 3; 80'],
])('leaves a plain value in %s alone: %j', (unit, text, expected) => {
  expect(shown(readAll(text, unit))).toBe(expected);
});

it('offers a concentration whose µ was misprinted, for review', () => {
  const field = { name: 'creatinine', type: 'number', unit: 'mg/dL', decimals: 1 } as const;
  expect(shown(candidatesOf(field, new Letter('Creatinine 88 mmol/L')).all)).toBe('995.5; 88 unit; 1 unit');
});

it('counts the completed weeks of a gestational age', () => {
  expect(readAll('38+5 weeks', 'weeks', 0)[0]).toMatchObject({ value: 38, doubt: null });
});

it.each([
  ['Seen at 10.30.', false],
  ['Seen at 10.30 h.', false],
  ['Section 2.1, code E11.9, version 1.1.', false],
  ['Days 1,8.', false],
  ['Weight 72.5 kg and 1,8 m.', false],
  ['Weight 72.5 kg on days 1,8.', true],
  ['Hb 12.5.', true],
])('lets "%s" settle the decimal mark: %s', (other, isSettled) => {
  const [first] = readAll(`Count 45,123. ${other}`, '');
  expect(first).toMatchObject(isSettled ? { value: 45_123, doubt: null } : { doubt: 'ambiguous' });
});

it('does not take 45.000 for 45 because of a decimal point elsewhere', () => {
  expect(shown(readAll('Count 45.000. Weight 72.5 kg.', ''))).toBe('45 ambiguous; 45000 ambiguous; 72.5');
});

it.each([
  'Insulin 10-14-12',
  'Insulin 10/14/12',
  'Lot 10/14/2012',
  '02/31/2021',
  '10-14-2012',
  '04/25/2021, 25-04-2021',
])('does not let "%s" settle the order of a date', (other) => {
  expect(findDates(`03/04/2021. ${other}`)[0]?.doubt).toBe('ambiguous');
});

it.each([
  ['2024-03-12 ambiguous', ['12 Mar 24', '12MAR24', '12/Mar/24', '12 March ’24', 'Mar 12, 24']],
  ['2024-03-12', ['2024-Mar-12', 'Mar-12-2024', '2024年3月12日', 'March the 12th, 2024']],
  ['2024-03-12 range', ['10–12 March 2024', '10.-12.03.2024', '11 or 12 March 2024']],
  ['2024-03-12 bound', ['before 12 March 2024']],
  ['', ['12 Mar 10:30', '12 Mar 24 hours later', '12 May 80 kg', '12 Mar 10 am', '31/06/2021']],
])('reads dates as "%s"', (expected, texts) => {
  expect(texts.map((text) => [text, shown(findDates(text))])).toEqual(texts.map((text) => [text, expected]));
});

it.each([
  [
    'name',
    {
      'Weight (kg)': 'kg',
      creatinine_mg_dl: 'mg/dl',
      heartRate_bpm: 'bpm',
      age: 'years',
      age_months: 'months',
      weight_kg_day_1: 'kg',
      creat_umol_l_peak: 'umol/l',
      lesion_2_mm: 'mm',
      height_in: 'in',
      weight_in_kg: 'kg',
      clamp_time_hours: 'hours',
      serum_k_mmol_l: 'mmol/l',
      platelets_k_ul: 'k/ul',
      fluid_in: null,
      sodium_min: null,
      dose_per_day: null,
      hba1c_3_months: null,
      hr: null,
    },
  ],
  [
    'title',
    {
      'Weight (kg) on admission': 'kg',
      'Weight, kg, at 3 months': 'kg',
      'Height (in)': 'in',
      'Gewicht in kg bei Aufnahme': 'kg',
      'LVEF % at rest': '%',
      'eGFR [mL/min/1.73 m²] at baseline': 'mL/min/1.73 m²',
      'Platelets (x10^9/L), lowest': 'x10^9/L',
      'Sodium (min), mmol/L': 'mmol/L',
      'Temperature (F)': '°F',
      'Age at diagnosis': 'years',
      'Latest HbA1c in the past 3 months': null,
      'Falls in the last year': null,
      'Score in week 12': null,
      'Nodes larger than 10 mm': null,
      'Weight (kg or lb)': null,
      'Stage (UICC)': null,
      'Number of lesion(s)': null,
      'Pain in foot': null,
      'Seizures/month': null,
      'Dose mg/day': 'mg/day',
      'HR (resting)': null,
    },
  ],
  [
    'description',
    {
      kg: 'kg',
      'µmol/L (peak)': 'µmol/L',
      'Body weight in kg': 'kg',
      'In kilograms, not in pounds.': 'kilograms',
      'Units: mm[Hg]': 'mmHg',
      'Length of stay in days': 'days',
      'e.g. 72.5 kg': 'kg',
      'Within 24 hours of admission': null,
      'Weight in kg divided by the square of the height in m': null,
      'Relapses in MS': null,
    },
  ],
  [
    'unit',
    {
      'mm[Hg]': 'mmHg',
      '[lb_av]': 'lb',
      Cel: '°C',
      a: 'years',
      'm[IU]/L': 'mIU/L',
      'mL/min/{1.73_m2}': 'mL/min/1.73m2',
      'mg/(24.h)': 'mg/24h',
      '{Log_copies}/mL': 'log copies/mL',
      '{score}': null,
      furlong: 'furlong',
    },
  ],
])('finds a field’s unit in its %s', (key, units) => {
  const found = Object.keys(units).map((text) => [text, unitOfField({ name: 'x', [key]: text })]);
  expect(Object.fromEntries(found)).toEqual(units);
});

it('takes a unit from the letters only if five people have it, and not by coincidence', () => {
  const rows = (letter: (value: number) => string, people = 30) =>
    Array.from({ length: 30 }, (_, at) => ({
      value: 5 + (at % 3),
      letter: letter(5 + (at % 3)),
      person: `p${at % people}`,
    }));
  expect(unitInLetters(rows((value) => `Weight ${value} kg.`))).toBe('kg');
  expect(unitInLetters(rows((value) => `Weight ${value} kg.`, 4))).toBeUndefined();
  expect(unitInLetters(rows((value) => `Score ${value}. Review in 6 weeks.`))).toBeUndefined();
});

it('warns if the training letters contradict the unit of a field, or show one that it lacks', () => {
  const notes = (unit: string | undefined, factor = 1): readonly string[] => {
    const train = [150, 160, 170, 180, 190].map((pounds) => ({
      ids: [],
      typeIds: [],
      target: { kind: 'labels', labels: [] } as const,
      filled: { text: `Weight ${pounds} lb.`, values: [pounds * factor] },
    }));
    return formNotes(train, { form: { fields: [{ name: 'weight', type: 'number', unit, decimals: 1 }] } }).map(
      ({ message }) => message,
    );
  };
  expect(notes('kg')).toEqual([expect.stringContaining('is in kg, but the letters give its training values in lb')]);
  expect(notes(undefined)).toEqual([expect.stringContaining('has no unit, but the letters give its values in lb')]);
  expect([...notes('pounds'), ...notes('kg', 0.45359237)]).toEqual([]);
});
