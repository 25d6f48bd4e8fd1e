// The warning that a hospital's own user gets if its labels seem to be swapped. It is never sent, but the hospital pauses until
// the user has confirmed the labels.

import { remarks } from '../../common/i18n/en/findings.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';

export function swapWarning(
  labels: readonly string[],
  swapped: readonly number[],
  set: 'training' | 'validation' | 'test',
) {
  const names = swapped.map((label) => labels[label]).join(', ');
  const message = `${remarks['labels-swapped']} Affected labels in the ${set} set: ${names}.`;
  const note = { code: 'labels-swapped', args: { labels: names } };
  return { kind: 'warning', code: 'labels-swapped', message, note } as const;
}

/**
 * Remembers the warning, also from an earlier process. Only the user's confirmation ends the pause: changed rows do not, because a
 * withdrawal changes them too.
 */
export class SwapPause {
  readonly #isExempt: boolean;
  #isSuspect = false;

  constructor({ confirmsLabels, data }: Pick<HospitalJob, 'confirmsLabels' | 'data'>) {
    // A simulation's hospital, which is assigned its rows, has no user.
    this.#isExempt = confirmsLabels === true || data.rows !== null;
  }

  hear(event: HospitalEvent): void {
    if (event.kind === 'warning' && event.code === 'labels-swapped') this.#isSuspect = true;
    if (event.kind === 'finished') this.#isSuspect = false;
  }

  /** @throws Failure labels-not-confirmed. */
  readonly expectConfirmed = (): void => {
    if (this.#isSuspect && !this.#isExempt) throw failureFor('labels-not-confirmed', 'labelsSeemSwapped');
  };
}
