// Schedules which hospitals take part in each step of synchronous training, and with how many rows. Every hospital completes a pass over
// its rows in the same number of steps. A small hospital takes part less often instead of using tiny batches, because a gradient of one or
// two rows would reveal them (docs/security.md).

import { z } from 'zod';

export const shareSchema = z.object({
  participant: z.string(),
  rows: z.int().positive(),
  /** The number of rows with each label, if the hospital reports it. */
  labels: z.array(z.int().nonnegative()).optional(),
  batch: z.int().positive(),
  /** The number of this hospital's gradients that were counted, over all rounds. */
  parts: z.int().nonnegative(),
  /**
   * The number of rows that this hospital must still compute gradients on, in order to get through its data at the same pace as the others.
   */
  due: z.number(),
  /** For the current round: the number of examples behind its gradients, and the sum of their losses. */
  examples: z.int().nonnegative(),
  lossSum: z.number(),
  /** The exponential moving average of its squared gradient norms. Null before the first gradient. */
  meanSquare: z.number().nonnegative().nullable().default(null),
  /** The highest value that `meanSquare` has reached. */
  peakSquare: z.number().nonnegative().optional(),
  /** True if the hospital missed a deadline or sent non-finite values. Steps do not wait for it until it is heard from again. */
  isAway: z.boolean(),
});
export type Share = z.infer<typeof shareSchema>;

/**
 * `batch` is the average number of rows in a step, over all hospitals. `leastRows` is the minimum batch of one hospital, unless it has
 * fewer rows in total.
 */
type Pace = { readonly batch: number; readonly leastRows: number };

/** The minimum number of hospitals in a step. With only one, the updated weights would reveal its gradient to the others. */
export const minHospitalsInStep = 2;
/** The tolerance for rounding errors in sums of fractions. */
const rounding = 1e-9;

const rowsOf = (shares: readonly Share[]): number => shares.reduce((sum, { rows }) => sum + rows, 0);

function batchOf(rows: number, allRows: number, { batch, leastRows }: Pace): number {
  const perStep = (batch * rows) / allRows;
  return Math.min(rows, Math.max(leastRows, Math.ceil(perStep)));
}

type Joined = { readonly participant: string; readonly rows: number; readonly labels?: number[] | undefined };

/** Adds or updates the entry of a hospital that has joined, whose row count may have changed. The result is sorted by id. */
export function withRows(shares: readonly Share[], { participant, rows, labels }: Joined, pace: Pace): Share[] {
  const known = shares.find((share) => share.participant === participant);
  const others = shares.filter((share) => share !== known);
  const fresh = { participant, parts: 0, due: 0, examples: 0, lossSum: 0, meanSquare: null };
  const batch = known === undefined ? batchOf(rows, rows + rowsOf(others), pace) : Math.min(known.batch, rows);
  return [...others, { ...fresh, ...known, rows, labels, batch, isAway: false }].toSorted((left, right) =>
    left.participant < right.participant ? -1 : 1,
  );
}

/** Sets each hospital's batch size before the first step, and staggers their turns so that all steps have a similar number of rows. */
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
 * Advances each hospital's due rows by one step, and selects the hospitals to ask: all with a full batch due, plus the next in line if
 * those are too few. Only hospitals in `present` are considered.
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
  const asked = byLag.filter((share, index) => index < minHospitalsInStep || lag(share) >= 1 - rounding);
  return { shares: moved, asked: asked.map(({ participant }) => participant).toSorted() };
}

/**
 * Returns the number of rows that a hospital's gradient is weighted by. Over many steps all rows get the same weight, even if a hospital
 * was asked before its turn.
 */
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
