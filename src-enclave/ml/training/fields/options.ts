// Finds where a letter writes one of a field's options: by its label, by a part of a label such as "2 - Self-care only", or by its code.

import type { Doubt, Field } from '../../../common/schemas/tasks/fields/form.ts';
import { isBound, isRangeJoint } from '../../../common/schemas/tasks/fields/qualifiers.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { Letter } from './letter.ts';

type Spelling = {
  readonly value: string | boolean;
  /** A `numeral` is the number in a label, in Arabic or Roman digits. A `code` may be known only to the database. */
  readonly kind: 'label' | 'description' | 'numeral' | 'code';
  readonly written: Letter;
};

export type OptionMention = Pick<Spelling, 'value' | 'kind'> & {
  /** The places of its first token, and of the token after it. */
  readonly at: number;
  readonly next: number;
  readonly quote: TextRange;
  readonly match: 'exact' | 'extended';
  readonly doubt: Doubt | null;
};

const romans = ['0', 'I', 'II', 'III', 'IV', 'V', 'VI', 'VII', 'VIII', 'IX', 'X'];
/** Matches "III", "Stage IIb", "2 - Self-care only" and "Class II (mild)", but not "1-2 drinks". */
const numbered = /^(?:\p{L}+ ){0,2}?(\d+|[IVX]+)([a-dA-D]?)(?:\s*[-–—:=,.()]\s*(?![IVX]+$)(\p{L}.*?)\)?)?$/u;

/** The longest spelling comes first, because "III" also reads as "II" with an ending. */
function spellingsOf(field: Field): readonly Spelling[] {
  const spelt = (value: string | boolean, kind: Spelling['kind'], text: string | undefined): readonly Spelling[] =>
    text ? [{ value, kind, written: new Letter(text) }] : [];
  if (field.type !== 'category') return [...spelt(true, 'code', '1'), ...spelt(false, 'code', '0')];
  const isNumbered = field.options.some(({ label }) => numbered.test(label));
  const labels = field.options.flatMap(({ label }) => spelt(label, 'label', label));
  const others = field.options.flatMap(({ label, code }) => {
    const [, numeral, ending = '', description] = numbered.exec(label) ?? [];
    if (numeral === undefined) return isNumbered ? [] : spelt(label, 'code', code);
    const converted = romans.includes(numeral) ? String(romans.indexOf(numeral)) : romans[Number(numeral)];
    const numerals = [...new Set([numeral, converted ?? numeral])];
    return [
      ...spelt(label, 'description', description),
      ...numerals.flatMap((one) => spelt(label, 'numeral', one + ending)),
    ];
  });
  const isUnique = (one: Spelling): boolean =>
    others.every((other) => other === one || other.written.text !== one.written.text);
  return [...labels, ...others.filter(isUnique)].toSorted((a, b) => b.written.text.length - a.written.text.length);
}

/**
 * Returns how a letter writes an option from the token `at` on, or null if it does not. Letters also extend an option, by an ending as in
 * "IIB" and "linksseitig", or by a prefix as in "pT2".
 */
function spellingAt({ text, tokens }: Letter, at: number, option: Letter): 'exact' | 'extended' | null {
  let isExact = true;
  for (const [next, own] of option.tokens.entries()) {
    const token = tokens[at + next];
    if (token?.word === own.word) continue;
    if (!token?.word || !own.isWord) return null;
    isExact = false;
    const [written, wanted] = [text.slice(token.start, token.end), option.text.slice(own.start, own.end)];
    const hasPrefix = next === 0 && written.replace(/^\p{Ll}{1,2}(?=\p{Lu})/u, '') === wanted;
    const hasEnding =
      next === option.tokens.length - 1 &&
      (wanted.length > 3 ? token.word.startsWith(own.word) : written.slice(0, -1) === wanted);
    if (!hasPrefix && !hasEnding) return null;
  }
  return option.tokens.length === 0 ? null : isExact ? 'exact' : 'extended';
}

/** A range of options, as in "II-III" or "mild to moderate", and a bound on a numbered option carry a doubt. */
export function optionsIn(field: Field, letter: Letter): readonly OptionMention[] {
  const { text, tokens } = letter;
  const hasOnlyLabels = letter.assertions === null;
  const spellings = spellingsOf(field).filter(({ kind }) => kind === 'label' || !hasOnlyLabels);
  const isQuantity = (start: number): boolean =>
    letter.numbers.some(({ mention }) => mention.start === start && mention.unit !== null) ||
    letter.dates.some(({ mention }) => mention.start <= start && start < mention.end);
  let covered = 0;
  const found = tokens.flatMap(({ start, end }, at) => {
    for (const { value, kind, written } of spellings) {
      const match = spellingAt(letter, at, written);
      if (match === null) continue;
      // "In" is not the numeral I with an ending, as "Ia" is.
      const isOtherWord = match === 'extended' && kind !== 'description' && !/[a-d]/i.test(text.charAt(end - 1));
      if (kind !== 'label' && (at < covered || isOtherWord || isQuantity(start))) continue;
      const next = (covered = at + written.tokens.length);
      return { value, kind, match, at, next, quote: { start, end: tokens[next - 1]?.end ?? end } };
    }
    return [];
  });
  const isJoinedToNext = (place: number): boolean => {
    const [one, other] = [found[place], found[place + 1]];
    if (!one || !other || one.value === other.value || other.at - one.next > 3) return false;
    if ((one.kind === 'code') !== (other.kind === 'code')) return false;
    // The scale's name may be repeated, as in "class II to class III".
    const isRepeated = other.at - one.next > 1 && tokens[one.at - 1]?.word === tokens[other.at - 1]?.word;
    const gap = text.slice(one.quote.end, tokens[other.at - Number(isRepeated)]?.start);
    return gap.trim() === '/' || isRangeJoint(gap, text.slice(Math.max(0, one.quote.start - 20), one.quote.start));
  };
  return found.map((one, place) => {
    if (isJoinedToNext(place - 1) || isJoinedToNext(place)) return { ...one, doubt: 'range' };
    const isOrdered = one.kind === 'code' || numbered.test(String(one.value));
    // The bound may precede the scale's name, as in "at least NYHA class II".
    const starts = tokens.slice(Math.max(0, one.at - 2), one.at + 1).map(({ start }) => start);
    const isBounded = (start: number): boolean =>
      /^[\p{L} ]*$/u.test(text.slice(start, one.quote.start)) && isBound(text, start, one.quote.end);
    return { ...one, doubt: isOrdered && starts.some(isBounded) ? 'bound' : null };
  });
}
