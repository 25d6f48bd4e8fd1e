// Restricts multi-label rows to the labels that are to be learned, and produces notes on omitted, rare and similar labels.

import { multiLabel, outcomeOf } from '../../common/schemas/tasks/multi-label/index.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import { withFields } from '../../security/storage/row-store.ts';
import type { Raw } from './task-rows.ts';

const { labelsIn } = multiLabel.target;
const minRowsPerLabel = 10;

/**
 * Removes the labels that are not in `asked` from every row. If no row has any of the requested labels, the rows are returned unchanged for
 * `checkLabels` to reject.
 */
export function restrictToLabels(
  read: { readonly raws: readonly Raw[]; readonly notes: readonly DataNote[] },
  asked: readonly string[],
) {
  const known = new Set(asked);
  const found = new Set(read.raws.flatMap(({ outcome }) => labelsIn(outcome)));
  const count = [...found].filter((label) => !known.has(label)).length;
  if (count === 0 || count === found.size) return read;
  return {
    raws: read.raws.map((raw) =>
      withFields(raw, {
        outcome: outcomeOf(labelsIn(raw.outcome).filter((label) => known.has(label))),
      }),
    ),
    notes: [...read.notes, noteOf('labels-others', { count })],
  };
}

export async function rareLabels(train: readonly Raw[], labels: readonly string[]): Promise<readonly DataNote[]> {
  const counts = new Map<string, number>();
  for (const { outcome } of train)
    for (const label of labelsIn(outcome)) counts.set(label, (counts.get(label) ?? 0) + 1);
  const rare = labels.filter((label) => (counts.get(label) ?? 0) < minRowsPerLabel);
  if (rare.length === 0) return [];
  // Imported lazily because it loads the identifier detectors, which takes as long as loading all the other code that reads rows.
  const { quoteIfSafe } = await import('../readers/safe-to-quote.ts');
  return [
    noteOf('labels-rare', {
      count: rare.length,
      all: labels.length,
      fewest: minRowsPerLabel,
      labels: quoteIfSafe(rare),
    }),
  ];
}

/** Returns a note if some labels are the same number with other trailing zeros, since they may be different codes or a mistake. */
export function zerosNotes(labels: readonly string[]): readonly DataNote[] {
  const numbers = labels.filter((label) => /^\d{2,3}(?:\.\d{1,3})?$/.test(label));
  const alike = numbers.filter((label) => numbers.some((other) => other !== label && Number(other) === Number(label)));
  return alike.length === 0 ? [] : [noteOf('labels-zeros', { labels: alike.toSorted().slice(0, 30).join(', ') })];
}
