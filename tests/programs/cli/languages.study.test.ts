// A model records the languages of its training texts, and the commands say when a text is in another one.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readLanguages } from '../../../src-enclave/workflows/runs/predict/model-languages.ts';
import { readLineage } from '../../../src-enclave/workflows/runs/provenance/read-lineage.ts';
import { adapterFacts, filesToPassOn } from '../../../src-enclave/workflows/runs/release/adapter-facts.ts';
import { changingSite, csvFields } from '../../support/changing-site.ts';
import { cliHere } from '../../support/cli-here.ts';
import { wordsOf } from '../../support/command-words.ts';
import { runStudyHere } from '../../support/federation/study-here.ts';
import { letter, letterFile } from '../../support/growing-dataset.ts';
import { writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const english = (at: number): string =>
  `The patient was admitted with ${at % 2 ? 'a cough' : 'a fracture'} and stayed on the ward for ${at} nights.`;
const spanish = (at: number): string =>
  `El paciente ingresó por ${at % 2 ? 'tos' : 'una fractura'} y permaneció en la planta durante ${at} noches.`;
const rowsIn = (text: (at: number) => string, count = 60) =>
  Array.from({ length: count }, (_, at) => letter(at, { note: text(at) }));
const dataFlags = (text: (at: number) => string): string =>
  `--data ${letterFile(rowsIn(text))} --text note --label ward --keep-identifiers`;
const exportedFiles = (adapter: string) => [
  ...filesToPassOn(adapter, adapterFacts(adapter, readLineage(adapter))).keys(),
];

/** The tiny model is stored under the name of an English encoder that Cloister suggests. */
async function terminal() {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'all-MiniLM-L12-v2'));
  const run = async (command: string): Promise<string> => {
    const { exitCode, lines } = await cliHere(wordsOf(command), folder, join(folder, 'store'));
    expect(exitCode, lines.at(-1)).toBe(0);
    return lines.join('\n');
  };
  const recipe = `--task classification --model ${model} --adapter head`;
  const predict = async (adapter: string): Promise<string> => {
    const mixed = letterFile([...rowsIn(spanish, 2), ...rowsIn(english, 3)]);
    return await run(
      `predict --adapter ${adapter} --data ${mixed} --text note --out ${join(temporaryFolder(), 'out.csv')} --allow-unusable --threads 1`,
    );
  };
  return { folder, run, recipe, predict };
}

it('offers a multilingual encoder for Spanish letters, and then marks English ones', async () => {
  const { folder, run, recipe, predict } = await terminal();
  expect(await run(`train ${dataFlags(spanish)} ${recipe} --threads 1 --out run`)).toMatch(
    /Training texts are in Spanish, but all-MiniLM-L12-v2 has learned only English\..*AUROC.*cloister model add ibm-granite\/granite-embedding-107m-multilingual/,
  );
  expect(await predict('run')).toMatch(/"otherLanguage":3.*"languages":\["es"\]/);
  expect(await run(`evaluate --adapter run ${dataFlags(english)} --threads 1`)).toContain(
    'Texts in another language than the training texts (Spanish): 60 of 60.',
  );
  expect(exportedFiles(join(folder, 'run/adapter'))).toContain('languages.json');

  writeFileSync(join(folder, 'run/adapter/languages.json'), '{"languages":["<b>"]}');
  await expect(readLanguages(join(folder, 'run'))).rejects.toMatchObject({ code: 'adapter-invalid' });
});

it('keeps the languages of a private simulation outside its adapter and its export', async () => {
  const { folder, run, recipe, predict } = await terminal();
  const flags = '--hospitals 2 --partition iid --epsilon 8 --epochs 1 --threads 1 --out run';
  expect(await run(`simulate ${dataFlags(english)} ${recipe} ${flags}`)).not.toContain('english-encoder');
  expect(exportedFiles(join(folder, 'run/adapter'))).not.toContain('languages.json');
  expect(await predict('run/adapter')).toContain('"otherLanguage":2');
  cpSync(join(folder, 'run/adapter'), join(folder, 'copy'), { recursive: true });
  expect(await predict('copy')).not.toContain('otherLanguage');
});

it('tells each hospital about its own languages, and the office about none', async () => {
  const { folder, recipe } = await terminal();
  const { saved, events } = await runStudyHere({
    folder,
    study: wordsOf(`${recipe} --labels north,south --licence MIT --together rounds --rounds 1`),
    hospitals: { ash: wordsOf(dataFlags(english)), birch: wordsOf(dataFlags(spanish)) },
  });
  expect(JSON.stringify(events.get('ash'))).not.toContain('english-encoder');
  expect(JSON.stringify(events.get('birch'))).toContain('english-encoder-in-study');
  const copies = ['ash', 'birch', ...saved].map(async (copy) => await readLanguages(join(folder, copy)));
  expect(await Promise.all(copies)).toEqual([['en'], ['es'], []]);
});

it('marks an added letter in another language for review', async () => {
  const site = await changingSite(letterFile(rowsIn(english)), csvFields);
  const { home } = site;
  const run = async (command: string) =>
    await site.whileClosed(
      async () => await cliHere(wordsOf(`${command} --passphrase-file ${writePassphrase(home)}`), home, home),
    );
  const model = await writeTinyModel(join(home, 'tiny'));
  await run(`train --dataset notes --study pilot --model ${model} --adapter head --threads 1 --out runs/first`);
  await run('dataset use-model notes first');
  const added = [letter(62, { note: english(62), ward: '' }), letter(63, { note: spanish(63), ward: '' })];
  const { stderr } = await run(`dataset add notes ${letterFile(added)}`);
  expect(stderr).toContain('Texts in another language than model 1 was trained on: 1.');
  await run('dataset export notes --out table.csv');
  const [ofEnglish, ofSpanish] = readFileSync(join(home, 'table.csv'), 'utf8').trim().split('\n').slice(-2);
  expect(ofEnglish).not.toContain('language');
  expect(ofSpanish).toMatch(/needs review.*in another language than the training texts/);
});
