// Asks the stored data before a hospital adds exact values to a sum, because another study's sum over the same patients could be subtracted
// from it. It tells the user of each refusal. The protocols then decline the sum, or add to it a secret random sample of the rows.

import { createHmac } from 'node:crypto';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { hospitalNameIn } from '../../common/i18n/hospital-names.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { minShownCount, type CountTopic } from '../../common/schemas/study/count-terms.ts';
import type { RecordSum, SumScope, TrainingSum } from '../../common/schemas/study/exact-sums.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { readMemberList } from './member-list.ts';
import type { Opened } from './open-study-resources.ts';
import type { RoundDraw } from './round-training.ts';

type Sum = TrainingSum | CountTopic;

/** What each sum adds up, and what the hospital does if that is refused. */
const sums = {
  linear: { scopes: ['train'], instead: 'linear' },
  labels: { scopes: ['train'], instead: 'halved' },
  selection: { scopes: ['validation'], instead: 'halved' },
  training: { scopes: ['updates'], instead: 'sampled' },
  feasibility: { scopes: ['train', 'all'], instead: 'counts' },
  results: { scopes: ['test'], instead: 'counts' },
  validation: { scopes: ['all'], instead: 'counts' },
} as const satisfies Record<Sum, { scopes: readonly SumScope[]; instead: string }>;

export class SumGuard {
  readonly #opened: Opened;
  readonly #record: RecordSum;
  readonly #emit: (event: HospitalEvent) => Promise<void>;
  /** The answers so far, by the sum and its members' identities. */
  readonly #answers = new Map<string, boolean>();
  readonly #warned = new Set<string>();
  #resamplesRounds = false;

  constructor(opened: Opened, record: RecordSum, emit: (event: HospitalEvent) => Promise<void>) {
    this.#opened = opened;
    this.#record = record;
    this.#emit = emit;
  }

  /** Takes note of an event of this process or an earlier one. */
  hear(event: HospitalEvent): void {
    if (event.kind !== 'warning' || event.code !== 'sum-not-exact') return;
    this.#warned.add(event.message);
    this.#resamplesRounds ||= event.note?.code.startsWith('sum-sampled') === true;
  }

  /** Returns true if the hospital may add exact values to a sum of these members. Rows from a plain file have no record, and always may. */
  readonly mayBeExact = async (sum: Sum, members: readonly string[]): Promise<boolean> => {
    const { invitation, folder, model } = this.#opened;
    if (model.sketches === undefined) return true;
    const keys = Map.groupBy((await readMemberList(folder.path)).keys, ({ hospital }) => hospital);
    const others = members
      .filter((hospital) => hospital !== invitation.hospital)
      .toSorted()
      .map((hospital) => {
        const presented = keys.get(hospital)?.flatMap(({ identity }) => identity?.key ?? []);
        const name = hospitalNameIn(invitation.terms, hospital);
        return { hospital, name, identities: [...new Set(presented)].toSorted() };
      });
    const question = JSON.stringify([sum, others]);
    const known = this.#answers.get(question);
    if (known !== undefined) return known;
    const { scopes, instead } = sums[sum];
    for (const scope of scopes) {
      const conflict = await this.#record({ scope, others, rows: model.sketches[scope] });
      if (conflict === null) continue;
      const { reason, study, hospitals } = conflict;
      const args = { study, hospitals: hospitals.join(', '), minimum: minShownCount };
      const { message, ...note } = noteOf(`sum-${instead}-${reason}`, args);
      if (!this.#warned.has(message)) await this.#emit({ kind: 'warning', code: 'sum-not-exact', message, note });
      this.#answers.set(question, false);
      return false;
    }
    this.#answers.set(question, true);
    return true;
  };

  /**
   * Returns how the rows of a round without differential privacy are drawn. A round is trained before its members are known, so those of
   * the terms are assumed, and `expectSafeRound` checks the actual ones.
   */
  readonly drawOfRound = async (): Promise<RoundDraw | null> => {
    const { invitation, folder } = this.#opened;
    if (!this.#resamplesRounds && (await this.mayBeExact('training', invitation.terms.hospitals)))
      return folder.samplingSecret === undefined ? null : { secret: folder.samplingSecret, isResampled: false };
    const key = folder.memberKey.export({ format: 'der', type: 'pkcs8' });
    return { secret: createHmac('sha256', key).update('resampled rounds').digest('hex'), isResampled: true };
  };

  /** @throws Failure transport-closed if the round must be trained again on resampled rows, which happens after reconnecting. */
  readonly expectSafeRound = async (members: readonly string[]): Promise<void> => {
    if (this.#resamplesRounds || (await this.mayBeExact('training', members))) return;
    throw failureFor('transport-closed', 'roundResampled');
  };
}
