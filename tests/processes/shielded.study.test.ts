// Shielded training as a person starts it: the real program, with accelerator processes of its own.

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { readEntries } from '../../src-enclave/security/ledger/read-chain.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { alteredWire, flipBit } from '../support/altered-wire.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf, runCli, type CliEnd } from '../support/cli-process.ts';
import { adapterDigest } from '../support/cli-runs.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { builtProgram } from '../support/built-programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-test-'));
const data = writeSmallData(folder, { train: 48, validation: 4, test: 8 });
const small = [...data, '--model', 'tiny', '--max-tokens', '16', '--batch', '8', '--threads', '1'];
beforeAll(async () => {
  await writeTinyModel(join(folder, 'tiny'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const words = (out: string, more: readonly string[]): readonly string[] => [
  'train',
  ...small,
  '--epochs',
  '1',
  '--out',
  out,
  ...more,
];
const train = async (out: string, more: readonly string[]): Promise<CliEnd> => await runHere(words(out, more), folder);
const losses = ({ events }: CliEnd): readonly number[] =>
  events.flatMap((event) => (event.kind === 'step' ? [event.loss] : []));

describe('cloister train --shielded', () => {
  it('has the same losses as unshielded training on the same weights, and records the shielding', async () => {
    const plain = await train('plain', ['--weights', 'int8']);
    const shielded = await train('shielded', ['--shielded']);
    expect(resultOf(shielded).environment.engine).toMatch(/shielded$/);
    expect(shielded.events[0]).toMatchObject({ kind: 'started', plan: { shielding: 'book' } });
    const expected = losses(plain);
    expect(expected).toHaveLength(6);
    const differences = losses(shielded).map((loss, step) => Math.abs(loss - (expected[step] ?? Number.NaN)));
    expect(Math.max(...differences)).toBeLessThan(1e-3);
  });

  it('gives a bit-identical adapter with other pads, also after a stop and a resume', async () => {
    const isEnough = (event: RunEvent): boolean => event.kind === 'step' && event.step === 4;
    const masks = ['--shielded', '--masks', 'two-accelerators'];
    resultOf(await train('two', masks));
    const stopped = await runCli(words('stopped', masks), { folder, stopAt: { signal: 'SIGINT', event: isEnough } });
    expect(stopped.exitCode).toBe(130);
    resultOf(await runHere(['train', '--resume', 'stopped'], folder));
    expect(adapterDigest(join(folder, 'stopped'))).toBe(adapterDigest(join(folder, 'two')));
  });
});

describe('cloister accelerator', () => {
  const listening = z.object({
    kind: z.literal('listening'),
    address: z.string(),
    multiplier: z.string(),
    threads: z.literal(1),
  });
  const children: ChildProcess[] = [];
  const start = async (...more: readonly string[]) => {
    const flags = ['--listen', '127.0.0.1:0', '--threads', '1', '--json', ...more];
    const started = spawn(process.execPath, [builtProgram('cloister'), 'accelerator', ...flags], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    children.push(started);
    const [line] = await once(started.stdout.setEncoding('utf8'), 'data');
    return { child: started, address: listening.parse(JSON.parse(String(line))).address };
  };
  let child: ChildProcess;
  let address = '';
  beforeAll(async () => {
    ({ child, address } = await start());
  });
  afterAll(() => children.forEach((one) => one.kill('SIGKILL')));

  it('serves a confined run over TLS beside a second accelerator, and keeps its fingerprint', async () => {
    const withKey = async (name: string): Promise<string> => (await start('--key', join(folder, name))).address;
    const first = await withKey('first.key');
    expect(first).toMatch(/^127\.0\.0\.1:\d+#[\da-f]{64}$/);
    const flags = [
      '--shielded',
      '--masks',
      'two-accelerators',
      '--accelerator',
      `${first},${await withKey('second.key')}`,
    ];
    resultOf(await runCli(words('encrypted', flags), { folder }));
    expect(adapterDigest(join(folder, 'encrypted'))).toBe(adapterDigest(join(folder, 'two')));
    expect((await withKey('first.key')).slice(-64)).toBe(first.slice(-64));
  });

  it('refuses a file that is not a key, and leaves it unchanged', async () => {
    const file = join(folder, 'notes.txt');
    writeFileSync(file, 'no key');
    const { error } = await runHere(['accelerator', '--listen', '127.0.0.1:0', '--key', file], folder);
    expect(error?.message).toContain('P-256 private key');
    expect(readFileSync(file, 'utf8')).toBe('no key');
  });

  it('computes for a remote run, which ends with a bit-identical adapter', async () => {
    resultOf(await train('remote', ['--shielded', '--accelerator', address]));
    expect(adapterDigest(join(folder, 'remote'))).toBe(adapterDigest(join(folder, 'shielded')));
  });

  it('that returns a wrong result ends the run, and the audit log names the run and the layer', async () => {
    // The real one, with a bit of its answers flipped on the way once the first matrices are loaded.
    let seen = 0;
    const wire = await alteredWire(Number(address.split(':')[1]), (piece) => {
      seen += piece.length;
      if (seen > 100_000) flipBit(piece);
    });
    const end = await train('wrong', ['--shielded', '--accelerator', wire.address]);
    wire.close();
    expect(end.error?.code).toBe('accelerator-wrong');
    const entries = await readEntries(dataFolders(join(folder, 'store')).ledger, { from: 1, limit: 100 });
    const events = entries.flatMap((entry) => (entry.event.kind === 'event' ? [entry.event] : []));
    const event = events.find(({ action }) => action === 'accelerator.refused');
    expect(event).toMatchObject({ action: 'accelerator.refused', outcome: 'refused', object: { kind: 'run' } });
    expect(event?.object?.id).toMatch(/^run-wrong-/);
    expect(end.error?.message).toContain(event?.ids?.['layer1']);
  });

  it('ends when it is asked to', async () => {
    child.kill('SIGTERM');
    expect(await once(child, 'exit')).toEqual([0, null]);
  });
});

describe('cloister simulate --method shielded', () => {
  it('trains all hospitals with accelerators', async () => {
    const flags = ['--method', 'shielded', '--hospitals', '2', '--rounds', '1', '--no-local'];
    const end = await runHere(['simulate', ...small, ...flags], folder);
    expect(resultOf(end).federated?.examples).toBe(8);
    expect(end.events[0]).toMatchObject({ plan: { shielding: 'book', model: { weights: 'int8 rows' } } });
  });

  it('survives a cut connection', async () => {
    const flags = '--method shielded --hospitals 2 --rounds 2 --no-local --faults cut'.split(' ');
    expect(resultOf(await runHere(['simulate', ...small, ...flags], folder)).federated?.examples).toBe(8);
  });
});
