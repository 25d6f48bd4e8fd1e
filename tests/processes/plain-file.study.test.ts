// Tests that whole commands on a plain file leave out the patients who have refused, and say so without a warning.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import type { StoredRefusals } from '../../src-enclave/data/registry/known-refusals.ts';
import { evaluateLocalOnly } from '../../src-enclave/programs/hospital/local-only-comparison.ts';
import { whileOpen } from '../../src-enclave/programs/hospital/open-study-resources.ts';
import { RunFolder } from '../../src-enclave/workflows/runs/folder/run-folder.ts';
import { builtProgram } from '../support/built-programs.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';
import { cliHere, runHere } from '../support/cli-here.ts';
import { refusalOf, resultOf, type CliEnd } from '../support/cli-process.ts';
import { SteeredStudy } from '../support/federation/steered-study.ts';
import { freePort } from '../support/free-port.ts';
import { letter, letterFile, letters } from '../support/growing-dataset.ts';
import { importFile, openStewardData, questionAnswers, writePassphrase } from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { withdraw } from '../support/withdraw.ts';

cacheAssertions();

const train = 'train --task classification --label ward --model ./tiny --adapter head --epochs 1';
const simulate = 'simulate --task classification --label ward --model ./tiny --adapter head --hospitals 2 --no-local';

async function withFile(data: string) {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  const wordsOf = (line: string): string[] => [...`${line} --text note --threads 1`.split(' '), '--data', data];
  return {
    folder,
    wordsOf,
    run: async (line: string, ...more: string[]) => await runHere([...wordsOf(line), ...more], folder),
  };
}

const dataOf = ({ events }: CliEnd) => events.find((event) => event.kind === 'started')?.plan.data;
const kindsSaying = ({ events }: CliEnd, pattern: RegExp): string[] =>
  events.flatMap((event) => ('message' in event && pattern.test(event.message) ? event.kind : []));

it('applies the refusals of a file in train, simulate, evaluate and predict', async () => {
  const rows = letters(0, 80).map((row, at) => ({ ...row, consent: at < 6 ? 'no' : 'yes' }));
  const { folder, wordsOf, run } = await withFile(letterFile(rows));
  for (const line of [`${train} --out run`, `${simulate} --out simulated`]) {
    const end = await run(line);
    const { train: training = 0, validation = 0, test = 0, ...data } = dataOf(end) ?? {};
    expect([training + validation + test, data]).toMatchObject([
      68,
      { fields: { person: 'patient' }, leftOut: { refused: 12 } },
    ]);
    expect([resultOf(end).kind, kindsSaying(end, /consent: 12/)]).toEqual(['result', ['status']]);
  }
  const evaluated = await run('evaluate --task classification --label ward --adapter run --part all');
  expect([resultOf(evaluated).test?.examples, kindsSaying(evaluated, /consent: 12/)]).toEqual([68, ['status']]);
  const predicted = await cliHere(
    wordsOf('predict --adapter run --id note_id --out new.csv'),
    folder,
    join(folder, 'store'),
  );
  expect(JSON.parse(predicted.lines.at(-1) ?? '')).toMatchObject({
    rows: 68,
    notes: [{ code: 'rows-without-consent' }],
  });
  expect(readFileSync(join(folder, 'new.csv'), 'utf8')).not.toMatch(/,00[04][0-5],/);

  // Only its own column shows that this word is a name.
  const named = letterFile(
    ['tavrock', 'marbry'].map((surname) => ({ surname, note: `The cough of ${surname} is better.` })),
  );
  const words = ['predict', '--adapter', 'run', '--text', 'note', '--data', named, '--out', 'named.csv'];
  await cliHere(words, folder, join(folder, 'store'));
  expect(readFileSync(join(folder, 'named.csv'), 'utf8').match(/The cough of \[NAME\]/g)).toHaveLength(2);
});

it('resumes a run of release 0.5.0 with its split by row', async () => {
  const { folder, run } = await withFile(letterFile(letters(0, 80)));
  const first = await run(`${train} --without-person --out run`);
  const file = join(folder, 'run/options.json');
  const { hasFileDefaults: _defaults, withoutPerson: _declined, ...earlier } = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(file, JSON.stringify(earlier));
  const resumed = await runHere(['train', '--resume', 'run'], folder);
  expect(resultOf(resumed).test).toEqual(resultOf(first).test);
  const evaluated = await run('evaluate --task classification --label ward --adapter run');
  expect([resultOf(evaluated).test?.examples, kindsSaying(evaluated, /split/)]).toEqual([8, []]);
});

/** Imports the file into the stored data of the commands, which stays open. Returns a function that withdraws a letter's patient. */
async function withStoredLetters(folder: string, path: string) {
  const data = await openStewardData(join(folder, 'store'));
  onTestFinished(() => data.close());
  const answers = questionAnswers({
    task: { task: 'classification', dataset: 'letters', title: 'Letters', noun: 'row', description: '', licence: '' },
    fields: { columns: { patient: 'person', note: 'text', ward: 'answer' } },
    permission: { when: 'later' },
  });
  await importFile(data, path, answers);
  return async (at: number): Promise<void> => {
    const request = { scope: 'list', keys: [letter(at)['patient'] ?? ''], dataset: null } as const;
    await data.log.use(async (log) => await withdraw(request, { ...data, log, hospital: 'Ash', nowMs: Date.now }));
  };
}

it('checks the register while another program has it open, and stops if it is locked', async () => {
  const path = letterFile(letters(0, 80));
  const { folder, wordsOf, run } = await withFile(path);
  const withdrawAt = await withStoredLetters(folder, path);
  const before = await run(`${train} --out before`);
  expect([resultOf(before).kind, dataOf(before)?.leftOut]).toEqual(['result', undefined]);

  await withdrawAt(2);
  expect(refusalOf(await run(`${train} --out locked`), 'vault-locked')).toContain('--passphrase-file');
  const unlock = ['--passphrase-file', writePassphrase(folder)];
  for (const line of [`${train} --out after`, `${simulate} --out simulated`]) {
    const end = await run(line, ...unlock);
    expect([resultOf(end).kind, dataOf(end)?.leftOut]).toEqual(['result', { refused: 0, withdrawn: 2 }]);
  }
  const evaluated = await run('evaluate --task classification --label ward --adapter before', ...unlock);
  expect([kindsSaying(evaluated, /withdrawal: 2/), kindsSaying(evaluated, /split/)]).toEqual([['status'], []]);
  const predict = async (...more: string[]) => {
    const words = [...wordsOf('predict --adapter after --id patient --out new.csv'), ...more];
    return JSON.parse((await cliHere(words, folder, join(folder, 'store'))).lines.at(-1) ?? '') as unknown;
  };
  expect(await predict()).toMatchObject({ code: 'vault-locked' });
  expect(await predict(...unlock)).toMatchObject({ rows: 78, notes: [{ code: 'rows-withdrawn', args: { rows: 2 } }] });
  expect(readFileSync(join(folder, 'new.csv'), 'utf8')).not.toContain(',003,');
  const resumed = await runHere(['train', '--resume', 'before', ...unlock], folder);
  expect(resumed.error).toMatchObject({ code: 'people-withdrawn' });
});

it('stops a running run if one of its patients withdraws, or if it cannot check a withdrawal', async () => {
  const { folder, run } = await withFile(letterFile(letters(0, 36)));
  const withdrawAt = await withStoredLetters(folder, letterFile(letters(0, 40)));
  const unlock = ['--passphrase-file', writePassphrase(folder)];
  const runWithdrawing = async (at: number, ...line: Parameters<typeof run>) => {
    // The withdrawal comes just before the run writes its first event.
    const spy = vi.spyOn(RunFolder.prototype, 'append').mockImplementation(async function (this: RunFolder, event) {
      spy.mockRestore();
      await withdrawAt(at);
      await this.append(event);
    });
    return await run(...line);
  };
  expect((await runWithdrawing(39, `${train} --out locked`)).error?.message).toContain('could not be checked');
  expect(resultOf(await runHere(['train', '--resume', 'locked', ...unlock], folder)).kind).toBe('result');
  expect(resultOf(await runWithdrawing(38, `${train} --out other`, ...unlock)).kind).toBe('result');
  for (const [at, line] of [train, simulate].entries()) {
    const stopped = await runWithdrawing(at, `${line} --out stopped-${at}`, ...unlock);
    expect(stopped.error).toMatchObject({ code: 'not-permitted', message: expect.stringContaining('have withdrawn') });
  }
  const resumed = await runHere(['train', '--resume', 'stopped-0', ...unlock], folder);
  expect(resumed.error).toMatchObject({ code: 'people-withdrawn' });
});

async function studyOnFile(method: string) {
  const path = letterFile(letters(0, 40));
  const { folder } = await withFile(path);
  const withdrawAt = await withStoredLetters(folder, path);
  const start = (line: string, home = 'elsewhere') => {
    const env = { ...process.env, CLOISTER_HOME: join(folder, home) };
    const child = spawn(process.execPath, [builtProgram('cloister'), ...line.split(' ')], { cwd: folder, env });
    onTestFinished(() => void child.kill('SIGKILL'));
    let printed = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text) => (printed += text));
    return { printed: () => printed, ended: once(child, 'close').then(() => ({ code: child.exitCode, printed })) };
  };
  const labels = [...new Set(letters(0, 40).map(({ ward }) => ward))].join();
  const about = '--title Wards --office Office --purpose Test --hospitals ash,birch --simulated --licence none';
  const recipe = `--task classification --labels ${labels} --model ${join(folder, 'tiny')} ${method}`;
  const study = `study study ${about} ${recipe} --server ws://127.0.0.1:${await freePort()}`;
  const created = await cliHere(study.split(' '), folder, join(folder, 'elsewhere'));
  const { termsHash } = z.object({ termsHash: z.string() }).parse(JSON.parse(created.lines.at(-1) ?? ''));
  const flags = `--approve ${termsHash} --data ${path} --text note --label ward --threads 1 --confirm-reading`;
  const ash = `join study/send/ash.cloister-study ${flags} --passphrase-file ${writePassphrase(folder)}`;
  return {
    withdrawAt,
    serve: () => start('serve study/send/wards.cloister-server'),
    joinAsAsh: () => start(ash, 'store'),
    joinAsBirch: () => start(`join study/send/birch.cloister-study ${flags}`),
  };
}

const stopped = { code: 4, printed: expect.stringContaining('Resume the training') };

it('stops a hospital in a study at a withdrawal, and resumes without the patient', async () => {
  const { withdrawAt, serve, joinAsAsh, joinAsBirch } = await studyOnFile('--together rounds --rounds 2');
  const first = joinAsAsh();
  await expect.poll(first.printed, { timeout: 120_000 }).toContain('Offline');
  await withdrawAt(2);
  serve();
  joinAsBirch();
  expect(await first.ended).toMatchObject(stopped);
  expect(await joinAsAsh().ended).toMatchObject({ code: 0, printed: expect.stringContaining('withdrawal: 1') });
});

it('takes the hidden states of a split study back at a withdrawal', async () => {
  const { withdrawAt, serve, joinAsAsh, joinAsBirch } = await studyOnFile('--cut 1 --epochs 100 --rounds 50');
  serve();
  const ash = joinAsAsh();
  joinAsBirch();
  await expect.poll(ash.printed, { timeout: 120_000 }).toContain('of 50 started');
  await withdrawAt(2);
  const ended = await ash.ended;
  expect(ended).toMatchObject(stopped);
  expect(ended.printed).toContain('The server has deleted this hospital’s hidden states.');
});

it('stops training a local-only model at a refusal that it cannot check', async () => {
  const study = await SteeredStudy.create('--hospitals ash,birch --together rounds');
  const { job, services } = study.partOf('ash');
  let refusals: StoredRefusals = null;
  const surroundings = { emit: () => void (refusals = 'locked'), signal: new AbortController().signal };
  const training = whileOpen(
    job,
    { data: { ...services.data, refusals: async () => refusals } },
    { expect: () => {}, work: async (opened) => await evaluateLocalOnly(opened, surroundings) },
  );
  await expect(training).rejects.toMatchObject({ code: 'not-permitted' });
});
