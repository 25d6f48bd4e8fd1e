import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import {
  coordinatorStateSchema,
  type CoordinatorSnapshot,
} from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import { runFederation, type FederationEvent } from '../support/federation/local-federation.ts';
import type { Stepping } from '../../src-enclave/federation/participants/fedsgd-participant.ts';
import type { SteppingPlan } from '../../src-enclave/federation/coordinators/coordinator-options.ts';
import { FedSgdCoordinator } from '../../src-enclave/federation/coordinators/fedsgd-coordinator.ts';
import { shapesOf } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { deliver, fakeClock, planHash, sentTo, toyAdapter, type FakeClock } from './toy-federation.ts';

const stepping: SteppingPlan = {
  lengthFor: (rows) => ({ batch: 8, steps: Math.ceil(rows / 8), rateShare: 1 }),
  leastRows: 4,
  rateOf: (name) => (name === 'a' ? 0.1 : 0.01),
  warmupFraction: 0,
};
const rowsOf: Readonly<Record<string, number>> = { a: 30, b: 6, c: 20 };

type Asked = { readonly part: number; readonly batch: number; readonly step: number };

/** Pulls every value towards the hospital's own number: what it answers follows from the question. */
function toyStepping(id: string): Stepping<Asked> {
  const target = id.charCodeAt(0) - 96;
  return {
    rows: expectDefined(rowsOf[id], 'rows'),
    answer: async function* ({ part, batch, step, values }) {
      yield { part, batch, step };
      const gradient: NamedTensors = new Map(
        [...values].map(([name, tensor]) => [
          name,
          { ...tensor, values: tensor.values.map((value) => value - target + part / 64) },
        ]),
      );
      return { gradient, examples: batch, loss: target };
    },
  };
}

const options = (clock: FakeClock, deadlineMs: number | null) => ({
  participants: Object.keys(rowsOf),
  rounds: 2,
  quorum: 2,
  planHash,
  initialAdapter: toyAdapter(),
  deadlineMs,
  clock,
  stepping,
});

function begun(clock: FakeClock = fakeClock(), deadlineMs: number | null = null): FedSgdCoordinator {
  return new FedSgdCoordinator(options(clock, deadlineMs));
}

const hospitals = Object.keys(rowsOf).map((id) => ({
  id,
  termsHash: planHash,
  expectedShapes: shapesOf(toyAdapter()),
  train: toyStepping(id),
}));

async function run(coordinator: FedSgdCoordinator, most = Infinity): Promise<FederationEvent<Asked>[]> {
  const told: FederationEvent<Asked>[] = [];
  if (most === 0) return told;
  for await (const event of runFederation({ coordinator, participants: hospitals })) {
    told.push(event);
    if (told.length >= most) break;
  }
  return told;
}

const join = (participant: string, rows = rowsOf[participant]): Uint8Array =>
  encodeFrame({ kind: 'join', participant, planHash, ...(rows === undefined ? {} : { rows }) }, null);

const gradient = (participant: string, step: number, value = 1): Uint8Array => {
  const tensors: NamedTensors = new Map(
    [...toyAdapter()].map(([name, tensor]) => [name, { ...tensor, values: tensor.values.map(() => value) }]),
  );
  return encodeFrame({ kind: 'gradient', round: 1, step, participant, planHash, examples: 4, loss: 1 }, tensors);
};

/** Returns a snapshot as it is read back from storage. */
function journalled({ state, ...tensors }: CoordinatorSnapshot): CoordinatorSnapshot {
  return { ...structuredClone(tensors), state: coordinatorStateSchema.parse(JSON.parse(JSON.stringify(state))) };
}

describe('synchronous training (FedSGD)', () => {
  it('completes every step, and never asks a hospital for a gradient of fewer than 4 rows', async () => {
    const told = await run(begun());
    const batches = told.flatMap((event) => (event.kind === 'training' ? [event.event.batch] : []));
    expect(Math.min(...batches)).toBe(4);
    expect(told.filter(({ kind }) => kind === 'step-completed')).toHaveLength(14);
    expect(told.filter(({ kind }) => kind === 'round-completed')).toHaveLength(2);
  });

  it('converges near the mean of the hospitals’ different optima', async () => {
    const coordinator = begun();
    await run(coordinator);
    const [value = 0] = coordinator.adapter.get('a')?.values ?? [];
    expect(value).toBeGreaterThan(0.5);
    expect(value).toBeLessThan(1.5);
  });

  it('gives a bit-identical result when it is stopped at any event, any number of times, and resumed', async () => {
    const undisturbed = begun();
    const total = (await run(undisturbed)).length;
    const expected = adapterHash(undisturbed.adapter);
    const property = fc.asyncProperty(fc.array(fc.nat(total), { maxLength: 5 }), async (pieces) => {
      let coordinator = begun();
      for (const piece of pieces) {
        await run(coordinator, piece);
        coordinator = FedSgdCoordinator.restore(journalled(coordinator.snapshot()), { clock: fakeClock(), stepping });
      }
      await run(coordinator);
      expect(adapterHash(coordinator.adapter)).toBe(expected);
    });
    await fc.assert(property, { numRuns: 40, seed: 5 });
  });

  describe('that learns nothing', () => {
    /** A loss of always giving each of two answers, equally common, half of the time. */
    const knowsNothing = Math.LN2;
    const plan: SteppingPlan = { ...stepping, lengthFor: () => ({ batch: 8, steps: 120, rateShare: 1 }), restarts: 1 };
    /** Of the learning rates, by step. */
    const rates = new Map<number, number>();
    const labelled = (lossAt: (step: number) => number) =>
      hospitals.map((hospital) => ({
        ...hospital,
        train: {
          rows: hospital.train.rows,
          labels: [hospital.train.rows / 2, hospital.train.rows / 2],
          answer: async function* (question: Parameters<typeof hospital.train.answer>[0]) {
            rates.set(question.step, question.rate);
            const answer = yield* hospital.train.answer(question);
            return { ...answer, loss: lossAt(question.step) };
          },
        },
      }));
    const start = () => new FedSgdCoordinator({ ...options(fakeClock(), null), stepping: plan, rounds: 1 });
    async function learn(
      coordinator: FedSgdCoordinator,
      lossAt: (step: number) => number,
      most = Infinity,
    ): Promise<FederationEvent<Asked>[]> {
      const told: FederationEvent<Asked>[] = [];
      for await (const event of runFederation({ coordinator, participants: labelled(lossAt) })) {
        told.push(event);
        if (told.length >= most) break;
      }
      return told;
    }
    const stuckAtFirst = (step: number): number => (step <= 100 ? knowsNothing : 0.2);

    it('restarts from the initial adapter with a third of the learning rates, and warns every hospital', async () => {
      const told = await learn(start(), stuckAtFirst);
      expect(told.filter(({ kind }) => kind === 'begun-again')).toEqual([
        { kind: 'begun-again', round: 1, steps: 100 },
      ]);
      expect(told.filter(({ kind }) => kind === 'step-completed')).toHaveLength(100 + 120);
      const warned = told.flatMap((event) => (event.kind === 'warning' ? [event.hospital] : []));
      expect(warned.toSorted()).toEqual(['a', 'b', 'c']);
      // Of the second beginning, and of the first.
      expect(rates.get(150)).toBeCloseTo((rates.get(50) ?? 0) / 3, 10);
    });

    it('returns to the published model after a divergence in a later round, and repeats no step', async () => {
      const watched: SteppingPlan = { ...plan, restarts: undefined, divergence: 'rise' };
      const coordinator = new FedSgdCoordinator({ ...options(fakeClock(), null), stepping: watched });
      const told = await learn(coordinator, (step) =>
        coordinator.snapshot().state.round === 2 && step < 40 ? 2 : 0.2,
      );
      expect(told.filter(({ kind }) => kind === 'begun-again')).toEqual([
        { kind: 'begun-again', round: 2, steps: 125 },
      ]);
      expect(told.filter(({ kind }) => kind === 'step-completed')).toHaveLength(2 * 120);
      expect(told.filter(({ kind }) => kind === 'warning')).toHaveLength(3);
      expect(rates.get(6)).toBeCloseTo((rates.get(5) ?? 0) / 3, 2);
    });

    it('restarts no more often than the plan allows, and not at all if the model is learning', async () => {
      expect((await learn(start(), () => 0.5)).some(({ kind }) => kind === 'begun-again')).toBe(false);
      const told = await learn(start(), () => knowsNothing);
      expect(told.filter(({ kind }) => kind === 'begun-again')).toHaveLength(1);
    });

    it('gives a bit-identical result when it is stopped and resumed', async () => {
      const undisturbed = start();
      const total = (await learn(undisturbed, stuckAtFirst)).length;
      for (const part of [0.2, 0.45, 0.7]) {
        let coordinator = start();
        await learn(coordinator, stuckAtFirst, Math.floor(part * total));
        const clock = fakeClock();
        coordinator = FedSgdCoordinator.restore(journalled(coordinator.snapshot()), { clock, stepping: plan });
        await learn(coordinator, stuckAtFirst);
        expect(adapterHash(coordinator.adapter)).toBe(adapterHash(undisturbed.adapter));
      }
    });
  });

  it('does not start until all hospitals have reported their row counts', () => {
    const coordinator = begun();
    expect(sentTo(deliver(coordinator, 'a', join('a')), 'a')).toEqual([]);
    expect(coordinator.status()).toContain('begins when b and c have joined');
    deliver(coordinator, 'b', join('b'));
    const step = deliver(coordinator, 'c', join('c'));
    expect(step.frames.length).toBeGreaterThanOrEqual(2);
    expect(coordinator.status()).toContain('step 1 of 7');
  });

  it('refuses a hospital that does not report its row count', () => {
    const [answer] = sentTo(
      deliver(begun(), 'a', encodeFrame({ kind: 'join', participant: 'a', planHash }, null)),
      'a',
    );
    expect(answer?.message).toMatchObject({ kind: 'refuse', code: 'malformed' });
  });

  it('continues without a hospital that misses the deadline, and readmits it when it responds', () => {
    const clock = fakeClock();
    const coordinator = begun(clock, 1000);
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, join(id));
    const asked = coordinator.state.stepping?.asked ?? [];
    const [late = '', ...others] = asked;
    for (const id of others) deliver(coordinator, id, gradient(id, 1));
    expect(coordinator.state.stepping?.step).toBe(1);
    clock.advance(1001);
    coordinator.tick();
    // Never with one gradient alone: the next values would show it to the others.
    const rest = ['a', 'b', 'c'].filter((id) => id !== late);
    expect([others.length, coordinator.state.stepping]).toMatchObject([1, { step: 1, asked: rest }]);
    for (const id of rest) deliver(coordinator, id, gradient(id, 1));
    expect(coordinator.state.stepping?.step).toBe(2);
    expect(coordinator.status()).toContain(`${late} is absent`);
    const [refusal] = sentTo(deliver(coordinator, late, gradient(late, 1)), late);
    expect(refusal?.message).toMatchObject({ kind: 'refuse', code: 'late' });
    expect(coordinator.status()).not.toContain('absent');
  });

  it('retries a step with other hospitals if none responds, and refuses a late gradient', () => {
    const clock = fakeClock();
    const coordinator = new FedSgdCoordinator({ ...options(clock, 1000), quorum: 1 });
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, join(id));
    const [late = ''] = coordinator.state.stepping?.asked ?? [];
    clock.advance(1001);
    coordinator.tick();
    expect(coordinator.state.stepping).toMatchObject({ step: 1 });
    expect(coordinator.state.stepping?.asked).not.toContain(late);
    const [refusal] = sentTo(deliver(coordinator, late, gradient(late, 1)), late);
    expect(refusal?.message).toMatchObject({ kind: 'refuse', code: 'late' });
  });

  it('does not continue without the missing hospitals if too few would remain', () => {
    const clock = fakeClock();
    const coordinator = begun(clock, 1000);
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, join(id));
    clock.advance(1001);
    coordinator.tick();
    expect(coordinator.state.stepping?.step).toBe(1);
    expect(coordinator.status()).toContain('needs at least 2 hospitals to continue');
  });

  it('counts a gradient once, and refuses one that was not asked for or is not finite', () => {
    const coordinator = begun();
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, join(id));
    const [first = '', second = ''] = coordinator.state.stepping?.asked ?? [];
    expect(sentTo(deliver(coordinator, first, gradient(first, 2)), first)[0]?.message).toMatchObject({
      code: 'wrong-round',
    });
    expect(sentTo(deliver(coordinator, first, gradient(first, 1, NaN)), first)[0]?.message).toMatchObject({
      code: 'not-finite',
    });
    deliver(coordinator, first, gradient(first, 1));
    expect(deliver(coordinator, first, gradient(first, 1)).frames).toEqual([]);
    expect(coordinator.state.stepping?.step).toBe(1);
    deliver(coordinator, second, gradient(second, 1));
    expect(coordinator.state.stepping?.shares.reduce((sum, { parts }) => sum + parts, 0)).toBe(2);
  });

  it('continues without a hospital that leaves, and stops when too few remain', () => {
    const coordinator = begun();
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, join(id));
    const leave = (participant: string): Uint8Array => encodeFrame({ kind: 'leave', participant, planHash }, null);
    const told = deliver(coordinator, 'a', leave('a'));
    expect(told.events).toContainEqual({ kind: 'participant-left', round: 1, participant: 'a', remaining: 2 });
    expect(coordinator.state.stepping?.asked).not.toContain('a');
    const last = deliver(coordinator, 'b', leave('b'));
    expect(sentTo(last, 'c').map(({ message }) => message.kind)).toContain('too-few');
    expect(coordinator.status()).toContain('training has stopped');
    deliver(coordinator, 'c', gradient('c', 1));
    expect(coordinator.state.stepping?.step).toBe(1);
  });
});
