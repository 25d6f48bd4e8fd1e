// Determines the unit of a number field from the words of its schema, or from the letters in which its values occur.

import { sumBy } from '../../../base/sums.ts';
import { minShownCount } from '../../study/count-terms.ts';
import { findNumbers } from './numbers.ts';
import { fromUcum } from './ucum.ts';
import { homonymAt, leadingUnit, parseUnit, wordsOfName } from './units.ts';

/** These are units wherever they stand. Others are also ordinary words or abbreviations, such as "days", "foot" and "Mg". */
const symbol =
  /^(?:[kK]g|[mµμ]g|mcg|lbs?|[cm]m[23²³]?|m[lL2²]|mm ?[hH]g|kPa|bpm|kcal|Gy|%|percent|°.+|(?:kilo|centi|milli|gram|pound|inch)\w*)$/u;
/** After these words, a unit belongs to a condition, as in "in the past 3 months" or "nodes over 10 mm". */
const counted =
  /(?:(?<![\p{L}\d])\d+|(?<!\p{L})(?:one|two|three|four|five|six|twelve|drei|sechs|zwölf|first|last|past|previous|next|recent|this|each|every|per|pro|letzte[nms]?|not(?: in)?|nicht(?: in)?|from|or|oder))[ -]?$/iu;
/** After these words, a number is an example of the field's own values. */
const example = /(?:(?:e\.g\.|z\. ?B\.|nearest),? [\d.,]+|(?:^|[([]|range:? )[\d.,]+ ?[-–] ?[\d.,]+) ?$/i;

/** Lists the units in a label or a description. A unit is introduced if brackets, commas or a word such as "in" set it apart. */
function unitsIn(text: string): readonly { readonly unit: string; readonly isIntroduced: boolean }[] {
  let end = 0;
  return [...text.matchAll(/(?<=^|[\s([,;:])\S|[%°]/gu)].flatMap(({ index }) => {
    if (index < end) return [];
    const found = leadingUnit(text.slice(index, index + 60));
    const homonym = found ? null : homonymAt(text, index);
    end = homonym?.end ?? index + (found?.length ?? 0);
    const [before, after] = [text.slice(0, index), text.slice(end)];
    const unit = homonym?.name ?? fromUcum(text.slice(index, end));
    const dimension = parseUnit(unit)?.dimension;
    const isChoice = /^ (?:or|oder) /.test(after) && leadingUnit(after.replace(/^ \w+ /, '')) !== null;
    if (dimension === undefined || isChoice || /^-?[\p{L}\d]/u.test(after)) return [];
    // "Lesion(s)" is a plural, and "in foot" and "in year" name a place and a period.
    if (/\p{L}\(s$| in (?:foot|unit|second|day|week|month|year)$/u.test(text.slice(0, end))) return [];
    if (counted.test(before) && (dimension === 'time' || !example.test(before))) return [];
    const isApart = /(?:^|[([,;:–-]) ?$/.test(before) && /^ ?(?:$|[()[\],;.:])/.test(after);
    // "In MS" names a disease, and "in week 12" a visit.
    const isAfterIn =
      /(?<!\p{L})(?:in|en)(?: (?:whole|completed|full))? $/iu.test(before) &&
      !/^ \d/.test(after) &&
      !/^\p{Lu}{2}$/u.test(unit);
    // A first word such as "HR", "Mg" or "Year" names what is measured.
    const isIntroduced = isAfterIn || (isApart && (index > 0 || /^\p{Ll}{3,}s$/u.test(unit)));
    // "(C)" and "(stone)" are units only for a temperature or a weight.
    if (
      homonym &&
      !(
        isIntroduced &&
        (dimension === 'temperature' ? /temp/i.test(text) : dimension === 'mass' && /weight/i.test(text))
      )
    )
      return [];
    const isQuotient = dimension.includes('/') && !/^(?:per|pro|times?) /i.test(unit);
    return isIntroduced || isQuotient || symbol.test(unit) ? { unit, isIntroduced } : [];
  });
}

/** Returns the unit that a text states. Units of several kinds, as in the formula of the BMI, state none. */
function unitInText(text: string): string | undefined {
  const found = unitsIn(text);
  // Beside another unit, "(min)" is a minimum and "(L)" a side.
  const all = found.length > 1 ? found.filter(({ unit }) => !/^(?:min|L)$/.test(unit)) : found;
  const introduced = all.filter(({ isIntroduced }) => isIntroduced);
  const units = (introduced.length > 0 ? introduced : all).map(({ unit }) => unit);
  const last = units.find((unit) => text.endsWith(`(${unit})`) || text.endsWith(`[${unit}]`));
  return last ?? (new Set(units.map((unit) => parseUnit(unit)?.dimension)).size === 1 ? units[0] : undefined);
}

/** Returns the unit among the words of a name such as `creatinine_mg_dl` or `weight_kg_admission`. */
function unitInWords(name: string): string | undefined {
  if (/ (?:or|oder) |(?:\/| in )(?:day|week|month|year)$/.test(name)) return undefined;
  const words = wordsOfName(name);
  const isPhrase = name.includes(' ');
  for (let start = 1; start < words.length; start++)
    for (let end = Math.min(words.length, start + 3); end > start; end--) {
      const unit = words.slice(start, end).join('/').replace('per/', '');
      const [dimension, before] = [parseUnit(unit)?.dimension, words[start - 1] ?? ''];
      // A word such as "min" or "d" rarely names a unit, and neither does "day" in "dose_per_day" or in "weight_kg_day_1".
      if (
        dimension === undefined ||
        /^(?:min|unit|foot|[^gm%])$|^(?:\d|(?:in|[bx]|k(?!\/(?:ul|mcl|mm3))|time|log\d*)\/)/.test(unit) ||
        words[start] === 'per' ||
        before === 'per'
      )
        continue;
      if (end < words.length && (isPhrase || !(symbol.test(unit) || dimension.endsWith('/volume')) || unit === 'mg'))
        continue;
      if (unit === 'in' && !/height|length|waist|circumference|^ht$/.test(before)) continue;
      if (!counted.test(before) || (!isPhrase && dimension !== 'time')) return unit;
    }
  return undefined;
}

type FieldWords = { readonly name: string } & Partial<
  Readonly<Record<'title' | 'description' | 'unit', string | undefined>>
>;

/**
 * Returns the unit that a schema states for a field, anywhere in its name, its title or its description. An age is in years unless they
 * say otherwise. An explicit `unit` comes first, and is returned even if it is unknown, so that the form's check can name it.
 */
export function unitOfField({ name, title = '', description = '', unit }: FieldWords): string | null {
  if (unit !== undefined) {
    const plain = fromUcum(unit.trim());
    return plain === '' ? null : parseUnit(plain) ? plain : unit;
  }
  // By convention, a REDCap field note is the unit alone.
  const note = fromUcum(description).replace(/^in |^[([]|[)\]]$/g, '');
  if (parseUnit(note)) return note;
  const stated = [...[title, name].map(unitInText), ...[title, name].map(unitInWords), unitInText(description)].find(
    Boolean,
  );
  return (
    stated ?? ([title, name].some((label) => /^(?:age|alter|edad)$/.test(wordsOfName(label)[0] ?? '')) ? 'years' : null)
  );
}

/** A stated value with its letter. A row without a patient ID counts as one person. */
export type ValueInLetter = {
  readonly value: number;
  readonly letter?: string | undefined;
  readonly person?: string | undefined;
};

/** Returns the unit that the letters write after these values, if at least a quarter of them have one and nearly all of those agree. */
export function unitInLetters(rows: readonly ValueInLetter[]): string | undefined {
  const read = rows.filter(({ letter }) => letter !== undefined);
  const found = read.flatMap(({ letter = '', value, person }, row) => {
    const mentions = findNumbers(letter).filter((one) => one.value === value);
    const written = fromUcum(mentions.find(({ unitText }) => unitText !== '')?.unitText ?? '');
    const unit = parseUnit(written);
    // A score of 6 also matches "in 6 weeks", so a value that occurs without a unit too is weaker evidence.
    const weight = mentions.every((one) => one.unit) ? 1 : 0.5;
    return unit
      ? { person: person || row, written, weight, size: `${unit.dimension} ${unit.factor.toPrecision(6)}` }
      : [];
  });
  const [usual = []] = [...Map.groupBy(found, ({ size }) => size).values()].toSorted((a, b) => b.length - a.length);
  const isCommon = 4 * sumBy(usual, ({ weight }) => weight) >= read.length && usual.length >= 0.8 * found.length;
  // A unit from the letters is stored in the model, so enough people must have it.
  if (!isCommon || new Set(usual.map(({ person }) => person)).size < minShownCount) return undefined;
  return [...Map.groupBy(usual, ({ written }) => written)].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0];
}
