// The disclosure gate by itself. tests/processes/traffic.test.ts shows what whole studies send through it.

import { expect, it } from 'vitest';
import { Failure } from '../../src-enclave/base/failure.ts';
import { vectorOf } from '../../src-enclave/base/named-tensors.ts';
import { memoryTransport } from '../../src-enclave/channel/transport.ts';
import { DisclosureGate, type GateOptions } from '../../src-enclave/client/hospital/disclosure-gate.ts';
import { clear } from '../../src-enclave/client/hospital/message-contents.ts';
import type { StudyTerms } from '../../src-enclave/protocol/study/study.ts';
import { encodeCountFrame } from '../../src-enclave/protocol/wire/count-messages.ts';
import { encodeFrame } from '../../src-enclave/protocol/wire/federation-messages.ts';
import { encodeSplitMessage, noStatesKey } from '../../src-enclave/protocol/wire/split-messages.ts';
import { encodeTensorFrame } from '../../src-enclave/protocol/wire/tensor-frame.ts';
import { sealRecords } from '../../src-enclave/storage/sealed-records.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

const hash = 'ab'.repeat(32);
const sender = { participant: 'ash', planHash: hash };
const values = new Map([['sum', vectorOf(Float32Array.of(1, 2))]]);
const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };
const secure = { rule: 'mean', secure: true } as const;
const split = { recipe: { ...sampleTerms().recipe, split: { cut: 1, format: 'fp32', noise: 0 } } } as const;

const contribution = (round: number, more: object = {}): Uint8Array =>
  encodeFrame({ kind: 'contribute', round, ...sender, examples: 80, loss: 0, ...more }, values);
const announce = (round: number): Uint8Array =>
  encodeFrame(
    { kind: 'announce', round, rounds: 2, planHash: hash, adapterHash: hash, quorum: 1, deadline: null },
    null,
  );
const step = (more: object = {}): Uint8Array => {
  const place = { round: 1, rounds: 1, step: 1, steps: 1, before: 0, ahead: 0, part: 0, batch: 16, rate: 1 };
  return encodeFrame({ kind: 'step', ...place, planHash: hash, quorum: 1, deadline: null, ...more }, values);
};
const gradient = encodeFrame({ kind: 'gradient', round: 1, step: 1, ...sender, examples: 4, loss: 1 }, values);
const join = (more: object = {}): Uint8Array => encodeFrame({ kind: 'join', ...sender, ...more }, null);

function open(terms: Partial<StudyTerms>, options: Partial<GateOptions> = {}) {
  const { client, server } = memoryTransport();
  const gate = new DisclosureGate({
    terms: { ...sampleTerms(), hospitals: ['ash', 'birch', 'cedar'], ...terms },
    hospital: 'ash',
    hasNoise: false,
    rows: 'a file',
    log: async () => {},
    ...options,
  });
  const transport = gate.guard(client);
  const ask = async (question: Uint8Array): Promise<void> => {
    await server.send(question);
    await transport.receive();
  };
  return { gate, transport, ask, sentFrames: () => server.pendingFrames() };
}

it.each<[string, Partial<StudyTerms>, Uint8Array, Partial<GateOptions>?]>([
  ['an unknown message', {}, encodeTensorFrame({ kind: 'statistics', ...sender, ages: [71] }, null)],
  ['an unknown field', {}, encodeTensorFrame({ kind: 'join', ...sender, ages: [71] }, null)],
  ['values on a message that has none', {}, encodeTensorFrame({ kind: 'farewell', ...sender }, values)],
  ['bytes that are no frame', {}, Buffer.from('Ottilie Quernheim')],
  ['a message of the server', {}, announce(1)],
  ['label counts that the terms lack', {}, contribution(1, { labels: [40, 40] })],
  ['a loss under differential privacy', {}, contribution(1, { loss: 0.7 }), { hasNoise: true }],
  ['a readable adapter under secure aggregation', { aggregation: secure }, contribution(1)],
  ['a readable row count under secure aggregation', { steps, aggregation: secure }, join({ rows: 80 })],
  ['a gradient that nobody asked for', { steps }, gradient],
  ['an adapter of a validator', { counts: { results: 'pooled' } }, contribution(1), { validates: true }],
  ['hidden states in a study that is not split', {}, sealRecords(new Uint8Array(32), null, [])],
  ['a question to a model that the server does not keep', split, encodeSplitMessage({ kind: 'go-on' }, values)],
  ['counts that the terms lack', {}, encodeCountFrame({ kind: 'own', topic: 'results' }, values)],
  [
    'its own counts without its consent',
    { counts: { results: 'by-hospital' } },
    encodeCountFrame({ kind: 'own', topic: 'results' }, values),
    { showsOwn: false },
  ],
  ['anything about rows from a process that leaves', {}, contribution(1), { rows: 'no rows' }],
])('refuses %s', async (_, terms, frame, options = {}) => {
  const { transport, sentFrames } = open(terms, options);
  await expect(transport.send(frame)).rejects.toMatchObject({ code: 'contribution-refused' });
  expect(sentFrames()).toBe(0);
});

it.each<[string, Partial<StudyTerms>, Uint8Array]>([
  ['a step of the head that the terms lack', { steps }, step({ isHeadOnly: true })],
  ['a readable gradient under secure aggregation', { steps, aggregation: secure }, step()],
  ['a round in synchronous training', { steps }, announce(1)],
])('refuses a question for %s before anything is computed', async (_, terms, question) => {
  await expect(open(terms).ask(question)).rejects.toMatchObject({ code: 'contribution-refused' });
});

it('refuses a readable answer to a question for a secure sum', async () => {
  const { transport, ask } = open({ steps, aggregation: secure });
  await ask(step({ sum: { members: [] } }));
  await expect(transport.send(gradient)).rejects.toMatchObject({ code: 'contribution-refused' });
});

it('sends nothing about a dataset that is not permitted, and still lets the hospital leave', async () => {
  const expectPermitted = async () => await Promise.reject(new Failure('not-permitted', 'The approval has ended.'));
  const inSteps = open({ steps }, { rows: { expectPermitted, planned: null } });
  await expect(inSteps.transport.send(join({ rows: 80 }))).rejects.toMatchObject({ code: 'not-permitted' });
  await inSteps.transport.send(encodeFrame({ kind: 'leave', ...sender }, null));
  const cut = open(split, { rows: { expectPermitted, planned: null } });
  const offer = (key: string) => encodeSplitMessage({ kind: 'offer', planHash: hash, key, parts: [hash] });
  await expect(cut.transport.send(offer(Buffer.alloc(32, 1).toString('base64')))).rejects.toThrow(/approval/);
  await cut.transport.send(offer(noStatesKey));
  expect([inSteps.sentFrames(), cut.sentFrames()]).toEqual([1, 1]);
});

it('opens a part of hidden states, and refuses words that the terms lack, unknown fields and another key', async () => {
  const { transport, sentFrames } = open(split);
  const key = Buffer.alloc(32, 1);
  const part = (more: object, under = key): Uint8Array =>
    sealRecords(under, { width: 1, format: 'fp32', texts: [{ tokens: 1, label: 0, answer: [], ...more }] }, []);
  await transport.send(
    encodeSplitMessage({ kind: 'offer', planHash: hash, key: key.toString('base64'), parts: [hash] }),
  );
  await transport.send(part({}));
  for (const refused of [part({ words: [['fever', '', '']] }), part({ age: 71 }), part({}, Buffer.alloc(32, 2))])
    await expect(transport.send(refused)).rejects.toMatchObject({ code: 'contribution-refused' });
  expect(sentFrames()).toBe(2);
});

it('charges a round before it is trained and again before it is sent, and logs it once before it leaves', async () => {
  const order: unknown[] = [];
  const planned = { noiseMultiplier: 1, sampleRate: 0.1, steps: 0, planned: 20, party: 'ash', sharesPeople: false };
  const { transport, ask, sentFrames } = open(
    { rounds: 2 },
    {
      hasNoise: true,
      rows: { planned, expectPermitted: async (spent) => await Promise.resolve(void order.push(spent?.steps)) },
      log: async (entries) => {
        const logged = entries.map(({ kind, round, coveredByEpsilon }) => `${kind} ${round} ${coveredByEpsilon}`);
        await Promise.resolve(order.push([...logged, sentFrames()]));
      },
    },
  );
  await ask(announce(1));
  for (const _ of ['first', 'again']) await transport.send(contribution(1));
  await ask(announce(2));
  await transport.send(contribution(2));
  expect(order).toEqual([
    10,
    10,
    ['row-count 1 false', 'adapter 1 true', 0],
    10,
    20,
    20,
    ['row-count 2 false', 'adapter 2 true', 2],
  ]);
});

it('sends nothing that the audit log could not take', async () => {
  const { transport, sentFrames } = open(
    {},
    { log: async () => await Promise.reject(new Failure('disk-full', 'Full.')) },
  );
  await expect(transport.send(contribution(1))).rejects.toMatchObject({ code: 'disk-full' });
  expect(sentFrames()).toBe(0);
});

it('drops a progress note under secure aggregation, because it would show the number of rows', async () => {
  const sent: string[] = [];
  await open({}).gate.report(clear('row-count'), () => sent.push('plain'));
  await open({ aggregation: secure }).gate.report(clear('row-count'), () => sent.push('secure'));
  expect(sent).toEqual(['plain']);
});
