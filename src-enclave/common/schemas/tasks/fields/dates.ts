// Finds the complete dates in a text, in digits or with an English, German, French or Spanish month. A date such as 03/04/2021 is read in
// the order that the text's other dates use. If they do not settle it, both readings are returned with a doubt.

import { monthSpellings } from '../../../base/month-names.ts';
import type { Doubt } from './form.ts';
import { isRangeJoint } from './qualifiers.ts';
import { leadingUnit } from './units.ts';

export type DateOrder = 'day first' | 'month first';

export type DateMention = {
  readonly start: number;
  readonly end: number;
  /** The date as YYYY-MM-DD. */
  readonly value: string;
  readonly doubt: Doubt | null;
  /** Names the reading that was chosen, if there are two. It is empty otherwise. */
  readonly reading: string;
  /** True if the year may be a number of its own, as in "pulse on 3 May 72". */
  readonly isLoose: boolean;
};

const [month, day] = [String.raw`(${monthSpellings.flat().join('|')})\.?`, String.raw`(\d{1,2})(?:st|nd|rd|th|er|\.)?`];
/** Two digits are not a year if they begin a time, a decimal number or another date. */
const shortYear = String.raw`['’]?(\d{2})(?![.,:/]\d|\p{L}|\.? (?:[ap]m|uhr|${monthSpellings.flat().join('|')})(?!\p{L}))`;
const patterns = {
  iso: /(?<![\d./-])(\d{4})([-/.])(\d{1,2})\2(\d{1,2})(?!\d)/gu,
  digits: /(?<!\d[./]?)(\d{1,2})([-/.])[^\S\n]?(\d{1,2})\2(?:[^\S\n]?(\d{4})|(\d{2}))(?!\2?\d)/gu,
  dayFirst: new RegExp(
    String.raw`(?<!\d)${day}[\s/-]*(?:of |de )?${month},?[\s/-]*(?:del? )?(?:(\d{4})|(?<=-)(\d{2})|(?<!\n|, )${shortYear})(?!\d)`,
    'giu',
  ),
  monthFirst: new RegExp(
    String.raw`(?<!\p{L})${month}[\s/-]*(?:the )?${day}(?:(?:,\s*|\s+|[/-])(\d{4})|(?:, | (?=['’]))${shortYear})(?!\d)`,
    'giu',
  ),
  yearFirst: new RegExp(
    String.raw`(?<![\d/-])(\d{4})(?:[-/]${month}[-/](\d{1,2})(?!\d)|年(\d{1,2})月(\d{1,2})日)`,
    'giu',
  ),
};

export const monthOf = (name = ''): number =>
  1 + monthSpellings.findIndex((names) => names.includes(name.toLowerCase()));

function isoDate(year: number, ofYear: number, ofMonth: number): string | null {
  const date = new Date(Date.UTC(year, ofYear - 1, ofMonth));
  const isReal = year >= 1850 && year < 2200 && date.getUTCMonth() === ofYear - 1 && date.getUTCDate() === ofMonth;
  return isReal ? date.toISOString().slice(0, 10) : null;
}

/** Returns the order that the dates with slashes or hyphens use, or null if they show none or both. */
function orderOf(dates: readonly RegExpExecArray[]): DateOrder | null {
  const shows = (dayAt: number, monthAt: number): boolean =>
    dates.some(
      (date) =>
        date[2] !== '.' &&
        Number(date[dayAt]) > 12 &&
        isoDate(Number(date[4] ?? 2000), Number(date[monthAt]), Number(date[dayAt])) !== null,
    );
  return shows(1, 3) === shows(3, 1) ? null : shows(1, 3) ? 'day first' : 'month first';
}

/** Returns the order of a column of dates. */
export const dateOrderIn = (column: string): DateOrder | null => orderOf([...column.matchAll(patterns.digits)]);

const codeBefore = /(?:\p{L}[-/]?|(?:#|\b(?:no|nr|number|id|ref|lot|batch|charge|case|tel))[.:]* ?)$/iu;

/**
 * In a letter, only real dates with a whole year and the same separator settle the order, and no other date may contradict them. A dosing
 * scheme such as 10-14-12 or a batch number settles nothing.
 */
function orderInLetter(text: string, all: readonly RegExpExecArray[], separator: string): DateOrder | null {
  const dates = all.filter(
    ({ 4: year, index }) => year && !codeBefore.test(text.slice(Math.max(0, index - 12), index)),
  );
  return orderOf(dates) && orderOf(dates.filter(([, , mark]) => mark === separator));
}

/** A two-digit year below this is read as 20xx. Such a date always carries a doubt. */
const centuryPivot = 40;

const boundBefore =
  /(?<!\p{L})(?:before|after|prior to|(?:later|earlier) than|(?:vor|nach) dem|(?:spätestens|frühestens)(?: am)?) $/iu;

/** Returns the doubt of a date that is only a bound, or that ends a range whose start has no year, as in "3–5 March 2021". */
function doubtBefore(before: string): Doubt | null {
  if (boundBefore.test(before)) return 'bound';
  const first = /(?<![\p{L}\d.,:/-])(?:[0-2]?\d|3[01])(?:\.(?:\d\d?\.)?|st|nd|rd|th)?(\D{1,9})$/u.exec(before);
  const isRange = first !== null && isRangeJoint(first[1] ?? '', before.slice(0, first.index));
  return isRange || /(?:between|zwischen dem) (?:.{8,18} [au]nd (?:dem )?)?$/i.test(before) ? 'range' : null;
}

/** @param order The order of day and month. By default it is the one that the text's other dates show. */
export function findDates(text: string, order?: DateOrder | null): readonly DateMention[] {
  const inDigits = [...text.matchAll(patterns.digits)];
  const orders = new Map(
    ['/', '-'].map((mark) => [mark, order === undefined ? orderInLetter(text, inDigits, mark) : order]),
  );
  const found: DateMention[] = [];
  type Reading = readonly [month: number, day: number, name?: string];
  const add = ({ index, 0: whole }: RegExpExecArray, written: string, readings: readonly Reading[]): void => {
    const isShort = written.length === 2;
    const [end, isLoose] = [index + whole.length, / \d\d$/.test(whole)];
    if (isLoose && leadingUnit(text.slice(end, end + 20).replace(/^[ -]/, ''))) return;
    const year = Number(written) + (isShort ? (Number(written) < centuryPivot ? 2000 : 1900) : 0);
    const dates = new Map(readings.map(([ofYear, ofMonth, name = '']) => [isoDate(year, ofYear, ofMonth), name]));
    dates.delete(null);
    const doubt = dates.size > 1 || isShort ? 'ambiguous' : doubtBefore(text.slice(Math.max(0, index - 40), index));
    for (const [value, name] of dates)
      if (value !== null) found.push({ start: index, end, value, doubt, isLoose, reading: dates.size > 1 ? name : '' });
  };
  for (const date of text.matchAll(patterns.iso)) add(date, date[1] ?? '', [[Number(date[3]), Number(date[4])]]);
  for (const date of text.matchAll(patterns.dayFirst))
    add(date, date[3] ?? date[4] ?? date[5] ?? '', [[monthOf(date[2]), Number(date[1])]]);
  for (const date of text.matchAll(patterns.monthFirst))
    add(date, date[3] ?? date[4] ?? '', [[monthOf(date[1]), Number(date[2])]]);
  for (const date of text.matchAll(patterns.yearFirst))
    add(date, date[1] ?? '', [[Number(date[4] ?? monthOf(date[2])), Number(date[3] ?? date[5])]]);
  for (const date of inDigits) {
    const [first, second] = [Number(date[1]), Number(date[3])];
    // Dates with full stops put the day first.
    const known = first > 12 || second > 12 ? null : date[2] === '.' ? 'day first' : orders.get(date[2] ?? '');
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
