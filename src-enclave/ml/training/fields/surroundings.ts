// Describes what surrounds a value in its letter, for the rule for review (./review.ts). A trait is the hash of one word, sign or unit.

import type { NumberMention } from '../../../common/schemas/tasks/fields/numbers.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { feature, wordSet, type Letter, type Token } from './letter.ts';

/** These words do not change what a value means. A word that is missing here can cause a needless review, but never an unmarked error. */
const plainWords = /* @__PURE__ */ wordSet(
  '. , ; : = ( ) • 。 ， \n',
  'a an the of is was are were has at on in and with he she his her patient known today now current currently level value concentration measured',
  'der die das ein eine von am bei mit und ist war hat lag beträgt betrug er sie patientin bekannt bekannter heute aktuell wert',
);

export const isPlain = ({ word }: Token): boolean => plainWords.has(word);
export const traitOf = ({ stem }: Token): number => feature('near', stem);
export const unitTrait = ({ unit }: NumberMention): number =>
  feature('near unit', unit ? `${unit.dimension} ${unit.factor.toPrecision(6)}` : '');
export const adjoiningTrait = ({ stem }: Token): number => feature('adjoins', stem);

export const overlaps = (one: TextRange, other: TextRange): boolean => one.start < other.end && one.end > other.start;

/** Returns the place of the first token that ends after an offset. */
export function tokenAt({ tokens }: Letter, offset: number): number {
  let [low, high] = [0, tokens.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((tokens[middle]?.end ?? 0) <= offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const sentenceAt = (letter: Letter, { start }: TextRange): number | undefined =>
  letter.tokens[tokenAt(letter, start)]?.sentence;

/** Returns up to `reach` tokens of the same clause, nearest first, before (`step` −1) or after (`step` 1) a range. */
export function beside(letter: Letter, range: TextRange, step: -1 | 1, reach: number): readonly Token[] {
  const { tokens } = letter;
  const edge = tokenAt(letter, step < 0 ? range.start : range.end - 1);
  const found: Token[] = [];
  while (found.length < reach) {
    const token = tokens[edge + step * (found.length + 1)];
    if (!token || token.sentence !== tokens[edge]?.sentence || /^(?:[,;，]|and|und)$/.test(token.word)) break;
    found.push(token);
  }
  return found;
}

/** Returns the tokens that may belong to a quantity but were not read: one that touches it, and whatever follows a number without a unit. */
export function adjoining(letter: Letter, { start, unitEnd: end, unit }: NumberMention): readonly Token[] {
  const range = { start, end };
  return [
    ...beside(letter, range, -1, 1).filter((token) => token.end === start && !token.isWord && token.word !== '-'),
    ...beside(letter, range, 1, 1).filter((token) => unit === null || (token.start === end && token.word !== '-')),
  ].filter((token) => !isPlain(token));
}

const headingReach = 300;

/** Returns the tokens of a range's sentence, with a heading such as "Family history:" or an abbreviation such as "V.a." that leads to it. */
export function sentenceOf(letter: Letter, range: TextRange): readonly Token[] {
  const { text, tokens } = letter;
  const sentence = sentenceAt(letter, range) ?? 0;
  const numbered = (wanted: number | undefined) => tokens.filter((token) => token.sentence === wanted);
  const [own, previous] = [numbered(sentence), numbered(sentence - 1)];
  const start = own[0]?.start ?? 0;
  if (/^(?:\p{L}{1,4}\. ?){1,2}$/u.test(text.slice(previous[0]?.start ?? start, start))) return [...previous, ...own];
  const paragraph =
    text
      .slice(Math.max(0, start - headingReach), start)
      .split(/(?<!:\s*)\n\s*\n/)
      .at(-1) ?? '';
  const colon = [...paragraph.matchAll(/:[^\S\n]*\n/g)].at(-1);
  if (colon === undefined) return own;
  return [...numbered(tokens[tokenAt(letter, start - paragraph.length + colon.index)]?.sentence), ...own];
}

/** Returns every trait that a letter has anywhere. Hidden words have none. */
export function traitsIn(letter: Letter): readonly number[] {
  const isShown = ({ stem }: Token): boolean => stem !== '';
  return [
    ...letter.tokens.filter(isShown).map(traitOf),
    ...letter.numbers.flatMap(({ mention }) => [
      unitTrait(mention),
      ...adjoining(letter, mention).filter(isShown).map(adjoiningTrait),
    ]),
  ];
}
