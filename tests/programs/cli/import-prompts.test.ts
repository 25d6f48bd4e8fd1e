import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { runImport } from '../../../src-enclave/programs/cli/data/import-command.ts';
import { write } from '../../data/readers/reading.ts';
import { shortRows } from '../../support/cli-data.ts';
import { prepareStore, testRunInTest, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';
import { inputProblem, type Prompter } from '../../../src-enclave/programs/cli/prompter.ts';

it('an import repeats a question whose answer must not be blank, so that a first year is not dropped', async () => {
  const folder = temporaryFolder();
  const rows = shortRows(40).map((row, at) => `${row},${at < 10 ? 2019 : 2024}-03-15`);
  const data = write(folder, 'data.csv', ['pid,chq,faq,entails,date', ...rows].join('\n'));
  const dataRoot = join(folder, 'home');
  prepareStore(dataRoot);
  const repeated: string[] = [];
  const prompter: Prompter = {
    select: async (_, choices, given) => given ?? choices[0]?.value ?? '',
    input: async (message, given, check) => {
      const typed = message.startsWith('First year') ? '2020' : (given ?? ' ');
      if (inputProblem(typed, given, check) === null) return typed;
      repeated.push(message);
      return message.startsWith('Last year') ? '2025' : 'A. Steward';
    },
    confirm: async () => true,
    secret: async () => '',
  };
  const context = fakeContext({ dataRoot, environment: { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) } });
  await runImport(data, createInvocation('import', {}, false, context), prompter, testRunInTest);
  expect(repeated).toEqual(['Last year to include', 'Type your name to sign']);
  expect(context.stdout.text).toContain('Read 30 usable rows');
});

it.each([
  { choices: ['stop'], exitCode: 2, said: 'Rows affected: 6.' },
  { choices: ['confirm'], exitCode: 0, said: '(34 rows).' },
  { choices: ['change', 'confirm'], exitCode: 0, said: '(40 rows).' },
])('an import proposes a reading of consent, and the steward chooses $choices', async ({ choices, exitCode, said }) => {
  const folder = temporaryFolder();
  const rows = shortRows(40).map((row, at) => `${row},${at < 6 ? '0' : '1'}`);
  const data = write(folder, 'data.csv', ['pid,chq,faq,entails,consent', ...rows].join('\n'));
  const dataRoot = join(folder, 'home');
  prepareStore(dataRoot);
  const prompter: Prompter = {
    async select(message, offered, given) {
      if (message.includes('read correctly')) return choices.shift() ?? 'stop';
      if (message === 'Meaning of “0” (6 rows)') return 'consented';
      return message.includes('to predict') ? 'entails' : (given ?? offered[0]?.value ?? '');
    },
    input: async (_, given) => given ?? 'A. Steward',
    confirm: async () => true,
    secret: async () => '',
  };
  const context = fakeContext({ dataRoot, environment: { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) } });
  expect(await runImport(data, createInvocation('import', {}, false, context), prompter, testRunInTest)).toBe(exitCode);
  expect(context.stdout.text).toContain('0 → Refused (6 rows)');
  expect(context.stdout.text + context.stderr.text).toContain(said);
});
