// Tells each connected hospital whether the study is paused, who has left, and why it ended early. It uses a wait note, because earlier
// releases ignore unknown fields there but reject them in every other message.

import { sumBy } from '../../common/base/sums.ts';
import type { OpenUse, Standing } from '../../common/schemas/study/standing.ts';
import type { StudyTerms, WaitNote } from '../../common/schemas/study/study.ts';
import { isCancelled, linearStateOf, type CoordinatorState } from '../coordinators/coordinator-snapshot.ts';
import type { DurableRounds } from './durable-rounds.ts';
import type { Presence } from './presence.ts';

/** Two lists of this many names fit into a note of 1,024 bytes (channel/transfers.ts). */
const maxNamed = 5;

type StandingNotesOptions = {
  readonly terms: StudyTerms;
  readonly presence: Presence;
  readonly rounds: Pick<DurableRounds, 'state'>;
  readonly trainers: () => readonly { readonly hospital: string; readonly hasLeft: boolean }[];
};

/** Returns what the open round has done with the rows of a hospital that has left, or undefined if the study has no record. */
function openUseOf(terms: StudyTerms, state: CoordinatorState, hospital: string): OpenUse | null | undefined {
  const { round, rounds, record, summing } = state;
  if (record === undefined) return undefined;
  // The server of a split study starts its round again without the hospital.
  if (round > rounds || isCancelled(state) || terms.recipe.federation.mode === 'split') return null;
  const at = record.hospitals.indexOf(hospital);
  const used = record.entries.filter((one) => one.round === round && one.stage !== 'selection' && one.byHospital[at]);
  const steps = sumBy(used, ({ stage, byHospital }) => (stage === 'steps' ? (byHospital[at] ?? 0) : 0));
  if (used.length > 0) return { round, steps, isCertain: true };
  // A part that is already in a secure sum cannot be taken out of it.
  const linear = linearStateOf(state);
  const isInSum = summing?.isAdding === true || (linear?.stage === 'fitting' && linear.members.includes(hospital));
  return isInSum ? { round, steps, isCertain: false } : null;
}

export class StandingNotes {
  readonly #options: StandingNotesOptions;
  /** The note that was last sent on each connection. */
  readonly #sent = new WeakMap<object, string>();
  #lastState = '';

  constructor(options: StandingNotesOptions) {
    this.#options = options;
  }

  /** Call it after each transition, before that transition's frames are sent. */
  tellIfChanged(): void {
    const { steering, left, participants, earlyEnd } = this.#options.rounds.state;
    const state = [steering.isPaused, left.length, participants.length, earlyEnd?.cause].join();
    if (state !== this.#lastState) this.tell();
    this.#lastState = state;
  }

  tell(hospitals = this.#options.presence.names): void {
    const { terms, presence, rounds } = this.#options;
    const [{ state }, trainers] = [rounds, this.#options.trainers()];
    const left = trainers.flatMap(({ hospital, hasLeft }) => (hasLeft ? hospital : []));
    const { earlyEnd } = state;
    const common: Standing = {
      isPaused: state.steering.isPaused && earlyEnd === undefined,
      remaining: trainers.length - left.length,
      left: left.slice(0, maxNamed),
      ...(earlyEnd && { earlyEnd: { ...earlyEnd, left: earlyEnd.left.slice(0, maxNamed) } }),
    };
    for (const hospital of hospitals) {
      const connection = presence.of(hospital);
      if (connection === undefined) continue;
      const standing = left.includes(hospital) ? { ...common, openUse: openUseOf(terms, state, hospital) } : common;
      const note: WaitNote = { hospitals: [], others: 0, sinceMs: 0, deadlineMs: null, standing };
      const text = JSON.stringify(note);
      if (this.#sent.get(connection) === text) continue;
      this.#sent.set(connection, text);
      // A hospital that has lost its connection is told again when it reconnects.
      connection.note(Buffer.from(text)).catch(() => {});
    }
  }
}
