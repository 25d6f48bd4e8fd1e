// What `join` may open, what it checks before it connects, and what it leaves behind. The commands are real, on a tiny model.

import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { hasLibc } from '../../src-enclave/security/confinement/libc.ts';
import { setPrivacyBudget, privacyAccount } from '../../src-enclave/data/registry/privacy-account.ts';
import { cliHere } from '../support/cli-here.ts';
import { HospitalAtWork } from '../support/hospital-at-work.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { onlyStatedProtections } from '../support/stated-protections.ts';

const words = (text: string): string[] => text.split(' ');

async function hospitalWithModel(): Promise<HospitalAtWork> {
  const here = new HospitalAtWork(50, 8);
  await writeTinyModel(join(here.folder, 'tiny'));
  return here;
}

/** Makes a study whose address is a listener that only counts connections, and registers the dataset for it. */
async function invited(flags: string, hospitals = 'ash') {
  const here = await hospitalWithModel();
  const connections = { count: 0 };
  const listener = createServer((socket) => {
    connections.count++;
    socket.destroy();
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void listener.close());
  const { port } = z.object({ port: z.number() }).parse(listener.address());
  const { lines } = await cliHere(
    onlyStatedProtections([
      ...words('study study --title Wards --office Office --purpose Wards --simulated --licence none --max-tokens 16'),
      ...words(`--task classification --labels north,south --server ws://127.0.0.1:${port} --hospitals ${hospitals}`),
      ...words(flags),
      '--model',
      join(here.folder, 'tiny'),
    ]),
    here.folder,
    join(here.folder, 'office'),
  );
  const { termsHash } = z.object({ termsHash: z.string() }).parse(JSON.parse(lines.at(-1) ?? ''));
  await here.register({ termsHash });
  const joining = words(`join study/send/ash.cloister-study --approve ${termsHash} --threads 1 --state ash`);
  return { here, connections, joining: [...joining, ...words('--dataset notes --study pilot')] };
}

async function serve(here: HospitalAtWork): Promise<string[]> {
  const server = here.start(words('serve study/send/wards.cloister-server --state s --listen 127.0.0.1:0'), 'operator');
  await server.prints(({ kind }) => kind === 'listening');
  return ['--server', `ws://127.0.0.1:${Number(server.lines.find(({ kind }) => kind === 'listening')?.['port'])}`];
}

const limit = async (here: HospitalAtWork, epsilon: number): Promise<void> =>
  await here.steward(async ({ log }) => await setPrivacyBudget(log, 'notes', { epsilon, delta: 1e-5 }));
const accountOf = async (here: HospitalAtWork) =>
  await here.steward(async ({ log }) => await privacyAccount(log, 'notes'));

it.each([
  [
    'synchronous training without DP',
    '--together steps --feasibility',
    'ash,birch,cedar',
    /requires differential privacy/,
  ],
  ['validation', '--epsilon 0.5 --validators ash', 'birch,cedar,damson', /requires differential privacy/],
  [
    'synchronous training with too large an ε',
    '--together steps --epsilon 3',
    'ash,birch,cedar',
    /would exceed the privacy budget/,
  ],
  ['rounds with too large an ε', '--rounds 2 --epsilon 3', 'ash,birch', /would exceed the privacy budget/],
  ['a split study with too large an ε', '--cut 1 --epsilon 3', 'ash,birch', /would exceed the privacy budget/],
])('refuses %s before it connects, if the dataset has a budget', async (_name, flags, hospitals, reason) => {
  const { here, connections, joining } = await invited(flags, hospitals);
  await limit(here, 1);
  const { exitCode, last } = await here.start(joining).ended;
  expect([exitCode, last.message, connections.count]).toEqual([4, expect.stringMatching(reason), 0]);
  expect(await accountOf(here)).toMatchObject({ epsilon: 0, runs: [], withoutNoise: 0 });
});

it('connects if the budget lasts, and spends nothing until it trains', async () => {
  const { here, connections, joining } = await invited('--rounds 2 --epsilon 3', 'ash,birch');
  await limit(here, 4);
  expect(await here.start(joining).prints(({ kind }) => kind === 'offline')).toBe(true);
  expect(connections.count).toBeGreaterThan(0);
  expect(await accountOf(here)).toMatchObject({ epsilon: 0, runs: [] });
});

/** Loaded into a command. At exit it writes how many stored rows that process has parsed, and what it could still read. */
const observer = `
import { openSync, readFileSync, writeSync } from 'node:fs';
const out = openSync('observed.json', 'w');
const { parse } = JSON;
let rows = 0;
JSON.parse = (...given) => {
  const value = parse(...given);
  if (typeof value?.first === 'string' && 'outcome' in value) rows++;
  return value;
};
const reads = (path) => { try { return readFileSync(path).length > 0; } catch { return false; } };
process.on('exit', () => {
  const files = ['notes.csv', 'passphrase.txt', 'home/other-study.txt', 'ash/study.json'].filter(reads);
  writeSync(out, JSON.stringify({ rows, files }));
});`;

it('reads no rows in the relay or in `dataset privacy`, not even of a dataset that an earlier release stored', async () => {
  const { here, joining } = await invited('--rounds 1 --epochs 1 --epsilon 8');
  const address = await serve(here);
  await here.steward(async (data) => await here.importAs(data, 'other'));
  await here.steward(async ({ log }) => await setPrivacyBudget(log, 'other', { epsilon: 20, delta: 1e-5 }));
  writeFileSync(join(here.folder, 'observer.mjs'), observer);
  writeFileSync(join(here.folder, 'home', 'other-study.txt'), 'made up');
  vi.stubEnv('NODE_OPTIONS', `--import=${pathToFileURL(join(here.folder, 'observer.mjs')).href}`);
  const observed = async (command: readonly string[]) => {
    await here.steward(async ({ datasets }) => {
      for (const name of datasets.names()) await datasets.marks.erase(datasets.version(name, null).card);
    });
    const { exitCode, last } = await here.start(command).ended;
    expect(exitCode, last.message).toBe(0);
    const seen: unknown = JSON.parse(readFileSync(join(here.folder, 'observed.json'), 'utf8'));
    return { last, seen };
  };
  expect((await observed([...joining, ...address])).seen).toMatchObject({
    rows: 0,
    ...(hasLibc && { files: ['ash/study.json'] }),
  });
  expect(await observed(words('dataset privacy notes'))).toMatchObject({
    last: { budget: 20, sharedWith: ['other'], runs: [{ run: 'study-wards-ash' }] },
    seen: { rows: 0 },
  });
  // The observer does see the rows of a command that reads them.
  expect((await observed(words('dataset verify notes'))).seen).toMatchObject({ rows: 100 });

  // The local-only comparison would train without differential privacy.
  const { exitCode, last } = await here.start([...joining, '--alone']).ended;
  expect([exitCode, last.message]).toEqual([4, expect.stringContaining('has a privacy budget')]);
  expect(existsSync(join(here.folder, 'ash', 'alone'))).toBe(false);
});

it('deletes the noise key when the hospital leaves, even if the server cannot be reached', async () => {
  const { here, joining } = await invited('--rounds 3 --epsilon 3', 'ash,birch');
  const part = here.start([...joining, ...(await serve(here))]);
  await part.prints(({ kind }) => kind === 'contributed');
  part.signal('SIGINT');
  await part.ended;
  const key = join(here.folder, 'ash', 'noise-key');
  expect(existsSync(key)).toBe(true);
  await here.start(words('leave study/send/ash.cloister-study --state ash')).prints(({ kind }) => kind === 'offline');
  expect(existsSync(key)).toBe(false);
});

it('suggests the columns of a file when it runs as its own process', async () => {
  const { exitCode, last } = await new HospitalAtWork(50, 8).start(words('train --data notes.csv')).ended;
  expect([exitCode, last.message]).toEqual([2, expect.stringContaining('--text note --person patient --label COLUMN')]);
});

it('skips the comparisons of a simulation if the dataset has a budget, and says so', async () => {
  const here = await hospitalWithModel();
  await here.register({});
  const simulated = async (out: string) => {
    const command = [
      ...words('simulate --dataset notes --study pilot --passphrase-file passphrase.txt --model ./tiny --threads 1'),
      ...words(
        `--hospitals 2 --partition iid --rounds 1 --epochs 1 --epsilon 3 --max-tokens 16 --compare --out ${out}`,
      ),
    ];
    const { lines } = await cliHere(command, here.folder, join(here.folder, 'home'));
    const has = (text: string): boolean => lines.some((line) => line.includes(text));
    return ['"kind":"result"', '"setting":"localOnly"', '"setting":"centralised"', 'comparisons-skipped'].map(has);
  };
  expect(await simulated('free')).toEqual([true, true, true, false]);
  await limit(here, 8);
  expect(await simulated('limited')).toEqual([true, false, false, true]);
});
