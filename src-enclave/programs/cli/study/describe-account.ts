// Words for the terminal the events that change a hospital's account of its study: a pause, a departure and the end.

import { accountMessages, sayEnding, sayOwnRows } from '../../../common/i18n/account-messages.ts';
import { withHospitalNames } from '../../../common/i18n/hospital-names.ts';
import type { HospitalAccount } from '../../../common/schemas/study/account/account-types.ts';
import { accountOf } from '../../../common/schemas/study/account/study-account.ts';
import type { HospitalEvent } from '../../../common/schemas/study/hospital-events.ts';
import { noProgress, withEvent } from '../../../common/schemas/study/study-progress.ts';
import type { InvitationBody } from '../../../common/schemas/study/study.ts';
import { allRoundsAreComplete, describeShortage } from '../../../federation/coordinators/coordinator-status.ts';

export class AccountLines {
  readonly #place: Pick<InvitationBody, 'terms' | 'validates'>;
  #progress = noProgress(0);

  constructor(
    { terms, validates }: Pick<InvitationBody, 'terms' | 'validates'>,
    earlier: readonly HospitalEvent[] = [],
  ) {
    this.#place = { terms, validates };
    for (const event of earlier) this.after(event);
  }

  get account(): HospitalAccount {
    return accountOf({ party: 'hospital', ...this.#place, progress: this.#progress });
  }

  /** Takes in the next event, and returns its line, or null if the event is not about the study as a whole. */
  after(event: HospitalEvent): string | null {
    const wasPaused = this.#progress.standing?.isPaused === true;
    this.#progress = withEvent(this.#progress, { event, atMs: 0 }, true);
    if (event.kind === 'standing') return this.#standing(wasPaused);
    if (event.kind === 'finished') return this.#finished(event.folder);
    if (event.kind !== 'left') return null;
    const { account } = this;
    const rows = this.#place.validates ? [] : sayOwnRows(account, 'en');
    return ['This hospital has left the study, and sends nothing more.', ...rows, ...sayEnding(account, 'en')].join(
      ' ',
    );
  }

  #standing(wasPaused: boolean): string | null {
    const { cause, ending } = this.account;
    if (cause.kind === 'too-few') return describeShortage(withHospitalNames(this.#place.terms, cause.shortage));
    if (ending !== null || wasPaused === this.#progress.standing?.isPaused) return null;
    const { paused, pausedNext } = accountMessages.en;
    return wasPaused ? 'The study office has resumed the study.' : `${paused} ${pausedNext}`;
  }

  #finished(folder: string | null): string {
    const { account } = this;
    const [ending] = sayEnding(account, 'en');
    const where =
      folder === null ? 'The model stays on the server; query it with cloister ask.' : `The adapter is in ${folder}.`;
    const end = this.#place.validates ? [ending ?? [], 'Validation complete.'].flat().join(' ') : ending;
    return `${end ?? `${allRoundsAreComplete(account.rounds.done)}.`} ${where}`;
  }
}
