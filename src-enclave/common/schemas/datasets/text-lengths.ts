// Summarises the token lengths of a dataset's texts, so that the user can see before a run how much a length limit would cut off and
// whether there are enough positives to test on. The app always reads texts in full unless the user sets a limit.

import { z } from 'zod';
import { minCasesForVerdict } from '../results/case-figures.ts';
import { rareBelow } from '../results/decision.ts';

/** The allowed range of the length limit, in tokens. */
export const lengthLimits = { min: 16, max: 8192 } as const;

/** The token limit above which texts are truncated. Null reads every text in full. */
export const lengthLimitSchema = z.int().min(lengthLimits.min).max(lengthLimits.max).nullable().default(null);

export const textLengthsSchema = z.object({
  /** The model whose tokenizer counted the tokens. */
  model: z.string(),
  /** The token count of each measured row, including any second text and target text. */
  tokens: z.array(z.int().nonnegative()),
  /** True if the task has a linear stage, which makes cross-validation possible. */
  canFitHead: z.boolean(),
  /** The fraction of the measured rows that have the rarer of two labels. Null unless there are exactly two labels. */
  rarerShare: z.number().min(0).max(0.5).nullable(),
});
export type TextLengths = z.infer<typeof textLengthsSchema>;

/** Returns the mean number of tokens read per row under a length limit. */
export function tokensRead({ tokens }: Pick<TextLengths, 'tokens'>, maxTokens: number | null): number {
  return tokens.reduce((sum, length) => sum + Math.min(length, maxTokens ?? length), 0) / Math.max(1, tokens.length);
}

/** Returns the fraction of texts that a length limit truncates, and the fraction of all tokens that it cuts off. */
export function cutBy(
  lengths: Pick<TextLengths, 'tokens'>,
  maxTokens: number | null,
): { readonly texts: number; readonly tokens: number } {
  const cut = lengths.tokens.filter((length) => length > (maxTokens ?? length)).length;
  if (cut === 0) return { texts: 0, tokens: 0 };
  return { texts: cut / lengths.tokens.length, tokens: 1 - tokensRead(lengths, maxTokens) / tokensRead(lengths, null) };
}

/** Returns the expected number of positives of a rare label in `testRows` rows if that is too few to judge a model, and null otherwise. */
export function expectedPositivesIfTooFew(
  { rarerShare }: Pick<TextLengths, 'rarerShare'>,
  testRows: number,
): number | null {
  if (rarerShare === null || rarerShare >= rareBelow) return null;
  const cases = Math.round(rarerShare * testRows);
  return cases < minCasesForVerdict ? cases : null;
}
