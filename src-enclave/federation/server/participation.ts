// Provides a study's stage record, and tells each hospital its own part in it. Under secure aggregation a hospital cannot know by itself
// whether its responses arrived in time.

import type { CoordinatorState } from '../coordinators/coordinator-snapshot.ts';
import {
  ownParticipation,
  participationIn,
  recordOfRounds,
  type StageRecord,
} from '../../common/schemas/results/stage-record.ts';
import { decodeTerms, type StudyTerms, type WaitNote } from '../../common/schemas/study/study.ts';
import type { Presence } from './presence.ts';
import type { StudyHistory } from './study-history.ts';

/** Returns undefined for a study whose stages were not recorded from its start. */
export function stageRecordOf(
  terms: StudyTerms,
  state: CoordinatorState,
  history: StudyHistory,
): StageRecord | undefined {
  const { mode, linear } = decodeTerms(terms);
  if (mode !== 'split' || state.record === undefined) return state.record;
  // The coordinator of a split study knows only the server as a participant.
  const rounds = history
    .rounds()
    .map(({ round, contributions }) => ({ round, hospitals: contributions.map(({ hospital }) => hospital) }));
  return recordOfRounds(rounds, linear ? (terms.recipe.federation.rounds > 1 ? 'own-round' : 'first') : null, true);
}

/**
 * Returns the function that tells connected hospitals their part. Call it before a round's result is sent. It uses a wait note, because
 * earlier releases ignore unknown fields there but reject them in every other message.
 */
export function participationNotes(terms: StudyTerms, history: StudyHistory, presence: Presence) {
  return (state: CoordinatorState, hospitals = presence.names): void => {
    const record = stageRecordOf(terms, state, history);
    if (record === undefined || state.previous === null) return;
    const all = participationIn(record, state.previous.round);
    for (const hospital of hospitals) {
      const connection = presence.of(hospital);
      if (connection === undefined) continue;
      const participation = ownParticipation(record, all, hospital);
      const note: WaitNote = { hospitals: [], others: 0, sinceMs: 0, deadlineMs: null, participation };
      // A hospital that has lost its connection is told again when it reconnects.
      connection.note(Buffer.from(JSON.stringify(note))).catch(() => {});
    }
  };
}
