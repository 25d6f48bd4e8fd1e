// A number of a workbook as a person reads it in its cell, by the cell's number format (ECMA-376 part 1, 18.8.30 and 18.8.31). Dates
// are the exception: they are shown in many ways, and read in one.

import { format, getFormatFromId, getFormatInfo } from 'numfmt';

export type CellFormat = {
  /** Of what the cell stores. */
  readonly number: (stored: string) => string;
  readonly text: (text: string) => string;
  /** Whether it may show a whole number with other signs than its own digits. */
  readonly isDressing: boolean;
};

const asItIs = (text: string): string => text;
const generalFormat: CellFormat = { number: numberText, text: asItIs, isDressing: false };

/** Excel's own bound. */
const longestCode = 255;
/** Of a float64; a program that wrote more digits meant each of them. */
const isLong = (stored: string): boolean => /^-?\d{16,}$/.test(stored);
const isWithin = (id: number, ...ranges: readonly (readonly [number, number])[]): boolean =>
  ranges.some(([first, last]) => id >= first && id <= last);

/** @param own The code that the workbook gives for this id; the built-in ones have none. */
export function cellFormat(id: number, own: string | undefined, isFrom1904: boolean): CellFormat {
  const date: CellFormat = { ...generalFormat, number: (stored) => dateText(stored, isFrom1904) };
  // Dates of East Asian and Thai editions; and currencies, whose sign is that of the computer that shows them.
  if (own === undefined && isWithin(id, [27, 36], [50, 58], [71, 81])) return date;
  if (own === undefined && (isWithin(id, [5, 8], [41, 44]) || id > 49)) return generalFormat;
  const code = own ?? getFormatFromId(id);
  if (code.length > longestCode || /^(?:general|@|)$/i.test(code)) return generalFormat;
  if (/^0+$/.test(code)) return { ...byCode(code), number: padded(code) };
  const { type } = getFormatInfo(code);
  if (type === 'date' || type === 'datetime') return date;
  // What the library does not know are the letters of other languages' dates, or no format at all.
  if (type === 'error')
    return /[ymdhs]{2}/i.test(code.replaceAll(/"[^"]*"|\\.|\[[^\]]*\]/g, '')) ? date : generalFormat;
  const coded = byCode(code);
  if (type !== 'time') return coded;
  // The library would count a time below zero back from midnight.
  const number = (stored: string): string =>
    stored.startsWith('-') ? `-${coded.number(stored.slice(1))}` : coded.number(stored);
  return { ...generalFormat, number };
}

function byCode(code: string): CellFormat {
  const shown = (value: number | string): string => format(code, value, { nbsp: false, throws: false }).trim();
  return {
    number: (stored) => {
      const value = Number(stored);
      if (isLong(stored) || stored.trim() === '' || !Number.isFinite(value)) return stored;
      const text = shown(value);
      // Some numbers have no way to show, and a key with an exponent is none.
      const isLost = /^#{2,}$/.test(text) || (/\dE\+(?:09|[1-9]\d)/i.test(text) && Number.isInteger(value));
      return isLost ? numberText(stored) : text;
    },
    text: shown('x') === 'x' ? asItIs : shown,
    isDressing: true,
  };
}

function padded(code: string): CellFormat['number'] {
  const { number } = byCode(code);
  return (stored) => (/^(?:0|[1-9]\d*)$/.test(stored) ? stored.padStart(code.length, '0') : number(stored));
}

/** In the format General: no more digits than a spreadsheet keeps, but all of a whole number, and no exponent where it can be left out. */
export function numberText(text: string): string {
  const value = Number(text);
  if (text.trim() === '' || !Number.isFinite(value) || /^-?\d+$/.test(text)) return text;
  return String(Number.isSafeInteger(value) ? value : Number(value.toPrecision(15)));
}

const dayMs = 86_400_000;

/** The day, and the time where there is one, that a spreadsheet keeps as a number of days. */
export function dateText(text: string, isFrom1904: boolean): string {
  const days = Number(text);
  if (text.trim() === '' || !Number.isFinite(days) || days < 0 || days > 3_000_000) return text;
  // A time of day has no date; Excel counts a 29 February 1900 that there never was.
  const first = isFrom1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, days < 60 ? 31 : 30);
  const written = new Date(first + Math.round(days * 86_400) * 1000).toISOString();
  const [date, time] = [written.slice(0, 10), written.slice(11, 19)];
  if (days < 1) return time;
  return Math.round(days * dayMs) % dayMs === 0 || time === '00:00:00' ? date : `${date} ${time}`;
}
