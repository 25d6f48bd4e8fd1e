// A row's own identifiers are redacted on every way in: an import, an added file, a plain file and a preview.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { expect, it } from 'vitest';
import { firstRows } from '../../../src-enclave/data/import/sample-rows.ts';
import { readRecords } from '../../../src-enclave/data/readers/read-records.ts';
import { readRows, type RowOptions } from '../../../src-enclave/data/rows/task-rows.ts';
import { growingDataset, letter, letterFile, letters, type Letter } from '../../support/growing-dataset.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const note = 'Neil Umber, MRN 4821003, takes sertraline';
const redacted = '[NAME], MRN [RECORD NUMBER], takes sertraline';
const drug = JSON.stringify([{ start: note.indexOf('sertraline'), end: note.length, label: 'drug' }]);

const named = (at: number, change: Letter = {}): Letter =>
  letter(at, { patient_name: 'Neil Umber', note: `${note} ${at} mg`, ...change });
const namedRows = (change: Letter = {}): Letter[] => letters(0, 20).map((_, at) => named(at, change));

it.each([
  ['classification', {}, 'south'],
  ['multi-label', { ward: 'a; b' }, 'a; b'],
  ['spans', { ward: drug }, 'drug: sertraline'],
  ['generation', { ward: 'tell neil to rest' }, 'tell [NAME] to rest'],
  ['fields', {}, 'south'],
] as const)('redacts the name in imported and added rows for %s', async (task, change, value) => {
  const site = await growingDataset({ task, rows: namedRows(change) });
  expect(await site.add([...namedRows(change), named(20, change)])).toMatchObject({ added: 1, unchanged: 20 });
  const rows = await site.rows();
  for (const at of [0, 20])
    expect(rows[at]).toMatchObject({ source: { first: `${redacted} ${at} mg` }, human: [value] });
  expect(JSON.stringify(rows)).not.toMatch(/neil|\bumber/i);
});

it.each(['note_id', undefined])('recognises the letters of release 0.4.0 with the record ID %s', async (recordId) => {
  const site = await growingDataset({ rows: namedRows({ patient_name: '' }), fields: { recordId } });
  site.data.vault.database.run(
    `update dataset_version set card = json_set(card, '$.identifiers.version', '3.1.0')`,
    [],
  );
  expect((await site.rows())[0]?.source.first).toContain('Neil Umber');
  expect(await site.add(namedRows())).toMatchObject({ added: 0, changed: 0, unchanged: 20 });
  const amended = named(0, { note: `${note.replace('4821003', '4821003 no longer')} 0 mg` });
  expect(await site.add([amended], { replacesTexts: true })).toMatchObject({ unchanged: 0 });
});

// The stored placeholder could also stand for the word that the second reply inserts.
it.each(['Oh, no.', 'Oh no, yes.'])(
  'recognises a transcript of release 0.4.0, unless its reply becomes "%s"',
  async (changed) => {
    const transcripts = (reply: string): Letter[] =>
      letters(0, 20).map((row, at) => ({ ...row, note: `Doctor: Do you take ${at} mg?\nPatient: ${reply}` }));
    const site = await growingDataset({ rows: transcripts('[NAME], yes.'), fields: { recordId: 'note_id' } });
    site.data.vault.database.run(
      `update dataset_version set card = json_set(card, '$.identifiers.version', '3.1.0')`,
      [],
    );
    expect(await site.add(transcripts('Oh, yes.'))).toMatchObject({ added: 0, changed: 0, unchanged: 20 });
    expect(await site.add(transcripts(changed), { replacesTexts: true })).toMatchObject({ unchanged: 0 });
  },
);

it('keeps the stored redaction if a later file lacks the name column', async () => {
  const site = await growingDataset({ rows: namedRows() });
  const summary = await site.add(namedRows(), { columns: ['note_id', 'patient', 'note', 'ward'] });
  expect(summary).toMatchObject({ added: 0, changed: 0, unchanged: 20 });
});

async function plainRows(path: string, first: string, outcome: string, options: Partial<RowOptions> = {}) {
  const columns = { first, second: null, outcome, person: null };
  return (await readRows({ path, task: 'classification', seed: 1, masks: 'words', ...options }, columns, null, {}))
    .raws;
}

it.each([Infinity, 0])('moves the entities of a plain file, with %d characters in memory', async (maxCharacters) => {
  const rows = await plainRows(letterFile(namedRows({ ward: drug })), 'note', 'ward', { task: 'spans', maxCharacters });
  expect(JSON.parse(rows[0]?.outcome ?? '')).toMatchObject([
    { start: redacted.indexOf('sertraline'), end: redacted.length },
  ]);
  expect(JSON.stringify(rows)).not.toContain('Umber');
});

it('redacts the preview of a file', async () => {
  const { rows } = await firstRows(letterFile(namedRows()), {});
  expect(rows[0]?.slice(2)).toEqual([`${redacted} 0 mg`, 'south', '[NAME]']);
});

it('redacts the name and number of a FHIR patient', async () => {
  const path = join(temporaryFolder(), 'export.ndjson');
  const report = { resourceType: 'DiagnosticReport', status: 'final' };
  const resources = [
    { ...report, id: 'a', subject: { reference: 'Patient/1' }, conclusion: 'neil umber (48213) is well' },
    { ...report, id: 'b', subject: { display: 'Zorbla Quenk' }, conclusion: 'quenk has umber urine' },
    {
      resourceType: 'Patient',
      id: '1',
      name: [{ family: 'Umber', given: ['Neil'] }],
      identifier: [{ value: '48213' }],
    },
  ];
  writeFileSync(path, resources.map((one) => JSON.stringify(one)).join('\n'));
  expect(await plainRows(path, 'text', 'status')).toMatchObject([
    { first: '[NAME] ([RECORD NUMBER]) is well' },
    { first: '[NAME] has umber urine' },
  ]);
});

it('takes the name from another form of a REDCap record', async () => {
  const path = join(temporaryFolder(), 'export.csv');
  const head = 'record_id,redcap_repeat_instrument,redcap_repeat_instance,first_name,last_name,note,ward';
  writeFileSync(path, `${head}\n1,,,Neil,Umber,,\n1,letter,1,,,"${note}",north\n`);
  expect(await plainRows(path, 'note', 'ward')).toMatchObject([{ first: redacted }]);
});

it('reads the name column of a Parquet file although it is not selected', async () => {
  const path = join(temporaryFolder(), 'letters.parquet');
  const columnData = [
    { name: 'note', data: [note] },
    { name: 'surname', data: ['Umber'] },
  ];
  writeFileSync(path, new Uint8Array(parquetWriteBuffer({ columnData })));
  const records = [];
  for await (const record of readRecords(path, { columns: ['note'], listsIdentifiers: true })) records.push(record);
  expect(records).toMatchObject([
    { fields: new Map([['note', note]]), identifiers: [{ class: 'name', value: 'Umber' }] },
  ]);
});
