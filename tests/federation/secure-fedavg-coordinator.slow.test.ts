// Rounds whose server learns sums only: the mean is that of plain rounds but for the last digits, nothing that a server keeps or is sent
// shows one hospital, and whoever is killed, late or gone, the round ends or says for whom it waits.

import { describe, expect, it } from 'vitest';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { federatedAverage } from '../../src-enclave/ml/aggregation/fedavg.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import type { CoordinatorEvent, CoordinatorStep } from '../../src-enclave/federation/coordinators/coordinator-step.ts';
import { coordinatorStateSchema } from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import { runFederation } from '../support/federation/local-federation.ts';
import {
  SecureFedAvgCoordinator,
  type SumCoordinatorOptions,
} from '../../src-enclave/federation/coordinators/secure-fedavg-coordinator.ts';
import { SecureParticipant } from '../../src-enclave/federation/participants/secure-participant.ts';
import { decodeFrame, encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { shapesOf } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { fakeClock, join, memoryJournal, planHash, toyAdapter, toyTraining } from './toy-federation.ts';

const hospitals = ['a', 'b', 'c', 'd'];
const hourMs = 3_600_000;
const summing = { journal: null, peersSecret: null, fewest: 3, clip: 2 };
const aggregation = { rule: 'mean', mostRows: 1000, secure: true } as const;

function coordinatorOf(options: Partial<SumCoordinatorOptions> = {}): SecureFedAvgCoordinator {
  return new SecureFedAvgCoordinator({
    participants: hospitals,
    rounds: 1,
    quorum: 3,
    planHash,
    initialAdapter: toyAdapter(),
    deadlineMs: null,
    clock: fakeClock(),
    aggregation,
    ...options,
  });
}

const trainedBy = (index: number): { adapter: NamedTensors; examples: number; loss: number } => ({
  adapter: toyAdapter(index / 10, 0.3 - index / 7, index, -1, 0.01 * index),
  examples: 10 * (index + 1),
  loss: 1 / (index + 1),
});

/** Hospitals that have trained, and what is on its way to them. */
class Network {
  coordinator: SecureFedAvgCoordinator;
  readonly events: CoordinatorEvent[] = [];
  readonly #journals = new Map(hospitals.map((id) => [id, memoryJournal()]));
  readonly #parts = new Map<string, SecureParticipant>();
  #frames: { to: string; frame: Uint8Array }[] = [];
  /** What the server was sent. */
  readonly sent: Uint8Array[] = [];

  constructor(coordinator: SecureFedAvgCoordinator) {
    this.coordinator = coordinator;
  }

  /** Begins, or begins again after its process was killed; `hasForgotten`: without what it had written down. */
  start(id: string, hasForgotten = false): void {
    if (hasForgotten) this.#journals.set(id, memoryJournal());
    const journal = expectDefined(this.#journals.get(id), id);
    const part = new SecureParticipant({ ...summing, journal }, { participant: id, planHash });
    const trained = trainedBy(hospitals.indexOf(id));
    part.keep(1, toyAdapter(), trained);
    this.#frames = this.#frames.filter(({ to }) => to !== id);
    this.#parts.set(id, part);
    this.#give(id, join(id));
    this.#give(id, encodeFrame({ kind: 'trained', round: 1, participant: id, planHash }, null));
  }

  kill(id: string): void {
    this.#parts.delete(id);
  }

  restartServer(options: Pick<SumCoordinatorOptions, 'clock' | 'aggregation'>): void {
    const { state, ...tensors } = this.coordinator.snapshot();
    const saved = coordinatorStateSchema.parse(JSON.parse(JSON.stringify(state)));
    this.coordinator = SecureFedAvgCoordinator.restore({ state: saved, ...tensors }, options);
    this.#frames = [];
    this.tick();
    for (const id of this.#parts.keys()) this.start(id);
  }

  tick(): void {
    this.#take(this.coordinator.tick());
  }

  /** One message to one hospital, the next or the next to `id`, and its answer. False: there is none. */
  async step(id?: string): Promise<boolean> {
    const [next] = this.#frames.splice(id === undefined ? 0 : this.#frames.findIndex(({ to }) => to === id), 1);
    if (next === undefined) return false;
    const { message } = decodeFrame(next.frame);
    const part = this.#parts.get(next.to);
    if (message.kind === 'sum-question' && part !== undefined) this.#give(next.to, (await part.answer(message)).frame);
    return true;
  }

  async settle(): Promise<void> {
    while (await this.step());
  }

  #give(id: string, frame: Uint8Array): void {
    this.sent.push(frame);
    this.#take(this.coordinator.receive(id, frame));
    this.tick();
  }

  #take({ frames, events }: CoordinatorStep): void {
    this.#frames.push(...frames);
    this.events.push(...events);
  }
}

async function undisturbed(): Promise<string> {
  const network = new Network(coordinatorOf());
  for (const id of hospitals) network.start(id);
  await network.settle();
  return network.coordinator.state.adapterHash;
}

function expectMeanOf(adapter: NamedTensors, ids: readonly string[]): void {
  const contributions = ids.map((participant) => {
    const { adapter: tensors, examples } = trainedBy(hospitals.indexOf(participant));
    return { participant, examples, tensors };
  });
  for (const [name, { values }] of federatedAverage(contributions))
    for (const [index, value] of values.entries()) expect(adapter.get(name)?.values[index]).toBeCloseTo(value, 5);
}

it('gives the same averages as plain FedAvg over several rounds', async () => {
  const coordinator = coordinatorOf({ rounds: 3 });
  const participants = hospitals.map((id, index) => ({
    id,
    termsHash: planHash,
    expectedShapes: shapesOf(toyAdapter()),
    train: toyTraining(index),
    summing: { ...summing, clip: undefined },
  }));
  const federation = runFederation({ coordinator, participants });
  const rounds: CoordinatorEvent[] = [];
  for await (const event of federation) if (event.kind === 'round-completed') rounds.push(event);
  expect(rounds).toHaveLength(3);
  let plain = toyAdapter();
  for (let round = 1; round <= 3; round++) {
    const contributions = [];
    for (const [index, participant] of hospitals.entries()) {
      const training = toyTraining(index)(round, 3, plain);
      let next = await training.next();
      while (next.done !== true) next = await training.next();
      contributions.push({ participant, examples: next.value.examples, tensors: next.value.adapter });
    }
    plain = federatedAverage(contributions);
  }
  for (const [name, { values }] of plain)
    for (const [index, value] of values.entries())
      expect(coordinator.adapter.get(name)?.values[index]).toBeCloseTo(value, 4);
});

it('learns the total row count and the mean loss, but no single hospital’s', async () => {
  const network = new Network(coordinatorOf());
  for (const id of hospitals) network.start(id);
  await network.settle();
  const { previous } = network.coordinator.state;
  expect(previous).toMatchObject({ hospitals: 4, examples: 100, receipts: [] });
  expect(previous?.loss).toBeCloseTo((10 * 1 + 20 / 2 + 30 / 3 + 40 / 4) / 100, 3);
  expectMeanOf(network.coordinator.adapter, hospitals);
  expect(network.events.filter(({ kind }) => kind === 'contribution-accepted')).toEqual([]);
  expect(network.events.filter(({ kind }) => kind === 'part-counted')).toHaveLength(4);
  const messages = network.sent.map((frame) => JSON.stringify(decodeFrame(frame).message));
  expect(messages.filter((text) => /examples|loss|rows/.test(text))).toEqual([]);
});

describe('a kill after any message', () => {
  it.each(['the server', 'a hospital'])('of %s leaves the round’s result bit-identical', async (who) => {
    const expected = await undisturbed();
    for (let after = 0; ; after += 3) {
      const clock = fakeClock();
      const network = new Network(coordinatorOf({ clock }));
      for (const id of hospitals) network.start(id);
      for (let message = 0; message < after; message++) await network.step();
      const isOver = network.coordinator.state.round > 1;
      if (who === 'the server') network.restartServer({ clock, aggregation });
      else network.start('b');
      await network.settle();
      expect(network.coordinator.status()).toContain('complete');
      expect(network.coordinator.state.adapterHash).toBe(expected);
      if (isOver) break;
    }
  });
});

it('continues without a hospital that has not finished training by the deadline', async () => {
  const clock = fakeClock();
  const network = new Network(coordinatorOf({ clock, deadlineMs: hourMs }));
  for (const id of ['a', 'b', 'c']) network.start(id);
  await network.settle();
  expect(network.coordinator.status()).toContain('3 of 4 hospitals have finished local training; waiting for d');
  clock.advance(hourMs);
  network.tick();
  await network.settle();
  expectMeanOf(network.coordinator.adapter, ['a', 'b', 'c']);
});

it('leaves out a hospital that is killed before it sends its masked update', async () => {
  const clock = fakeClock();
  const network = new Network(coordinatorOf({ clock, deadlineMs: hourMs }));
  for (const id of hospitals) network.start(id);
  while (
    !network.coordinator.status().includes('combining the hospitals’ updates') ||
    network.coordinator.awaited().length !== 4
  )
    await network.step();
  network.kill('d');
  await network.settle();
  expect(network.coordinator.awaited()).toEqual(['d']);
  clock.advance(hourMs / 10);
  network.tick();
  await network.settle();
  expectMeanOf(network.coordinator.adapter, ['a', 'b', 'c']);
});

it('keeps a hospital that responds to a sum that has been abandoned in the meantime', async () => {
  const network = new Network(coordinatorOf({ quorum: 4 }));
  for (const id of hospitals) network.start(id);
  while (network.coordinator.awaited().length !== 1) await network.step();
  const [last = ''] = network.coordinator.awaited();
  network.start('b', true);
  while (!network.events.some(({ kind }) => kind === 'sum-given-up')) await network.step('b');
  expect(network.coordinator.awaited()).toContain(last);
  await network.settle();
  expectMeanOf(network.coordinator.adapter, hospitals);
});

it('abandons the sum if too few hospitals remain, reports it, and retries when they return', async () => {
  const clock = fakeClock();
  const network = new Network(coordinatorOf({ clock, deadlineMs: hourMs }));
  for (const id of hospitals) network.start(id);
  for (const id of ['c', 'd']) network.kill(id);
  await network.settle();
  clock.advance(hourMs / 10);
  network.tick();
  expect(network.events.at(-1)).toEqual({ kind: 'sum-given-up', round: 1, missing: ['c', 'd'] });
  expect(adapterHash(network.coordinator.adapter)).toBe(adapterHash(toyAdapter()));
  expect(network.coordinator.status()).toContain('2 of 4 hospitals have finished local training; waiting for c and d');
  for (const id of ['c', 'd']) network.start(id);
  await network.settle();
  expect(network.coordinator.state.adapterHash).toBe(await undisturbed());
});

it('completes a round after the office excludes a hospital, or after a hospital leaves', async () => {
  const network = new Network(coordinatorOf());
  for (const id of ['a', 'b', 'c']) network.start(id);
  await network.settle();
  network.coordinator.steer({ kind: 'without', hospital: 'd' });
  network.tick();
  await network.settle();
  expectMeanOf(network.coordinator.adapter, ['a', 'b', 'c']);
  const other = new Network(coordinatorOf());
  for (const id of hospitals) other.start(id);
  other.coordinator.receive('a', encodeFrame({ kind: 'leave', participant: 'a', planHash }, null));
  other.kill('a');
  other.tick();
  await other.settle();
  expectMeanOf(other.coordinator.adapter, ['b', 'c', 'd']);
  expect(other.coordinator.state.previous?.hospitals).toBe(3);
});
