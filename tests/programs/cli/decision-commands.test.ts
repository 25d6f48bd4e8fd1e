// Tests the commands that lift refusals or erase datasets, and the terminal's questions about the kind of patient ID and about a version
// that drops letters.

import { expect, it } from 'vitest';
import { consentReadingWords } from '../../../src-enclave/common/i18n/consent-reading-messages.ts';
import { runImport } from '../../../src-enclave/programs/cli/data/import-command.ts';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import type { Prompter } from '../../../src-enclave/programs/cli/prompter.ts';
import { write } from '../../data/readers/reading.ts';
import { changingSite, csvFields } from '../../support/changing-site.ts';
import { letter, letterFile, letters } from '../../support/growing-dataset.ts';
import { importFile, testRunInTest, writePassphrase } from '../../support/steward.ts';
import { fakeContext } from './support/fake-context.ts';

/** These letters have the same patient IDs as those of `notes`. Row 7 is that of patient 007 in both. */
const hipLetters = () => letterFile(letters(80, 110));

async function terminal() {
  const site = await changingSite(letterFile(letters(0, 30)));
  const { home: dataRoot } = site;
  const environment = { CLOISTER_PASSPHRASE_FILE: writePassphrase(dataRoot) };
  const contextOf = () => ({ ...fakeContext({ dataRoot, environment }), nowMs: Date.now });
  const answersFor = (dataset: string, fields: object = {}) => ({
    ...site.answers,
    task: { task: 'classification' as const, dataset, title: dataset, noun: 'letter', description: '', licence: '' },
    fields: { ...csvFields, ...fields },
  });
  return Object.assign(site, {
    answersFor,
    keys: ['--keys', write(dataRoot, 'keys.txt', '007\n')],
    async run(...words: string[]) {
      const context = contextOf();
      const exitCode = await site.whileClosed(async () => await runProgram(words, context));
      return { exitCode, text: context.stdout.text + context.stderr.text };
    },
    /** Resumes an import that has every answer but one, and returns the questions that were asked. */
    async resume(id: string, { choice = '', confirms = false }) {
      const asked: string[] = [];
      const prompter: Prompter = {
        async select(message, choices, given) {
          asked.push(message);
          return choices.find(({ value }) => value === choice)?.value ?? given ?? choices[0]?.value ?? '';
        },
        async confirm(message) {
          asked.push(message);
          return confirms;
        },
        input: async (_, given) => given ?? '',
        secret: async () => '',
      };
      const invocation = createInvocation('import', { resume: id }, false, contextOf());
      await site.whileClosed(async () => await runImport(null, invocation, prompter, testRunInTest));
      return asked;
    },
    async begin(path: string, dataset: string): Promise<string> {
      const { imports } = site.data;
      const answers = answersFor(dataset);
      const { id } = await imports.begin(path, answers.source);
      for (const step of ['task', 'fields', 'minimise', 'identifiers', 'permission', 'split', 'sign-off'] as const)
        await imports.answer(id, step, answers[step]);
      return id;
    },
    count: async (dataset: string) => (await site.inUse(dataset)).length,
  });
}

const succeeds = (text: string) => ({ exitCode: 0, text: expect.stringContaining(text) });
const stops = (text: string) => ({ exitCode: 2, text: expect.stringContaining(text) });
const ofRowSeven = 'rows of letters.csv has a stored letter of one of these patients: 7.';

it('narrows a refusal to one dataset, and names the patient who returns', async () => {
  const site = await terminal();
  await importFile(site.data, hipLetters(), site.answersFor('hips', { consent: { idKind: 'notes-ids' } }));
  await site.withdraw('007');
  const narrow = ['consent', 'narrow', ...site.keys];
  expect(await site.run(...narrow, '--yes')).toEqual(stops('where the refusal stays in force'));
  expect(await site.run(...narrow, '--dataset', 'notes', '--dry-run')).toEqual(succeeds('this change: 007.'));
  expect(await site.count('hips')).toBe(29);
  expect(await site.run(...narrow, '--dataset', 'notes', '--yes')).toEqual(succeeds('this change: 007.'));
  expect([await site.count('notes'), await site.count('hips')]).toEqual([29, 30]);
});

it('takes back a removed file’s refusals only with --drop-refusals, and names the letters', async () => {
  const site = await terminal();
  const refusal = letterFile([letter(6, { consent: 'no' }), letter(35, { consent: 'yes' })]);
  await site.add(refusal, { consent: { acceptsProposal: true } });
  const remove = ['dataset', 'remove-file', 'notes', '2'];
  expect(await site.run(...remove, '--dry-run')).toEqual(succeeds('--drop-refusals takes its refusals back'));
  expect(await site.count('notes')).toBe(30);
  expect(await site.run(...remove, '--drop-refusals', '--yes')).toEqual(succeeds(ofRowSeven));
  expect((await site.rows()).map(({ row }) => row)).toEqual([...Array(30).keys()]);
});

it('asks whom a file’s IDs mean', async () => {
  const site = await terminal();
  await site.withdraw('007');
  const id = await site.begin(hipLetters(), 'hips');
  expect(await site.resume(id, { choice: 'notes-ids' })).toContain(consentReadingWords.en.whoseIds.question);
  expect(await site.count('hips')).toBe(29);
});

it('asks before a new version drops the letters of an added file', async () => {
  const site = await terminal();
  await site.add(letterFile([letter(35)]));
  const id = await site.begin(letterFile(letters(0, 30)), 'notes');
  await expect(site.resume(id, { confirms: false })).rejects.toThrow('The dataset is unchanged');
  await site.whileClosed(() => undefined);
  expect(await site.count('notes')).toBe(31);
  expect(await site.resume(id, { confirms: true })).toContain('Continue without these letters and corrections?');
  expect(await site.count('notes')).toBe(30);
});

it('names the letters that return if a dataset gets another kind of ID', async () => {
  const site = await terminal();
  await importFile(site.data, hipLetters(), site.answersFor('hips', { consent: { idKind: 'notes-ids' } }));
  expect(await site.run('consent', 'withdraw', ...site.keys, '--id-kind', 'notes-ids', '--yes')).toMatchObject({
    exitCode: 0,
  });
  const change = ['consent', 'id-kind', 'hips-ids', '--dataset', 'hips', '--yes'];
  expect(await site.run(...change)).toEqual(stops(ofRowSeven));
  expect(await site.count('hips')).toBe(29);
  expect(await site.run(...change, '--confirm-doubts')).toEqual(succeeds(ofRowSeven));
  expect(await site.count('hips')).toBe(30);
});

it('erases a whole dataset only with --erase-all, and not because --keys is missing', async () => {
  const site = await terminal();
  const withdraw = ['consent', 'withdraw', '--yes', '--confirm-doubts'];
  for (const flags of [['--dataset', 'notes'], ['--hospital'], [...site.keys, '--dataset', 'notes', '--erase-all']])
    expect(await site.run(...withdraw, ...flags)).toEqual(stops('Nothing was withdrawn.'));
  expect(await site.count('notes')).toBe(30);
  expect(await site.run(...withdraw, '--dataset', 'notes', '--erase-all')).toEqual(succeeds('rows were erased'));
});
