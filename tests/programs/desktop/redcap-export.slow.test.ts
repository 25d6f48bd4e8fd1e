// A table's REDCap file gives each value to its own record, event and instance, or is refused.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { saveForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { exportTable } from '../../../src-enclave/workflows/runs/table/export-table.ts';
import { clinicAnswers } from '../../support/clinic-table.ts';
import { labelledService } from '../../support/label-service.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { labellingAnswers } from '../../support/unlabelled-letters.ts';

const dataset = 'letters';
const request = { format: 'redcap', language: 'en', includesText: false } as const;
const dictionary = `Variable / Field Name,Form Name,Field Type,Field Label,Text Validation Type OR Show Slider Number
record_id,history,text,Record ID,
weight,visit,text,Weight,integer
smoker,history,yesno,Smoker,`;
const patients = Array.from({ length: 12 }, (_, at) => at + 1);
const weightOf = (patient: number, visit: number): number => 50 + 2 * patient + visit;
const letterOf = (patient: number, visit: number): string => `The patient weighs ${weightOf(patient, visit)} kg.`;

/** Returns a file with two letters for each patient. `places` has the cells between the patient's ID and the letter's. */
const twoLetters = (heads: string, places = ['', '']): string[] => [
  `${heads},note_id,letter,weight,smoker`,
  ...patients.flatMap((id) =>
    places.map(
      (place, visit) => `${id},${place}${2 * id + visit},${letterOf(id, visit)},${weightOf(id, visit)},${id % 2}`,
    ),
  ),
];
const events = twoLetters('record_id,redcap_event_name', ['baseline_arm_1,', 'month_6_arm_1,']);

async function imported(lines: readonly string[], recordId: string, task: 'fields' | 'classification' = 'fields') {
  const schema = join(temporaryFolder(), 'dictionary.csv');
  writeFileSync(schema, dictionary);
  const columns = { [lines[0]?.split(',')[0] ?? '']: 'person', letter: 'text', smoker: 'answer' } as const;
  const opened = await labelledService({
    write: (path) => writeFileSync(path, lines.join('\n')),
    answers:
      task === 'fields'
        ? { ...clinicAnswers, fields: { columns: { ...columns, weight: 'answer' }, recordId, schema } }
        : { ...labellingAnswers(), fields: { columns, recordId } },
  });
  const exported = async (): Promise<string[]> => {
    const folder = temporaryFolder();
    const { fileName } = await opened.labels.export({ ...request, dataset, folder });
    return readFileSync(join(folder, fileName), 'utf8').replaceAll('"', '').trim().split('\r\n');
  };
  const correct = async (row: number, weight: string, smoker: string): Promise<void> => {
    const entries = Object.entries({ weight, smoker }).map(([name, entry]) => ({ name, entry }));
    await saveForm(opened.data, { dataset, version: 1, row, by: 'B. Reviewer', entries }, Date.now());
  };
  return { ...opened, exported, correct };
}

it.each([
  ['a letter’s ID', twoLetters('record_id'), 'note_id', 'wrong patients'],
  ['a letter’s ID in a project with events', events, 'note_id', 'wrong patients'],
  ['two letters for one record', twoLetters('record_id'), 'record_id', 'rows 1 and 2'],
  [
    'the labels of events',
    twoLetters('Record ID,Event Name', ['Start,', 'End,']),
    'Record ID',
    'raw values of Event Name',
  ],
])('refuses %s', async (_, lines, recordId, reason) => {
  await expect((await imported(lines, recordId)).exported()).rejects.toThrow(reason);
});

it('keeps the name of an ID that the dictionary does not know, and warns', async () => {
  const { data, exported } = await imported(twoLetters('patient'), 'note_id');
  expect((await exported())[0]).toBe('note_id,smoker,weight');
  const { notes } = await exportTable(new DatasetTable(data, dataset, Date.now), request, temporaryFolder());
  expect(notes).toMatchObject([{ code: 'redcap-unknown-id' }]);
});

it('gives each value to its record and event, also after a withdrawal has renumbered the rows', async () => {
  const { data, service, exported, correct } = await imported(events, 'record_id');
  const header = 'record_id,redcap_event_name,smoker,weight';
  const lines = patients.flatMap((id) => [
    `${id},baseline_arm_1,${id % 2},${weightOf(id, 0)}`,
    `${id},month_6_arm_1,${id % 2},${weightOf(id, 1)}`,
  ]);
  expect(await exported()).toEqual([header, ...lines]);
  await correct(2, '45', 'no');
  await service.handlers.withdrawals.withdraw({ request: { scope: 'list', keys: ['1'], dataset }, hospital: 'North' });
  await service.handlers.labelling.keep({ dataset });
  expect(await exported()).toEqual([header, '2,baseline_arm_1,0,45', ...lines.slice(3)]);
  const stored = () => data.vault.database.all('select row from row_place', [], z.object({ row: z.int() }));
  expect(stored()).toHaveLength(22);
  data.datasets.remove(dataset);
  expect(stored()).toEqual([]);
});

it('refuses a dataset of release 0.3.0, which stored no events', async () => {
  const { data, exported } = await imported(events, 'record_id');
  data.vault.database.run('delete from row_place');
  await expect(exported()).rejects.toThrow('raw values of redcap_event_name');
});

it('writes a field of a non-repeating instrument once, and refuses two values for it', async () => {
  const heads = 'record_id,redcap_repeat_instrument,redcap_repeat_instance';
  const { exported, correct } = await imported(twoLetters(heads, ['visit,1,', 'visit,2.0,']), 'record_id');
  expect((await exported()).slice(0, 4)).toEqual([
    `${heads},smoker,weight`,
    '1,,,1,',
    '1,visit,1,,52',
    '1,visit,2,,53',
  ]);
  await correct(1, '53', 'no');
  await expect(exported()).rejects.toThrow('row 2 disagrees');
});

it('returns a label to the event from which the import copied it', async () => {
  const lines = patients.flatMap((id) => [
    `${id},baseline_arm_1,${letterOf(id, 0)},${id % 2}`,
    `${id},month_6_arm_1,${letterOf(id, 1)},`,
  ]);
  const { exported } = await imported(
    ['study_id,redcap_event_name,letter,smoker', ...lines],
    'study_id',
    'classification',
  );
  expect((await exported()).slice(1)).toEqual(patients.map((id) => `${id},baseline_arm_1,${id % 2}`));
});

it('exports no responses, in any format, from a signed dataset without a consent', async () => {
  const { data } = await labelledService({
    write: (path) =>
      writeFileSync(
        path,
        ['id,letter,reply', ...patients.map((id) => `${id},${letterOf(id, 0)},Take ${id} tablets.`)].join('\n'),
      ),
    answers: {
      ...clinicAnswers,
      task: { task: 'generation', dataset, title: 'Replies', noun: 'letter', description: '', licence: '' },
      fields: { columns: { letter: 'text', reply: 'answer' }, recordId: 'id' },
      permission: { when: 'later' },
    },
  });
  const table = new DatasetTable(data, dataset, Date.now);
  await expect(exportTable(table, request, temporaryFolder())).rejects.toThrow('no permission');
  const { file, withheld } = await exportTable(table, { ...request, format: 'csv' }, temporaryFolder());
  expect(withheld).toEqual(['value']);
  expect(readFileSync(file, 'utf8')).not.toContain('tablets');
});
