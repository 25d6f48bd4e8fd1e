// The cells and events of a table of filled forms.

import { expect, it } from 'vitest';
import { caseFile, trainOnCase } from '../../../support/form-cases.ts';
import { dictionaryOf, fileOf, readTable } from '../../../support/form-tables.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

it('learns signs, codes, and numbers with a thousands separator or a code for missing data', async () => {
  const label = 'er,icd9,weight_kg,birth_weight_g';
  const { values, notes } = await readTable(caseFile('cells-misread', 'letters.csv'), { label });
  expect(values[0]).toEqual(['-', '038.9', 89.8, 2242]);
  expect(values.flat()).not.toContain(-999);
  expect(notes).toMatchObject({ 'missing-codes': { codes: '-999' }, 'thousands-read': { field: 'birth_weight_g' } });
  const { fill } = await trainOnCase('cells-misread', { label });
  const valueIn = async (text: string, field: string) =>
    (await fill(`Seen in clinic. ${text} Review in 6 weeks.`, field)).value;
  expect(await valueIn('ER negative.', 'er')).toBe('-');
  expect(await valueIn('Coded as 008.45.', 'icd9')).toBe('008.45');
  expect(await valueIn('Lost 6.5 kg.', 'weight_kg')).toBeNull();
});

it.each([
  ['weight_kg', ['Born at 3450 g;3.450', 'Born at 2900 g;2.900'], [3.45, 2.9]],
  ['weight_kg', ['Born at 3450 g;3,450', 'Born at 2900 g;2,900'], [3.45, 2.9]],
  ['count', ['Count 1250;1,250', 'Count 900;900'], [1250, 900]],
  ['count', ['Count 120000;1.2E+05', 'Count 35;3.5e1'], [120_000, 35]],
  ['seen', ['On 15 March 2023;45000', 'On 16 March 2023;45001'], ['2023-03-15', '2023-03-16']],
  ['seen', ['On 15 March 2023;43538', 'Not seen;UNK'], ['2023-03-15', null]],
  ['count', ['Count 45000;45000', 'Count 45001;45001'], [45_000, 45_001]],
  ['crp', ['CRP 5;5', 'CRP 99;99', 'Well;999', 'Home;Not asked (NASK)', 'CRP 7;7'], [5, 99, null, null, 7]],
  ['excess', ['Excess -9;-9', 'Excess 2;2', 'Well;-99'], [-9, 2, null]],
  ['weight_kg', ['70 kg;70 kg', 'Well;−999 kg', 'Home;-9.99E+02'], [70, null, null]],
  ['falls', ['Fell 5 times;05', 'Fell 12 times;12'], [5, 12]],
  ['icd9', ['Coded 250.00;250.00', 'Coded 428.0;428.0'], ['250.00', '428.0']],
  ['fever', ['Hot;yes', 'Cool;no', 'Well;unknown', 'Home;-99'], [true, false, null, null]],
  ['clinic', ['MSK clinic;MSK', 'Eye clinic;Eye', 'Well;-', 'Home;UNK'], ['MSK', 'Eye', null, null]],
])('reads %s from %j', async (label, lines, expected) => {
  expect((await readTable(fileOf([`letter;${label}`, ...lines]), { label })).values.flat()).toEqual(expected);
});

it('prefers an option to a code for missing data, and names the likely cause of an invalid cell', async () => {
  const schema = dictionaryOf(
    'side,a,radio,Side,"01, left | UNK, unclear"',
    'er,a,yesno,ER',
    'seen,a,text,Seen,,date_ymd',
  );
  const read = async (...lines: string[]) => (await readTable(fileOf(lines), { schema })).values;
  expect(await read('letter,side,er', 'One,1,+', 'Two,UNK,-', 'Three,-999,NI')).toEqual([
    ['left', true],
    ['unclear', false],
    [null, null],
  ]);
  await expect(read('letter,seen', 'One,45000')).rejects.toThrow('serial date');
  await expect(read('letter,er', 'One,XYZ')).rejects.toThrow(/code for missing data\.$/);
});

it('does not learn a field from the events in which it was not collected', async () => {
  const { dataset, fill } = await trainOnCase('baseline-copied-to-later-events', { label: 'weight_kg,fever' });
  expect(dataset.notes).toContainEqual(
    expect.objectContaining({ code: 'events-incomplete', args: { names: 'fever' } }),
  );
  expect((await fill('Weight 70.5 kg. No fever.', 'fever')).value).toBe(false);
});

/** Reads four records with two events each. "#" stands for the record ID. */
async function readEvents(first: string, second: string) {
  const rows = [1, 2, 3, 4].flatMap((id) =>
    [`${id},start_arm_1,${first}`, `${id},end_arm_1,${second}`].map((row) => row.replaceAll('#', String(id))),
  );
  return await readTable(fileOf(['record_id,redcap_event_name,letter,size,pulse', ...rows]), { label: 'size,pulse' });
}

it('copies a value only from an event without letters, and never copies a letter', async () => {
  const copied = await readEvents(',170,', 'Pulse 6#,,6#');
  expect([copied.values[0], copied.notes['field-copied']]).toEqual([[170, 61], { field: 'size' }]);
  expect((await readEvents('Pulse 6#,170,6#', ',171,80')).values.map(([, pulse]) => pulse)).toEqual([61, 62, 63, 64]);
  const disjoint = await readEvents('Size 170,170,', 'Pulse 6#,,6#');
  expect([disjoint.values[1], disjoint.notes['events-disjoint']]).toEqual([[null, 61], { names: 'size, pulse' }]);
});
