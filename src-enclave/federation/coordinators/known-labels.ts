// Tracks the label distribution over all hospitals. Hospitals report their label counts with their contributions, and use the totals to
// adjust their losses in the next round.

import type { KnownLabels } from './coordinator-snapshot.ts';

/** Records the label counts of a contribution. Nothing changes if it has none. */
export function withLabels(
  known: KnownLabels,
  participant: string,
  labels: readonly number[] | undefined,
): KnownLabels {
  return labels === undefined ? known : { ...known, of: { ...known.of, [participant]: [...labels] } };
}

/** Removes the label counts of a participant that has left. */
export function withoutLabels({ of, all }: KnownLabels, participant: string): KnownLabels {
  return { all, of: Object.fromEntries(Object.entries(of).filter(([id]) => id !== participant)) };
}

/** Sums the label counts of the completed round for use in the next one. */
export function nextLabels({ of }: KnownLabels): KnownLabels {
  const told = Object.values(of);
  const classes = Math.max(0, ...told.map(({ length }) => length));
  const sum = Array.from({ length: classes }, (_, label) =>
    told.reduce((all, counts) => all + (counts[label] ?? 0), 0),
  );
  return { of: {}, all: classes === 0 ? null : sum };
}
