// Models that start from the keywords of a description. The encoder is tiny and random, so the keywords do the work.

import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { readSidecar } from '../../../src-enclave/ml/model/adapters/adapter-files.ts';
import { readWordHead } from '../../../src-enclave/ml/model/adapters/word-file.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';

import { runStudyHere } from '../../support/federation/study-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { wordsOf as plainWordsOf } from '../../support/command-words.ts';

/** Splits a command at its spaces, except within double quotes. */
const wordsOf = (line: string): string[] =>
  line.split('"').flatMap((part, at) => (at % 2 === 1 ? part : plainWordsOf(part)));

const statements = ['There is a pleural effusion.', 'No pleural effusion.', 'The wrist is broken.', 'The skin is dry.'];
const unseen = ['A large hydrothorax.', 'Her mother had a hydrothorax.', 'The hip is sore.', 'The eyes are red.'];
const described = '--meanings "yes=pleural effusion, hydrothorax"';

/** Every fourth note is positive. The 12 test notes use words that no training note has. */
async function folderWithNotes(trainingRows: number) {
  const folder = temporaryFolder();
  const rows = Array.from({ length: trainingRows + 12 }, (_, row) => ({
    note: `She slept for ${row} minutes. ${(row < 12 ? unseen : statements)[row % 4]} She went home.`,
    effusion: row % 4 === 0 ? 'yes' : 'no',
    codes: [['lung'], [], ['bone'], []][row % 4],
  }));
  writeFileSync(join(folder, 'notes.jsonl'), rows.map((row) => JSON.stringify(row)).join('\n'));
  const all = [...rows.keys()];
  writeFileSync(join(folder, 'split.json'), JSON.stringify({ train: all.slice(12), val: [], test: all.slice(0, 12) }));
  const model = await writeTinyModel(join(folder, 'tiny'));
  const data = `--data ${join(folder, 'notes.jsonl')} --split ${join(folder, 'split.json')} --text note --threads 1`;
  const run = async (command: string, task = '--task classification --label effusion') => {
    const { federated, test } = resultOf(
      await runHere(wordsOf(`${command} ${data} ${task} --model ${model} --out run`), folder),
    );
    return federated ?? test;
  };
  const table = async (command: string) => {
    await cliHere(
      wordsOf(`${command} --data notes.jsonl --text note --threads 1 --out out.csv`),
      folder,
      join(folder, 'home'),
    );
    return parse<Record<string, string>>(readFileSync(join(folder, 'out.csv')), { columns: true });
  };
  return { folder, model, data, run, table };
}

const perfect = { finding: { found: 3, falseAlarms: 0 } };

describe('a description with few labels', () => {
  it('finds a phrase that no training note has, beside the keyword search, and predict gives its reasons', async () => {
    const { run, table } = await folderWithNotes(10);
    expect(await run(`train ${described}`)).toMatchObject({
      ...perfect,
      keywordSearch: perfect,
      fineTuning: 'few-labels',
    });
    const rows = await table('predict --adapter run');
    expect(rows.slice(0, 3).map(({ label }) => label)).toEqual(['yes', 'no', 'no']);
    expect(rows[1]?.['passage']).toContain(unseen[1]);
  });

  it('is not called the model if only the fit without the held-out rows has too few positives', async () => {
    const { run } = await folderWithNotes(80);
    expect(await run(`train ${described}`)).toMatchObject({ fineTuning: 'not-judged' });
  });

  it.each(['--together steps', '--together rounds', '--method split'])('does the same with %s', async (mode) => {
    const { run } = await folderWithNotes(24);
    const simulation = `simulate --hospitals 2 --partition iid --no-local --rounds 2 ${mode}`;
    expect(await run(`${simulation} ${described}`)).toMatchObject({ ...perfect, keywordSearch: perfect });
  });

  it('does the same for several labels', async () => {
    const { run } = await folderWithNotes(24);
    const meanings = '--meanings "lung=pleural effusion, hydrothorax; bone=broken wrist, sore hip"';
    const metrics = await run(`train ${meanings}`, '--task multi-label --label codes');
    expect(metrics).toMatchObject({ microF1: 1, keywordSearch: { microF1: 1 } });
  });

  it('drops keywords that the labels contradict, and still reports the search', async () => {
    const { folder, run } = await folderWithNotes(40);
    const metrics = await run('train --adapter head --meanings "yes=dry skin"');
    expect(metrics?.keywordSearch?.finding).toMatchObject({ found: 0 });
    const files = globSync(join(folder, 'run/adapter/*')).map((file) => readFileSync(file, 'latin1'));
    expect(files.join()).not.toContain('keyword_weight');
  });
});

it.each(['--no-words', '--epsilon 3'])('a study with %s publishes keywords, but no word of a patient', async (flag) => {
  const { folder, model, data } = await folderWithNotes(24);
  const own = wordsOf(`${data} --label effusion`);
  const terms = `--task classification --labels no,yes --model ${model} --licence none --adapter head --secure-aggregation`;
  await runStudyHere({
    folder,
    study: wordsOf(`${terms} ${flag} ${described}`),
    hospitals: { ash: own, birch: own, cedar: own },
  });
  const adapters = globSync(join(folder, '**/word_head.safetensors')).map(dirname);
  expect(adapters.length).toBeGreaterThanOrEqual(3);
  for (const adapter of adapters) {
    const { terms: words, chars, keywords } = readWordHead(adapter, 2);
    expect([words.length, chars?.terms.length, keywords?.descriptions]).toEqual([
      0,
      0,
      ['pleural effusion, hydrothorax'],
    ]);
    expect(readSidecar(adapter)?.provenance?.revealsText).toEqual([]);
  }
});

it('`cloister find` ranks a file without labels, and says when a description finds too little', async () => {
  const { folder, table } = await folderWithNotes(12);
  const rows = await table('find "pleural effusion, hydrothorax"');
  expect(rows.map(({ found }) => found)).toEqual(rows.map((_, rank) => (rank < 6 ? 'yes' : 'no')));
  expect(rows.find(({ row }) => row === '2')).toMatchObject({
    status: 'denied',
    phrase: 'hydrothorax',
    passage: unseen[1],
  });
  const find = async (description: string): Promise<unknown> => {
    const words = ['find', description, ...wordsOf('--data notes.jsonl --text note --threads 1')];
    return JSON.parse((await cliHere(words, folder, join(folder, 'home'))).lines.at(-1) ?? '');
  };
  expect(await find('dry skin')).toMatchObject({ searched: 24, found: 3, findsTooLittle: true, isMeasured: false });
  expect(await find('?')).toMatchObject({ code: 'option-invalid' });
});
