// Every way of training with every protection and everything that can happen to it: each keeps every promise, or is refused in words
// before anything is learned. Real commands on a tiny model. `.ci/run` walks a few that cover every value; `npm run soak` walks all.

import { cpSync, globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { isConfirmed, type Certificate } from '../../src-enclave/common/schemas/datasets/records.ts';
import { setPrivacyBudget, privacyAccount } from '../../src-enclave/data/registry/privacy-account.ts';
import { certificateOf, verifyCertificate } from '../../src-enclave/data/registry/withdrawal.ts';
import { confirmedCertificates } from '../../src-enclave/data/registry/withdrawal-confirmation.ts';
import { builtProgram } from '../support/built-programs.ts';
import { readStudyFiles } from '../../src-enclave/federation/server/study-files.ts';
import { flowerBundle, openFlowerRounds, type FlowerRounds } from '../support/flower-rounds.ts';
import { HospitalAtWork, type Command, type Line } from '../support/hospital-at-work.ts';
import { refusingPort } from '../support/refusing-port.ts';
import { isSoak, soakSample } from '../support/soak.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { onlyStatedProtections } from '../support/stated-protections.ts';
import { withdraw, type WithdrawalRequest } from '../support/withdraw.ts';

const ways = {
  train: ['alone', 'cut', 'shielded'],
  simulate: ['steps', 'rounds', 'split', 'shielded'],
  study: ['steps', 'rounds', 'split', 'shielded', 'flower'],
} as const;
const options = ['windows', 'noise', 'masks', 'restart'] as const;
/**
 * With `people`, a withdrawal stops the run, and with `people-on` the study continues without them. With `file`, their refusals arrive in
 * an added file. With `approval`, the ethics approval ends, and with `erased` the dataset is withdrawn.
 */
const endings = ['none', 'people', 'people-on', 'people file', 'people-on file', 'approval', 'erased'] as const;

type Has = (word: string) => boolean;

const all = Object.entries(ways).flatMap(([command, own]) =>
  own.flatMap((way) =>
    Array.from({ length: 2 ** options.length }, (_, bits) =>
      options.filter((_one, place) => (bits >> place) & 1),
    ).flatMap((chosen) =>
      endings.flatMap((ending) =>
        ending.startsWith('people-on') && command !== 'study' ? [] : [[command, way, ...chosen, ending].join(' ')],
      ),
    ),
  ),
);

type Outcome = 'kept' | 'refused';

const covering: Readonly<Record<string, Outcome>> = {
  'train cut windows noise restart none': 'kept',
  'train alone masks none': 'refused',
  'simulate shielded people': 'kept',
  'study split people-on file': 'kept',
  'study split restart erased': 'kept',
  'study rounds noise people': 'kept',
  'study steps masks approval': 'kept',
  'study steps people file': 'kept',
  'study flower people file': 'kept',
};

const [epsilon, people] = [3, 50];
const keys = Array.from({ length: 10 }, (_, person) => `p${person}`);
/** A hospital reports a synchronous step before it sends the gradient, so only its second step shows that the model has learned. */
const learns =
  (has: Has) =>
  ({ kind, step }: Line): boolean =>
    (kind === 'step' && !(has('steps') && step === 1)) || kind === 'server-step';
const words = (text: string): string[] => text.split(' ');
const when = (isSo: boolean, flags: string): string[] => (isSo ? words(flags) : []);

/** Ends permission as the combination says. Null: no certificate comes of it. */
async function endPermission(here: HospitalAtWork, has: Has): Promise<Certificate | null> {
  if (has('file')) {
    const lines = keys.map((key) => `${key},left a later letter,north,withdrawn`);
    writeFileSync(join(here.folder, 'later.csv'), ['patient,note,ward,consent', ...lines, ''].join('\n'));
    await expectEnd(here.start(words('dataset add notes later.csv --accept-consent')), 'finished');
    return await here.steward(({ vault }) => certificateOf(vault, 'WC-0001').certificate);
  }
  return await here.steward(async (data) => {
    if (has('approval')) {
      // As when its last day has passed.
      data.vault.database.run(
        `update record set body = replace(body, '2089-12-31', '2025-01-02') where kind = 'approval'`,
      );
      return null;
    }
    const request: WithdrawalRequest = has('erased')
      ? { scope: 'dataset', dataset: 'notes' }
      : { scope: 'list', keys, dataset: null };
    const made = { ...data, hospital: 'Ash', nowMs: () => Date.now() };
    return (await data.log.use(async (log) => await withdraw(request, { ...made, log }))).signed.certificate;
  });
}

async function certificateNow(here: HospitalAtWork): Promise<Certificate> {
  const [signed] = await here.steward(confirmedCertificates);
  const { isGenuine, certificate } = verifyCertificate(Buffer.from(JSON.stringify(signed)), null);
  expect(isGenuine).toBe(true);
  return certificate;
}

async function register(here: HospitalAtWork, has: Has, termsHash: string | null): Promise<void> {
  await here.register({ termsHash, onWithdrawal: has('people-on') ? 'continue' : 'stop' });
  // What is charged twice, or learned without noise, ends at this budget.
  if (has('noise'))
    await here.steward(
      async ({ log }) => await setPrivacyBudget(log, 'notes', { epsilon: epsilon + 0.1, delta: 1e-5 }),
    );
}

async function expectAccount(here: HospitalAtWork, has: Has, isFinished: boolean): Promise<void> {
  const account = await here.steward(async ({ log }) => await privacyAccount(log, 'notes'));
  expect([account.runs.length, account.withoutNoise]).toEqual(has('noise') ? [1, 0] : [0, 1]);
  if (has('noise') && isFinished) expect(Math.abs(account.epsilon - epsilon)).toBeLessThan(0.1);
}

async function refusedInWords(command: Command): Promise<Outcome> {
  const { exitCode, last } = await command.ended;
  expect([exitCode, last.code], last.message).toEqual([2, expect.stringMatching(/^option-invalid$|^usage$/)]);
  expect(last.message).toMatch(/^\S+( \S+){2,}/);
  // A flag that was misspelt here would pass for a refusal; who trains alone has no sum to mask.
  expect(last.message).not.toMatch(/unknown option '(?!--aggregate')/);
  return 'refused';
}

/** It finishes, or ends with the reason in words. */
async function expectEnd(command: Command, how: 'finished' | Has): Promise<void> {
  const { exitCode, last } = await command.ended;
  const why = (has: Has) =>
    has('approval') ? /approval/ : has('erased') ? /removed|(?<!patients were )withdrawn/ : /patients were withdrawn/;
  expect([exitCode, last.message]).toEqual(how === 'finished' ? [0, undefined] : [4, expect.stringMatching(why(how))]);
}

async function commonFlags(here: HospitalAtWork, has: Has): Promise<string[]> {
  await writeTinyModel(join(here.folder, 'tiny'));
  return [
    '--model',
    join(here.folder, 'tiny'),
    ...when(!has('windows'), '--max-tokens 16'),
    ...when(has('noise'), `--epsilon ${epsilon} --delta 0.00001`),
    ...when(has('masks'), '--aggregate secure'),
    ...when(has('cut') || has('split'), '--cut 1'),
    ...when(has('steps') || (has('flower') && has('masks')), '--together steps'),
    ...when(has('rounds') || (has('study') && has('shielded')), '--together rounds'),
  ];
}

async function onThisComputer(here: HospitalAtWork, has: Has): Promise<Outcome> {
  await register(here, has, null);
  const name = has('train') ? 'train' : 'simulate';
  // One that is to be ended cannot finish first.
  const length = has('none') ? 3 : 1000;
  let run = here.start([
    ...words(`${name} --dataset notes --study pilot --threads 1 --out run`),
    ...words(
      has('train') ? `--epochs ${length}` : `--epochs 1 --rounds ${length} --hospitals 3 --partition iid --no-local`,
    ),
    ...(await commonFlags(here, has)),
    ...when(has('split'), '--method split'),
    ...when(!has('train') && !has('masks') && !(has('steps') && has('noise')), '--no-secure-aggregation'),
    ...when(has('shielded'), has('train') ? '--shielded' : '--method shielded'),
  ]);
  if (!(await run.prints(learns(has)))) return await refusedInWords(run);
  if (has('restart')) {
    run.signal('SIGKILL');
    await run.ended;
    run = here.start([name, '--resume', 'run']);
    await run.prints(learns(has));
  }
  if (has('none')) await expectEnd(run, 'finished');
  const first = await endPermission(here, has);
  if (!has('none')) await expectEnd(run, has);
  expect(here.hiddenStatesIn('run')).toEqual([]);
  await expectAccount(here, has, has('none'));
  if (first === null) return 'kept';
  const { fromNowOn, notUndone } = await certificateNow(here);
  expect(first.fromNowOn.runsStopped).toEqual([]);
  expect(fromNowOn.runsStopped).toEqual(has('none') ? [] : [notUndone[0]?.run]);
  expect(notUndone).toMatchObject([{ firstRound: 1 }]);
  const combined = run.lines.filter(({ kind }) => kind === (has('train') ? 'result' : 'round'));
  expect(notUndone[0]?.models.length).toBeGreaterThanOrEqual(combined.length);
  return 'kept';
}

/** Null for Flower under masks: its app is Python's, and this hospital only ever waits for it. */
async function startServer(here: HospitalAtWork, has: Has, termsHash: string, flower: FlowerRounds | null) {
  if (flower === null) {
    const server = here.start(
      words('serve study/send/wards.cloister-server --state server --listen 127.0.0.1:0'),
      'operator',
    );
    await server.prints(({ kind }) => kind === 'listening');
    return {
      ...server,
      flags: words(
        `--server ws://127.0.0.1:${Number(server.lines.find(({ kind }) => kind === 'listening')?.['port'])}`,
      ),
    };
  }
  if (has('masks')) return null;
  const { terms, initialAdapter } = readStudyFiles(join(here.folder, 'study'));
  flower.run(termsHash, initialAdapter, terms.recipe.federation.rounds);
  return { ...flower, flags: [] };
}

/** Returns the command of this hospital. */
function startOthers(here: HospitalAtWork, has: Has, flags: readonly string[], others: readonly string[]): string[] {
  const joinAs = (hospital: string): string[] => [
    'join',
    `study/send/${hospital}.cloister-study`,
    '--threads',
    '1',
    ...flags,
  ];
  for (const other of others)
    here.start([...joinAs(other), ...words('--data notes.csv --text note --label ward')], other);
  return [...joinAs('ash'), ...words('--dataset notes --study pilot'), ...when(has('shielded'), '--shielded')];
}

/** While the server does not answer: the states here are gone, and nothing says that its own are. */
async function expectUnconfirmed(here: HospitalAtWork, first: Certificate | null): Promise<void> {
  await expect.poll(() => here.hiddenStatesIn('home')).toEqual([]);
  const { runsStopped = [], hiddenStates } = first === null ? {} : (await certificateNow(here)).fromNowOn;
  expect([runsStopped, hiddenStates?.[0]?.isDeleted]).toEqual([[], first === null ? undefined : false]);
}

async function inStudy(here: HospitalAtWork, has: Has): Promise<Outcome> {
  // Noise in steps is shared under masks.
  const others = when(has('masks') || (has('steps') && has('noise')), 'birch cedar');
  const flower = has('flower') ? await openFlowerRounds() : null;
  writeFileSync(join(here.folder, 'app.fab'), flowerBundle);
  const making = here.start(
    onlyStatedProtections([
      ...words('study study --title Wards --office Office --purpose Wards --simulated --licence none'),
      ...words(`--task classification --labels north,south --hospitals ${['ash', ...others].join()}`),
      ...words(`--server ${flower?.address ?? `ws://127.0.0.1:${await refusingPort()}`}`),
      ...words(`--rounds ${has('flower') ? 3 : 12} --epochs ${has('split') ? 4 : 2}`),
      ...(await commonFlags(here, has)),
      ...when(has('flower'), '--flower app.fab'),
    ]),
    'office',
  );
  const made = await making.ended;
  if (made.exitCode !== 0) return await refusedInWords(making);
  const { termsHash } = z.object({ termsHash: z.string() }).parse(made.last);
  await register(here, has, termsHash);
  const server = await startServer(here, has, termsHash, flower);
  const own = startOthers(here, has, ['--approve', termsHash, ...(server?.flags ?? [])], server === null ? [] : others);
  const parts: Command[] = [];
  const takePart = (...more: string[]): Command => {
    const started = here.start([...own, ...more]);
    parts.push(started);
    return started;
  };
  let part = takePart();
  if (!(await part.prints(({ kind }) => kind === (server === null ? 'connecting' : 'published'))))
    return await refusedInWords(part);
  // However fast the computer is, the study is not over before what follows has happened.
  server?.signal('SIGSTOP');
  if (has('restart')) {
    part.signal('SIGKILL');
    await part.ended;
  }
  const first = has('none') ? null : await endPermission(here, has);
  if (has('restart')) part = takePart();
  if (has('split') && !has('none')) await expectUnconfirmed(here, first);
  server?.signal('SIGCONT');
  const goesOn = has('none') || has('people-on');
  if (goesOn && server === null) return 'kept';
  await expectEnd(part, goesOn ? 'finished' : has);
  await expect
    .poll(() => [...here.hiddenStatesIn('home'), ...here.hiddenStatesIn('server/hidden-states/ash')])
    .toEqual([]);
  if (has('approval')) return 'kept';
  if (has('none')) await endPermission(here, has);
  const certificate = await certificateNow(here);
  expect(isConfirmed(certificate)).toBe(true);
  // Nothing is at work on one that was killed, unless its server is.
  const wasAtWork = !goesOn && (has('split') || !has('restart'));
  expect(certificate.fromNowOn.runsStopped).toEqual(expect.arrayContaining(wasAtWork ? ['study-wards-ash'] : []));
  if (server === null) return 'kept';
  if (has('people')) await expectEnd(takePart('--without-withdrawn'), 'finished');
  await expectAccount(here, has, !has('erased'));
  const heard = (kind: string, field: string) =>
    parts.flatMap(({ lines }) => lines.flatMap((line) => (line.kind === kind ? [line[field]] : [])));
  expect(new Set((await certificateNow(here)).notUndone[0]?.models)).toEqual(
    new Set(heard('published', 'adapterHash')),
  );
  if (!has('people') && !has('people-on')) return 'kept';
  const [use] = await here.steward(({ datasets }) => datasets.usesOf('notes'));
  expect(use?.rowsUsed).toBe(2 * (people - keys.length));
  // Steps are drawn from the rows, and noise hides their number.
  if (has('noise') || has('steps')) return 'kept';
  const examples = heard('contributed', 'examples').map(Number);
  expect(examples.at(-1)).toBeLessThan(examples[0] ?? 0);
  return 'kept';
}

describe('the promised protections', () => {
  // The hardware self-tests take longer than the training, so their results are passed on from test to test.
  let selfTests = '';
  beforeAll(() => {
    builtProgram('cloister');
    selfTests = mkdtempSync(join(tmpdir(), 'cloister-test-'));
  });
  afterAll(() => rmSync(selfTests, { recursive: true, force: true }));

  it('are tested with every value of every option', () => {
    expect(all).toEqual(expect.arrayContaining(Object.keys(covering)));
    expect(new Set(Object.keys(covering).flatMap(words))).toEqual(new Set(all.flatMap(words)));
  });

  it.each(isSoak ? soakSample(all) : Object.keys(covering))(
    'hold, or the run is refused with a reason: %s',
    async (combination) => {
      const has: Has = (word) => words(combination).includes(word);
      const here = new HospitalAtWork(people, has('windows') ? 300 : 20);
      const modelsOf = (home: string): string => join(here.folder, home, 'models');
      for (const home of ['home', 'birch', 'cedar']) cpSync(selfTests, modelsOf(home), { recursive: true });
      const outcome = await (has('study') ? inStudy : onThisComputer)(here, has);
      for (const name of globSync('.*.json', { cwd: modelsOf('home') }))
        cpSync(join(modelsOf('home'), name), join(selfTests, name));
      expect(outcome).toBe(covering[combination] ?? outcome);
    },
  );
});
