// How long texts are for a model, so that a person knows before a run what a limit leaves unread, and whether there are enough
// cases to test on. One rule wherever the app trains: texts are read whole unless a person sets a limit.

import { z } from 'zod';
import { fewCases } from '../results/case-figures.ts';
import { rareBelow } from '../results/decision.ts';

/** In tokens. */
export const lengthLimits = { min: 16, max: 8192 } as const;

/** Longer texts are cut; null: every text is read whole. */
export const lengthLimitSchema = z.int().min(lengthLimits.min).max(lengthLimits.max).nullable().default(null);

export const textLengthsSchema = z.object({
  /** Whose tokens are counted. */
  model: z.string(),
  /** Tokens of some rows, with second text and written answer. */
  tokens: z.array(z.int().nonnegative()),
  /** The rows have labels, and the model is an encoder: they can be cross-validated. */
  canFitHead: z.boolean(),
  /** Of these rows, those with the rarer of two labels; null where there are not two. */
  rarerShare: z.number().min(0).max(0.5).nullable(),
});
export type TextLengths = z.infer<typeof textLengthsSchema>;

/** Of a row, on average. */
export function tokensRead({ tokens }: Pick<TextLengths, 'tokens'>, maxTokens: number | null): number {
  return tokens.reduce((sum, length) => sum + Math.min(length, maxTokens ?? length), 0) / Math.max(1, tokens.length);
}

/** What a limit costs: the share of the texts that lose their end, and of all tokens that are not read. */
export function cutBy(
  lengths: Pick<TextLengths, 'tokens'>,
  maxTokens: number | null,
): { readonly texts: number; readonly tokens: number } {
  const cut = lengths.tokens.filter((length) => length > (maxTokens ?? length)).length;
  if (cut === 0) return { texts: 0, tokens: 0 };
  return { texts: cut / lengths.tokens.length, tokens: 1 - tokensRead(lengths, maxTokens) / tokensRead(lengths, null) };
}

/** About how many cases of a rare finding so many test rows would hold, where that is too few for a verdict; else null. */
export function fewCasesAmong({ rarerShare }: Pick<TextLengths, 'rarerShare'>, testRows: number): number | null {
  if (rarerShare === null || rarerShare >= rareBelow) return null;
  const cases = Math.round(rarerShare * testRows);
  return cases < fewCases ? cases : null;
}
