// Decides how long texts are fine-tuned, from what the linear stage has learned.

import type { Revised } from '../../../common/wire/linear-sums.ts';
import { hasManyWindows } from '../batching/windows.ts';
import type { KeptFacts } from './fit-linear.ts';

export const passesOverLongTexts = { min: 2, max: 6 };
/** Texts of few windows are cheap to read, so they get as many epochs as it takes to pass over this many windows of each. */
const windowsPerText = 20;

export type TuningPlan = {
  /** The maximum number of epochs, if the user did not set them. Without it, the planned epochs apply. */
  readonly maxPasses?: number | undefined;
  /** Set if steps read only the key passages of a text (../head-first/key-passages.ts). */
  readonly readsKeyPassages?: true | undefined;
};

type TuningFacts = Pick<KeptFacts, 'isUnsolved' | 'hasRandomHead'> & {
  readonly counts: Pick<KeptFacts['counts'], 'rows' | 'windows'>;
};

/** If the linear stage fits poorly, as it does when the label depends on word order, its head cannot point to the key passages. */
export function tuningPlan({ counts, isUnsolved, hasRandomHead }: TuningFacts, { revision }: Revised): TuningPlan {
  const { min, max } = passesOverLongTexts;
  if (!hasManyWindows(counts)) return {};
  if (isUnsolved) return { maxPasses: max };
  if (revision === undefined) return {};
  const affordable = Math.min(max, Math.floor((windowsPerText * counts.rows) / counts.windows));
  return hasRandomHead
    ? { maxPasses: Math.max(1, affordable) }
    : { maxPasses: Math.max(min, affordable), readsKeyPassages: true };
}
