// The disclosure gate by itself. tests/processes/traffic.study.test.ts shows what whole studies send through it.

import { appendFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { vectorOf } from '../../../src-enclave/common/base/named-tensors.ts';
import { memoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import { DisclosureGate, type GateOptions } from '../../../src-enclave/programs/hospital/disclosure-gate.ts';
import { StudySchedule } from '../../../src-enclave/programs/hospital/study-schedule.ts';
import { clear } from '../../../src-enclave/programs/hospital/message-contents.ts';
import { noJournal, openResponseJournal } from '../../../src-enclave/programs/hospital/response-journal.ts';
import { encodeCountFrame } from '../../../src-enclave/common/wire/count-messages.ts';
import { encodeFrame } from '../../../src-enclave/common/wire/federation-messages.ts';
import { encodeSplitMessage, noStatesKey } from '../../../src-enclave/common/wire/split-messages.ts';
import { encodeTensorFrame } from '../../../src-enclave/common/wire/tensor-frame.ts';
import { sealRecords } from '../../../src-enclave/security/storage/sealed-records.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { changedTerms, type TermsChange } from '../../support/federation/changed-terms.ts';

const hash = 'ab'.repeat(32);
const sender = { participant: 'ash', planHash: hash };
const values = new Map([['sum', vectorOf(Float32Array.of(1, 2))]]);
const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };
const secure = { rule: 'mean', secure: true } as const;
const split = { recipe: { ...sampleTerms().recipe, split: { cut: 1, format: 'fp32', noise: 0 } } } as const;

const contribution = (round: number, more: object = {}): Uint8Array =>
  encodeFrame({ kind: 'contribute', round, ...sender, examples: 80, loss: 0, ...more }, values);
const announce = (round: number, adapterHash = hash): Uint8Array =>
  encodeFrame({ kind: 'announce', round, rounds: 2, planHash: hash, adapterHash, quorum: 1, deadline: null }, null);
const step = (more: object = {}): Uint8Array => {
  const place = { round: 1, rounds: 1, step: 1, steps: 1, before: 0, ahead: 0, part: 0, batch: 16, rate: 1 };
  return encodeFrame({ kind: 'step', ...place, planHash: hash, quorum: 1, deadline: null, ...more }, values);
};
const gradient = encodeFrame({ kind: 'gradient', round: 1, step: 1, ...sender, examples: 4, loss: 1 }, values);
const join = (more: object = {}): Uint8Array => encodeFrame({ kind: 'join', ...sender, ...more }, null);

function open(terms: TermsChange, options: Partial<GateOptions> = {}) {
  const { client, server } = memoryTransport();
  const gate = new DisclosureGate({
    terms: changedTerms(sampleTerms(), { hospitals: ['ash', 'birch', 'cedar'], ...terms }),
    hospital: 'ash',
    hasNoise: false,
    rows: 'a file',
    rowsSha256: '',
    journal: noJournal,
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

it.each<[string, TermsChange, Uint8Array, Partial<GateOptions>?]>([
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
  ['an adapter that nobody asked for', {}, contribution(1)],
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

it.each<[string, TermsChange, Uint8Array]>([
  ['a step of the head that the terms lack', { steps }, step({ isHeadOnly: true })],
  ['a readable gradient under secure aggregation', { steps, aggregation: secure }, step()],
  ['a round in synchronous training', { steps }, announce(1)],
])('refuses a request for %s before anything is computed', async (_, terms, question) => {
  await expect(open(terms).ask(question)).rejects.toMatchObject({ code: 'contribution-refused' });
});

it('refuses an unmasked response to a request for a secure sum', async () => {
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

it('decrypts outgoing hidden states, and refuses words that the terms do not allow, unknown fields and another key', async () => {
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

it('checks the privacy budget before a round is trained and before it is sent, and logs the round once before sending', async () => {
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

it('sends nothing if the audit log cannot be written', async () => {
  const { transport, ask, sentFrames } = open(
    {},
    { log: async () => await Promise.reject(new Failure('disk-full', 'Full.')) },
  );
  await ask(announce(1));
  await expect(transport.send(contribution(1))).rejects.toMatchObject({ code: 'disk-full' });
  expect(sentFrames()).toBe(0);
});

it('drops a progress note under secure aggregation, because it would show the number of rows', async () => {
  const sent: string[] = [];
  await open({}).gate.report(clear('row-count'), () => sent.push('plain'));
  await open({ aggregation: secure }).gate.report(clear('row-count'), () => sent.push('secure'));
  expect(sent).toEqual(['plain']);
});

describe('the schedule', () => {
  const otherModel = (number: number): string => String(number).padStart(64, '0');
  const masked = encodeFrame({ kind: 'masked-gradient', ...sender, sum: hash }, values);
  const summed = (more: object): Uint8Array => step({ sum: { members: [] }, ...more });
  const head = { steps: 60, rate: 1, penalty: 1, tensors: ['sum'] };
  const inSums = { steps: { ...steps, head }, aggregation: secure };

  it.each<[RegExp, TermsChange, readonly Uint8Array[]]>([
    [/round 4 of a study with 3 rounds/, {}, [announce(3), announce(4)]],
    [/already over/, {}, [announce(2), announce(1)]],
    [/already over/, {}, [announce(1), announce(1), announce(1, otherModel(1))]],
    [/same request more than 20 times/, {}, Array.from({ length: 21 }, () => announce(1))],
    [/changed the batch size/, inSums, [summed({ part: 101 }), summed({ part: 138, batch: 17 })]],
    [/already over/, inSums, [summed({ step: 1 }), summed({ step: 2 })]],
    [/already over/, inSums, [summed({}), summed({ part: 1, isHeadOnly: true })]],
    [
      /more than 60 steps/,
      inSums,
      Array.from({ length: 61 }, (_, part) => summed({ part, step: 2, isHeadOnly: true })),
    ],
  ])('stops at the last of these requests: %s', async (reason, terms, requests) => {
    const { transport, ask, sentFrames } = open(terms);
    const respondToAll = async (): Promise<void> => {
      for (const request of requests)
        await ask(request).then(() => transport.send(terms.steps ? masked : contribution(1)));
    };
    await expect(respondToAll()).rejects.toThrow(reason);
    expect(sentFrames()).toBe(requests.length - 1);
  });

  it('keeps the batch size across the evaluation between two rounds', async () => {
    const asked = {
      kind: 'gradient',
      stage: 'training',
      round: 1,
      index: 0,
      request: hash,
      contributors: hash,
      batch: 16,
    } as const;
    const evaluated = {
      kind: 'validation-metrics',
      stage: 'evaluation',
      round: 1,
      index: 0,
      request: hash,
      contributors: hash,
    } as const;
    const schedule = new StudySchedule({ ...sampleTerms(), ...inSums }, { ...noJournal, earlier: [asked, evaluated] });
    await expect(schedule.admit({ ...asked, round: 2, batch: 4 }, new Map())).rejects.toThrow('changed the batch size');
    await schedule.admit({ ...asked, round: 2 }, new Map());
    expect(schedule.counts.get('gradient')).toBe(2);
  });

  it('limits the gradients by the row counts that the hospitals authenticated, and logs their number', async () => {
    const limits = {
      gradients: 2,
      gradientsPerThousandRows: 2,
      linearSums: 0,
      validationSums: 0,
      repeats: 0,
      rollbacks: 0,
    };
    const logged: unknown[] = [];
    const { gate, transport, ask } = open(
      { ...inSums, limits },
      { log: (all) => Promise.resolve(void logged.push(...all)) },
    );
    gate.onMemberRows(new Map(Object.entries({ ash: 900, birch: 500, cedar: 100 })));
    const respond = (part: number) => ask(summed({ part })).then(() => transport.send(masked));
    for (const part of [0, 1, 2, 3, 2]) await respond(part);
    await expect(respond(4)).rejects.toThrow(/more than 4 gradients/);
    await gate.logResponses();
    expect(logged.at(-1)).toMatchObject({ kind: 'gradient', responses: 4 });
  });

  it('sends the test results of one model only, and no update after them', async () => {
    const { gate, transport, ask } = open({ counts: { results: 'by-hospital' } });
    const results = encodeCountFrame({ kind: 'own', topic: 'results' }, values);
    for (const _ of ['first', 'again']) await transport.send(results);
    gate.published = { round: 3, adapterHash: otherModel(1) };
    await expect(transport.send(results)).rejects.toThrow(/test results of a second model/);
    await ask(announce(3));
    await expect(transport.send(contribution(3))).rejects.toThrow(/after the test results/);
  });

  it('survives restarts and a torn last line, and refuses to continue with a damaged journal', async () => {
    const folder = temporaryFolder();
    const respondAfterRestart = async (model: number): Promise<void> => {
      const { transport, ask } = open({ minimumHospitals: 3 }, { journal: await openResponseJournal(folder) });
      await ask(announce(1, otherModel(model)));
      await transport.send(contribution(1));
      appendFileSync(`${folder}/responses.jsonl`, '{"kind":"ada');
    };
    for (const model of [0, 1, 2, 3]) await respondAfterRestart(model);
    await expect(respondAfterRestart(4)).rejects.toThrow(/repeated a step or stage more than 3 times/);
    await respondAfterRestart(0);
    appendFileSync(`${folder}/responses.jsonl`, '\n');
    await expect(respondAfterRestart(0)).rejects.toMatchObject({ code: 'run-invalid' });
  });
});
