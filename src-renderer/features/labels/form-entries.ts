// Decides what the table's dialog shows in its editors and in each field of a form, and what it saves.

import { entryOf, type TableRow } from '../../../src-main/contract/index.ts';

type Row = Pick<TableRow, 'part' | 'human' | 'predicted'>;

/** A test row has no suggestions, because a person who follows them inflates the model's measured accuracy. */
export const suggestionsOf = ({ part, predicted }: Row): Row['predicted'] => (part === 'test' ? null : predicted);

/** Returns the predicted labels of a row without a value. Null if there is no suggestion, or if it has other labels than `names`. */
export function suggestedLabels(row: Row, names: readonly string[]): readonly number[] | null {
  const value = suggestionsOf(row)?.[0]?.value;
  if (row.human !== null || typeof value !== 'string') return null;
  const predicted = names.filter((name) => `; ${value}; `.includes(`; ${name}; `));
  return predicted.toSorted().join('; ') === value ? predicted.map((name) => names.indexOf(name)) : null;
}

/**
 * An untouched field keeps its human value, or else its prediction. If it has neither, it is `isUnanswered`, and may be saved as
 * "not stated" only after the person has confirmed that.
 */
export function fieldEntry(row: Row, at: number, typed: string | undefined) {
  const known = row.human === null ? suggestionsOf(row)?.[at]?.value : row.human[at];
  return {
    entry: typed ?? entryOf(known ?? null),
    isSent: row.human === null || typed !== undefined,
    isUnanswered: typed === undefined && known === undefined,
  };
}
