// Renders a workbook's numbers as they appear in their cells, following the cell's number format (ECMA-376 part 1, 18.8.30 and 18.8.31).
// Dates are the exception: whatever their format, they are read as ISO dates.

import { format, getFormatFromId, getFormatInfo } from 'numfmt';

export type CellFormat = {
  /** Renders the number that the cell stores. */
  readonly number: (stored: string) => string;
  readonly text: (text: string) => string;
  /** True if the format may show an integer as something other than its plain digits. */
  readonly decoratesIntegers: boolean;
};

const asItIs = (text: string): string => text;
const generalFormat: CellFormat = { number: numberText, text: asItIs, decoratesIntegers: false };

/** Excel's limit on the length of a format code. */
const maxCodeLength = 255;
/**
 * True for an integer of 16 or more digits, which a float64 may not hold exactly. A program that wrote that many digits meant all of them.
 */
const isLong = (stored: string): boolean => /^-?\d{16,}$/.test(stored);
const isWithin = (id: number, ...ranges: readonly (readonly [number, number])[]): boolean =>
  ranges.some(([first, last]) => id >= first && id <= last);

/**
 * Returns the format with the given ID.
 * @param own The format code that the workbook defines for this ID. Undefined for a built-in format.
 */
export function cellFormat(id: number, own: string | undefined, isFrom1904: boolean): CellFormat {
  const date: CellFormat = { ...generalFormat, number: (stored) => dateText(stored, isFrom1904) };
  // These built-in IDs are dates in East Asian and Thai editions. The next line covers currencies, whose symbol depends on the viewer's
  // locale.
  if (own === undefined && isWithin(id, [27, 36], [50, 58], [71, 81])) return date;
  if (own === undefined && (isWithin(id, [5, 8], [41, 44]) || id > 49)) return generalFormat;
  const code = own ?? getFormatFromId(id);
  if (code.length > maxCodeLength || /^(?:general|@|)$/i.test(code)) return generalFormat;
  if (/^0+$/.test(code)) return { ...byCode(code), number: padded(code) };
  const { type } = getFormatInfo(code);
  if (type === 'date' || type === 'datetime') return date;
  // A code that the library cannot parse is either a date in another language's letters or invalid.
  if (type === 'error')
    return /[ymdhs]{2}/i.test(code.replaceAll(/"[^"]*"|\\.|\[[^\]]*\]/g, '')) ? date : generalFormat;
  const coded = byCode(code);
  if (type !== 'time') return coded;
  // The library would count a negative time backwards from midnight.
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
      // Falls back to the plain number if the format cannot show it ("###"), or if it would turn a long ID into scientific notation.
      const isLost = /^#{2,}$/.test(text) || (/\dE\+(?:09|[1-9]\d)/i.test(text) && Number.isInteger(value));
      return isLost ? numberText(stored) : text;
    },
    text: shown('x') === 'x' ? asItIs : shown,
    decoratesIntegers: true,
  };
}

function padded(code: string): CellFormat['number'] {
  const { number } = byCode(code);
  return (stored) => (/^(?:0|[1-9]\d*)$/.test(stored) ? stored.padStart(code.length, '0') : number(stored));
}

/**
 * Renders a number in the General format. Integers keep all their digits, other numbers keep 15 significant digits as in a spreadsheet, and
 * an exponent is avoided where possible.
 */
export function numberText(text: string): string {
  const value = Number(text);
  if (text.trim() === '' || !Number.isFinite(value) || /^-?\d+$/.test(text)) return text;
  return String(Number.isSafeInteger(value) ? value : Number(value.toPrecision(15)));
}

const dayMs = 86_400_000;

/** Converts a spreadsheet's serial day number to an ISO date, with the time if there is one. */
export function dateText(text: string, isFrom1904: boolean): string {
  const days = Number(text);
  if (text.trim() === '' || !Number.isFinite(days) || days < 0 || days > 3_000_000) return text;
  // Excel counts a 29 February 1900 that never existed. A value below 1 is a time of day without a date.
  const first = isFrom1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, days < 60 ? 31 : 30);
  const written = new Date(first + Math.round(days * 86_400) * 1000).toISOString();
  const [date, time] = [written.slice(0, 10), written.slice(11, 19)];
  if (days < 1) return time;
  return Math.round(days * dayMs) % dayMs === 0 || time === '00:00:00' ? date : `${date} ${time}`;
}
