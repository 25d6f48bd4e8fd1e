// Finds the complete dates in a text, in digits or with an English, German, French or Spanish month. A date such as 03/04/2021 is read in
// the order that the text's other dates use. If they do not settle it, both readings are returned with a doubt.

import { monthSpellings } from '../../../base/month-names.ts';
import type { Doubt } from './form.ts';

export type DateOrder = 'day first' | 'month first';

export type DateMention = {
  readonly start: number;
  readonly end: number;
  /** The date as YYYY-MM-DD. */
  readonly value: string;
  readonly doubt: Doubt | null;
  /** Names the reading that was chosen, if there are two. It is empty otherwise. */
  readonly reading: string;
};

const [month, day] = [String.raw`(${monthSpellings.flat().join('|')})\.?`, String.raw`(\d{1,2})(?:st|nd|rd|th|er|\.)?`];
const patterns = {
  iso: /(?<![\d./-])(\d{4})([-/.])(\d{1,2})\2(\d{1,2})(?!\d)/gu,
  digits: /(?<!\d[./]?)(\d{1,2})([-/.])[^\S\n]?(\d{1,2})\2(?:[^\S\n]?(\d{4})|(\d{2}))(?!\2?\d)/gu,
  dayFirst: new RegExp(
    String.raw`(?<!\d)${day}[\s/-]*(?:of |de )?${month},?[\s/-]*(?:del? )?(?:(\d{4})|(?<=-)(\d{2}))(?!\d)`,
    'giu',
  ),
  monthFirst: new RegExp(String.raw`(?<!\p{L})${month}\s*${day}(?:,\s*|\s+)(\d{4})(?!\d)`, 'giu'),
};

const monthOf = (name = ''): number => 1 + monthSpellings.findIndex((names) => names.includes(name.toLowerCase()));

function isoDate(year: number, ofYear: number, ofMonth: number): string | null {
  const date = new Date(Date.UTC(year, ofYear - 1, ofMonth));
  const isReal = year >= 1850 && year < 2200 && date.getUTCMonth() === ofYear - 1 && date.getUTCDate() === ofMonth;
  return isReal ? date.toISOString().slice(0, 10) : null;
}

/** Returns the order that the dates with slashes or hyphens use, or null if they show none or both. */
export function dateOrderIn(text: string): DateOrder | null {
  const dates = [...text.matchAll(patterns.digits)].filter(([, , mark]) => mark !== '.');
  const shows = (dayAt: number, monthAt: number): boolean =>
    dates.some((date) => Number(date[dayAt]) > 12 && Number(date[dayAt]) <= 31 && Number(date[monthAt]) <= 12);
  return shows(1, 3) === shows(3, 1) ? null : shows(1, 3) ? 'day first' : 'month first';
}

/** A two-digit year below this is read as 20xx. Such a date always carries a doubt. */
const centuryPivot = 40;

export function findDates(text: string, order: DateOrder | null = dateOrderIn(text)): readonly DateMention[] {
  const found: DateMention[] = [];
  type Reading = readonly [month: number, day: number, name?: string];
  const add = ({ index, 0: { length } }: RegExpExecArray, written: string, readings: readonly Reading[]): void => {
    const isShort = written.length === 2;
    const year = Number(written) + (isShort ? (Number(written) < centuryPivot ? 2000 : 1900) : 0);
    const dates = new Map(readings.map(([ofYear, ofMonth, name = '']) => [isoDate(year, ofYear, ofMonth), name]));
    dates.delete(null);
    const doubt = dates.size > 1 || isShort ? 'ambiguous' : null;
    for (const [value, name] of dates)
      if (value !== null)
        found.push({ start: index, end: index + length, value, doubt, reading: dates.size > 1 ? name : '' });
  };
  for (const date of text.matchAll(patterns.iso)) add(date, date[1] ?? '', [[Number(date[3]), Number(date[4])]]);
  for (const date of text.matchAll(patterns.dayFirst))
    add(date, date[3] ?? date[4] ?? '', [[monthOf(date[2]), Number(date[1])]]);
  for (const date of text.matchAll(patterns.monthFirst))
    add(date, date[3] ?? '', [[monthOf(date[1]), Number(date[2])]]);
  for (const date of text.matchAll(patterns.digits)) {
    const [first, second] = [Number(date[1]), Number(date[3])];
    // Dates with full stops put the day first.
    const known = first > 12 || second > 12 ? null : date[2] === '.' ? 'day first' : order;
    const readings: readonly Reading[] = [
      [second, first, 'day first'],
      [first, second, 'month first'],
    ];
    add(
      date,
      date[4] ?? date[5] ?? '',
      readings.filter(([, , name]) => (known ?? name) === name),
    );
  }
  return found.toSorted((a, b) => a.start - b.start);
}
