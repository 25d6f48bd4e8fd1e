// Every entry point stops at a file whose texts are only numbers, and continues once the user has confirmed the reading.

import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import type { Failure } from '../../../src-enclave/common/base/failure.ts';
import { connectedCommands } from '../../../src-enclave/programs/cli/train/connected-commands.ts';
import { runImport } from '../../../src-enclave/programs/cli/data/import-command.ts';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import type { Prompter } from '../../../src-enclave/programs/cli/prompter.ts';
import { importStepIds } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { taskDatasetOf } from '../../../src-enclave/data/registry/stored-rows.ts';
import { readEntries } from '../../../src-enclave/security/ledger/read-chain.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import {
  importFile,
  maskAll,
  openStewardData,
  prepareStore,
  questionAnswers,
  testRunInTest,
  writePassphrase,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeChats } from '../../support/tiny-chats.ts';
import { fakeContext } from './support/fake-context.ts';
import { cacheAssertions } from '../../support/cached-assertions.ts';

cacheAssertions();

const doubt = 'In 40 of 40 rows, the text has only numbers or punctuation.';
const counts = 'Labels as read, with their rows: no (30), yes (10).';
const flags = '--task classification --label label --model tiny --adapter head --epochs 1 --threads 1';

function setUp() {
  const folder = temporaryFolder();
  const rows = Array.from(
    { length: 40 },
    (_, row) => `${row} ${row + 1} 7,${row},Bed ${row} is calm,${row % 4 === 0 ? 'yes' : 'no'}`,
  );
  const path = join(folder, 'beds.csv');
  writeFileSync(path, ['text,bed,note,label', ...rows].join('\n'));
  const dataRoot = join(folder, 'store');
  prepareStore(dataRoot);
  const context = fakeContext({ dataRoot, environment: { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) } });
  return { folder, path, dataRoot, context };
}

const answers = questionAnswers({
  task: { task: 'classification', dataset: 'beds', title: 'Beds', noun: 'row', description: '', licence: '' },
  fields: { columns: { text: 'text', label: 'answer' } },
  permission: { when: 'later' },
});

it.each(['train', 'simulate --hospitals 2 --rounds 1'])('%s stops before it writes anything', async (command) => {
  const { folder, dataRoot } = setUp();
  await writeChats(folder);
  const words = `${command} --data beds.csv --text text ${flags} --out one`.split(' ');
  const stopped = await cliHere(words, folder, dataRoot);
  expect(stopped.exitCode).toBe(2);
  expect(`${stopped.lines.join('')}${stopped.stderr}`).toMatch(/data-invalid.*only numbers.*add --confirm-reading/);
  expect(existsSync(join(folder, 'one'))).toBe(false);

  const confirmed = await runHere([...words, '--confirm-reading'], folder);
  resultOf(confirmed);
  expect(confirmed.events).toContainEqual(
    expect.objectContaining({ note: expect.objectContaining({ code: 'texts-numbers' }) }),
  );
  expect(JSON.stringify(confirmed.events)).not.toMatch(/Labels as read|row 1:/);
});

it.each([
  ['texts that are their own labels', '--text label', '', 'the same as the label'],
  ['a file that ends in the middle of a row', '--text note', '\n1 2 7,40', 'middle of a row'],
])('train stops at %s', async (_, column, ending, reason) => {
  const { folder, path, dataRoot } = setUp();
  await writeChats(folder);
  appendFileSync(path, ending);
  const { lines } = await cliHere(`train --data beds.csv ${column} ${flags} --out one`.split(' '), folder, dataRoot);
  expect(lines.at(-1)).toMatch(new RegExp(`data-invalid.*${reason}.*add --confirm-reading`));
});

it('an addition that is cut short stops until the reading is confirmed, which the audit log records', async () => {
  const { path, dataRoot, context } = setUp();
  const data = await openStewardData(dataRoot);
  await importFile(data, path, {
    ...answers,
    identifiers: { ...maskAll, confirmedReading: true },
  });
  data.close();
  appendFileSync(path, '\n40 41 7,40,Bed 40 is calm,yes\n41 42 7,41');
  expect(await runProgram(['dataset', 'add', 'beds', path], context)).toBe(2);
  expect(context.stderr.text).toMatch(/middle of a row.*add --confirm-reading/s);
  expect(await runProgram(['dataset', 'add', 'beds', path, '--confirm-reading'], context)).toBe(0);
  expect(context.stdout.text).toContain('Stored as version 2');
  expect(JSON.stringify(await readEntries(dataFolders(dataRoot).ledger, { limit: 100 }))).toContain('confirmReading');
});

it('evaluate stops too, and predict warns', async () => {
  const { folder, dataRoot } = setUp();
  await writeChats(folder);
  resultOf(await runHere(`train --data beds.csv --text note ${flags} --out one`.split(' '), folder));
  const run = async (line: string) =>
    await cliHere(`${line} --adapter one --data beds.csv --text text --threads 1`.split(' '), folder, dataRoot);
  expect((await run('evaluate --task classification --label label')).exitCode).toBe(2);
  const predicted = await run('predict --out beds-predicted.csv');
  expect([predicted.exitCode, predicted.lines.join('')]).toEqual([0, expect.stringContaining(doubt)]);
});

it.each([true, false])(
  'train prints the label counts first, and the labels of single rows only on a terminal (%s)',
  async (isTTY) => {
    const { folder, path, dataRoot, context } = setUp();
    await writeChats(folder);
    Object.assign(context.stdout, { isTTY });
    const words = [
      'train',
      '--data',
      path,
      '--text',
      'text',
      ...flags.split(' ').map((word) => (word === 'tiny' ? join(folder, word) : word)),
    ];
    expect(await runProgram(words, { ...context, commands: connectedCommands(dataFolders(dataRoot).ledger) })).toBe(2);
    expect(context.stdout.lines).toEqual([counts, ...(isTTY ? ['  row 1: yes', '  row 2: no', '  row 3: no'] : [])]);
  },
);

it.each([
  [[], 2, 'add --confirm-reading'],
  [['--confirm-reading'], 0, 'is registered'],
])('an import with answers and %j exits with %i and shows no text', async (more, exitCode, said) => {
  const { folder, path, context } = setUp();
  writeFileSync(join(folder, 'answers.json'), JSON.stringify(answers));
  expect(await runProgram(['import', path, '--answers', join(folder, 'answers.json'), ...more], context)).toBe(
    exitCode,
  );
  for (const part of [doubt, counts, said]) expect(context.stdout.text).toContain(part);
  expect(context.stdout.text).not.toContain('1 2 7');
});

it.each([true, false])('an interactive import shows examples and asks (answer: %s)', async (isRight) => {
  const { path, dataRoot, context } = setUp();
  const data = await openStewardData(dataRoot);
  const { id } = await data.imports.begin(path);
  for (const step of ['task', 'fields'] as const) await data.imports.answer(id, step, answers[step]);
  data.close();
  const prompter: Prompter = {
    select: async (_, choices, given) => given ?? choices[0]?.value ?? '',
    input: async (_, given) => given ?? 'A. Steward',
    confirm: async (message) => (message.includes('read correctly') ? isRight : !message.includes('limit the rows')),
    secret: async () => '',
  };
  const ended = runImport(null, createInvocation('import', { resume: id }, false, context), prompter, testRunInTest);
  expect(await ended.catch((error: Failure) => error.code)).toBe(isRight ? 0 : 'data-invalid');
  expect(context.stdout.text).toContain(
    `${counts}\nExamples as read, with detected identifiers redacted:\n  0 1 7\n    → yes\n`,
  );
});

it('the wizard and the quick start cannot sign until the current reading of the file is confirmed', async () => {
  const { path, dataRoot } = setUp();
  const data = await openStewardData(dataRoot);
  onTestFinished(() => data.close());
  const { imports } = data;
  const { id } = await imports.begin(path);
  for (const step of importStepIds) await imports.answer(id, step, answers[step]);
  const confirm = async (): Promise<void> => {
    const { problems, facts } = await imports.work(id);
    expect(problems.filter(({ isBlocking }) => isBlocking)).toMatchObject([{ code: 'reading-unconfirmed' }]);
    await expect(imports.sign(id)).rejects.toThrow('reading-unconfirmed');
    const view = await imports.answer(id, 'identifiers', { ...maskAll, confirmedReading: facts.sample?.of });
    expect([view.step, view.facts.reading]).toEqual([null, facts.reading]);
  };
  await confirm();
  const toLabel = { question: '', labels: ['yes', 'no'], proposes: true };
  await imports.answer(id, 'fields', { columns: { bed: 'text' }, toLabel });
  await confirm();
  expect(await imports.sign(id)).toMatchObject({ dataset: 'beds' });
});

it('a dataset that an earlier file reader stored opens unchanged, with warnings', async () => {
  const { path, dataRoot } = setUp();
  const data = await openStewardData(dataRoot);
  onTestFinished(() => data.close());
  const card = await importFile(data, path, { ...answers, identifiers: { ...maskAll, confirmedReading: true } });
  const stored = Array.from({ length: 12 }, (_, row) => ({
    part: 'train' as const,
    first: `Bed ${row}`,
    second: null,
    outcome: '["0","1"]',
    person: null,
    year: null,
    group: null,
  }));
  const earlier = { ...card, task: 'multi-label' as const, labels: ['0', '1'], source: { ...card.source, readers: 2 } };
  const { examples, notes } = await taskDatasetOf(earlier, Readable.from(stored), new Set());
  expect(examples.train).toMatchObject(
    stored.map(({ first }) => ({ first, annotations: [{ label: 0 }, { label: 1 }] })),
  );
  expect(notes.map(({ code }) => code)).toEqual(['misread', 'labels-everywhere']);
});
