// A detail is a part of a text that must be copied exactly: an amount, a date, a frequency, a route or a code. Each is reduced to keys that
// do not depend on its wording, so that "0.25 mg" and "250 mcg" are equal.

import type { TextRange } from '../../../../common/schemas/tasks/spans/words.ts';

export type Detail = TextRange & {
  /** The kind of mark that it gets. */
  readonly kind: 'number' | 'dose';
  /** Details of one group can be mistaken for each other, such as two dates or two masses. */
  readonly group: string;
  /** The input must offer one of these keys. The list is empty if the words may be no detail at all, as in "no one". */
  readonly claims: readonly string[];
  /** The keys that it supports in a response. They include less exact ones, such as a date's year. */
  readonly offers: readonly string[];
};

export const agrees = (stated: Detail, given: Detail): boolean =>
  stated.claims.some((key) => given.offers.includes(key));

export const rangeOf = ({ 0: { length }, index }: RegExpExecArray): TextRange => ({
  start: index,
  end: index + length,
});

/** Compiles a pattern that matches only whole words, in any case. */
export const wholeWords = (pattern: string): RegExp =>
  new RegExp(`(?<![\\p{L}\\d])(?:${pattern})(?![\\p{L}\\d])`, 'giu');
