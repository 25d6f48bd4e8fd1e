// One hostile hospital of eight: what the others get, and what whoever runs the study is told. Of rounds and of steps.

import { describe, expect, it } from 'vitest';

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import type { CoordinatorEvent } from '../../src-enclave/federation/coordinators/coordinator-step.ts';
import { FedAvgCoordinator } from '../../src-enclave/federation/coordinators/fedavg-coordinator.ts';
import { FedSgdCoordinator } from '../../src-enclave/federation/coordinators/fedsgd-coordinator.ts';
import { defaultAggregation, type AggregationRule } from '../../src-enclave/common/wire/aggregation-rule.ts';
import { decodeFrame, encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import {
  contribute,
  deliver,
  essence,
  fakeClock,
  join,
  planHash,
  toyAdapter,
  toyCoordinator,
} from './toy-federation.ts';

const participants = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const bad = 'h';
const changed = (tensors: NamedTensors, change: (value: number) => number): NamedTensors =>
  new Map([...tensors].map(([name, { shape, values }]) => [name, { shape, values: values.map(change) }]));

/** Near what all pull towards, as noisy as a hospital's own rows make it. */
function honest(adapter: NamedTensors, participant: string, round: number): NamedTensors {
  const random = createRandom(round, participant);
  return changed(adapter, (value) => value + 0.2 * (1 - value) + 0.05 * random.normal());
}

const attacks: Readonly<Record<string, (own: NamedTensors, start: NamedTensors) => NamedTensors>> = {
  nothing: (own) => own,
  sign: (own) => changed(own, (value) => -10 * value),
  huge: (own) => changed(own, (value) => 1e4 * value),
  collude: (own) => changed(own, (value) => value + 3),
  zero: (own) => changed(own, () => 0),
  free: (_, start) => start,
  broken: (own) => changed(own, () => NaN),
};

/** How far from the common goal the hospitals end, and what was told on the way. */
function endOf(
  attack: string,
  aggregation: AggregationRule | undefined,
): { error: number; told: CoordinatorEvent[]; status: string } {
  const coordinator = toyCoordinator({ participants, rounds: 10, quorum: 5, aggregation });
  for (const id of participants) deliver(coordinator, id, join(id));
  const told: CoordinatorEvent[] = [];
  let status = '';
  for (let round = 1; round <= 10; round++) {
    const start = coordinator.adapter;
    for (const id of [...participants].reverse()) {
      const own = honest(start, id, round);
      const sent = id === bad ? expectDefined(attacks[attack], attack)(own, start) : own;
      told.push(...deliver(coordinator, id, contribute(id, round, sent)).events);
      status = coordinator.status();
    }
  }
  expect(coordinator.state.round).toBe(11);
  const values = [...coordinator.adapter.values()].flatMap((tensor) => [...tensor.values]);
  return { error: Math.max(...values.map((value) => Math.abs(value - 1))), told, status };
}

describe('rounds with one hostile hospital of eight', () => {
  const calm = endOf('nothing', defaultAggregation);

  it('give the same error as without clipping if no hospital attacks', () => {
    expect(calm.error).toBe(endOf('nothing', undefined).error);
    expect(calm.told.some(({ kind }) => kind === 'contribution-stands-out')).toBe(false);
  });

  it.each([
    ['sign', 'huge'],
    ['huge', 'huge'],
    ['collude', 'huge'],
    ['free', 'unchanged'],
    ['broken', 'not-finite'],
  ])('end close to the result without an attack: %s', (attack, what) => {
    const { error, told, status } = endOf(attack, defaultAggregation);
    expect(error).toBeLessThan(calm.error + 0.1);
    const found = told.flatMap((event) => (event.kind === 'contribution-stands-out' ? [event] : []));
    expect(new Set(found.map(({ participant }) => participant))).toEqual(new Set([bad]));
    expect(found[0]).toMatchObject({ round: 1, what });
    expect(status).toMatch(/In round 10, the update from h /);
  });

  it('tolerate an update that pulls all weights to zero', () => {
    expect(endOf('zero', defaultAggregation).error).toBeLessThan(calm.error + 0.5);
  });

  it('are ruined by a huge update if there is no clipping', () => {
    expect(endOf('huge', undefined).error).toBeGreaterThan(100);
  });
});

describe('a server optimiser', () => {
  it('resumes from a snapshot with a result bit-identical to that of an uninterrupted run', () => {
    const aggregation: AggregationRule = { rule: 'mean', server: { kind: 'fedadam', rate: 0.05 } };
    const run = (isRestarted: boolean): unknown => {
      let coordinator = toyCoordinator({ rounds: 4, aggregation });
      for (let round = 1; round <= 4; round++)
        for (const id of ['a', 'b', 'c']) {
          if (isRestarted)
            coordinator = FedAvgCoordinator.restore(coordinator.snapshot(), { clock: fakeClock(), aggregation });
          deliver(coordinator, id, join(id));
          deliver(coordinator, id, contribute(id, round, honest(coordinator.adapter, id, round)));
        }
      return essence(coordinator);
    };
    expect(run(true)).toEqual(run(false));
  });
});

describe('synchronous steps with one hostile hospital of eight', () => {
  const steps = 60;
  function stepsEnd(attack: string): { error: number; told: CoordinatorEvent[] } {
    const coordinator = new FedSgdCoordinator({
      participants,
      rounds: 1,
      quorum: 5,
      planHash,
      initialAdapter: toyAdapter(),
      deadlineMs: null,
      clock: fakeClock(),
      aggregation: defaultAggregation,
      stepping: {
        lengthFor: () => ({ batch: 16, steps, rateShare: 1 }),
        leastRows: 4,
        rateOf: () => 0.1,
        warmupFraction: 0.1,
      },
    });
    const told: CoordinatorEvent[] = [];
    const questions = participants.flatMap(
      (participant) =>
        deliver(coordinator, participant, encodeFrame({ kind: 'join', participant, planHash, rows: 40 }, null)).frames,
    );
    for (let question = questions.shift(); question !== undefined; question = questions.shift()) {
      const { message, tensors } = decodeFrame(question.frame);
      if (message.kind !== 'step' || tensors === null) continue;
      const { round, step } = message;
      const participant = question.to;
      const random = createRandom(step, participant);
      const own = changed(tensors, (value) => value - 1 + 0.3 * random.normal());
      const sent = participant === bad && attack !== 'free' ? expectDefined(attacks[attack], attack)(own, own) : own;
      const gradient = participant === bad && attack === 'free' ? changed(own, () => 0) : sent;
      const answer = { kind: 'gradient', round, step, participant, planHash, examples: 4, loss: 1 } as const;
      const next = deliver(coordinator, participant, encodeFrame(answer, gradient));
      questions.push(...next.frames);
      told.push(...next.events);
    }
    expect(coordinator.state.round).toBe(2);
    const values = [...coordinator.adapter.values()].flatMap((tensor) => [...tensor.values]);
    return { error: Math.max(...values.map((value) => Math.abs(value - 1))), told };
  }
  const calm = stepsEnd('nothing');

  it.each([
    ['nothing', null],
    ['sign', 'huge'],
    ['huge', 'huge'],
    ['free', 'unchanged'],
    ['broken', 'not-finite'],
  ])('end close to the result without an attack: %s', (attack, what) => {
    const { error, told } = stepsEnd(attack);
    expect(error).toBeLessThan(calm.error + 0.15);
    const found = told.flatMap((event) => (event.kind === 'contribution-stands-out' ? [event] : []));
    expect(found.every(({ participant }) => participant === bad)).toBe(true);
    expect(found.at(-1)?.what ?? null).toBe(what);
  });
});
