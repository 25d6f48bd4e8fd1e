// Joins the numerals that make up one quantity: a value in two units, such as "5 ft 11 in", and dimensions, such as "12 x 8 cm".

import type { Numeral } from './numerals.ts';
import { homonymAt, parseUnit, type Unit } from './units.ts';

export type Quantity = Numeral & {
  /** A `compound` has the whole value in its first unit, and `largest` stands for all dimensions. Every other numeral in them is a `part`. */
  readonly role?: 'compound' | 'largest' | 'part';
};

const valueOf = ({ readings }: Numeral): number => readings[0]?.[0] ?? 0;
const isSameUnit = (one: Unit | null, other: Unit | null): boolean =>
  one?.dimension === other?.dimension && one?.factor === other?.factor;

/** Each unit with its smaller one, and the way in which the second number is written if the smaller unit is left out, as in "1m80". */
const subdivisions = (
  [
    ['ft', 'in', /^[ -]?(?:\d\d?(?:\.5|½)?|[a-z]+)$/],
    ['[stone_av]', 'lb', /^ ?\d\d?$/],
    ['lb', 'oz', /^ ?\d\d?$/],
    ['m', 'cm', /^ ?\d\d$/],
    ['kg', 'g', /^\d{3}$/],
    ['h', 'min', /^\d\d$/],
    ['weeks', 'days', /^ ?\+ ?\d$/],
  ] as const
).map(([larger, smaller, bare]) => ({ larger: parseUnit(larger), smaller: parseUnit(smaller), bare }));

/** Takes a sign such as ′ or "st" as the numeral's unit, which a second numeral makes certain. */
function withHomonym(text: string, numeral: Numeral): Numeral {
  const found = numeral.unit ? null : homonymAt(text, numeral.end);
  return found ? { ...numeral, unit: found.unit, unitText: found.name, unitEnd: found.end } : numeral;
}

/** Returns the two numerals with their units if they are one value. */
function partsOf(text: string, one: Numeral, other: Numeral): readonly [Numeral, Numeral] | null {
  if (other.start - one.unitEnd > 12 || !Number.isInteger(valueOf(one))) return null;
  const [first, second] = [withHomonym(text, one), withHomonym(text, other)];
  // A gestational age of "38+2 weeks" is 38 weeks and 2 days.
  if (/^ ?\+ ?$/.test(text.slice(one.end, other.start)) && isSameUnit(second.unit, parseUnit('weeks')))
    return [
      { ...one, unit: second.unit, unitText: second.unitText },
      { ...second, unit: parseUnit('days'), unitText: 'days' },
    ];
  const known = subdivisions.find(({ larger }) => isSameUnit(larger, first.unit));
  const gap = text.slice(first.unitEnd, second.start);
  if (second.unit === null) {
    const isFree = !/^[-–/:.,]\d/.test(text.slice(second.end, second.end + 2));
    const isImplied = isFree && first.unitText !== 'M' && known?.bare.test(text.slice(first.unitEnd, second.end));
    return known && isImplied ? [first, { ...second, unit: known.smaller }] : null;
  }
  const isJoined =
    first.unit?.dimension === 'time'
      ? second.unit.dimension === 'time' &&
        (/^[^\S\n]?(?:and |und |\+ ?|-)?$/.test(gap) ||
          (gap === ', ' && /^(?:[.,;)]|$|[ -]old)/.test(text.slice(second.unitEnd, second.unitEnd + 4))))
      : known && isSameUnit(known.smaller, second.unit) && /^[.,-]?[^\S\n]?(?:and |und )?$/.test(gap);
  return isJoined ? [first, second] : null;
}

function compoundAt(text: string, all: readonly Numeral[], at: number): readonly Quantity[] | null {
  const [one, other] = [all[at], all[at + 1]];
  const [first, second] = (one && other && partsOf(text, one, other)) ?? [];
  if (!first?.unit || !second?.unit || second.unit.factor >= first.unit.factor) return null;
  const rest = (valueOf(second) * second.unit.factor) / first.unit.factor;
  if (rest > 1 - 1e-9) return null;
  return [
    { ...first, readings: [[valueOf(first) + rest, '']], unitEnd: second.unitEnd, role: 'compound' },
    { ...second, role: 'part' },
  ];
}

export const isTimesSign = (gap: string): boolean => /^(?: ?\(\p{L}+\))?-?\s?(?:[x×✕*]|by|mal)[\s-]?$/iu.test(gap);

const maxDimensions = 4;

/** A dimension without a unit has that of the next one. The largest spans them all, because it is what a form means by a size. */
function dimensionsAt(text: string, all: readonly Numeral[], at: number): readonly Quantity[] | null {
  const row: Numeral[] = [];
  for (const one of all.slice(at, at + maxDimensions)) {
    const previous = row.at(-1);
    if (previous && !isTimesSign(text.slice(previous.unitEnd, one.start))) break;
    // Letters also write "3 x 2 cm2" for two lengths.
    const side = /^([cm]m)[23²³]$/.exec(one.unitText)?.[1];
    row.push(side === undefined ? one : { ...one, unit: parseUnit(side), unitText: side });
  }
  const [first, last] = [row[0], row.at(-1)];
  if (!first || first === last || !last?.unit || row.some(({ unit }) => unit && unit.dimension !== 'length'))
    return null;
  const sides = row.map((one, place): Quantity => {
    const { unit, unitText } = row.slice(place).find((later) => later.unit) ?? last;
    return { ...one, unit, unitText, role: 'part' };
  });
  const sizes = sides.map((one) => valueOf(one) * (one.unit?.factor ?? 1));
  const whole = { start: first.start, end: last.end, unitEnd: last.unitEnd, role: 'largest' } as const;
  return sides
    .map((one, place) => (place === sizes.indexOf(Math.max(...sizes)) ? { ...one, ...whole } : one))
    .toSorted((a, b) => a.start - b.start);
}

/** Returns one quantity for each numeral, in the order of their starts. */
export function joinNumerals(text: string, all: readonly Numeral[]): readonly Quantity[] {
  const found: Quantity[] = [];
  for (let at = 0; at < all.length; at = found.length)
    found.push(...(compoundAt(text, all, at) ?? dimensionsAt(text, all, at) ?? all.slice(at, at + 1)));
  return found;
}
