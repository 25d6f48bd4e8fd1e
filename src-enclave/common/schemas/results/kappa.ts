// Measures the agreement between two annotators: raw agreement and Cohen's κ (Educational and Psychological Measurement 20, 1960), with the
// large-sample variance of Fleiss, Cohen and Everitt (Psychological Bulletin 72, 1969, equation 13).

import { z } from 'zod';
import { z95, intervalOf } from './confidence-intervals.ts';

export const agreementSchema = z.object({
  /** The number of rows that both annotators labelled. */
  n: z.int().positive(),
  /** The fraction of these rows on which they agree. */
  observed: z.number(),
  /** Cohen's κ with its 95% confidence interval. It is undefined (null) if both annotators gave every row the same label. */
  kappa: z.object({ value: z.number(), low: z.number(), high: z.number() }).nullable(),
});
export type Agreement = z.infer<typeof agreementSchema>;

/** @param pairs The two annotators' categories for each row. @returns Null if there are no rows. */
export function cohensKappa<Category>(pairs: readonly (readonly [Category, Category])[]): Agreement | null {
  const n = pairs.length;
  if (n === 0) return null;
  const marginal = (side: 0 | 1) => {
    const groups = Map.groupBy(pairs, (pair) => pair[side]);
    return (category: Category): number => (groups.get(category)?.length ?? 0) / n;
  };
  const [first, second] = [marginal(0), marginal(1)];
  const mean = (term: (a: Category, b: Category) => number): number =>
    pairs.reduce((sum, [a, b]) => sum + term(a, b), 0) / n;
  const [observed, chance] = [mean((a, b) => Number(a === b)), mean((a) => second(a))];
  if (chance === 1) return { n, observed, kappa: null };
  const kappaAt = (agreement: number): number => (agreement - chance) / (1 - chance);
  const value = kappaAt(observed);
  const squares = mean((a, b) => (Number(a === b) - (second(a) + first(b)) * (1 - value)) ** 2);
  const spread = squares - (value - chance * (1 - value)) ** 2;
  // The variance is zero if the annotators always agree, or if one of them uses a single label. An interval of width zero would claim
  // certainty, so these cases transform Wilson's interval of the raw agreement instead.
  const wilson = intervalOf({ share: observed, examples: n });
  const margin = (z95 * Math.sqrt(Math.max(0, spread) / n)) / (1 - chance);
  const [low, high] = spread < 1e-12 ? [kappaAt(wilson.low), kappaAt(wilson.high)] : [value - margin, value + margin];
  return { n, observed, kappa: { value, low: Math.max(-1, low), high: Math.min(1, high) } };
}
