// Training on a registered dataset, from outside: what is permitted runs and is written down, what is not is refused with the
// reason, at every door and at every round.

import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { shortRows } from '../support/cli-data.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf, runCli, type CliOptions } from '../support/cli-process.ts';
import { openStewardData, pilotApproval, pilotStudy, questionAnswers, writePassphrase } from '../support/steward.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { builtProgram } from '../support/built-programs.ts';
import { withdraw } from '../support/withdraw.ts';

/** Words that must be nowhere but in the file itself and in sealed data. */
const canaries = ['CANARYKEY', 'canarytext'];
const canaryRows = shortRows(100).map((row, index) => {
  const [, question = '', ...rest] = row.split(',');
  return [`CANARYKEY${index}`, `${question} canarytext`, ...rest].join(',');
});

let folder = '';
/** All that the program said. */
const said: string[] = [];
let flags: readonly string[] = [];

const stewardWork = async <Result>(work: (data: HospitalData) => Promise<Result>): Promise<Result> => {
  const data = await openStewardData(join(folder, 'store'));
  try {
    return await work(data);
  } finally {
    data.close();
  }
};
const run = async (command: string, more: readonly string[], options: Partial<CliOptions> = {}) =>
  await runCli([command, ...flags, ...more], { folder, ...options }).then((end) => {
    said.push(JSON.stringify(end));
    return end;
  });
/** Any command, as a person starts it: all that it says is kept. */
const cloister = async (...words: string[]): Promise<{ exitCode: number; text: string }> => {
  const environment = { ...process.env, CLOISTER_HOME: join(folder, 'store') };
  const more = ['--passphrase-file', 'passphrase.txt', '--json'];
  const { status, stdout, stderr } = await new Promise<{ status: number; stdout: string; stderr: string }>((resolve) =>
    execFile(
      process.execPath,
      [builtProgram('cloister'), ...words, ...more],
      { cwd: folder, env: environment },
      (error, printed, complained) =>
        resolve({ status: typeof error?.code === 'number' ? error.code : 0, stdout: printed, stderr: complained }),
    ),
  );
  said.push(stdout, stderr);
  return { exitCode: status, text: stdout };
};
const withdrawPeople = async (keys: readonly string[]) =>
  await stewardWork(
    async (data) =>
      await data.log.use(
        async (log) =>
          await withdraw(
            { scope: 'list', keys, dataset: null },
            { ...data, log, hospital: 'Northern General', nowMs: () => Date.now() },
          ),
      ),
  );

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-registered-'));
  // The last row cannot be read: what is said of it must not quote it.
  const bad = 'CANARYKEYbad,canarytext "quoted,canarytext';
  writeFileSync(join(folder, 'data.csv'), ['pid,chq,faq,entails', ...canaryRows, bad, ''].join('\n'));
  writeFileSync(join(folder, 'answers.json'), JSON.stringify(questionAnswers()));
  const model = await writeTinyModel(join(folder, 'tiny'));
  await stewardWork(async (data) => {
    data.records.add(pilotStudy, Date.now());
    data.records.add({ ...pilotStudy, id: 'other' }, Date.now());
    data.records.add(pilotApproval, Date.now());
  });
  const passphraseFile = writePassphrase(folder);
  const imported = await cloister('import', 'data.csv', '--answers', 'answers.json');
  if (imported.exitCode !== 0) throw new Error(`the import failed: ${imported.text}`);
  const access = ['--dataset', 'questions', '--passphrase-file', passphraseFile];
  flags = [...access, '--model', model, '--batch', '8', '--max-tokens', '32', '--threads', '1'];
}, 240_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const federation = ['--study', 'pilot', '--hospitals', '2', '--partition', 'iid', '--no-local', '--epochs', '1'];

describe('a registered dataset', () => {
  it('is trained on and evaluated by name, and every use is recorded', async () => {
    resultOf(await run('train', ['--study', 'pilot', '--epochs', '1', '--out', 'alone']));
    const evaluated = resultOf(await run('evaluate', ['--study', 'pilot', '--adapter', 'alone']));
    expect(evaluated.test?.examples).toBeGreaterThan(5);
    await stewardWork(async ({ datasets, log }) => {
      const [alone] = datasets.usesOf('questions');
      expect(alone).toMatchObject({ kind: 'train', study: 'pilot', version: 1, firstRound: 1, lastRound: 1 });
      expect(datasets.underWay('questions')).toEqual([]);
      const entries = await log.use(async (chain) => await chain.entries({ from: 1 }));
      const actions = entries.flatMap(({ event }) => ('action' in event ? [event.action] : []));
      expect(actions.filter((action) => action.startsWith('run.'))).toEqual([
        'run.started',
        'run.finished',
        'run.started',
        'run.finished',
      ]);
    });
  }, 240_000);

  it.each(['train', 'simulate', 'evaluate'])('is refused to %s in a study without consent', async (command) => {
    const more = command === 'evaluate' ? ['--adapter', 'alone'] : ['--out', `refused-${command}`];
    const { exitCode, error } = await runHere([command, ...flags, '--study', 'other', ...more], folder);
    expect([exitCode, error?.code]).toEqual([4, 'not-permitted']);
    expect(error?.message).toBe(
      'questions cannot be used: this version has no permission for the project other. A data steward can add one.',
    );
  });

  it('ends a run before its next round when people are withdrawn, and leaves their rows out of the next run', async () => {
    const withdrawals: ReturnType<typeof withdrawPeople>[] = [];
    const keys = canaryRows.slice(0, 20).map((row) => row.split(',')[0] ?? '');
    const end = await run('simulate', [...federation, '--rounds', '40', '--out', 'stopped'], {
      onEvent: (event) => {
        if (event.kind !== 'round' || event.round !== 1) return;
        withdrawals.push(withdrawPeople(keys));
        // Titles and arguments of processes, as every user of the computer sees them.
        said.push(execFileSync('ps', ['-eo', 'args'], { encoding: 'utf8' }));
      },
    });
    const { certificate } = (await withdrawals[0])?.signed ?? {};
    expect([end.exitCode, end.error?.code]).toEqual([4, 'not-permitted']);
    expect(end.error?.message).toContain(`patients were withdrawn from questions (${certificate?.id})`);
    expect(certificate?.people).toBe(20);
    expect(certificate?.notUndone.map(({ run: name }) => name)).toContain(certificate?.fromNowOn.runsStopping?.[0]);
    const again = await runCli(['simulate', '--resume', 'stopped', '--passphrase-file', 'passphrase.txt'], { folder });
    expect(again.error?.code).toBe('not-permitted');
    const next = await run('train', ['--study', 'pilot', '--epochs', '1', '--out', 'after']);
    resultOf(next);
    await stewardWork(async ({ datasets }) => {
      const stopped = datasets.usesOf('questions').find(({ kind }) => kind === 'simulate');
      expect(stopped?.models.map(({ round }) => round).slice(0, 1)).toEqual([1]);
      expect((stopped?.rowsUsed ?? 0) - (datasets.usesOf('questions').at(-1)?.rowsUsed ?? 0)).toBe(20);
    });
  }, 240_000);

  it('allows training only with differential privacy and within its privacy budget', async () => {
    const account = async (...words: string[]) =>
      z
        .object({ epsilon: z.number(), budget: z.number().nullable(), withoutNoise: z.int() })
        .parse(JSON.parse((await cloister('dataset', 'privacy', 'questions', ...words)).text));
    expect(await account('--budget', '4')).toMatchObject({ epsilon: 0, budget: 4 });
    const train = async (out: string, ...more: string[]) =>
      await runHere(['train', ...flags, '--study', 'pilot', '--epochs', '1', '--out', out, ...more], folder);
    expect((await train('plain')).error?.message).toMatch(/has a privacy budget \(ε 4\)/);
    resultOf(await train('noisy', '--epsilon', '3'));
    const spent = await account();
    expect(spent.epsilon).toBeGreaterThan(2.9);
    expect(spent.epsilon).toBeLessThanOrEqual(3.01);
    expect(spent.withoutNoise).toBeGreaterThan(0);
    expect((await train('more', '--epsilon', '3')).error?.message).toMatch(/would exceed the privacy budget/);
    expect(await account()).toEqual(spent);
  }, 240_000);

  it('leaks no word of its rows into any file or output', async () => {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const paths = files.map((entry) => join(entry.parentPath, entry.name));
    const own = new Set(['data.csv', 'passphrase.txt'].map((name) => join(folder, name)));
    expect(paths.filter((path) => /registry\.db|metrics\.jsonl|report\.html|events/.test(path)).length).toBeGreaterThan(
      5,
    );
    const forms = canaries.flatMap((word) => [Buffer.from(word), Buffer.from(word, 'utf16le')]);
    const leaks = paths.filter((path) => !own.has(path) && forms.some((form) => readFileSync(path).includes(form)));
    expect(leaks).toEqual([]);
    expect(said.length).toBeGreaterThan(5);
    for (const word of canaries) expect(said.join('\n')).not.toContain(word);
    // The search finds what is there.
    expect(readFileSync(join(folder, 'data.csv')).includes(forms[0] ?? '')).toBe(true);
  });
});
