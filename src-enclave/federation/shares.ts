// Who takes part in which step, and with how many rows. Every hospital passes through its rows at the same pace, however many it
// has: one with few rows takes part more seldom, since a gradient of one or two rows would give them away (docs/security.md).

import { z } from 'zod';

export const shareSchema = z.object({
  participant: z.string(),
  rows: z.int().positive(),
  /** How many of them have each label, where it is told. */
  labels: z.array(z.int().nonnegative()).optional(),
  batch: z.int().positive(),
  /** Gradients that were counted, over all rounds. */
  parts: z.int().nonnegative(),
  /** Rows that are due, at the pace of all. */
  due: z.number(),
  /** Of the open round: what its gradients were the means of, and the sum of their losses. */
  examples: z.int().nonnegative(),
  lossSum: z.number(),
  /** Of the norms of its gradients, the newest counting most; null before the first. */
  meanSquare: z.number().nonnegative().nullable().default(null),
  /** The largest that `meanSquare` has been. */
  peakSquare: z.number().nonnegative().optional(),
  /** It did not answer in time: steps do not wait for it until it is heard of again. */
  isAway: z.boolean(),
});
export type Share = z.infer<typeof shareSchema>;

/** `batch`: rows of all hospitals in a step, on average. `leastRows`: the fewest of one of them, where it has as many. */
type Pace = { readonly batch: number; readonly leastRows: number };

/** With one alone, the next values would show the others its gradient. */
export const fewestInStep = 2;
/** Sums of fractions are off by their roundings. */
const rounding = 1e-9;

const rowsOf = (shares: readonly Share[]): number => shares.reduce((sum, { rows }) => sum + rows, 0);

function batchOf(rows: number, allRows: number, { batch, leastRows }: Pace): number {
  const perStep = (batch * rows) / allRows;
  return Math.min(rows, Math.max(leastRows, Math.ceil(perStep)));
}

type Joined = { readonly participant: string; readonly rows: number; readonly labels?: number[] | undefined };

/** A hospital has joined, perhaps with other rows than before. In the order of ids. */
export function withRows(shares: readonly Share[], { participant, rows, labels }: Joined, pace: Pace): Share[] {
  const known = shares.find((share) => share.participant === participant);
  const others = shares.filter((share) => share !== known);
  const fresh = { participant, parts: 0, due: 0, examples: 0, lossSum: 0, meanSquare: null };
  const batch = known === undefined ? batchOf(rows, rows + rowsOf(others), pace) : Math.min(known.batch, rows);
  return [...others, { ...fresh, ...known, rows, labels, batch, isAway: false }].toSorted((left, right) =>
    left.participant < right.participant ? -1 : 1,
  );
}

/** All are there, at the first step. Their turns are spread, so that steps are alike. */
export function beginShares(shares: readonly Share[], pace: Pace): Share[] {
  const allRows = rowsOf(shares);
  let place = 0;
  return shares.map((share) => {
    const batch = batchOf(share.rows, allRows, pace);
    const due = place * batch;
    place = (place + (pace.batch * share.rows) / allRows / batch) % 1;
    return { ...share, batch, due };
  });
}

/**
 * For the next step: what has become due, and who takes part: whoever has a batch due, and the next where those are too few. `present`
 * are those who can.
 */
export function nextTurn(
  shares: readonly Share[],
  present: ReadonlySet<string>,
  batch: number,
): { readonly shares: Share[]; readonly asked: string[] } {
  const able = shares.filter(({ participant }) => present.has(participant));
  const allRows = rowsOf(able);
  const moved = shares.map((share) =>
    able.includes(share) ? { ...share, due: share.due + (batch * share.rows) / allRows } : share,
  );
  const lag = (share: Share): number => share.due / share.batch;
  const byLag = moved
    .filter(({ participant }) => present.has(participant))
    .toSorted((left, right) => lag(right) - lag(left));
  const asked = byLag.filter((share, index) => index < fewestInStep || lag(share) >= 1 - rounding);
  return { shares: moved, asked: asked.map(({ participant }) => participant).toSorted() };
}

/** For how many rows its gradient stands: over many steps all rows weigh alike, also where somebody took part before its turn. */
export function weightOf({ due, batch }: Pick<Share, 'due' | 'batch'>): number {
  return Math.min(due, batch);
}

export function withPart(
  share: Share,
  { examples, loss }: { readonly examples: number; readonly loss: number },
): Share {
  return {
    ...share,
    parts: share.parts + 1,
    due: share.due - weightOf(share),
    examples: share.examples + examples,
    lossSum: share.lossSum + examples * loss,
  };
}
