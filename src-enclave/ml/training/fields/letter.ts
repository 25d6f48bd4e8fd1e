// A letter as the linear extractor reads it: its tokens, numbers and dates, and the features of the words around them. A feature is the
// hash of a role, such as "second token to the left", and at most one word, so features cannot be chained into sentences.

import { termBits } from '../../model/heads/word-head.ts';
import { findDates, type DateMention } from '../../../common/schemas/tasks/fields/dates.ts';
import type { Field } from '../../../common/schemas/tasks/fields/form.ts';
import { findNumbers, type NumberMention } from '../../../common/schemas/tasks/fields/numbers.ts';
import { analyteNames, parseUnit, wordsOfName } from '../../../common/schemas/tasks/fields/units.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import type { WordAssertions } from '../assertion/assertion.ts';
import { speltNumbers } from '../grounding/details/number-words.ts';
import { layoutOf, type Layout } from './layout.ts';

export type Token = TextRange & {
  /** The token in lower case. It is empty if the token is hidden. */
  readonly word: string;
  /** The beginning of a word, which merges its inflections, or `#` for a number. */
  readonly stem: string;
  readonly isWord: boolean;
  readonly sentence: number;
  readonly isBracketed: boolean;
};

/** Hashes with FNV-1a, folded to the size of a term. A letter has thousands of features, and this needs no new strings. */
export function feature(role: string, word: string | number = ''): number {
  const add = (start: number, text: string): number => {
    let hash = start;
    for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01_00_01_93);
    return hash;
  };
  const hash = add(add(add(0x81_1c_9d_c5, role), ' '), String(word));
  return (hash ^ (hash >>> termBits)) & (2 ** termBits - 1);
}

/** Returns the features of a position, which overlap so that neighbouring positions get similar scores. */
export const positionFeatures = (role: string, place: number): number[] =>
  Array.from({ length: 1 + Math.floor(Math.log2(place + 1)) }, (_, step) => feature(role, step));

/** Returns the words of these lines. A call that is marked as pure lets an unused module stay out of the server's bundle. */
export function wordSet(...lines: readonly string[]): ReadonlySet<string> {
  return new Set(lines.flatMap((line) => line.split(' ')));
}

const stemLength = 6;
const fillers = wordSet(
  'a an the of is was were are at to on in and with level levels value der die das des von vom am bei mit und ist war lag betrug wert',
);

function tokensOf({ text, isSentenceEnd }: Layout, hidden: readonly TextRange[]): readonly Token[] {
  let [sentence, depth] = [0, 0];
  const all = text.matchAll(/[\u3400-\u9FFF]|[\p{L}\p{M}]+|\d+(?:[.,]\d+)*|\n|\S/gu);
  return Array.from(all, ({ 0: written, index: start }): Token => {
    const end = start + written.length;
    const word = hidden.some((range) => range.start < end && range.end > start) ? '' : written.toLowerCase();
    if (written === '(' || written === '[') depth++;
    const stem = /^\d/.test(written) ? '#' : word.slice(0, stemLength);
    const token = { start, end, word, stem, isWord: /^\p{L}/u.test(written), sentence, isBracketed: depth > 0 };
    if (written === ')' || written === ']') depth = Math.max(0, depth - 1);
    if (written === '\n' || isSentenceEnd(token)) [sentence, depth] = [sentence + 1, 0];
    return token;
  });
}

/** A number or a date with its surroundings. */
export type Placed<Mention> = {
  readonly mention: Mention;
  /** The tokens before it, nearest first: those of its sentence, and those since the previous number. */
  readonly before: readonly Token[];
  readonly clause: readonly Token[];
  /** The nearest word before it that is not a filler such as "was". */
  readonly head: Token | undefined;
  readonly after: readonly Token[];
  /** The number of values that follow it in its sentence, outside brackets. */
  readonly remaining: number;
  readonly features: readonly number[];
};

const [maxBefore, maxClause, maxAfter] = [40, 8, 6];

export const stemFeatures = (role: string, tokens: readonly (Token | undefined)[]): number[] => [
  ...new Set(tokens.flatMap((token) => (token?.stem ? feature(role, token.stem) : []))),
];

/** Returns a function that counts how often it has seen a key before, up to two. */
export function counter(): (key: string) => number {
  const met = new Map<string, number>();
  return (key) => Math.min(2, met.set(key, (met.get(key) ?? -1) + 1).get(key) ?? 0);
}

type LetterOptions = {
  /** Words in these ranges give no features. */
  readonly hidden?: readonly TextRange[];
  readonly assertions?: WordAssertions;
  readonly readsStatements?: boolean | undefined;
};

export class Letter {
  readonly layout: Layout;
  readonly text: string;
  readonly tokens: readonly Token[];
  /** See ./context.ts. If this is null, the letter offers the candidates that extractors without assertions were fitted on. */
  readonly assertions: WordAssertions | null;
  #numbers: readonly Placed<NumberMention>[] | undefined;
  #dates: readonly Placed<DateMention>[] | undefined;

  constructor(text: string, { hidden = [], assertions, readsStatements }: LetterOptions = {}) {
    this.layout = layoutOf(text, readsStatements);
    this.assertions = assertions ?? null;
    this.text = this.layout.text;
    this.tokens = tokensOf(this.layout, hidden);
  }

  get dates(): readonly Placed<DateMention>[] {
    return (this.#dates ??= this.#placed(findDates(this.text)));
  }

  /** The numbers that are not part of a date. */
  get numbers(): readonly Placed<NumberMention>[] {
    if (this.#numbers) return this.#numbers;
    // Dates are blanked out, so that "12.03.2021 - 70 kg" is not read as a range.
    let rest = '';
    for (const { start, end, isLoose } of this.dates.map(({ mention }) => mention))
      if (!isLoose) rest = (rest + this.text.slice(rest.length, start)).padEnd(end, '\0');
    rest += this.text.slice(rest.length);
    return (this.#numbers = this.#placed(findNumbers(rest, speltNumbers(rest))));
  }

  #placed<Mention extends NumberMention | DateMention>(mentions: readonly Mention[]): readonly Placed<Mention>[] {
    const { tokens } = this;
    const [again, starts] = [counter(), new Set(mentions.map(({ start }) => start))];
    let first = 0;
    return mentions.map((mention, place) => {
      while ((tokens[first]?.end ?? Infinity) <= mention.start) first++;
      let next = first;
      while ((tokens[next]?.start ?? Infinity) < mention.end) next++;
      const own = tokens[first];
      const left = tokens.slice(Math.max(0, first - maxBefore), first).toReversed();
      // A line that begins with a value takes its label from the line above.
      const isAlone = left[0]?.word === '\n';
      const before = left.filter(({ sentence }) => sentence >= (own?.sentence ?? 0) - (isAlone ? 1 : 0));
      const stop = before.findIndex(({ stem }) => stem === '#');
      const clause = before.slice(0, stop < 0 ? maxClause : Math.min(stop, maxClause));
      const head = clause.find(({ isWord, word }) => isWord && !fillers.has(word));
      const after = tokens.slice(next, next + maxAfter);
      const shape = this.text
        .slice(mention.start, mention.end)
        .replaceAll(/\d/g, '0')
        .replaceAll(/\p{L}+/gu, 'a');
      const features = [
        ...[0, 1, 2].flatMap((at) => [
          ...stemFeatures(`left${at}`, [left[at]]),
          ...stemFeatures(`right${at}`, [after[at]]),
        ]),
        ...stemFeatures('clause', clause),
        ...stemFeatures('before', left.slice(0, maxClause)),
        ...stemFeatures('after', after),
        ...stemFeatures(
          'sentence',
          before.filter(({ isWord }) => isWord),
        ),
        ...(head?.word ? [feature('head', head.stem), feature('head end', head.word.slice(-stemLength))] : []),
        feature('shape', shape),
        feature('doubt', `${mention.doubt} ${mention.reading}`),
        feature('bracketed', String(own?.isBracketed)),
        feature(
          'same after',
          again(
            after
              .slice(0, 3)
              .map(({ stem }) => stem)
              .join(' '),
          ),
        ),
        feature('same head', again(`head ${head?.stem}`)),
        ...positionFeatures('place', place),
      ];
      const rest = tokens.slice(next, next + maxBefore);
      const isListed = ({ stem, isBracketed, sentence, start }: Token): boolean =>
        stem === '#' && !isBracketed && sentence === own?.sentence && starts.has(start);
      return { mention, before, clause, head, after, remaining: rest.filter(isListed).length, features };
    });
  }
}

type FieldName = {
  /** True if the token is a word of the field's name or title, also inside a compound, their initials, or a name of the same analyte. */
  readonly names: (token: Token | undefined) => boolean;
  /** True if the tokens hold the whole name, and not only "rate" of "heart rate". */
  readonly isWholeIn: (tokens: readonly Token[]) => boolean;
  /** True if the token may be short for the name, as "Cr" is for "creatinine". */
  readonly abbreviates: (token: Token | undefined) => boolean;
};

function hasWord({ word, isWord }: Token, wanted: string): boolean {
  if (wanted.length <= 4 || !isWord) return isWord && word === wanted;
  return word.includes(wanted.slice(0, Math.max(5, Math.min(8, wanted.length - 2))));
}

export function nameOf({ name, title = '' }: Field): FieldName {
  // The boxes of a REDCap checkbox share their question, so only its choice names a box.
  const [, choice] = (name.includes('___') && /\(choice=(.*)\)$/.exec(title)) || [];
  const phrases = (choice === undefined ? [name, title] : [choice])
    .map((phrase) =>
      wordsOfName(phrase).filter((word, at) => !fillers.has(word) && (at === 0 || parseUnit(word) === null)),
    )
    .filter(({ length }) => length > 0);
  const initials = new Set(
    phrases.flatMap((own) => (own.length > 1 ? own.map((word) => word.charAt(0)).join('') : [])),
  );
  const [words, analyte] = [phrases.flat(), analyteNames(`${name} ${title}`)];
  const isOtherName = ({ word }: Token): boolean => initials.has(word) || analyte?.test(word) === true;
  return {
    names: (token) => token?.isWord === true && (isOtherName(token) || words.some((word) => hasWord(token, word))),
    isWholeIn: (tokens) =>
      tokens.some(isOtherName) ||
      phrases.some((own) => own.every((word) => tokens.some((token) => hasWord(token, word)))),
    abbreviates: (token) =>
      token !== undefined &&
      token.word.length > 1 &&
      words.some(
        (word) => word.startsWith(token.word) || (token.word.length > 2 && word.startsWith(token.word.slice(1))),
      ),
  };
}
