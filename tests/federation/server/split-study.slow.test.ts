// A split study: hidden states go up once, the server trains on them; whoever withdraws takes them back.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import type { ParticipantEvent } from '../../../src-enclave/federation/participants/participant.ts';
import { shapesOf } from '../../../src-enclave/federation/shared/tensor-checks.ts';
import { leaveSplit, takeSplitPart } from '../../../src-enclave/programs/hospital/split-part.ts';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import type { Metrics } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { decodeSplitMessage, encodeSplitMessage } from '../../../src-enclave/common/wire/split-messages.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import type { ServerLayersWork } from '../../../src-enclave/federation/server/server-layers.ts';
import { listPlaces } from '../../../src-enclave/federation/server/places.ts';
import type { StudyServer } from '../../../src-enclave/federation/server/study-server.ts';
import type { StudyServerOptions } from '../../../src-enclave/federation/server/study-server-options.ts';
import type { PartAbout } from '../../../src-enclave/ml/training/activations/cut-parts.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { toyFolder, width } from './toy-states.ts';
import {
  initialAdapter,
  invitationFor,
  newDevice,
  openToyServer,
  toEnd,
  toyHospital,
  toyTerms,
  leaveToyStudy,
  type ToyJoin,
} from './toy-study.ts';
import { DeltaFiles } from '../../../src-enclave/federation/shared/sparse-deltas.ts';
import { deltaReply } from '../../../src-enclave/federation/server/delta-requests.ts';
import { ChannelError } from '../../../src-enclave/security/channel/errors.ts';
import type { TermsChange } from '../../support/federation/changed-terms.ts';

const { signal } = new AbortController();
const split = { cut: 2, format: 'fp32', noise: 0 } as const;

function splitTerms(change: TermsChange = {}): StudyTerms {
  return toyTerms({ ...change, recipe: { split } });
}

/** Adds the sum of all hidden states to every number. */
const train: ServerLayersWork['train'] = async function* ({ texts, heldOut, states }, round, { published: adapter }) {
  let sum = 0;
  for (const text of texts) sum += (await states.read(text)).reduce((total, value) => total + value, 0);
  yield { step: 1, steps: 1, loss: sum, learningRate: 1, gradientNorm: 1, tokens: texts.length, seconds: 0 };
  const changed = [...adapter].map(
    ([name, { shape, values }]) => [name, { shape, values: values.map((value) => value + sum) }] as const,
  );
  const evaluation = { metrics: { examples: heldOut.length, loss: sum }, confusion: null };
  return { adapter: new Map(changed), examples: texts.length, loss: 1 / round, evaluation };
};

/** Says how large its first number is. */
const model: ServerLayersWork['model'] = (adapter) => ({
  answer: async (_hospital, question) => {
    expect(question.kind).toBe('predict');
    const values = Float32Array.of(adapter.get('b')?.values[1] ?? Number.NaN);
    const tensors = new Map([['rowLosses', { shape: [1], values }]]);
    return await Promise.resolve({ message: { kind: 'predicted' }, tensors });
  },
  forget: () => undefined,
});

const limits = { width, maxTokens: 8, vocabulary: 10, classes: 2 };
const work = { train, model, limits };

function splitHospital(
  server: () => StudyServer,
  hospital: string,
  value: number,
  terms = splitTerms(),
  part: Partial<PartAbout> = {},
) {
  const key = new Uint8Array(32).fill(value);
  const toy = toyFolder(value, key, part);
  const measured: Metrics[] = [];
  const device = newDevice();
  const invitation = invitationFor(hospital, { terms });
  const node = toyHospital(server, {
    invitation,
    device,
    change: {
      takePart: (transport, ended) =>
        // Steps and sentences are of no interest here.
        withoutTraining(
          measured,
          takeSplitPart(
            {
              hospital,
              keepsModel: terms.recipe.split?.keepsModel === true,
              transport,
              termsHash: termsHash(terms),
              expectedShapes: shapesOf(initialAdapter),
              deltas: new DeltaFiles(temporaryFolder()),
              rounds: terms.recipe.federation.rounds,
              examples: 6,
              key,
              expectUsable: async () => {},
              prepare: async function* () {
                yield* [];
                return await Promise.resolve(toy.folder);
              },
            },
            ended,
          ),
        ),
    },
  });
  const leave = async (): Promise<void> => await leaveToyStudy(server, { invitation, device }, leaveSplit);
  return { ...toy, node, leave, measured, invitation, device };
}

async function* withoutTraining(
  measured: Metrics[],
  events: ReturnType<typeof takeSplitPart>,
): AsyncGenerator<ParticipantEvent<never>, NamedTensors, void> {
  for (;;) {
    const next = await events.next();
    if (next.done === true) return next.value ?? new Map();
    if (next.value.kind !== 'training') yield next.value;
    else if (next.value.event.kind === 'evaluation') measured.push(next.value.event.metrics);
  }
}

function opened(folder: string, terms = splitTerms(), change: Partial<StudyServerOptions> = {}): StudyServer {
  const server = openToyServer(folder, { terms, serverLayers: work, ...change });
  onTestFinished(() => server.close());
  return server;
}

const statesOf = (folder: string, hospital: string): string => join(folder, 'hidden-states', hospital);
const perHospital = (value: number): number => 3 * (1 + 2) * width * value;

describe('a split study', () => {
  it('trains on all hospitals’ hidden states, sends each the same adapter, and deletes the states', async () => {
    const folder = temporaryFolder();
    const server = opened(folder);
    const [ash, birch] = [splitHospital(() => server, 'ash', 1), splitHospital(() => server, 'birch', 2)];
    const first = toEnd(ash.node, signal);
    await expect.poll(() => server.status()).toMatch(/Waiting for the hidden states of birch/);
    expect(readdirSync(statesOf(folder, 'ash'))).toHaveLength(4);
    const [one, two] = await Promise.all([first, toEnd(birch.node, signal)]);
    const sum = 2 * (perHospital(1) + perHospital(2));
    expect(one.adapter.get('b')?.values[1]).toBe((initialAdapter.get('b')?.values[1] ?? 0) + sum);
    expect(adapterHash(one.adapter)).toBe(adapterHash(two.adapter));
    expect(server.isFinished).toBe(true);
    expect([ash.isForgotten(), birch.isForgotten()]).toEqual([true, true]);
    // Two held-out texts of each hospital, after each of two rounds.
    expect(ash.measured.map(({ examples }) => examples)).toEqual([4, 4]);
    await expect.poll(() => existsSync(statesOf(folder, 'ash'))).toBe(false);
  });

  it('stores hidden states encrypted, and requests none of them again after a server restart', async () => {
    const folder = temporaryFolder();
    let server = opened(folder);
    const ash = splitHospital(() => server, 'ash', 1);
    const running = toEnd(ash.node, signal);
    await expect.poll(() => server.status()).toMatch(/hidden states of birch/);
    server.close();
    const plain = Buffer.from(Float32Array.of(1, 1, 1, 1).buffer);
    for (const name of readdirSync(statesOf(folder, 'ash')))
      expect(readFileSync(join(statesOf(folder, 'ash'), name)).includes(plain)).toBe(false);
    server = opened(folder);
    const birch = splitHospital(() => server, 'birch', 2);
    const [one, two] = await Promise.all([running, toEnd(birch.node, signal)]);
    expect(adapterHash(one.adapter)).toBe(adapterHash(two.adapter));
    expect(ash.read).toEqual([0, 1, 2, 3]);
  });

  it('deletes what a hospital sent when it withdraws, and continues without it', async () => {
    const folder = temporaryFolder();
    let server = opened(folder);
    const ash = splitHospital(() => server, 'ash', 1);
    const stop = new AbortController();
    const sending = toEnd(ash.node, stop.signal).catch(() => undefined);
    await expect.poll(() => server.status()).toMatch(/hidden states of birch/);
    stop.abort();
    await sending;
    await ash.leave();
    expect(existsSync(statesOf(folder, 'ash'))).toBe(false);
    server.close();
    expect(await listPlaces(folder)).toMatchObject([
      { hospital: 'ash', isTaken: true, hasLeft: true },
      { hospital: 'birch', isTaken: false, hasLeft: false },
    ]);
    server = opened(folder);
    expect(server.status()).toBe('Waiting for the hidden states of birch; no hospital has connected yet.');
    const { adapter } = await toEnd(splitHospital(() => server, 'birch', 2).node, signal);
    expect(adapter.get('b')?.values[1]).toBe((initialAdapter.get('b')?.values[1] ?? 0) + 2 * perHospital(2));
  });

  it('ends with its last round when too few hospitals remain', async () => {
    const [folder, terms] = [temporaryFolder(), splitTerms({ minimumHospitals: 2 })];
    const stalling: ServerLayersWork['train'] = async function* (examples, round, adapters, stopped) {
      if (round === 2) await new Promise((_resolve, reject) => stopped?.addEventListener('abort', reject));
      return yield* train(examples, round, adapters, stopped);
    };
    const server = opened(folder, terms, { serverLayers: { ...work, train: stalling } });
    const ash = splitHospital(() => server, 'ash', 1, terms);
    const stop = new AbortController();
    const leaving = toEnd(ash.node, stop.signal).catch(() => undefined);
    const staying = toEnd(splitHospital(() => server, 'birch', 2, terms).node, signal);
    await expect.poll(() => server.facts().round).toBe(2);
    stop.abort();
    await leaving;
    await ash.leave();
    const completed = [{ round: 1, adapterHash: adapterHash((await staying).adapter) }];
    expect(server.view()).toMatchObject({ state: 'finished', completed });
    await expect.poll(() => existsSync(statesOf(folder, 'birch'))).toBe(false);
  });

  it('restarts a failed training when its hospitals reconnect', async () => {
    let isBroken = true;
    const trainLater: ServerLayersWork['train'] = async function* (...given) {
      if (isBroken) throw new Failure('disk-full', 'The disk of the server is full.');
      return yield* train(...given);
    };
    const server = opened(temporaryFolder(), splitTerms(), { serverLayers: { ...work, train: trainLater } });
    const hospitals = [splitHospital(() => server, 'ash', 1), splitHospital(() => server, 'birch', 2)];
    const ends = async () => await Promise.allSettled(hospitals.map(async ({ node }) => await toEnd(node, signal)));
    const broken = { reason: expect.objectContaining({ code: 'server-failed' }) };
    expect(await ends()).toMatchObject([broken, broken]);
    expect(server.status()).toMatch(/Waiting for the hidden states of ash and birch/);
    isBroken = false;
    expect(await ends()).toMatchObject([{ status: 'fulfilled' }, { status: 'fulfilled' }]);
    expect(hospitals.map(({ read }) => read.length)).toEqual([4, 4]);
  });

  it('starts at the deadline with the hospitals that have uploaded, and includes a late one from the next round', async () => {
    const terms = splitTerms({ deadlineSeconds: 0.2 });
    let letGo = (): void => undefined;
    const isLetGo = new Promise<void>((resolve) => (letGo = resolve));
    const trained: number[] = [];
    const slowTrain: ServerLayersWork['train'] = async function* (examples, round, adapter, ended) {
      trained.push(examples.texts.length);
      if (round === 1) await isLetGo;
      return yield* train(examples, round, adapter, ended);
    };
    const server = opened(temporaryFolder(), terms, { serverLayers: { ...work, train: slowTrain } });
    const first = toEnd(splitHospital(() => server, 'ash', 1, terms).node, signal);
    await expect.poll(() => server.status()).toMatch(/^Round 1 of 2: training on the hidden states of ash; birch can/);
    const again = toEnd(splitHospital(() => server, 'birch', 2, terms).node, signal);
    await expect.poll(() => server.status()).toMatch(/of ash; birch will be included from the next round\.$/);
    letGo();
    await Promise.all([first, again]);
    expect(trained).toEqual([6, 12]);
  });

  it('keeps the model on the server if the terms say so, and serves predictions with it', async () => {
    const terms = splitTerms();
    const kept = { ...terms, recipe: { ...terms.recipe, split: { ...split, keepsModel: true as const } } };
    const server = opened(temporaryFolder(), kept);
    const [ash, birch] = [splitHospital(() => server, 'ash', 1, kept), splitHospital(() => server, 'birch', 2, kept)];
    const [one] = await Promise.all([toEnd(ash.node, signal), toEnd(birch.node, signal)]);
    expect(one.adapter.size).toBe(0);
    const ask = async () => {
      let answer: ReturnType<typeof decodeSplitMessage> | undefined;
      await leaveToyStudy(
        () => server,
        ash,
        async function* (transport) {
          yield* [];
          const texts = [{ tokens: 1, label: 0, answer: [] }];
          const hidden = new Map([['hidden', { shape: [1, width], values: new Float32Array(width) }]]);
          await transport.send(encodeSplitMessage({ kind: 'predict', texts }, hidden));
          answer = decodeSplitMessage(await transport.receive());
        },
      );
      return answer;
    };
    const sum = 2 * (perHospital(1) + perHospital(2));
    expect((await ask())?.tensors?.get('rowLosses')?.values[0]).toBe((initialAdapter.get('b')?.values[1] ?? 0) + sum);
    await ash.leave();
    expect(await ask()).toMatchObject({ message: { kind: 'failed', reason: expect.stringMatching(/has left/) } });
  });

  it('releases SPF’s deltas only after the last round, and never those of a model that it keeps', async () => {
    const [folder, terms] = [temporaryFolder(), splitTerms({ deltaBytes: 8 })];
    const whole = new Map([['q.delta', { shape: [1, 2], values: Float32Array.of(1, 2) }]]);
    const final = await new DeltaFiles(folder).detach(whole);
    const request = encodeSplitMessage({ kind: 'want-delta', index: 0 });
    expect(deltaReply(request, { terms, folder }, final)).toEqual(encodeSplitMessage({ kind: 'delta' }, whole));
    expect(() => deltaReply(request, { terms, folder }, null)).toThrow(ChannelError);
    const kept = { ...terms, recipe: { ...terms.recipe, split: { ...split, keepsModel: true as const } } };
    expect(() => deltaReply(request, { terms: kept, folder }, final)).toThrow(ChannelError);
  });

  it.each([
    ['values that are not numbers', Number.NaN, {}],
    ['states of another model', 3, { width: 2 }],
    ['texts that are too long', 3, { texts: [1, 9].map((tokens) => ({ tokens, label: 0, answer: [] })) }],
    ['classes that there are not', 3, { texts: [1, 2].map((tokens) => ({ tokens, label: 2, answer: [] })) }],
  ])('rejects %s from one hospital, and continues with the others', async (_, value, part) => {
    const terms = splitTerms({ deadlineSeconds: 0.2 });
    const codes: unknown[] = [];
    const server = opened(temporaryFolder(), terms, { log: (event, { code }) => codes.push(event, code) });
    const stop = new AbortController();
    const bad = toEnd(splitHospital(() => server, 'ash', value, terms, part).node, stop.signal).catch(() => undefined);
    const { adapter } = await toEnd(splitHospital(() => server, 'birch', 2, terms).node, signal);
    expect(adapter.get('b')?.values[1]).toBe((initialAdapter.get('b')?.values[1] ?? 0) + 2 * perHospital(2));
    expect(codes).not.toContain('training-failed');
    stop.abort();
    await bad;
  });

  it('requests the stored parts again if a returning hospital’s key does not decrypt them', async () => {
    const terms = splitTerms();
    const folder = temporaryFolder();
    const server = opened(folder);
    const ash = splitHospital(() => server, 'ash', 1);
    const parts = await ash.folder.parts();
    const offer = async (key: number): Promise<number> => {
      let wanted = -1;
      await leaveToyStudy(
        () => server,
        ash,
        async function* (transport) {
          yield* [];
          const bytes = Buffer.from(new Uint8Array(32).fill(key)).toString('base64');
          await transport.send(encodeSplitMessage({ kind: 'offer', planHash: termsHash(terms), key: bytes, parts }));
          const { message } = decodeSplitMessage(await transport.receive());
          if (message.kind === 'want') wanted = message.parts.length;
          expect(readdirSync(statesOf(folder, 'ash'))).toEqual([]);
          if (key === 1) for (const index of parts.keys()) await transport.send(await ash.folder.read(index));
          // A part that is being written has another name.
          const there = () => readdirSync(statesOf(folder, 'ash')).filter((name) => parts.includes(name));
          if (key === 1) await expect.poll(there).toHaveLength(4);
        },
      );
      return wanted;
    };
    expect(await offer(1)).toBe(4);
    expect(await offer(9)).toBe(4);
  });

  it('queues the queries of several hospitals, reports that it is busy, and refuses a hospital that has left', async () => {
    const terms = splitTerms({ minimumHospitals: 1 });
    const kept = { ...terms, recipe: { ...terms.recipe, split: { ...split, keepsModel: true as const } } };
    let letGo = (): void => undefined;
    const isLetGo = new Promise<void>((resolve) => (letGo = resolve));
    const slowModel: ServerLayersWork['model'] = (adapter) => ({
      ...model(adapter),
      answer: async (...question) => {
        await isLetGo;
        return await model(adapter).answer(...question);
      },
    });
    const server = opened(temporaryFolder(), kept, { serverLayers: { ...work, model: slowModel } });
    const hospitals = [splitHospital(() => server, 'ash', 1, kept), splitHospital(() => server, 'birch', 2, kept)];
    await Promise.all(hospitals.map(async ({ node }) => await toEnd(node, signal)));
    expect(server.status()).toMatch(/The model stays on the server and answers queries\.$/);
    const heard: string[] = [];
    const asked = async ({ invitation, device }: Pick<ToyJoin, 'invitation' | 'device'>): Promise<void> =>
      await leaveToyStudy(
        () => server,
        { invitation, ...(device && { device }) },
        async function* (transport) {
          yield* [];
          const hidden = new Map([['hidden', { shape: [1, width], values: new Float32Array(width) }]]);
          const texts = [{ tokens: 1, label: 0, answer: [] }];
          await transport.send(encodeSplitMessage({ kind: 'predict', texts }, hidden));
          for (let kind = 'busy'; kind === 'busy'; heard.push(`${invitation.hospital} ${kind}`))
            ({ kind } = decodeSplitMessage(await transport.receive()).message);
        },
      );
    const [ash, birch] = hospitals;
    if (ash === undefined || birch === undefined) throw new TypeError('two hospitals');
    const first = asked(ash);
    await expect.poll(() => server.status()).toMatch(/answers queries from ash\.$/);
    const second = asked(birch);
    await expect.poll(() => heard).toEqual(['birch busy']);
    letGo();
    await Promise.all([first, second]);
    expect(heard.toSorted()).toEqual(['ash predicted', 'birch busy', 'birch predicted']);
    await ash.leave();
    await asked(ash);
    expect(heard.at(-1)).toBe('ash failed');
  });

  it('receives no data if the server fails hardware attestation, even if the policy allows simulation', async () => {
    const terms = splitTerms({ isSimulated: false, minimumHospitals: 2 });
    const folder = temporaryFolder();
    const server = opened(folder, terms);
    const ash = splitHospital(() => server, 'ash', 1, terms);
    await expect(toEnd(ash.node, signal)).rejects.toMatchObject({
      code: 'attestation-refused',
      message: expect.stringMatching(/simulated-not-allowed.*This hospital sends no data/),
    });
    expect(ash.read).toEqual([]);
    expect(existsSync(statesOf(folder, 'ash'))).toBe(false);
  });
});
