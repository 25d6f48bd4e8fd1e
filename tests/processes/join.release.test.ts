// The program as an operator and a hospital use it, from outside: real processes, real sockets.

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { tmpdir } from 'node:os';
import { z } from 'zod';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { takeFolder } from '../../src-enclave/common/base/folder-lock.ts';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { confirmationCode } from '../../src-enclave/common/schemas/study/key-code.ts';
import { listenAsAccelerator } from '../../src-enclave/ml/engine/shielded/accelerator-server.ts';
import { readEntries } from '../../src-enclave/security/ledger/read-chain.ts';
import { alteredWire, flipBit } from '../support/altered-wire.ts';
import { cliHere } from '../support/cli-here.ts';
import { makeStudyOnDisk, type StudyOnDisk } from '../support/federation/study-on-disk.ts';
import { startServer, type ServerProcess } from '../support/federation/server-process.ts';
import { builtProgram } from '../support/built-programs.ts';
import { refusingPort } from '../support/refusing-port.ts';

const lineSchema = z.looseObject({ kind: z.string() });
type Line = z.infer<typeof lineSchema>;

let folder = '';
let study: StudyOnDisk;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-join-'));
  study = await makeStudyOnDisk(folder, { hospitals: ['ash', 'birch'], rounds: 2 });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** As `cloister` below, in this process: for what is refused or answered at once. */
async function here(words: readonly string[]): Promise<End> {
  const { exitCode, lines, stderr } = await cliHere(words, folder, join(folder, 'home'));
  return { exitCode, lines: lines.map((line) => lineSchema.parse(JSON.parse(line))), stderr };
}

type End = { readonly exitCode: number | null; readonly lines: readonly Line[]; readonly stderr: string };

type Given = {
  /** Interrupts it once this line has been printed. */
  readonly stopAt?: (line: Line) => boolean;
};

async function cloister(words: readonly string[], { stopAt = () => false }: Given = {}): Promise<End> {
  const child = spawn(process.execPath, [builtProgram('cloister'), ...words, '--json'], {
    cwd: folder,
    env: { ...process.env, CLOISTER_HOME: join(folder, 'home') },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const lines: Line[] = [];
  let [pending, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    const parts = `${pending}${text}`.split('\n');
    pending = parts.pop() ?? '';
    for (const part of parts) {
      const line = lineSchema.parse(JSON.parse(part));
      lines.push(line);
      if (stopAt(line)) child.kill('SIGINT');
    }
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const exitCode = await new Promise<number | null>((resolve) => {
    child.on('close', resolve);
  });
  return { exitCode, lines, stderr };
}

const errorOf = ({ exitCode, lines }: End): object => ({ exitCode, ...lines.at(-1) });
const refusal = (code: string, message: RegExp): unknown =>
  expect.objectContaining({ exitCode: 2, kind: 'error', code, message: expect.stringMatching(message) });

async function served(state: string, more: readonly string[] = []): Promise<ServerProcess> {
  const server = await startServer({ ...study, state: join(folder, state), more });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  return server;
}

function invitationFile(
  name: string,
  hospital: string,
  port: number,
): { readonly file: string; readonly hash: string } {
  const file = join(folder, `${name}.cloister-study`);
  const text = study.invite(hospital, `ws://127.0.0.1:${port}`);
  writeFileSync(file, text);
  return { file, hash: readInvitation(Buffer.from(text)).termsHash };
}

const data = (): readonly string[] => [
  '--data',
  join(folder, 'data.csv'),
  '--text',
  'chq',
  '--pair',
  'faq',
  '--label',
  'entails',
  '--split',
  join(folder, 'split.json'),
  '--threads',
  '1',
];

describe('cloister join', () => {
  it('stops at texts that are only numbers until the reading is confirmed, and lists the labels', async () => {
    const { file, hash } = invitationFile('numbers', 'ash', await refusingPort());
    const rows = Array.from({ length: 40 }, (_, row) => `${row},Why?,${row % 4 === 0}`);
    writeFileSync(join(folder, 'numbers.csv'), ['chq,faq,entails', ...rows].join('\n'));
    const columns = '--data numbers.csv --text chq --pair faq --label entails --threads 1'.split(' ');
    const words = ['join', file, '--approve', hash, '--state', join(folder, 'numbers'), ...columns];
    expect(errorOf(await cloister(words))).toEqual(refusal('data-invalid', /only numbers.*--confirm-reading/));
    const { lines } = await cloister([...words, '--confirm-reading'], { stopAt: ({ kind }) => kind === 'offline' });
    expect(lines).toContainEqual(
      expect.objectContaining({ message: 'Labels as read, with their rows: false (30), true (10).' }),
    );
  });

  it('trains with others after the terms were approved by hash, and reports what was sent', async () => {
    const server = await served('state-good', ['--metrics', '127.0.0.1:0']);
    const [ash, birch] = ['ash', 'birch'].map((name) => invitationFile(`good-${name}`, name, server.port));
    const ends = await Promise.all(
      [ash, birch].map(
        async (one, place) =>
          await cloister([
            'join',
            one?.file ?? '',
            '--approve',
            one?.hash ?? '',
            '--state',
            join(folder, `good-${place}`),
            ...data(),
            // Of 112 rows.
            ...(place === 0 ? [] : ['--split', '0.5/0.25/0.25', '--most-rows', '48']),
          ]),
      ),
    );
    const [first, second] = ends.map(({ lines }) => lines.at(-1));
    expect(first).toMatchObject({ kind: 'result', command: 'join', hospital: 'ash', simulated: true });
    expect(first?.['adapterHash']).toBe(second?.['adapterHash']);
    expect(first?.['bytesUp']).toBeGreaterThan(10_000);
    expect(ends[1]?.lines.find(({ kind }) => kind === 'contributed')).toMatchObject({ examples: 24 });
    // Of 96 rows in two rounds: batches of 8 would take 24 steps in all.
    expect(ends[0]?.lines.find(({ kind }) => kind === 'step')).toMatchObject({ steps: 24 });
    const status = await here(['status', join(folder, 'good-0')]);
    expect(status.lines[0]).toMatchObject({
      running: false,
      sentence: expect.stringMatching(/All 2 rounds are complete/),
    });
    const health = await fetch(`http://127.0.0.1:${server.port}/health`);
    expect(await health.json()).toMatchObject({ product: 'cloister', status: 'finished' });
    const metrics = await (await fetch(`http://127.0.0.1:${server.metricsPort ?? 0}/metrics`)).text();
    expect(metrics).toMatch(/^cloister_contributions_total 4$/m);
    expect(metrics).toMatch(/^cloister_round 3$/m);
    expect(await server.end('SIGTERM')).toBe(0);
    const log = JSON.stringify(server.log);
    expect(log).toMatch(/contribution-accepted/);
    expect(log).not.toMatch(/loss|values/);

    const agreed = ['--approve', ash?.hash ?? '', '--state', join(folder, 'good-0')];
    const compared = await cloister(['join', ash?.file ?? '', ...agreed, ...data(), '--alone']);
    expect(compared.lines.at(-1)).toMatchObject({ kind: 'result', together: { examples: 8 }, alone: { examples: 8 } });
    // As long as this hospital trained in both rounds.
    expect(compared.lines.findLast(({ kind }) => kind === 'alone-step')).toMatchObject({ step: 48, steps: 48 });
  });

  it('trains with an accelerator, beside a hospital without one, and stops if the accelerator returns a wrong result', async () => {
    const server = await served('state-shielded');
    const accelerator = await listenAsAccelerator('127.0.0.1:0', 1);
    const there = accelerator.address();
    let [isWrong, bytes] = [false, 0];
    const wire = await alteredWire(typeof there === 'object' ? (there?.port ?? 0) : 0, (piece) => {
      bytes += piece.length;
      if (isWrong && piece.length > 1000) flipBit(piece);
    });
    onTestFinished(() => {
      wire.close();
      accelerator.close();
    });
    const [ash, birch] = ['ash', 'birch'].map((name) => invitationFile(`shielded-${name}`, name, server.port));
    const joined = async (one: typeof ash, state: string, more: readonly string[] = []): Promise<End> => {
      const agreed = ['--approve', one?.hash ?? '', '--state', join(folder, state)];
      return await cloister(['join', one?.file ?? '', ...agreed, ...data(), ...more]);
    };
    const shielded = ['--shielded', '--accelerator', wire.address];
    const ends = await Promise.all([joined(ash, 'shielded-0', shielded), joined(birch, 'shielded-1')]);
    const [first, second] = ends.map(({ lines }) => lines.at(-1));
    expect(first).toMatchObject({ kind: 'result', hospital: 'ash' });
    expect(first?.['adapterHash']).toBe(second?.['adapterHash']);
    expect(bytes).toBeGreaterThan(100_000);

    isWrong = true;
    const again = await served('state-wrong');
    const wrong = invitationFile('wrong-ash', 'ash', again.port);
    const end = errorOf(await joined(wrong, 'wrong', shielded));
    expect(end).toMatchObject({ exitCode: 2, kind: 'error', code: 'accelerator-wrong' });
    const entries = await readEntries(dataFolders(join(folder, 'home')).ledger, { from: 1, limit: 1000 });
    const actions = entries.flatMap(({ event }) =>
      event.kind === 'event' && event.action.startsWith('accelerator') ? [`${event.action} ${event.study}`] : [],
    );
    expect(actions).toEqual(['accelerator.used small', 'accelerator.used small', 'accelerator.refused small']);
  });

  it('reads nothing and sends nothing before the terms are approved', async () => {
    const { file, hash } = invitationFile('unapproved', 'ash', 1);
    expect(errorOf(await here(['join', file, ...data()]))).toEqual(
      refusal('not-approved', new RegExp(`No data was read or sent.*--approve ${hash}`)),
    );
    expect(errorOf(await here(['join', file, '--approve', 'a'.repeat(64), ...data()]))).toEqual(
      refusal('not-approved', /--approve does not match/),
    );
  });

  it.each([
    ['that is not there', 'nowhere', /Cannot read .*nowhere/],
    ['that is no invitation', 'data.csv', /not a study invitation/],
  ])('refuses a file %s', async (_, name, message) => {
    expect(errorOf(await here(['join', join(folder, name)]))).toEqual(refusal('invitation-invalid', message));
  });

  it('refuses an invitation of another office than the one named', async () => {
    const { file } = invitationFile('office', 'ash', 1);
    expect(errorOf(await here(['join', file, '--office-key', 'b'.repeat(64)]))).toEqual(
      refusal('invitation-invalid', /not signed with the study office key/),
    );
  });

  it('waits for a server that is not there, says so, and stops on Ctrl-C without losing anything', async () => {
    const { file, hash } = invitationFile('away', 'ash', await refusingPort());
    const end = await cloister(['join', file, '--approve', hash, '--state', join(folder, 'away'), ...data()], {
      stopAt: (line) => line.kind === 'offline',
    });
    expect(end.lines.find(({ kind }) => kind === 'offline')).toMatchObject({
      code: 'server-unreachable',
      message: expect.stringMatching(/127\.0\.0\.1:\d+ was refused\..*cloister doctor/),
    });
    expect(errorOf(end)).toMatchObject({ exitCode: 130, code: 'cancelled' });
    const entries = await readEntries(dataFolders(join(folder, 'home')).ledger, { from: 1, limit: 1000 });
    expect(entries.map(({ event }) => event)).toContainEqual(
      expect.objectContaining({ action: 'study.joined', hashes: { terms: hash } }),
    );
  });

  it('does not share its folder with another process', async () => {
    const lock = await takeFolder(folder, 'Taken by the test.');
    try {
      const { file, hash } = invitationFile('twice', 'ash', 1);
      expect(errorOf(await here(['join', file, '--approve', hash, '--state', folder, ...data()]))).toEqual(
        refusal('data-folder-in-use', /using this folder to take part in the study/),
      );
    } finally {
      lock.release();
    }
  });
});

describe('cloister leave and place', () => {
  it('take a hospital out of a study, and let it in again with a new invitation', async () => {
    const server = await served('state-left');
    const { file, hash } = invitationFile('left', 'ash', server.port);
    const words = [file, '--state', join(folder, 'hospital-left')];
    const left = await here(['leave', ...words]);
    expect(left).toMatchObject({ exitCode: 0 });
    expect(left.lines.at(-1)).toMatchObject({ kind: 'left' });
    const status = await here(['status', join(folder, 'hospital-left')]);
    expect(status.lines[0]).toMatchObject({
      isFinished: true,
      sentence: expect.stringMatching(/^ash has left the study\. /),
    });
    // Even the farewell is in the log of what left.
    const entries = await readEntries(dataFolders(join(folder, 'home')).ledger, { from: 1, limit: 1000 });
    const last = entries.findLast(({ event }) => event.kind === 'event')?.event;
    expect(last).toMatchObject({ action: 'egress.counted', counts: { adapters: 0, handshake: expect.any(Number) } });
    const join_ = ['join', ...words, '--approve', hash];
    expect(errorOf(await here(join_))).toEqual(refusal('not-approved', /has left the study/));

    const state = join(folder, 'state-left');
    expect(errorOf(await here(['place', 'list', state]))).toEqual(refusal('data-folder-in-use', /server is running/));
    await server.end('SIGTERM');
    const freed = await here(['place', 'free', state, '--hospital', 'ash']);
    expect(freed.lines.at(-1)).toMatchObject({ places: [{ hospital: 'ash', isTaken: false }, { hospital: 'birch' }] });
    const again = await served('state-left');
    const renewed = invitationFile('left-again', 'ash', again.port);
    const returning = await cloister(['join', renewed.file, '--approve', renewed.hash], {
      stopAt: ({ kind }) => kind === 'contributed',
    });
    expect(returning.lines.map(({ kind }) => kind)).toContain('contributed');
  });
});

describe('cloister serve', () => {
  const serve = async (state: string, ...more: readonly string[]): Promise<object> =>
    errorOf(
      await here([
        'serve',
        '--study',
        study.study,
        '--policy',
        study.policyFile,
        '--state',
        join(folder, state),
        ...(more.includes('--listen') ? [] : ['--listen', '127.0.0.1:0']),
        ...(more.includes('--evidence') ? [] : ['--evidence', 'simulated']),
        ...more,
      ]),
    );

  it.each<[string, readonly string[], string, RegExp]>([
    ['an address that is none', ['--listen', 'everywhere'], 'option-invalid', /HOST:PORT/],
    ['hardware evidence for a simulated study', ['--evidence', 'tsm'], 'option-invalid', /--evidence simulated/],
    ['a policy that is none', ['--policy', 'data.csv'], 'policy-refused', /not an attestation policy/],
    ['a study that is none', ['--study', 'data.csv'], 'study-invalid', /cloister study/],
    [
      'half of a TLS pair',
      ['--tls-cert', 'cert.pem'],
      'option-invalid',
      /--tls-cert and --tls-key must be used together/,
    ],
  ])('refuses %s', async (_, more, code, message) => {
    expect(await serve('refused', ...more)).toEqual(refusal(code, message));
  });

  it('reports its status while it runs, and refuses a second server on its port', async () => {
    const server = await served('state-status');
    expect(await serve('other', '--listen', `127.0.0.1:${server.port}`)).toEqual(
      refusal('option-invalid', /Another program is listening/),
    );
    const end = await here(['status', join(folder, 'state-status')]);
    expect(end.lines[0]).toMatchObject({
      running: true,
      sentence: expect.stringMatching(
        /^No hospital has joined yet\. Round 1 of 2 starts .*; waiting for ash and birch since/,
      ),
    });
    expect(await server.end('SIGTERM')).toBe(0);
    expect(readFileSync(join(folder, 'state-status/status.json'), 'utf8')).toContain('"role": "server"');
  });
});

describe('cloister study and invite', () => {
  const words = [
    '--title',
    'Pairs of words',
    '--office',
    'Office',
    '--purpose',
    'To see.',
    '--hospitals',
    'ash,birch',
    '--simulated',
  ];

  it('make a study and an invitation that a hospital can read', async () => {
    const made = await here(['study', 'pairs', ...words, '--rounds', '4', '--deadline', '3600', '--closed']);
    expect(made.lines[0]).toMatchObject({
      kind: 'result',
      terms: {
        id: 'pairs-of-words',
        deadlineSeconds: 3600,
        recipe: { batch: 16, hasSmallerBatches: true, federation: { rounds: 4 } },
      },
    });
    const given = ['--study', 'pairs', '--policy', study.policyFile, '--server', 'wss://study.example:7443'];
    const invited = await here(['invite', ...given, '--hospital', 'birch', '--out', 'birch.cloister-study']);
    expect(invited.lines[0]).toMatchObject({
      kind: 'result',
      hospital: 'birch',
      officeKey: made.lines[0]?.['officeKey'],
    });
    const { invitation, termsHash, officeKey } = readInvitation(readFileSync(join(folder, 'birch.cloister-study')));
    for (const { lines } of [made, invited]) expect(lines[0]?.['confirmationCode']).toBe(confirmationCode(officeKey));
    expect(termsHash).toBe(made.lines[0]?.['termsHash']);
    expect(Date.parse(invitation.expiresAt)).toBeGreaterThan(Date.now() + 13 * 86_400_000);
    expect(errorOf(await here(['invite', ...given, '--hospital', 'elm']))).toEqual(
      refusal('option-invalid', /ash, birch/),
    );
    expect(errorOf(await here(['study', 'pairs', ...words]))).toEqual(refusal('run-exists', /pairs already exists/));
  });

  it('keep the chosen batch size', async () => {
    const { lines } = await here(['study', 'chosen', ...words, '--batch', '16']);
    expect(lines[0]).toMatchObject({ terms: { recipe: { batch: 16 } } });
    expect(lines[0]).not.toHaveProperty('terms.recipe.hasSmallerBatches');
  });

  it.each([
    [['--hospitals', 'Ash Hospital,ASH hospital'], /too similar to tell apart/],
    [['--minimum', '3'], /exceeds the number of hospitals/],
    [['--channel', 'tls'], /one of keystream, pad/],
    [['--task', 'classification'], /--labels is required/],
  ])('refuse %j', async (change, message) => {
    expect(errorOf(await here(['study', 'refused', ...words, ...change]))).toEqual(refusal('option-invalid', message));
  });
});
