// What a data steward does on the command line, from an export to a dataset that may be used, and out again.

import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { runImport } from '../../../src-enclave/programs/cli/data/import-command.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import type { Prompter } from '../../../src-enclave/programs/cli/prompter.ts';
import { shortRows } from '../../support/cli-data.ts';
import {
  pilotApproval,
  pilotPermission,
  pilotStudy,
  prepareStore,
  questionAnswers,
  testRunInTest,
  writePassphrase,
} from '../../support/steward.ts';
import { fakeContext } from './support/fake-context.ts';

let folder = '';
const at = Date.parse('2026-12-01T12:00:00Z');
const file = (name: string): string => join(folder, name);

const write = (name: string, content: unknown): string => {
  writeFileSync(file(name), typeof content === 'string' ? content : JSON.stringify(content));
  return file(name);
};

/** Runs a command with --json; its last line is the result or the error. */
async function cloister(words: readonly string[], nowMs = at, home = 'home') {
  const environment = { CLOISTER_PASSPHRASE_FILE: file('passphrase.txt') };
  const context = fakeContext({ dataRoot: file(home), environment, nowMs });
  const exitCode = await runProgram([...words, '--json'], context);
  return { exitCode, last: context.stdout.objects.at(-1), text: context.stdout.text + context.stderr.text };
}

/** As a person reads it. */
async function printed(...words: readonly string[]): Promise<string> {
  const environment = { CLOISTER_PASSPHRASE_FILE: file('passphrase.txt') };
  const context = fakeContext({ dataRoot: file('home'), environment, nowMs: at });
  expect(await runProgram(words, context)).toBe(0);
  return context.stdout.text;
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-steward-'));
  writePassphrase(folder);
  write('data.csv', ['pid,chq,faq,entails', ...shortRows(60), ''].join('\n'));
  prepareStore(file('home'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('a steward', () => {
  it('creates the passphrase-protected vault with the first record', async () => {
    const words = ['record', 'add', '--from', write('first.json', pilotStudy)];
    expect((await cloister(words, at, 'new-home')).exitCode).toBe(0);
    const status = await cloister(['vault', 'status'], at, 'new-home');
    expect(status.last).toMatchObject({ protection: 'passphrase' });
  });

  it('records a study and its approval, imports with an answers file, and checks whether the dataset may be used', async () => {
    const study = write('study.json', pilotStudy);
    expect((await cloister(['record', 'add', '--from', study])).exitCode).toBe(0);
    const approval = { ...pilotApproval, validUntil: '2027-03-31' };
    const added = await cloister(['record', 'add', '--from', write('approval.json', approval)]);
    expect(added.last?.['warnings']).toEqual([
      { code: 'approval-ends-before-study', approval: '2027-03-31', study: '2089-12-31' },
    ]);

    const suggested = z.looseObject({ fields: z.unknown(), 'sign-off': z.looseObject({ name: z.string() }) });
    const template = suggested.parse(JSON.parse(await printed('import', file('data.csv'), '--print-answers')));
    expect(template.fields).toEqual({ columns: { pid: 'person', chq: 'text', faq: 'pair', entails: 'answer' } });
    // As it is printed it says what is left to do, and nothing is kept.
    const unsigned = await cloister(['import', file('data.csv'), '--answers', write('template.json', template)]);
    expect([unsigned.exitCode, unsigned.last?.['message']]).toEqual([
      2,
      expect.stringMatching(/^The answers file is invalid: sign-off\.name is empty\./),
    ]);

    const permission = { ...pilotPermission, validUntil: '2027-03-31' };
    const answers = write('answers.json', { ...questionAnswers(), permission });
    const imported = await cloister(['import', file('data.csv'), '--answers', answers]);
    expect([imported.exitCode, imported.last?.['consents']]).toEqual([0, ['questions-v1-pilot']]);
    expect(imported.text).not.toContain(shortRows(60)[0]?.split(',')[1]);

    const question = ['consent', 'check', '--dataset', 'questions', '--study', 'pilot'];
    expect((await cloister(question)).last?.['permission']).toMatchObject({ kind: 'permitted', endsSoon: false });
    const soon = await cloister(question, Date.parse('2027-03-15T12:00:00Z'));
    expect(soon.last?.['permission']).toMatchObject({ kind: 'permitted', endsSoon: true });
    const late = await cloister(question, Date.parse('2027-04-02T12:00:00Z'));
    expect([late.exitCode, late.last?.['permission']]).toEqual([
      4,
      // The consent ended on the same day; the approval is what has to be renewed.
      expect.objectContaining({ kind: 'refused', reason: 'approval-expired' }),
    ]);
  });

  it('is asked step by step on a terminal, and only has to confirm and sign', async () => {
    const titles: string[] = [];
    const prompter: Prompter = {
      select: async (message, choices, given) => {
        titles.push(message);
        return given ?? choices[0]?.value ?? '';
      },
      input: async (message, given) =>
        message.startsWith('Dataset name') ? 'asked' : (given ?? (message.includes('sign') ? 'A. Steward' : 'North')),
      confirm: async (message) => !message.includes('limit the rows'),
      secret: async () => '',
    };
    const environment = { CLOISTER_PASSPHRASE_FILE: file('passphrase.txt') };
    const context = fakeContext({ dataRoot: file('home'), environment, nowMs: at });
    expect(
      await runImport(file('data.csv'), createInvocation('import', {}, false, context), prompter, testRunInTest),
    ).toBe(0);
    expect(titles.slice(0, 5)).toEqual([
      'Do the characters and columns look correct?',
      'Which task should the model learn?',
      'Column with the input text',
      'Column with the second text',
      'Column with the label or response to predict',
    ]);
    expect(context.stdout.text).toContain('First rows, with detected identifiers redacted:');
    expect(context.stdout.text).toContain('takes about 1.5 s and 400.0 MB of memory');
    expect(context.stdout.text).toContain('Step 8 of 8: sign-off');
    expect(context.stdout.text).toMatch(/Dataset data, version 1, is ready under the name asked \(\d+ rows\)\./);
    expect((await cloister(['dataset', 'remove', 'asked'])).exitCode).toBe(0);
  });

  it('lists, describes and verifies datasets without printing their rows', async () => {
    expect(await printed('dataset', 'list')).toMatch(
      /\nquestions version 1 {2}Questions {2}\d+ rows {2}4 of 4 columns\n$/,
    );
    const shown = await printed('dataset', 'show', 'questions');
    expect(shown).toContain('May be used in pilot until 31 Mar 2027 (permission questions-v1-pilot)');
    expect(shown).not.toContain(shortRows(60)[0]?.split(',')[1]);
    expect(await printed('dataset', 'verify', 'questions')).toBe(
      'The stored rows match the hash on the dataset card.\n',
    );
    const missing = await cloister(['dataset', 'show', 'nonsuch']);
    expect([missing.exitCode, missing.last?.['code']]).toEqual([2, 'dataset-missing']);
  });

  it('imports unlabelled rows for labelling, and marks a model-labelled dataset as such', async () => {
    prepareStore(file('unlabelled'));
    const run = async (...words: readonly string[]) => await cloister(words, at, 'unlabelled');
    const answers = questionAnswers({ permission: { when: 'later' } });
    const importing = ['import', file('data.csv'), '--answers', write('later.json', answers)];
    const described = [...importing, '--describe', 'side effects'];
    expect((await run(...described)).last?.['code']).toBe('option-invalid');
    expect((await run(...described, '--labels', 'same; other, related')).last?.['card']).toMatchObject({
      toLabel: { labels: ['same', 'other, related'], description: 'side effects' },
      labels: [],
      rows: { train: 45, validation: 0, test: 15 },
    });
    const asked = await run('consent', 'check', '--dataset', 'questions', '--study', 'pilot');
    expect([asked.exitCode, asked.last?.['permission']]).toMatchObject([4, { reason: 'dataset-unlabelled' }]);
    expect((await run(...importing, '--model-labelled')).last?.['card']).toMatchObject({ isModelLabelled: true });
  });

  it('exports a consent for other systems', async () => {
    const fhir = JSON.parse(await printed('record', 'export', 'questions-v1-pilot', '--fhir'));
    expect(fhir).toMatchObject({ resourceType: 'Consent', status: 'active', decision: 'permit' });
    const iso = JSON.parse(await printed('record', 'export', 'questions-v1-pilot', '--iso27560'));
    expect(iso.record_header).toMatchObject({ schema_version: 'ISO-27560-2023', record_id: 'questions-v1-pilot' });
  });

  it('withdraws a patient by an ID read from a file, and gets a certificate that anybody can verify', async () => {
    const [key = ''] = shortRows(60)[3]?.split(',') ?? [];
    const keys = write('keys.txt', `${key}\nnobody-has-this\n`);
    const asked = await cloister(['consent', 'withdraw', '--keys', keys]);
    expect([asked.exitCode, asked.last?.['message']]).toEqual([2, expect.stringMatching(/Pass --yes to confirm/)]);
    const certificate = file('certificate.json');
    const done = await cloister(['consent', 'withdraw', '--keys', keys, '--yes', '--out', certificate]);
    expect(done.last).toMatchObject({
      unknownKeys: 1,
      certificate: { certificate: { id: 'WC-0001', people: 1, rows: 1 } },
    });
    expect(readFileSync(certificate, 'utf8')).not.toContain('nobody-has-this');
    const taken = await cloister(['consent', 'withdraw', '--keys', keys, '--yes', '--out', certificate]);
    expect([taken.exitCode, taken.last?.['code']]).toEqual([2, 'run-exists']);
    expect(await printed('consent', 'list')).not.toContain('WC-0002');
    expect((await cloister(['consent', 'verify', certificate])).exitCode).toBe(0);
    const changed = readFileSync(certificate, 'utf8').replace('"rows": 1', '"rows": 2');
    expect((await cloister(['consent', 'verify', write('changed.json', changed)])).exitCode).toBe(3);
    expect(await printed('dataset', 'list')).toMatch(/ 59 rows .* 1 withdrawn/);
  });

  it('restores a backup where the data was lost, and applies later withdrawals again', async () => {
    const secret = ['--backup-passphrase-file', write('backup-passphrase.txt', 'another long passphrase')];
    expect((await cloister(['vault', 'backup', file('backup'), ...secret])).exitCode).toBe(0);
    const present = await cloister(['vault', 'restore', file('backup'), ...secret]);
    expect([present.exitCode, present.last?.['code']]).toEqual([2, 'run-exists']);

    renameSync(file('home/vault'), file('lost'));
    const wrong = await cloister([
      'vault',
      'restore',
      file('backup'),
      '--backup-passphrase-file',
      file('passphrase.txt'),
    ]);
    expect(wrong.last?.['code']).toBe('passphrase-wrong');
    expect((await cloister(['vault', 'restore', file('backup'), ...secret])).exitCode).toBe(0);
    const opened = ['--passphrase-file', file('backup-passphrase.txt')];
    expect((await cloister(['dataset', 'verify', 'questions', ...opened])).exitCode).toBe(0);

    const keys = write('keys.txt', `${shortRows(60)[5]?.split(',')[0] ?? ''}\n`);
    expect((await cloister(['consent', 'withdraw', '--keys', keys, '--yes', ...opened])).exitCode).toBe(0);
    renameSync(file('home/vault'), file('newer'));
    const older = await cloister(['vault', 'restore', file('backup'), ...secret]);
    expect([older.exitCode, older.last?.['recovered']]).toMatchObject([0, { certificates: ['WC-0002'] }]);
    renameSync(file('home/vault'), file('restored'));
    renameSync(file('lost'), file('home/vault'));
  });

  it('removes a dataset; its card stays, and it is refused from then on', async () => {
    expect((await cloister(['dataset', 'remove', 'questions'])).exitCode).toBe(0);
    const refused = await cloister(['consent', 'check', '--dataset', 'questions', '--study', 'pilot']);
    expect([refused.exitCode, refused.last?.['permission']]).toEqual([
      4,
      { kind: 'refused', reason: 'dataset-removed', record: null, untilMs: null },
    ]);
    expect(await printed('dataset', 'show', 'questions')).toContain('May not be used in pilot: its rows were removed.');
    expect((await cloister(['audit', 'verify'])).exitCode).toBe(0);
  });
});
