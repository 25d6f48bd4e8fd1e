import { expect, it } from 'vitest';
import { systemClock } from '../../src-enclave/common/base/clock.ts';
import { coordinatorStateSchema } from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import { initialState } from '../../src-enclave/federation/coordinators/initial-state.ts';
import { migrateCoordinatorState } from '../../src-enclave/migrations/coordinator.ts';

const participants = ['ash', 'birch'];
const today = initialState({
  participants,
  rounds: 2,
  quorum: 2,
  planHash: '0'.repeat(64),
  initialAdapter: new Map(),
  deadlineMs: null,
  clock: systemClock,
});
const opened = (stored: object) => coordinatorStateSchema.parse(migrateCoordinatorState(stored));
const linear = { stage: 'fitted', members: ['ash'], facts: null };

it('leaves today’s state as it is', () => {
  const state = { ...today, linearStage: { ...linear, fittedWith: ['ash'] } };
  expect(opened(state)).toEqual(state);
  const withoutFit = { ...today, hasValidationSums: true, linearStage: linear };
  expect(opened(withoutFit)).toEqual(withoutFit);
});

it('fills in what the first release did not store, but no record of the stages', () => {
  const { standouts: _standouts, labels: _labels, steering: _steering, record: _record, ...first } = today;
  expect(opened(first)).toEqual({ ...today, record: undefined });
});

it('gives the cause of a study that was cut short', () => {
  expect(opened({ ...today, left: ['ash'], isCutShort: true }).earlyEnd).toEqual({ cause: 'departure', left: ['ash'] });
});

it('assumes that all hospitals were counted and fitted the linear stage', () => {
  const members = participants.map((participant) => ({ participant, isAway: false }));
  const pool = { members, rows: 80, labels: [], counted: [], sums: 0, lossSum: 0 };
  const counts = { planned: 8, steps: 8, before: 0, restarts: 0, begunAfter: 0, taken: 0, step: 1, batch: 4 };
  const stepping = { ...counts, looks: [], lossSum: 0, rateShare: 1, asked: [], shares: [], pool, linear };
  expect(opened({ ...today, stepping }).stepping).toMatchObject({
    headSteps: 0,
    pool: { rowsOf: participants },
    linear: { fittedWith: participants },
  });
});
