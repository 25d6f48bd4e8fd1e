// Deadlines that follow measured times, and hospitals that are slow or away. All times are those of a fake clock.

import { describe, expect, it } from 'vitest';
import { deadlineOf } from '../../src-enclave/federation/coordinators/office-orders.ts';
import { lateIn } from '../../src-enclave/federation/coordinators/response-times.ts';
import { LinearFederation, stepDeadlineMs } from './linear-federation.ts';
import { deadlineMs, MaskedFederation } from './masked-federation.ts';
import { contribute, deliver, fakeClock, join, toyAdapter, toyCoordinator } from './toy-federation.ts';

const startMs = 3 * 86_400_000;
const plan = { startMs, lengthFor: () => ({ batch: 16, steps: 30, rateShare: 1 }) };
const measured = { plan, deadlineFactor: 4 };

const lateOf = ({ coordinator }: MaskedFederation) => Object.fromEntries(lateIn(coordinator.state.timings));
const limitOf = ({ coordinator: { state } }: MaskedFederation): number =>
  (deadlineOf(state) ?? Infinity) - state.waitingSinceMs;

/** Runs the study for some steps. The last hospital needs `slowMs` for a response, and the others `fastMs`. */
async function run(federation: MaskedFederation, steps: number, fastMs: number, slowMs: number): Promise<void> {
  const done = (): number => federation.events.filter(({ kind }) => kind === 'step-completed').length;
  const [slow, last] = [federation.hospital(3), done() + steps];
  let workedMs = 0;
  while (done() < last) {
    workedMs = federation.questions.has(slow.id) ? workedMs + fastMs : 0;
    federation.wait(fastMs);
    await federation.answer(federation.hospitals.slice(0, 3));
    if (workedMs < slowMs) continue;
    await federation.answer([slow]);
    workedMs = 0;
  }
}

describe('deadlines that follow measured times', () => {
  it('keep a hospital that is ten times slower in every sum of a large model, from the first step', async () => {
    const federation = new MaskedFederation(measured);
    await run(federation, 5, 2000, 20_000);
    expect(limitOf(federation)).toBe(80_000);
    federation.restartServer();
    expect(limitOf(federation)).toBe(80_000);
    await run(federation, 25, 2000, 20_000);
    expect(limitOf(federation)).toBe(startMs);
    expect(lateOf(federation)).toEqual({});
    expect(federation.hospital(3).draws).toHaveLength(30);
  });

  it('allow the full deadline for the first step after the head-only steps', async () => {
    const head = { steps: 3, rate: 0.1, penalty: 0.1, tensors: ['w'] };
    const federation = new MaskedFederation({ ...measured, plan: { ...plan, head } });
    await run(federation, 2, 10, 10);
    expect(limitOf(federation)).toBe(deadlineMs);
    await run(federation, 1, 10, 10);
    await run(federation, 3, 2000, 20_000);
    expect(lateOf(federation)).toEqual({});
  });

  it('do not let a hospital that is forty times slower set the pace', async () => {
    const federation = new MaskedFederation(measured);
    await run(federation, 29, 100, 4000);
    expect(limitOf(federation)).toBe(deadlineMs);
    expect(lateOf(federation)).toMatchObject({ h03: { missed: 1 } });
  });

  it.each([
    ['continues without it', [40, 40, 40, 40], { h02: { missed: 1, state: 'back', tookMs: 0, limitMs: deadlineMs } }],
    ['needs it', [40, 40, 40], {}],
  ])('ignore a hospital’s nights offline in a study that %s', async (_what, rows, late) => {
    const federation = new MaskedFederation({ ...measured, rows });
    const away = federation.hospital(2);
    for (let step = 0; step < 2; step++) await federation.answer();
    for (let night = 0; night < (rows.length === 3 ? 3 : 1); night++) {
      await federation.answer(federation.hospitals.filter((one) => one !== away));
      federation.wait(12 * 3_600_000);
      federation.join(away);
      for (let step = 0; step < 2; step++) await federation.answer();
    }
    expect(limitOf(federation)).toBe(deadlineMs);
    expect(lateOf(federation)).toEqual(late);
  });

  it('leave nobody out when all hospitals return from a common pause', async () => {
    const federation = new MaskedFederation(measured);
    await run(federation, 2, 100, 200);
    federation.wait(12 * 3_600_000);
    for (const hospital of federation.hospitals) federation.join(hospital);
    await run(federation, 2, 100, 200);
    expect([lateOf(federation), limitOf(federation)]).toEqual([{}, deadlineMs]);
  });

  it('extend a round that takes every hospital longer than the minimum', () => {
    const clock = fakeClock();
    const coordinator = toyCoordinator({ clock, quorum: 2, deadlineMs, deadlineFactor: 4 });
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, join(id));
    for (const id of ['a', 'b', 'c']) {
      clock.advance(2 * deadlineMs);
      deliver(coordinator, id, contribute(id, 1, toyAdapter(1)));
    }
    expect(coordinator.state.previous?.hospitals).toBe(3);
  });
});

describe('a hospital that is slower than a fixed deadline', () => {
  async function skipped(): Promise<MaskedFederation> {
    const federation = new MaskedFederation({ plan });
    await federation.answer();
    await run(federation, 40, 100, 1200);
    return federation;
  }

  it('makes the others wait twice, and is then tried only after a pause', async () => {
    const federation = await skipped();
    expect(limitOf(federation)).toBe(deadlineMs);
    expect(lateOf(federation)).toEqual({ h03: { missed: 2, state: 'slow', tookMs: 1200, limitMs: deadlineMs } });
    await run(federation, 15, 900, 900);
    expect(lateOf(federation)).toMatchObject({ h03: { missed: 2, state: 'back' } });
  });

  it('is tried at once after it has reconnected', async () => {
    const federation = await skipped();
    federation.join(federation.hospital(3));
    await federation.answer();
    expect(federation.coordinator.awaited()).toContain('h03');
  });

  it('is awaited again as soon as the minimum needs it', async () => {
    const federation = await skipped();
    await federation.answer(federation.hospitals.slice(1));
    federation.passDeadline();
    expect(federation.coordinator.awaited()).toEqual(['h01', 'h02', 'h03']);
    await federation.finish(federation.hospitals.slice(1));
  });

  it('does not hold up every round', () => {
    const clock = fakeClock();
    const coordinator = toyCoordinator({ clock, quorum: 2, deadlineMs, rounds: 3 });
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, join(id));
    for (const round of [1, 2]) {
      for (const id of ['a', 'b']) deliver(coordinator, id, contribute(id, round, toyAdapter(round)));
      expect(coordinator.awaited()).toEqual(['c']);
      clock.advance(2 * deadlineMs);
      deliver(coordinator, 'c', contribute('c', round, toyAdapter(round)));
    }
    expect(coordinator.awaited()).toEqual(['a', 'b']);
    expect(coordinator.status()).toContain('waiting for a and b since');
  });
});

it('does not wait in the next round for a hospital that has been silent since model selection', async () => {
  const federation = new LinearFederation({ rounds: 3 });
  const three = federation.hospitals.slice(0, 3);
  await federation.answerUntil(() => federation.stage === 'choosing');
  await federation.answer(three);
  federation.wait(stepDeadlineMs + 1);
  await federation.finish(three);
  expect(lateIn(federation.coordinator.state.timings).get('h3')).toMatchObject({ missed: 1, state: 'missing' });
});
