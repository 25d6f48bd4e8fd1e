import { createHash, generateKeyPairSync } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import type { Train } from '../../../src-enclave/federation/participants/participant.ts';
import { takingPart } from '../../support/federation/taking-part.ts';
import { FleetClient } from '../../../src-enclave/federation/flower/fleet-client.ts';
import { FlowerNode } from '../../../src-enclave/federation/flower/flower-node.ts';
import { FlowerTransport } from '../../../src-enclave/federation/flower/flower-transport.ts';
import { readRequestContent } from '../../../src-enclave/federation/flower/records.ts';
import { TakenMessageFile } from '../../../src-enclave/federation/flower/pending-message.ts';
import { nodeProver, provedHospital } from '../../../src-enclave/federation/flower/node-identity.ts';
import { invited } from '../../security/secagg/step-views.ts';
import { cut, SuperLinkInMemory } from '../../support/super-link.ts';

const bundle = Uint8Array.from({ length: 300 }, (_, index) => index);
const app = createHash('sha256').update(bundle).digest('hex');
const termsHash = 'ab'.repeat(32);
const start: NamedTensors = new Map([['a', { shape: [2, 2], values: Float32Array.of(1, 2, 3, 4) }]]);
const plus = (tensors: NamedTensors, by: number): NamedTensors =>
  new Map([...tensors].map(([name, { shape, values }]) => [name, { shape, values: values.map((one) => one + by) }]));
const key = generateKeyPairSync('ec', { namedCurve: 'P-384' }).privateKey;

/** Adds the number of the round. */
const train: Train<never> = async function* (round, _rounds, adapter) {
  yield* [];
  return { adapter: plus(adapter, round), examples: 10 * round, loss: 1 / round };
};

type Hospital = { readonly refused: string[]; readonly result: Promise<NamedTensors | null> };

/** One life of a hospital's process; `folder` outlives it. */
function begin(server: SuperLinkInMemory, folder: string, signal: AbortSignal): Hospital {
  const refused: string[] = [];
  const node = new FlowerNode({
    fleet: new FleetClient(server.post, key),
    taken: new TakenMessageFile(join(folder, 'message.json')),
    app,
    maxBytes: 10_000,
    onRefused: (reason) => refused.push(reason),
    nowMs: Date.now,
    pullEveryMs: 1,
  });
  const transport = new FlowerTransport(node, {
    termsHash,
    rounds: 2,
    quorum: 1,
    initialAdapter: adapterHash(start),
    prove: nodeProver(termsHash, 'ash', invited('ash')),
  });
  const run = async (): Promise<NamedTensors | null> => {
    try {
      await node.activate(signal);
      const expectedShapes = new Map([['a', [2, 2]]]);
      const part = takingPart({ id: 'ash', termsHash, expectedShapes, train })(transport, signal);
      for (;;) {
        const next = await part.next();
        if (next.done === true) return next.value;
        if (next.value.kind === 'round-completed')
          transport.reportEvaluation({ examples: 5, loss: 0.25, accuracy: 0.8 });
      }
    } finally {
      await node.close();
    }
  };
  return { refused, result: run() };
}

const folderOf = (): string => mkdtempSync(join(tmpdir(), 'cloister-flower-'));

/** As our ServerApp does: asks again where no answer comes, and takes the first. */
async function answered(server: SuperLinkInMemory, ...question: Parameters<SuperLinkInMemory['ask']>) {
  const asked: string[] = [];
  for (;;) {
    asked.push(server.ask(...question));
    for (let waits = 0; waits < 40; waits++) {
      const answer = asked.map((id) => server.answerTo(id)).find((one) => one !== null);
      if (answer !== undefined) return answer;
      await pause(5);
    }
  }
}

/** Both rounds; returns what the adapter has become. */
async function serve(server: SuperLinkInMemory): Promise<NamedTensors> {
  while (server.nodeId === '') await pause(5);
  let adapter = start;
  for (const round of [1, 2]) {
    const config = { 'cloister-terms': termsHash, 'server-round': round };
    const { contents, id, error } = await answered(server, 'train', adapter, config);
    if (error !== null) throw new Error(error);
    adapter = readRequestContent(contents, id).arrays ?? start;
    const tried = await answered(server, 'evaluate', adapter, { ...config, 'cloister-hospitals': 1 });
    expect(tried.error).toBeNull();
  }
  return adapter;
}

const end = new AbortController().signal;

describe('a hospital on Flower', () => {
  it('trains on request, replies with its adapter, and ends with the adapter of the last round', async () => {
    const server = new SuperLinkInMemory(app, bundle);
    const hospital = begin(server, folderOf(), end);
    expect(await serve(server)).toEqual(plus(start, 3));
    expect(await hospital.result).toEqual(plus(start, 3));
    expect(hospital.refused).toEqual([]);
  });

  it('waits after a kill until the SuperLink’s registration of the old process has expired', async () => {
    const server = new SuperLinkInMemory(app, bundle);
    const folder = folderOf();
    const killed = new AbortController();
    const first = begin(server, folder, killed.signal);
    await expect.poll(() => server.nodeId).not.toBe('');
    killed.abort();
    await expect(first.result).rejects.toThrow(/abort/i);
    server.heldFor = 3;
    const second = begin(server, folder, end);
    expect(await serve(server)).toEqual(plus(start, 3));
    await second.result;
    expect(second.refused).toEqual([expect.stringContaining('will expire within a minute')]);
  });

  it.each([
    'activate-node',
    'register-node',
    'pull-messages',
    'get-run',
    'get-fab',
    'pull-object',
    'push-messages',
    'push-object',
    'confirm-message-received',
  ])('recovers from a dropped connection at %s, and no reply counts twice', async (name) => {
    for (const when of ['before', 'after'] as const) {
      const server = new SuperLinkInMemory(app, bundle);
      let cuts = 0;
      server.fault = (call, moment) => void (call === name && moment === when && cuts++ === 0 && cut());
      const folder = folderOf();
      const serving = serve(server);
      let result: NamedTensors | null = null;
      while (result === null) result = await begin(server, folder, end).result.catch(() => null);
      expect(result).toEqual(plus(start, 3));
      expect(await serving).toEqual(plus(start, 3));
      expect(cuts).toBeGreaterThan(0);
    }
  });

  it.each([
    [
      'another app',
      `approved the Flower app ${app.slice(0, 12)}`,
      (server: SuperLinkInMemory) => server.ask('train', start, {}, '8'),
    ],
    [
      'other terms',
      'terms that this hospital has not approved',
      (server: SuperLinkInMemory) =>
        server.ask('train', start, { 'cloister-terms': 'cd'.repeat(32), 'server-round': 1 }),
    ],
    [
      'more rounds than were approved',
      'allow 2 rounds, so round 3 is not approved',
      (server: SuperLinkInMemory) => server.ask('train', start, { 'cloister-terms': termsHash, 'server-round': 3 }),
    ],
    [
      'another first adapter',
      'initial adapter of round 1 differs',
      (server: SuperLinkInMemory) =>
        server.ask('train', plus(start, 1), { 'cloister-terms': termsHash, 'server-round': 1 }),
    ],
    [
      'an adapter that is far too large',
      'exceeds the maximum size',
      (server: SuperLinkInMemory) =>
        server.ask('train', new Map([['a', { shape: [9000], values: new Float32Array(9000) }]]), {}),
    ],
    ['something else', 'not generate', (server: SuperLinkInMemory) => server.ask('generate', null, {})],
  ])('refuses %s with an error message, and continues', async (_, words, ask) => {
    const server = new SuperLinkInMemory(app, bundle);
    const hospital = begin(server, folderOf(), end);
    await expect.poll(() => server.nodeId).not.toBe('');
    const asked = ask(server);
    await expect.poll(() => server.answerTo(asked)?.error).toMatch(new RegExp(words, 'i'));
    expect(hospital.refused).toHaveLength(1);
    expect(await serve(server)).toEqual(plus(start, 3));
    await hospital.result;
  });

  it('skips the requests of a run that has ended', async () => {
    const server = new SuperLinkInMemory(app, bundle);
    const hospital = begin(server, folderOf(), end);
    await expect.poll(() => server.nodeId).not.toBe('');
    server.ask('train', start, {}, '9');
    expect(await serve(server)).toEqual(plus(start, 3));
    await hospital.result;
    expect(hospital.refused).toEqual([expect.stringContaining('Run is finished')]);
  });

  it('refuses objects that were altered in transit', async () => {
    const server = new SuperLinkInMemory(app, bundle);
    const hospital = begin(server, folderOf(), end);
    await expect.poll(() => server.nodeId).not.toBe('');
    const asked = server.ask('train', start, { 'cloister-terms': termsHash, 'server-round': 1 });
    server.damage((content) => content.map((byte, index) => (index === content.length - 1 ? byte ^ 1 : byte)));
    await expect.poll(() => server.answerTo(asked)?.error).toContain('does not match its id');
    expect(await serve(server)).toEqual(plus(start, 3));
    await hospital.result;
  });
});

it('proves its identity during training in rounds, only for its own node id and a well-formed challenge', async () => {
  const [server, stop] = [new SuperLinkInMemory(app, bundle), new AbortController()];
  const { result } = begin(server, folderOf(), stop.signal);
  const replyTo = async (challenge: string) => {
    const { contents, id } = await answered(server, 'query', null, { 'cloister-challenge': challenge });
    return readRequestContent(contents, id).config;
  };
  const challenge = 'cd'.repeat(32);
  const reply = await replyTo(challenge);
  const proof = { hospital: String(reply.get('cloister-hospital')), proof: String(reply.get('cloister-proof')) };
  const study = { termsHash, officeKey: Buffer.from(invited('ash').office, 'base64').toString('hex') };
  expect([server.nodeId, '5'].map((node) => provedHospital(study, { node, challenge }, proof))).toEqual(['ash', null]);
  expect((await replyTo('any text')).size).toBe(0);
  stop.abort();
  await expect(result).rejects.toThrow(/abort/i);
});
