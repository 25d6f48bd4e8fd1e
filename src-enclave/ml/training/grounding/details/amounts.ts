// Reads numbers with their signs and whole units, by the same rules as a form's fields.

import { findNumbers, type NumberMention } from '../../../../common/schemas/tasks/fields/numbers.ts';
import { isBound } from '../../../../common/schemas/tasks/fields/qualifiers.ts';
import { parseUnit, type Unit } from '../../../../common/schemas/tasks/fields/units.ts';
import { rangeOf, wholeWords, type Detail } from './detail.ts';
import { numberWordsIn, speltNumbers } from './number-words.ts';

/** The group of amounts without a unit. */
export const plainNumbers = 'number';

export const ages = 'age';

const doseDimension = /^(?:mass|volume|amount|charge|activity)(?!\/volume)/;
const oneTimeUnit = wholeWords('an?(?= (?:hour|day|week|month|year)\\b)');
const upperBound =
  /[<≤⩽≦＜]|&l[te];|less|fewer|lower|smaller|shorter|younger|below|under|up ?to|most|max|unter|weniger|kleiner|niedriger|jünger|bis zu|höchs|moins|menos|menor|inf/iu;

/** People leave out the unit of an age, a blood pressure, a pulse and a temperature. Any other unit must be in the input. */
const isImplied = ({ dimension, factor }: Unit): boolean =>
  ['pressure', '/time', 'temperature'].includes(dimension) || factor === parseUnit('year')?.factor;

const inBaseUnit = (value: number, { dimension, factor, offset = 0 }: Unit): string =>
  `${(value * factor + offset).toPrecision(9)} ${dimension}`;

const isAge = (text: string, { start, unitEnd, unitText }: NumberMention): boolean =>
  /^(?:yo|jährig)/i.test(unitText) ||
  /^(?:[ -](?:old|of age|alt)|\/o)\b/i.test(text.slice(unitEnd, unitEnd + 8)) ||
  /\b(?:age(?: of|d|:)?|alter(?: von)?) $/i.test(text.slice(Math.max(0, start - 11), start));

function boundOf(text: string, { start, unitEnd, unit }: NumberMention): '' | '<' | '>' {
  const before = text.slice(Math.max(0, start - 16), start);
  // "Over three days" is a duration.
  if (!isBound(text, start, unitEnd) || (unit?.dimension === 'time' && /(?:over|über) $/i.test(before))) return '';
  const isWrittenBefore = isBound(text.slice(0, unitEnd), start, unitEnd);
  return upperBound.test(isWrittenBefore ? before : text.slice(unitEnd, unitEnd + 16)) ? '<' : '>';
}

/** Returns the offsets of the numbers that count the items of a list, from 1 on. */
function listNumbers(text: string): ReadonlySet<number> {
  const offsets = new Set<number>();
  let last = 0;
  for (const { 0: digits, index } of text.matchAll(/(?<=(?:^|[\n.:]) *)\d{1,2}(?=[.)](?:[\s\p{Lu}]|$))/gu)) {
    const item = text.slice(index + 2, index + 6);
    const isFirst = digits === '1' && (index === 0 ? /\S/ : /^ *\p{L}/u).test(item);
    if (!isFirst && (last === 0 || Number(digits) !== last + 1)) continue;
    last = Number(digits);
    offsets.add(index);
  }
  return offsets;
}

function amountOf(text: string, mention: NumberMention): Detail {
  const { start, end, unitEnd, nearby, unitText, value } = mention;
  const unit = mention.unit?.dimension === 'unknown' ? { dimension: unitText.toLowerCase(), factor: 1 } : mention.unit;
  const bound = boundOf(text, mention);
  const measured = (of: Unit): string => bound + inBaseUnit(value, of);
  const [plain, unitless] = [`${bound}${value}`, `${bound}${value} without a unit`];
  // Two texts may show different decimal marks, so that the same "1.250 mg" is read differently.
  const literal = `written ${bound}${text.slice(start, unitEnd)}`;
  const isArticle =
    /^an?$/i.test(text.slice(start, end)) || (!unit && /^(?:one|ein\p{L}*)$/iu.test(text.slice(start, end)));
  const claims = unit ? [literal, measured(unit), ...(isImplied(unit) ? [unitless] : [])] : [literal, plain];
  return {
    start,
    end: unitEnd,
    kind: unit && doseDimension.test(unit.dimension) ? 'dose' : 'number',
    group: isAge(text, mention) ? ages : (unit?.dimension ?? plainNumbers),
    claims: isArticle ? [] : claims,
    offers: [literal, plain, unit ? measured(unit) : unitless, ...(nearby ? [measured(nearby.unit)] : [])],
  };
}

export function amountsIn(whole: string): readonly Detail[] {
  const text = whole.replaceAll(/(?<![\d/.-]|\d )1\/2(?![\d/])/g, '  ½');
  const articles = Array.from(text.matchAll(oneTimeUnit), (match) => ({ ...rangeOf(match), value: 1 }));
  const listed = listNumbers(text);
  // Where two readings are possible, "5,000" is read as five thousand and "-3" as minus three.
  const mentions = findNumbers(text, [...speltNumbers(text), ...articles]).filter(
    ({ start, reading }) => !listed.has(start) && !/^decimal|sign 1$/.test(reading),
  );
  const amounts = [...Map.groupBy(mentions, ({ end, role }) => `${end} ${role}`).values()].flatMap((readings) =>
    readings.slice(0, 1).map((mention) => amountOf(text, mention)),
  );
  const hints = numberWordsIn(text).map(({ start, end, value }): Detail => ({
    start,
    end,
    kind: 'number',
    group: plainNumbers,
    claims: [],
    offers: [String(value)],
  }));
  return [...amounts, ...hints];
}
