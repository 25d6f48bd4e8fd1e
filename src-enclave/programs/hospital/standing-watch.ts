// Stores what the server says about the study as a whole whenever that changes, and stops the hospital if the study is cancelled.

import { isDeepStrictEqual } from 'node:util';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { Standing } from '../../common/schemas/study/standing.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import type { MessageOf } from '../../federation/coordinators/common-coordinator.ts';

export class StandingWatch {
  readonly #store: (event: HospitalEvent) => Promise<void>;
  readonly #cancellation = new AbortController();
  #known: Standing;
  #stored: Promise<void> = Promise.resolve();

  constructor(terms: StudyTerms, store: (event: HospitalEvent) => Promise<void>) {
    this.#store = store;
    this.#known = { isPaused: false, remaining: terms.hospitals.length, left: [] };
  }

  /** Is aborted, with the Failure study-too-small, when the study office cancels the study. */
  get cancelled(): AbortSignal {
    return this.#cancellation.signal;
  }

  /** Resolves once all changes so far are on disk. */
  get stored(): Promise<void> {
    return this.#stored;
  }

  /** Takes in an event of an earlier process. */
  remember(event: HospitalEvent): void {
    if (event.kind === 'standing' || event.kind === 'left') this.#known = event.standing ?? this.#known;
  }

  take(standing: Standing): void {
    if (!isDeepStrictEqual(standing, this.#known)) {
      this.#stored = this.#stored.then(async () => await this.#store({ kind: 'standing', standing }));
      // The caller meets a failed write when it awaits `stored`.
      this.#stored.catch(() => {});
    }
    this.#known = standing;
    if (standing.earlyEnd?.cause === 'cancelled')
      this.#cancellation.abort(failureFor('study-too-small', 'studyCancelled'));
  }

  /** Returns true if the standing says all about a notice of the study office. A server of an earlier release sends only the notice. */
  covers(order: MessageOf<'notice'>['what'] | undefined): boolean {
    if (order !== 'paused' && order !== 'resumed') return order === 'ended' && this.#known.earlyEnd !== undefined;
    this.take({ ...this.#known, isPaused: order === 'paused' });
    return true;
  }
}
