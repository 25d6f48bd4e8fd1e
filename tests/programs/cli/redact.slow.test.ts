// Tests `cloister redact`.

import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { changingSite } from '../../support/changing-site.ts';
import { cliHere } from '../../support/cli-here.ts';
import { wordsOf } from '../../support/command-words.ts';
import { letterFile, letters, type Letter } from '../../support/growing-dataset.ts';
import { writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const named: readonly Letter[] = letters(0, 30).map((one, at) => ({
  ...one,
  surname: 'Fever',
  note: `We told Fever on 3 May 2024 that the wound of day ${at} has healed. Call Dr Okafor.`,
}));

function folderWith(rows: readonly Letter[], home = temporaryFolder()) {
  const folder = temporaryFolder();
  renameSync(letterFile(rows), join(folder, 'letters.csv'));
  const run = async (line: string): Promise<unknown> =>
    JSON.parse((await cliHere(wordsOf(line), folder, home)).lines.at(-1) ?? '');
  const saved = (): { id: string; text: string }[] =>
    readFileSync(join(folder, 'out.jsonl'), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  return { folder, run, saved };
}

const redact = 'redact --data letters.csv --text note --id note_id --out out.jsonl';

it('writes the texts that training reads, also without the identifiers of a row’s other cells', async () => {
  const { folder, run, saved } = folderWith(named);
  const model = await writeTinyModel(join(folder, 'tiny'));
  const train = `train --data letters.csv --task classification --text note --label ward --model ${model} --adapter head`;
  await run(`${train} --out redacted`);
  expect(await run(`${redact} --adapter redacted`)).toMatchObject({ kind: 'result', rows: 30, changed: 30 });
  const path = join(folder, 'letters.csv');
  const columns = { task: 'classification', text: 'note', label: 'ward' } as const;
  const { examples } = await loadDataset({ path, ...columns, split: '0.8', seed: 1, masks: 'words' });
  const read = [...examples.train, ...examples.validation, ...examples.test].sort((a, b) => a.row - b.row);
  expect(saved()).toEqual(read.map(({ row, first }) => ({ row: row + 1, id: named[row]?.['note_id'], text: first })));
  expect(saved()[0]?.text).not.toMatch(/Fever|May|Okafor/);
  expect(await run(redact)).toMatchObject({ code: 'run-exists' });

  await run(`${train} --keep-identifiers --out plain`);
  expect(await run(`${redact} --adapter plain --overwrite`)).toMatchObject({
    message: expect.stringContaining('no adapter that was trained on redacted texts'),
  });
});

it('leaves out patients who have refused in the file or on this computer', async () => {
  const site = await changingSite(letterFile(letters(0, 30)));
  await site.withdraw('009');
  const rows = letters(0, 30).map((one) => ({ ...one, consent: one['patient'] === '003' ? 'no' : 'yes' }));
  const { run, saved } = folderWith(rows, site.home);
  const result = await site.whileClosed(
    async () => await run(`${redact} --passphrase-file ${writePassphrase(site.home)}`),
  );
  expect(result).toMatchObject({ rows: 28 });
  expect(saved().filter(({ id }) => id === '0002' || id === '0008')).toEqual([]);
});

it('saves nothing for a language that the check does not cover, and an empty table for a file without rows', async () => {
  const note =
    'Il paziente è stato ricoverato per dolore toracico e dimesso dopo tre giorni in buone condizioni generali.';
  const { folder, run } = folderWith(letters(0, 30, { note }));
  expect(await run(redact)).toMatchObject({ code: 'identifiers-refused' });
  expect(readdirSync(folder)).toEqual(['letters.csv']);
  writeFileSync(join(folder, 'letters.csv'), 'note_id,note\n');
  expect(await run(redact.replace('jsonl', 'csv'))).toMatchObject({ kind: 'result', rows: 0 });
  expect(readFileSync(join(folder, 'out.csv'), 'utf8').trim()).toBe('row,id,text');
});
