// Builds a coordinator's state before any participant has joined.

import { expectPositiveInteger } from '../../common/base/expect.ts';
import { emptyRecord } from '../../common/schemas/results/stage-record.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import type { CoordinatorOptions } from './coordinator-options.ts';
import type { CoordinatorState } from './coordinator-snapshot.ts';
import { hasOnlyFiniteValues } from '../shared/tensor-checks.ts';
import { unsteered } from './coordinator-snapshot.ts';

/** @throws RangeError if the options are invalid. */
export function initialState(options: Omit<CoordinatorOptions, 'aggregation' | 'contributions'>): CoordinatorState {
  const { planHash, initialAdapter, deadlineMs, deadlineFactor, clock, quorum } = options;
  const participants = [...new Set(options.participants)].sort();
  if (participants.length === 0 || participants.length !== options.participants.length)
    throw new RangeError('participants must contain at least one id and no duplicates');
  if (expectPositiveInteger(quorum, 'quorum') > participants.length)
    throw new RangeError('quorum is larger than the number of participants');
  if (deadlineMs !== null && !(deadlineMs > 0 && deadlineMs < Infinity))
    throw new RangeError(`deadlineMs must be positive or null, got ${deadlineMs}`);
  if (!hasOnlyFiniteValues(initialAdapter)) throw new RangeError('initialAdapter has values that are not finite');
  return {
    schema: 1,
    planHash,
    participants,
    left: [],
    rounds: expectPositiveInteger(options.rounds, 'rounds'),
    quorum,
    deadlineMs,
    ...(deadlineMs !== null && deadlineFactor !== undefined && { deadlineFactor }),
    ...(options.hasValidationSums && { hasValidationSums: true }),
    round: 1,
    waitingSinceMs: clock.now(),
    isStarted: false,
    adapterHash: adapterHash(initialAdapter),
    receipts: [],
    exchange: [],
    previous: null,
    record: emptyRecord,
    standouts: [],
    labels: { of: {}, all: null },
    steering: unsteered,
  };
}
