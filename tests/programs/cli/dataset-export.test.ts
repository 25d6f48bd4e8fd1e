import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { clinicAnswers, writeClinicLetters } from '../../support/clinic-table.ts';
import { passphrase, prepareStore } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

it('suggests a record ID and exports the table with it, without replacing a file or leaving a partial one', async () => {
  const [folder, saved] = [temporaryFolder(), temporaryFolder()];
  const file = (name: string): string => join(folder, name);
  const cloister = async (...words: readonly string[]): Promise<string> => {
    const context = fakeContext({ dataRoot: file('home'), environment: { CLOISTER_PASSPHRASE_FILE: file('pass') } });
    await runProgram(words, context);
    return context.stdout.text + context.stderr.text;
  };
  prepareStore(file('home'));
  writeFileSync(file('pass'), passphrase);
  writeFileSync(file('answers.json'), JSON.stringify({ ...clinicAnswers, permission: { when: 'later' } }));
  writeClinicLetters(file('letters.csv'));
  expect(await cloister('import', file('letters.csv'), '--print-answers', '--labels', 'a,b')).toContain(
    '"recordId": "note_id"',
  );
  await cloister('import', file('letters.csv'), '--answers', file('answers.json'));
  const exported = async (name: string, ...flags: readonly string[]) =>
    await cloister('dataset', 'export', 'letters', '--out', join(saved, name), ...flags);
  const table = (): string => readFileSync(join(saved, 'a.csv'), 'utf8');
  expect(await exported('a.csv', '--texts')).toContain('still need review: 10');
  expect(table()).toMatch(/\nN-3,4,23,\w+,\w+,\w+,imported,"LVEF was 23%/);
  expect(await exported('a.csv', '--redcap')).toContain('already exists');
  await exported('a.csv', '--redcap', '--overwrite');
  expect(table()).toMatch(/^note_id,lvef,fever,side\r\nN-0,20,[01],\w+\r\n/);
  expect(await exported('b.xlsx', '--redcap')).toContain('must end in .csv');
  expect(await exported('b.csv', '--redcap', '--texts')).toContain('no column for the texts');
  expect(readdirSync(saved)).toEqual(['a.csv']);
});
