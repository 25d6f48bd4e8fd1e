// A study says whom it really waits for and what it needs, and reports only what has happened.

import { expect, it, vi } from 'vitest';
import { memoryTransport } from '../../src-enclave/security/channel/transport.ts';
import { PartialTransfers, Slots, TransferTransport } from '../../src-enclave/security/channel/transfers.ts';
import { describeHospitalEvent } from '../../src-enclave/programs/cli/study/join-command.ts';
import {
  describeSteps,
  describeWaitNote,
  waitsForAll,
} from '../../src-enclave/federation/coordinators/coordinator-status.ts';
import type { CountView } from '../../src-enclave/common/schemas/study/counts.ts';
import { waitNoteSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { describeCount } from '../../src-enclave/common/i18n/count-messages.ts';
import { Presence } from '../../src-enclave/federation/server/presence.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';
import { LinearFederation, stepDeadlineMs } from './linear-federation.ts';
import { MaskedFederation } from './masked-federation.ts';
import { planHash } from './toy-federation.ts';

const leave = ({ id }: { readonly id: string }): Uint8Array =>
  encodeFrame({ kind: 'leave', participant: id, planHash }, null);

/** Returns a function that gives the lines which the first hospital has printed of the server's notes so far. */
function listen(federation: MaskedFederation): () => readonly string[] {
  const slots = { incoming: new Slots(1), outgoing: new Slots(1), partials: new PartialTransfers() };
  const transport = new TransferTransport(memoryTransport().server, {
    ...slots,
    key: new Uint8Array(32),
    stallMs: 1000,
    largestBytes: 1000,
  });
  const note = vi.spyOn(transport, 'note').mockResolvedValue();
  const presence = new Presence(federation.clock);
  presence.enter('h00', transport);
  return () => {
    presence.announceWaiting(federation.coordinator.state, federation.coordinator.awaited());
    return note.mock.calls.flatMap(
      ([bytes]) => describeWaitNote(waitNoteSchema.parse(JSON.parse(Buffer.from(bytes).toString()))) ?? [],
    );
  };
}

it('needs the hospital that is away, and not the one that has left', async () => {
  const federation = new MaskedFederation();
  const lines = listen(federation);
  const [three, cedar, dahlia] = [federation.hospitals.slice(0, 3), federation.hospital(2), federation.hospital(3)];
  while (federation.coordinator.state.round === 1) await federation.answer();
  await federation.answer(three);
  federation.passDeadline();
  await federation.answer(three.slice(0, 2));
  federation.send(cedar, leave(cedar));
  for (let deadlines = 0; deadlines < 3; deadlines++) federation.passDeadline();
  const needs =
    'The study cannot continue, because it needs 3 hospitals and has 2. h02 has left the study. h03 is offline and can reconnect. The study office can invite another hospital if the terms allow that, or end the study.';
  expect(federation.coordinator.status()).toBe(`Round 2 of 2: ${needs}`);
  expect(federation.coordinator.awaited()).toEqual(['h03']);
  expect(lines()).toEqual([needs]);

  federation.join(dahlia);
  expect(federation.coordinator.status()).toMatch(/synchronous training, step 1 of 4; waiting for h00, h01 and h03 /);
  await federation.finish([...three.slice(0, 2), dahlia]);
  // The server knows the rows of all four, and they are not those of these three.
  const rounds = federation.events.flatMap((event) =>
    event.kind === 'round-completed' ? [[event.hospitals, event.examples]] : [],
  );
  expect(rounds).toEqual([
    [4, 160],
    [3, 0],
  ]);
});

it('tells hospitals once that another has left, also if the study continues', () => {
  const federation = new MaskedFederation();
  const lines = listen(federation);
  federation.send(federation.hospital(3), leave(federation.hospital(3)));
  lines();
  expect(lines()).toEqual(['h03 has left the study.']);
});

it('tells a hospital once that it is missing, that it is too slow, and that it is back', async () => {
  const federation = new MaskedFederation();
  const lines = listen(federation);
  await federation.answer(federation.hospitals.slice(1));
  federation.passDeadline();
  for (let step = 0; step < 3; step++) {
    lines();
    await federation.answer();
  }
  expect(lines()).toEqual([
    expect.stringMatching(/^warning: This hospital has missed 1 deadline, .* must be online/),
    expect.stringMatching(/^warning: .* too slow to contribute/),
    expect.stringMatching(/^This hospital .* contributing again\.$/),
  ]);
});

it('does not wait for a hospital that has left while the models are compared', async () => {
  const federation = new LinearFederation();
  await federation.answerUntil(() => federation.stage === 'choosing');
  await federation.answer(federation.hospitals.slice(0, 3));
  federation.wait(stepDeadlineMs + 1);
  federation.send(federation.hospital(2), leave(federation.hospital(2)));
  expect(federation.coordinator.awaited()).toContain('h3');
  expect(federation.coordinator.awaited()).not.toContain('h2');
  expect(federation.coordinator.status()).not.toContain('h2');
  federation.join(federation.hospital(3));
  await federation.finish([0, 1, 3].map((place) => federation.hospital(place)));
});

it('reports no restart for the steps of the head', async () => {
  const head = { steps: 3, rate: 0.1, penalty: 0.1, tensors: ['w'] };
  const federation = new MaskedFederation({ plan: { head, restarts: 1 } });
  const said: string[] = [];
  while (federation.coordinator.state.round === 1) {
    await federation.answer();
    said.push(federation.coordinator.status());
    expect(federation.questionTo(federation.hospital(0)).message.begunAfter).toBeUndefined();
  }
  expect(
    said.filter((sentence) => /Round 1 of 2: synchronous training, step \d of 7; waiting/.test(sentence)),
  ).toHaveLength(7);
});

const closed = sampleTerms({
  hospitals: ['h00', 'h01', 'h02', 'h03'],
  minimumHospitals: 4,
  aggregation: { rule: 'mean', secure: true },
  counts: { results: 'pooled' },
});
const unattested = { ...closed, isSimulated: false, unattested: { serverKey: '7d'.repeat(32) } };

it.each([
  ['an unattested study', unattested, waitsForAll],
  ['an attested closed study that needs all', closed, waitsForAll],
  ['a study with a spare hospital', { ...unattested, minimumHospitals: 3 }, 'will continue without the missing'],
  [
    'a study that may add hospitals',
    { ...closed, mayAddHospitals: true as const },
    'will continue without the missing',
  ],
])('the server and join agree on what happens at the deadline of %s', (_what, terms, said) => {
  const { coordinator, clock } = new MaskedFederation();
  const state = { ...coordinator.state, quorum: terms.minimumHospitals };
  expect(describeSteps(state, () => false, clock.now(), terms)).toContain(said);
  const note = { hospitals: ['h03'], others: 0, sinceMs: 0, deadlineMs: 60_000 };
  expect(describeHospitalEvent({ kind: 'waiting', ...note }, terms)).toContain(said);
});

it('does not promise a total of counts without a hospital that it needs', () => {
  const waiting = { awaited: ['h03'], deadline: '2027-01-01T00:00:00Z', hospitals: [], byHospital: [] };
  const count: CountView = { topic: 'results', state: 'open', fewest: 4, ...waiting };
  expect(describeCount(count, unattested, 'en').notes).toEqual([expect.stringContaining('needs every hospital')]);
  expect(describeCount(count, unattested, 'de').notes).toEqual([expect.stringContaining('braucht jedes Krankenhaus')]);
  expect(describeCount(count, closed, 'en').notes).toEqual([expect.stringContaining('continues without')]);
});
