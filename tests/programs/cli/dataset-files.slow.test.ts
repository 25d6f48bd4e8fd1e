// Tests the commands that add, list and remove a dataset's files, and the export that names them.

import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { changingSite, csvFields } from '../../support/changing-site.ts';
import { cliHere } from '../../support/cli-here.ts';
import { type Letter, letter, letterFile, letters } from '../../support/growing-dataset.ts';
import { wordsOf } from '../../support/command-words.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { writePassphrase } from '../../support/steward.ts';

async function terminal(fields: Parameters<typeof changingSite>[1]) {
  const site = await changingSite(letterFile(letters(0, 30)), fields);
  const { home } = site;
  const run = async (command: string, ...words: string[]): Promise<unknown> => {
    const all = ['dataset', command, 'notes', ...words, '--passphrase-file', writePassphrase(home)];
    const { lines } = await site.whileClosed(async () => await cliHere(all, home, home));
    return JSON.parse(lines.at(-1) ?? '');
  };
  const add = async (name: string, rows: readonly Letter[], ...flags: string[]) => {
    renameSync(letterFile(rows), join(home, name));
    return await run('add', name, ...flags);
  };
  return { site, home, run, add };
}

it('names each row’s file in the export, also after the file that added the row was removed', async () => {
  const { home, run, add } = await terminal({ columns: csvFields.columns });
  const lastRows = async (): Promise<string[]> => {
    await run('export', '--out', 'table.csv', '--overwrite');
    const lines = readFileSync(join(home, 'table.csv'), 'utf8').trim().split(/\r?\n/);
    return lines.slice(30).map((line) => line.replace(/,.*,/, ' '));
  };
  await add('wrong.csv', letters(30, 32));
  await add('März.csv', [letter(31)]);
  expect(await run('remove-file', 'wrong.csv')).toMatchObject({ code: 'option-invalid' });
  expect(await run('remove-file', 'wrong.csv', '--dry-run')).toMatchObject({ leaving: 1, shared: 1, version: null });
  expect(await lastRows()).toEqual(['30 letters.csv', '1 wrong.csv', '2 wrong.csv']);
  expect(await run('remove-file', '2', '--yes')).toMatchObject({ certificate: { certificate: { rows: 1 } } });
  expect(await lastRows()).toEqual(['30 letters.csv', '1 März.csv']);
  expect(await run('files')).toMatchObject({ files: [{ added: 30 }, { state: 'removed' }, { fileName: 'März.csv' }] });
});

it('merges patients or moves letters only when a flag says which', async () => {
  const { add } = await terminal(csvFields);
  const merged = [letter(1, { patient: '009' })];
  expect(JSON.stringify(await add('a.csv', merged))).toContain('--merge-patients');
  expect(await add('a.csv', merged, '--move-letters', '--dry-run')).toMatchObject({
    movedLetters: 1,
    mergedPatients: 0,
  });
  expect(await add('a.csv', merged, '--merge-patients')).toMatchObject({
    movedLetters: 0,
    mergedPatients: 1,
    version: 2,
  });
});

it('removes one letter, and erases those of a withdrawn patient', async () => {
  const { site, home, run, add } = await terminal(csvFields);
  await add('march.csv', letters(30, 32));
  expect(await run('remove-letter', '--row', '1', '--yes')).toMatchObject({ code: 'option-invalid' });
  expect(await run('remove-letter', '--row', '1', '--file', 'march.csv', '--yes')).toMatchObject({
    certificate: { certificate: { rows: 1 } },
  });
  expect(await add('march.csv', letters(30, 32))).toMatchObject({ added: 0, leftOut: { erased: 1 } });
  expect(await add('march.csv', letters(30, 32), '--add-erased')).toMatchObject({ added: 1 });
  const erase = async (): Promise<unknown> => {
    const words = ['consent', 'erase', '--keys', 'keys.txt', '--yes', '--passphrase-file', writePassphrase(home)];
    const { lines } = await site.whileClosed(async () => await cliHere(words, home, home));
    return JSON.parse(lines.at(-1) ?? '');
  };
  writeFileSync(join(home, 'keys.txt'), '009\n');
  expect(await erase()).toMatchObject({ code: 'option-invalid' });
  await site.withdraw('009');
  writeFileSync(join(home, 'keys.txt'), Buffer.from('009\nMüller-7\n', 'latin1'));
  expect(await erase()).toMatchObject({
    code: 'data-invalid',
    message: 'The list has letters outside ASCII, and its encoding is uncertain. Save it as UTF-8.',
  });
  writeFileSync(join(home, 'keys.txt'), '009\n');
  expect(await erase()).toMatchObject({ erased: [{ dataset: 'notes' }], kept: [] });
});

it('predicts added letters once a model was chosen, and accepts a night without letters', async () => {
  const { site, home, run, add } = await terminal(csvFields);
  const unlabelled = (from: number, to: number): Letter[] => letters(from, to, { ward: '' });
  expect(await add('monday.csv', unlabelled(30, 32))).toMatchObject({ added: 2, model: null });
  expect(await run('use-model', '1')).toMatchObject({ code: 'option-invalid' });
  const [model, passphrase] = [await writeTinyModel(join(home, 'tiny')), writePassphrase(home)];
  const train = `train --dataset notes --study pilot --model ${model} --adapter head --threads 1 --out runs/first`;
  await site.whileClosed(async () => await cliHere(wordsOf(`${train} --passphrase-file ${passphrase}`), home, home));
  expect(await run('use-model')).toMatchObject({ models: [{ number: 1, id: 'first', isInUse: false }] });
  expect(await run('use-model', 'first')).toMatchObject({ model: 1 });
  expect(await add('tuesday.csv', unlabelled(32, 33))).toMatchObject({ added: 1, model: 1 });
  const open = (await site.rows()).filter(({ human }) => human === null);
  expect(open.map(({ predicted }) => predicted?.length)).toEqual([1, 1, 1]);

  writeFileSync(join(home, 'wednesday.csv'), 'note_id,patient,note,ward\n');
  expect(await run('add', 'wednesday.csv')).toMatchObject({ kind: 'result', added: 0, version: null });
  writeFileSync(join(home, 'refusals.csv'), '');
  expect(await add('thursday.csv', unlabelled(33, 34), '--opt-out-list', 'refusals.csv')).not.toMatchObject({
    added: 0,
  });
});
