import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { clinicAnswers, nhsNumbers, writeClinicLetters } from '../../support/clinic-table.ts';
import {
  maskAll,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  prepareStore,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

function commandLine() {
  const folder = temporaryFolder();
  const file = (name: string): string => join(folder, name);
  const cloister = async (...words: readonly string[]): Promise<string> => {
    const context = fakeContext({ dataRoot: file('home'), environment: { CLOISTER_PASSPHRASE_FILE: file('pass') } });
    await runProgram(words, { ...context, nowMs: Date.now });
    return context.stdout.text + context.stderr.text;
  };
  prepareStore(file('home'));
  writeFileSync(file('pass'), passphrase);
  return { file, cloister };
}

it('suggests a record ID and exports the table with it, without replacing a file or leaving a partial one', async () => {
  const { file, cloister } = commandLine();
  const saved = temporaryFolder();
  writeFileSync(file('answers.json'), JSON.stringify({ ...clinicAnswers, permission: { when: 'later' } }));
  writeClinicLetters(file('letters.csv'));
  expect(await cloister('import', file('letters.csv'), '--print-answers', '--labels', 'a,b')).toContain(
    '"recordId": "note_id"',
  );
  await cloister('import', file('letters.csv'), '--answers', file('answers.json'));
  const exported = async (name: string, ...flags: readonly string[]) =>
    await cloister('dataset', 'export', 'letters', '--out', join(saved, name), ...flags);
  const table = (): string => readFileSync(join(saved, 'a.csv'), 'utf8');
  expect(await exported('a.csv', '--texts')).toContain('no permission');
  const data = await openStewardData(file('home'));
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  data.close();
  writeFileSync(file('answers.json'), JSON.stringify(clinicAnswers));
  await cloister('import', file('letters.csv'), '--answers', file('answers.json'));
  expect(await exported('a.csv', '--texts')).toContain('still need review: 10');
  expect(table()).toMatch(/\nN-3,4,23,\w+,\w+,\w+,imported,"LVEF was 23%/);
  expect(await exported('a.csv', '--redcap')).toContain('already exists');
  await exported('a.csv', '--redcap', '--overwrite');
  expect(table()).toMatch(/^note_id,lvef,fever,side\r\nN-0,20,[01],\w+\r\n/);
  expect(await exported('b.xlsx', '--redcap')).toContain('must end in .csv');
  expect(await exported('b.csv', '--redcap', '--texts')).toContain('no column for the texts');
  expect(readdirSync(saved)).toEqual(['a.csv']);
});

it('suggests the record ID of a REDCap export, and writes no file for REDCap with a letter’s ID', async () => {
  const { file, cloister } = commandLine();
  const lines = Array.from(
    { length: 24 },
    (_, row) => `${row >> 1},visit_${row % 2}_arm_1,${row},The LVEF was ${20 + row}% today.,${20 + row}`,
  );
  writeFileSync(file('events.csv'), ['record_id,redcap_event_name,note_id,letter,lvef', ...lines].join('\n'));
  expect(await cloister('import', file('events.csv'), '--print-answers')).toContain('"recordId": "record_id"');
  const importWith = async (recordId: string): Promise<string> => {
    const fields = { columns: { record_id: 'person', letter: 'text', lvef: 'answer' }, recordId };
    writeFileSync(file('answers.json'), JSON.stringify({ ...clinicAnswers, fields, permission: { when: 'later' } }));
    return await cloister('import', file('events.csv'), '--answers', file('answers.json'));
  };
  const exported = async () => await cloister('dataset', 'export', 'letters', '--redcap', '--out', file('out.csv'));
  expect(await importWith('note_id')).toContain('REDCap identifies records by "record_id"');
  expect(await exported()).toContain('wrong patients');
  await importWith('record_id');
  await exported();
  expect(readFileSync(file('out.csv'), 'utf8').replaceAll('"', '')).toContain(
    'record_id,redcap_event_name,lvef\r\n0,visit_0_arm_1,20\r\n0,visit_1_arm_1,21\r\n1,',
  );
});

it('does not suggest national numbers as the record ID, and keeps them only with two signatures', async () => {
  const { file, cloister } = commandLine();
  const lines = nhsNumbers.map((id, row) => `${id},The LVEF was ${20 + row}% today.,${20 + row}`);
  writeFileSync(file('letters.csv'), ['id,letter,lvef', ...lines].join('\n'));
  expect(await cloister('import', file('letters.csv'), '--print-answers')).not.toContain('recordId');
  const importWith = async (change: object, ...flags: readonly string[]): Promise<string> => {
    const fields = { columns: { letter: 'text', lvef: 'answer' }, recordId: 'id' };
    writeFileSync(
      file('answers.json'),
      JSON.stringify({ ...clinicAnswers, fields, permission: { when: 'later' }, ...change }),
    );
    return await cloister('import', file('letters.csv'), '--answers', file('answers.json'), ...flags);
  };
  expect(await importWith({})).toMatch(/record ID “id” contains identifiers \(national-id\)[^]*not registered/);
  const identifiers = {
    ...maskAll,
    override: { reason: 'Registry linkage', decidedBy: 'A. Steward', confirmedBy: 'B. Steward' },
  };
  expect(await importWith({ identifiers }, '--json')).toContain('second-signature');
  await importWith({ identifiers, 'sign-off': { ...clinicAnswers['sign-off'], secondName: 'B. Steward' } });
  expect(await cloister('dataset', 'show', 'letters')).toMatch(
    /0 left out\nRecord ID +id, .*\(national-id\)[^]*override[^]*B\. Steward/,
  );
  const exported = async (name: string) => await cloister('dataset', 'export', 'letters', '--out', file(name));
  expect(await exported('a.csv')).toContain('warning: The record ID "id" contains identifiers');
  // The cards of release 0.3.0 lack the result of the check.
  const data = await openStewardData(file('home'));
  data.vault.database.run("update dataset_version set card = json_remove(card, '$.identifiers.recordIds')");
  data.close();
  expect(await exported('b.csv')).toContain('an earlier release stored unchecked');
});

it('proposes the only column of yes and no as the label, asks about several, and accepts the role “label”', async () => {
  const { file, cloister } = commandLine();
  const write = (columns: string): void => {
    const rows = Array.from({ length: 24 }, (_, row) => {
      const cells = columns.split(',').map(() => (row % 2 ? 'yes' : 'no'));
      return `P${row},The patient was seen on the ward on day ${row}.,${cells.join()}`;
    });
    writeFileSync(file('falls.csv'), [`patient_id,letter,${columns}`, ...rows].join('\n'));
  };
  write('fell,consent');
  expect(await cloister('import', file('falls.csv'), '--print-answers')).toMatch(/"fell": "answer"[^]*is proposed/);
  write('fell,smoker');
  const asked = await cloister('import', file('falls.csv'), '--print-answers');
  expect(asked).toMatch(/No label column was recognised.*fell.*smoker/);
  expect(asked).not.toContain('"answer"');
  const task = { ...clinicAnswers.task, task: 'classification' };
  const fields = { columns: { patient_id: 'person', letter: 'text', fell: 'label' } };
  writeFileSync(
    file('answers.json'),
    JSON.stringify({ ...clinicAnswers, task, fields, permission: { when: 'later' } }),
  );
  await cloister('import', file('falls.csv'), '--answers', file('answers.json'));
  expect(await cloister('dataset', 'show', 'letters', '--json')).toMatch(/"name":"fell"[^}]*"use":"answer"/);
});
