import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { firstRows, sampleRows } from '../../../src-enclave/data/import/sample-rows.ts';
import { ConsentWatch } from '../../../src-enclave/data/readers/consent/consent-watch.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('shows spans without the words that they quote', async () => {
  const file = join(temporaryFolder(), 'notes.conll');
  writeFileSync(file, 'Dr. O\nQuernheim B-NAME\n');
  const [row] = await sampleRows(file, {}, { text: 'text', spans: 'answer' });
  expect(row?.outcome).toBe('[{"start":4,"end":13,"label":"NAME"}]');
});

it('redacts an identifier that lies across the end of the preview', async () => {
  const file = join(temporaryFolder(), 'notes.jsonl');
  const note = `${'The wound has healed. '.repeat(90)}ottilie.quernheim@example.org wrote again.`;
  writeFileSync(file, `${JSON.stringify({ note, ward: 'north' })}\n`);
  const [row] = await sampleRows(file, {}, { note: 'text', ward: 'answer' });
  expect(row?.first).toContain('The wound has healed.');
  expect(row?.first).not.toContain('quernheim');
});

it('redacts a number that only its column’s name marks as an identifier', async () => {
  const file = join(temporaryFolder(), 'clinic.csv');
  writeFileSync(file, 'mrn,patient_id,lvef,letter\n4820113,77120,54,LVEF was 54%.\n4820150,77121,35,LVEF was 35%.\n');
  const redacted = expect.stringMatching(/^\[\D+\]$/);
  expect((await firstRows(file, {})).rows[0]).toEqual([redacted, redacted, '54', 'LVEF was 54%.']);
  expect((await sampleRows(file, {}, { letter: 'text', mrn: 'answer' }))[0]?.outcome).toEqual(redacted);
});

it('hides a row whose consent is not understood, until somebody has said what it means', async () => {
  const file = join(temporaryFolder(), 'clinic.csv');
  writeFileSync(file, 'consent,letter\nrather not,The knee hurts.\nyes,The wound has healed.\n');
  expect((await firstRows(file, {})).rows).toEqual([['yes', 'The wound has healed.']]);
});

it.each([
  ['consent', 'yes', 'no'],
  ['status', 'active', 'withdrawn'],
])('hides a patient whose refusal under %s stands further down', async (heading, agreed, refused) => {
  const file = join(temporaryFolder(), 'clinic.csv');
  const others = Array.from({ length: 30 }, (_, at) => `P${at + 2},${agreed},The wound has healed.`);
  const lines = [
    `patient_id,${heading},letter`,
    `P1,${agreed},The knee hurts.`,
    ...others,
    `P1,${refused},Seen again.`,
  ];
  writeFileSync(file, `${lines.join('\n')}\n`);
  const { rows } = await firstRows(file, {});
  expect([...new Set(rows.map((cells) => cells[2]))]).toEqual(['The wound has healed.']);
});

it('lists the columns even if it shows no row', async () => {
  const file = join(temporaryFolder(), 'clinic.csv');
  writeFileSync(file, 'consent,letter\nno,The knee hurts.\n');
  expect(await firstRows(file, {})).toEqual({ columns: ['consent', 'letter'], rows: [] });
});

it('previews a file over 50 MB only if none of its columns can hold a decision', async () => {
  const file = join(temporaryFolder(), 'clinic.csv');
  const line = `P1,${'The wound has healed. '.repeat(10)},north\n`;
  writeFileSync(file, `patient_id,letter,ward\n${line.repeat(230_000)}`);
  const rowsWith = async (...used: string[]) => {
    const watchFor = (column: string | null) => new ConsentWatch(column, used);
    return (await firstRows(file, {}, { patientColumn: null, watchFor, isExcluded: () => false })).rows;
  };
  expect(await rowsWith('letter', 'ward')).toHaveLength(3);
  expect(await rowsWith('letter')).toEqual([]);
});
