// Finds the numerals of a text: digits with their separators, fractions and multipliers, and the unit that follows. ./numbers.ts joins
// neighbouring numerals into quantities.

import { analyteNames, homonymAt, leadingUnit, multiplierNamed, type Unit } from './units.ts';

export type DecimalMark = '.' | ',';
type Reading = readonly [value: number, name: string];

/** A number in words, which the caller has found. */
export type SpeltNumber = { readonly start: number; readonly end: number; readonly value: number };

export type Numeral = {
  readonly start: number;
  /** The end of the number with its multiplier, and the end of its unit. They are equal if no unit follows. */
  readonly end: number;
  readonly unitEnd: number;
  readonly unit: Unit | null;
  /** The unit as it is written. It is empty if no unit follows. */
  readonly unitText: string;
  /** There are two readings if a separator may mark decimals or thousands. They do not include the multiplier. */
  readonly readings: readonly Reading[];
  readonly multiplier: number;
};

/** Thin spaces, no-break spaces and apostrophes group thousands. An ordinary space does so only before 000. */
const digits =
  /[1-9]\d{0,2}(?:(?:[\u00A0\u2009\u202F'’]\d{3}|(?: \d{3})? 000)(?!\d))+(?:[.,]\d+)?|[1-9]\d{0,2}(?:(?:,\d{3})+\.\d+|(?:\.\d{3})+,\d+|(?:,\d{3}){2,}|(?:\.\d{3}){2,})(?!\d)|\d+(?:[.,·]\d+)?|(?<![\p{L}\d.)%\]])\.\d+|[¼-¾⅓⅔]/gu;
const isTwoWays = (written: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(written);

function unitAfter(text: string, end: number): Pick<Numeral, 'unit' | 'unitEnd' | 'unitText'> {
  const from = end + (/^[^\S\n]*[-‐‑–]?[^\S\n]?/u.exec(text.slice(end, end + 6))?.[0].length ?? 0);
  const unit = leadingUnit(text.slice(from, from + 40));
  const unitEnd = unit === null ? end : from + unit.length;
  return { unit, unitEnd, unitText: text.slice(from, unitEnd) };
}

/** The numbers whose separator cannot group thousands. */
const decimals = /(?<![\d.,])(?:\d{1,12}[.,](?:\d{1,2}|\d{4,})(?![.,]?\d)|0[.,]\d+)/g;

function markOf(numbers: readonly string[]): DecimalMark | null {
  const marks = new Set(numbers.map((number) => (number.includes('.') ? '.' : ',')));
  return marks.size !== 1 ? null : marks.has('.') ? '.' : ',';
}

/** Returns the decimal mark of a column of numbers, or null if it uses none or both. */
export const decimalMarkIn = (column: string): DecimalMark | null => markOf(column.match(decimals) ?? []);

/** These measurements are often written without a unit. */
const measureName = /^(?:ph|inr|bmi|hg?b|h(?:a?e|ä)moglobin|hba1c|wbc|crp|temp(?:erature?)?)$/i;

/** In a letter, only measurements show the decimal mark. A time of day, a list of days, a section or a code does not. */
function markOfMeasurements(text: string): DecimalMark | null {
  const measurements = [...text.matchAll(decimals)].filter(({ 0: { length }, index }) => {
    const before = text.slice(Math.max(0, index - 30), index);
    const { unit, unitText } = unitAfter(text, index + length);
    if (unit)
      return !/^(?:time|unknown)$/.test(unit.dimension) && !/^(?:in|u)$/.test(unitText) && !/\p{L}$/u.test(before);
    const name = /([\p{L}\d]+)(?: (?:of|was|von))?[:=]? $/u.exec(before)?.[1] ?? '';
    return measureName.test(name) || analyteNames(name) !== undefined;
  });
  return markOf(measurements.map(([number]) => number));
}

function readingsOf(written: string, markFor: (written: string) => DecimalMark | null): readonly Reading[] {
  const plain = written.replaceAll(/[\s'’]/gu, '').replace('·', '.');
  const [whole, decimal] = [plain.replaceAll(/[.,]/g, ''), plain.replaceAll(/[.,](?=.*[.,])/g, '').replace(',', '.')];
  if (!/\d/.test(written)) return [[fractionOf(written), '']];
  if (!isTwoWays(written)) return [[Number(/^\d+([.,])\d{3}(?:\1\d{3})+$/.test(plain) ? whole : decimal), '']];
  const mark = markFor(written);
  if (mark !== null) return [[Number(written.includes(mark) ? decimal : whole), '']];
  const sign = written.includes(',') ? 'comma' : 'point';
  return [
    [Number(decimal), `decimal ${sign}`],
    [Number(whole), `thousands ${sign}`],
  ];
}

/** A fraction without digits is "and a half". */
function fractionOf(written: string): number {
  const [above = '1', below = '2'] = written.normalize('NFKC').match(/\d/g) ?? [];
  return Number(above) / Number(below);
}

/** Returns the fraction that continues a whole number, as in "2½", "2 1/2 cm" or "two and a half". */
function fractionAfter(text: string, end: number): string {
  const [found = ''] =
    /^(?: ?[¼-¾⅓⅔]|[ -]and[ -]a[ -]half|[ -](?:1\/[234]|2\/3|3\/4)(?!\d))/u.exec(text.slice(end, end + 12)) ?? [];
  return found.includes('/') && !unitAfter(text, end + found.length).unit && !homonymAt(text, end + found.length)
    ? ''
    : found;
}

const exponent = String.raw`(?:(?:\^|\*\*?|[eE])([-−+]?\d\d?)(?!\d)|(⁻?[⁰¹²³⁴-⁹]{1,2}))`;
/** Copying flattens "× 10⁵ copies/mL" to "× 105 copies/mL". */
const timesPower = new RegExp(
  String.raw`^\s?[x×X*·]\s?10(?:${exponent}|([2-9])(?=\s?(?:copies|IU|CFU)\/m))|^[eE]([-−+]?\d\d?)(?![\p{L}\d])`,
  'u',
);
const ownPower = new RegExp(String.raw`^(?!\*\d)${exponent}`, 'u');

/** Reads the multiplier after a number: "million", "k", "× 10^5", "e5", or the exponent of "10^5". */
function multiplierAfter(text: string, start: number, end: number): readonly [factor: number, length: number] {
  const rest = text.slice(end, end + 20);
  const own = text.slice(start, end) === '10' ? ownPower.exec(rest) : null;
  const power = own ?? timesPower.exec(rest);
  if (power) {
    const places = Number(power.slice(1).join('').normalize('NFKC').replace('−', '-'));
    return [10 ** (own ? places - 1 : places), power[0].length];
  }
  const [written = '', word = ''] = /^[^\S\n]?(\p{L}+)(?!\p{L}|\d)(?:(?<=Mio|Tsd|Mrd)\.)?/u.exec(rest) ?? [];
  const hasUnit = (): boolean => unitAfter(text, end + written.length).unit !== null;
  // Without a unit, the letters in "Na 140 K 4.1" and "65M" mean potassium and male.
  if (word === 'M') return hasUnit() && !rest.includes('M/') ? [1e6, written.length] : [1, 0];
  const factor = multiplierNamed(word);
  return factor === undefined || (/^\sK$/.test(written) && !hasUnit()) ? [1, 0] : [factor, written.length];
}

/** Returns the numerals of a text in order. @param mark The decimal mark, if it is not to be taken from the text's measurements. */
export function findNumerals(
  text: string,
  spelt: readonly SpeltNumber[],
  mark?: DecimalMark | null,
): readonly Numeral[] {
  let shown: DecimalMark | null | undefined;
  const markFor = (written: string): DecimalMark | null => {
    if (mark !== undefined) return mark;
    if (shown === undefined) shown = markOfMeasurements(text);
    // Letters mix notations where results are pasted in, and "45.000" is an unlikely way to write 45.
    return shown !== null && written.includes(shown) && written.endsWith('00') ? null : shown;
  };
  const inDigits = Array.from(text.matchAll(digits), ({ 0: { length }, index }) => ({
    start: index,
    end: index + length,
    value: null,
  }));
  const numerals: Numeral[] = [];
  for (const { start, end: bare, value } of [...inDigits, ...spelt].toSorted((a, b) => a.start - b.start)) {
    // The digits of a multiplier or of a unit such as "m2" are not values.
    if (start < (numerals.at(-1)?.unitEnd ?? 0)) continue;
    const isInName = /\p{L}/u.test(text.charAt(start - 1));
    const fraction = isInName ? '' : fractionAfter(text, bare);
    const readings = (value === null ? readingsOf(text.slice(start, bare), markFor) : [[value, ''] as const]).map(
      ([whole, name]): Reading => [whole + (fraction ? fractionOf(fraction) : 0), name],
    );
    const end = bare + fraction.length;
    const after = unitAfter(text, end);
    // In "250 × 10^9/L" and "250 K/µL", the multiplier is part of the unit.
    const isWhole = isInName || after.unit?.dimension.includes('/');
    const [multiplier, length] = isWhole ? [1, 0] : multiplierAfter(text, start, end);
    numerals.push({
      start,
      end: end + length,
      readings,
      multiplier,
      ...(length === 0 ? after : unitAfter(text, end + length)),
    });
  }
  return numerals;
}
