// Adds to the stage record in a coordinator's state. The record is saved and rolled back with that state, so a step that is repeated after
// a crash counts once. A study without a record gets none, because a partial record would be misleading.

import { withSums, type Stage } from '../../common/schemas/results/stage-record.ts';
import type { CoordinatorState } from './coordinator-snapshot.ts';

export function recordSums<State extends CoordinatorState>(
  state: State,
  stage: Stage,
  members: readonly string[],
  sums = 1,
): State {
  return state.record ? { ...state, record: withSums(state.record, stage, state.round, members, sums) } : state;
}

export function recordAbandoned<State extends CoordinatorState>(state: State, lost: readonly string[]): State {
  return state.record ? { ...state, record: { ...state.record, abandoned: { hospitals: [...lost] } } } : state;
}

/** Removes the fine-tuning of a first round that was cut short, because its result is discarded. */
export function recordOnlyLinear<State extends CoordinatorState>(state: State): State {
  const { record } = state;
  return record
    ? { ...state, record: { ...record, entries: record.entries.filter(({ stage }) => stage === 'linear') } }
    : state;
}
