// Reads dates as dates, whether they are written in digits or spoken, and whether they are complete or only name a month.

import { monthSpellings } from '../../../../common/base/month-names.ts';
import { findDates, monthOf } from '../../../../common/schemas/tasks/fields/dates.ts';
import { rangeOf, wholeWords, type Detail } from './detail.ts';
import { speltNumbers } from './number-words.ts';

type Parts = { readonly year?: number | undefined; readonly month: number; readonly day?: number | undefined };

const asDate = { kind: 'number', group: 'date' } as const;

const keyOf = ({ year, month, day }: Parts): string => `date ${year ?? ''}-${month}-${day ?? ''}`;

/** A date also supports its parts, and their numbers, as in "04/15". */
const offersOf = ({ year, month, day }: Parts): readonly string[] => [
  ...[{ year, month, day }, { year, month }, { month, day }, { month }].map(keyOf),
  ...[year, month, day].flatMap((part) => (part === undefined ? [] : [String(part)])),
];

/** If the order of day and month is unknown, the date supports only its year and the same digits. */
export function completeDatesIn(text: string): readonly Detail[] {
  return [...Map.groupBy(findDates(text), ({ start }) => start)].map(([start, mentions]) => {
    const readings = mentions.map(({ value }) => {
      const [year, month = 0, day] = value.split('-').map(Number);
      return { year, month, day };
    });
    const keys = readings.map(keyOf);
    const offers = readings.length === 1 ? readings.flatMap(offersOf) : [keys.join(), String(readings[0]?.year)];
    return { ...asDate, start, end: mentions[0]?.end ?? start, claims: [...keys, keys.join()], offers };
  });
}

const ordinals =
  `first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth fifteenth sixteenth
  seventeenth eighteenth nineteenth twentieth`.split(/\s+/);
const day = String.raw`(?:[0-2]?\d|3[01])(?:st|nd|rd|th)?|(?:(?:twenty|thirty)[ -])?(?:${ordinals.join('|')})|thirtieth`;
const partialDate = wholeWords(
  String.raw`(?:(?<before>${day})\.? (?:of )?)?(?<month>${monthSpellings.flat().join('|')})(?:\.? (?:the )?(?<after>${day}))?`,
);

function dayOf(written: string): number {
  const word = written.toLowerCase();
  if (/^\d/.test(word)) return Number.parseInt(word, 10);
  const tens = word.startsWith('twenty') ? 20 : /^thirt(?:y|ieth)/.test(word) ? 30 : 0;
  return tens + 1 + ordinals.indexOf(word.split(/[ -]/).at(-1) ?? '');
}

/** Returns the year that follows a date, with its end. */
function yearAt(text: string, at: number): { readonly value: number; readonly end: number } | null {
  const start = at + (/^,? (?:of )?/.exec(text.slice(at, at + 5))?.[0].length ?? 0);
  const rest = text.slice(start, start + 40);
  const year = /^\d{4}\b/.test(rest)
    ? { value: Number.parseInt(rest, 10), end: 4 }
    : speltNumbers(rest).find((number) => number.start === 0);
  return year && year.value >= 1900 && year.value < 2200 ? { value: year.value, end: start + year.end } : null;
}

export function partialDatesIn(text: string): readonly Detail[] {
  return [...text.matchAll(partialDate)].flatMap((match) => {
    const { before, month: name = '', after } = match.groups ?? {};
    const [{ start, end }, written] = [rangeOf(match), before ?? after];
    const year = yearAt(text, end);
    // "May", "Jan" and "ago" are also other words.
    const isAlone = written === undefined && year === null;
    const isMonth =
      !isAlone || name.length > 4 || /\b(?:in|since|last|im|seit) $/i.test(text.slice(Math.max(0, start - 7), start));
    if (!isMonth || !/^\p{Lu}/u.test(name)) return [];
    const parts = { year: year?.value, month: monthOf(name), day: written === undefined ? undefined : dayOf(written) };
    return [{ ...asDate, start, end: year?.end ?? end, claims: [keyOf(parts)], offers: offersOf(parts) }];
  });
}
