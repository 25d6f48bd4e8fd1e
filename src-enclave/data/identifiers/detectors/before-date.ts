// Examines the text before a date: whether a date can start there, and whether the finding extends back over a weekday or the start of a
// date range such as a hospital stay.

import { isDay, weekdayBefore } from './months.ts';

/**
 * A lookbehind for the start of a date. A date cannot start inside a word or a number, but it can directly follow an abbreviation
 * ("geb.03.04.1950") or another date.
 */
export const open = String.raw`(?<![A-Za-zÀ-ÖØ-öø-ɏ\d]|\d[.,/])`;

/** Matches the start of a date range: a day, or a day and a month, followed by a dash or a word such as "until". */
const beginning =
  /(?<![\p{L}\d]|\d[.,/])(\d{1,2})(?:([./-])(\d{1,2})(?:\2(?:\d{4}|\d{2}))?)?\.?\s?(?:[-–—]|(?<=\.)\/|(?:bis(?: zum)?|to|until|till|au|al?|auf den|und|u\.|and|y|et)\s)\s?$/u;

/**
 * Returns the start of a date range at the end of `before`, or an empty string if there is none. In "75 et 3/4", for example, 75 is not a
 * day.
 */
export function rangeStartBefore(before: string): string {
  const [begun = '', first, , second] = beginning.exec(before) ?? [];
  return isDay(Number(first)) && (second === undefined || isDay(Number(second))) ? begun : '';
}

/** Returns the start of a date, extended back over the start of its range and its weekday. Null if the date is part of a code. */
export function extendedDateStart(text: string, start: number): number | null {
  const before = text.slice(Math.max(0, start - 24), start);
  const begun = rangeStartBefore(before);
  if (begun === '' && /[\p{L}\d]-$/u.test(before)) return null;
  const from = start - begun.length;
  const weekday = weekdayBefore.exec(text.slice(Math.max(0, from - 16), from));
  return from - (weekday?.[0].length ?? 0);
}
