// Lists the values that a letter offers for a field, with their features. Every number, date or short phrase is a candidate for a field of
// that type, so each value is a quotation. For a category, every word is a candidate for every option, and is the evidence for it.

import { assertNever } from '../../../common/base/expect.ts';
import {
  choicesOf,
  type Doubt,
  type Field,
  type FieldValue,
  type NumberField,
} from '../../../common/schemas/tasks/fields/form.ts';
import { misprintsOf, numberReader } from '../../../common/schemas/tasks/fields/numbers.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { assertions, isDenial } from '../assertion/assertion.ts';
import { counter, feature, Letter, nameOf, positionFeatures, stemFeatures, type Placed, type Token } from './letter.ts';
import { optionsIn, type OptionMention } from './options.ts';

export type Candidate = {
  readonly value: FieldValue;
  readonly quote: TextRange | null;
  readonly doubt: Doubt | null;
  /** The candidate's score is the sum of the scores of these feature groups, under the weights of this one of the field's columns. */
  readonly groups: readonly number[];
  readonly column: number;
};

/** Candidates share groups of features, because the phrases of a letter overlap. */
export type Candidates = {
  readonly groups: readonly (readonly number[])[];
  readonly all: readonly Candidate[];
  /** For a category or a yes/no field: from this group on, each group stands for a word of the letter. */
  readonly firstWord?: number | undefined;
};

/** A repeated feature has a smaller penalty, so the model relies on it first when there are few letters. */
const thrice = (one: number): readonly number[] => [one, one, one];

/** Overlapping bins for the logarithm of a number, from which the model learns a field's usual size. */
const sizeSteps = [0.5, 1, 2].flatMap((steps) =>
  [0, 0.5].map((shift) => [`size ${steps} ${shift}`, steps, shift] as const),
);

/** In "urea and creatinine were 40 and 1.2", as many names follow a field's name as values follow its value. */
function isAligned({ before, remaining }: Placed<unknown>, named: number): boolean {
  const between = before
    .slice(0, named)
    .toReversed()
    .filter(({ isBracketed }) => !isBracketed);
  const stop = between.findIndex(({ stem }) => stem === '#');
  const others = stop < 0 ? between : between.slice(0, stop);
  const joints = others.filter(
    ({ word }, at) => /^(?:,|and|und|\/)$/.test(word) && others[at + 1]?.isWord && others[at + 1]?.word !== 'and',
  );
  return joints.length === remaining;
}

/** Returns a function that gives the features of where the field is named, for mentions in their order. */
function nameFeatures(field: Field): (placed: Placed<unknown>, kind: string) => readonly number[] {
  const [{ names, isWholeIn, abbreviates }, again] = [nameOf(field), counter()];
  return (placed, kind) => {
    const { head, clause, before, after } = placed;
    const isNamed = isWholeIn(clause) || abbreviates(head);
    const [earlier, later] = [before.findIndex(names), after.findIndex(names)];
    const isNext = later >= 0 && after.slice(0, later).every(({ word }) => !/^(?:[,;.]|and|und)$/.test(word));
    const where = isNamed
      ? 'clause'
      : isNext
        ? 'next'
        : clause.some(names)
          ? 'partly'
          : earlier >= 0
            ? 'sentence'
            : 'nowhere';
    return [
      ...(isNamed ? [...thrice(feature('named')), ...thrice(feature('named again', Math.min(1, again('named'))))] : []),
      ...(names(head) ? [feature('named head')] : []),
      ...(earlier >= 0 && isAligned(placed, earlier) ? thrice(feature('aligned')) : []),
      feature('named where', where),
      feature('named kind', `${where} ${kind} ${again(`${where} ${kind}`)}`),
    ];
  };
}

function ofNumbers(field: NumberField, letter: Letter): Candidates {
  const [read, named, again] = [numberReader(field), nameFeatures(field), counter()];
  const groups: (readonly number[])[] = [];
  const all = letter.numbers.flatMap((placed): readonly Candidate[] => {
    const { mention, features } = placed;
    const number = read(mention);
    const fits = number.unit === 'same' || number.unit === 'converted';
    const kind = fits ? 'fits' : number.unit === 'any' ? `${mention.unit?.dimension}` : number.unit;
    const shared =
      groups.push([...features, ...named(placed, kind), feature('unit again', `${kind} ${again(kind)}`)]) - 1;
    const misprints = (number.unit === 'converted' ? misprintsOf(mention) : []).map(
      (one) => ({ value: read(one).value, doubt: 'unit', unit: 'misprinted' }) as const,
    );
    return [number, ...misprints].map(({ value, doubt, unit }) => {
      const size = Math.log2(Math.abs(value) + 0.01);
      groups.push([
        ...thrice(feature('unit', unit === 'misprinted' ? 'other' : kind)),
        feature('unit read', unit),
        ...sizeSteps.map(([role, steps, shift]) => feature(role, Math.floor(steps * size + shift))),
        ...(value < 0 ? [feature('negative')] : []),
      ]);
      return {
        value,
        doubt,
        quote: { start: mention.start, end: mention.unitEnd },
        groups: [shared, groups.length - 1],
        column: 0,
      };
    });
  });
  return { groups, all };
}

function ofDates(field: Field, { dates }: Letter): Candidates {
  const named = nameFeatures(field);
  const sorted = [...new Set(dates.map(({ mention }) => mention.value))].toSorted();
  const groups = dates.map((placed) => {
    const rank = sorted.indexOf(placed.mention.value);
    const ranks = [feature('earliest', Math.min(3, rank)), feature('latest', Math.min(3, sorted.length - 1 - rank))];
    return [...placed.features, ...named(placed, 'date'), ...ranks];
  });
  const all = dates.map(({ mention: { value, doubt, start, end } }, at) => ({
    value,
    doubt,
    quote: { start, end },
    groups: [at],
    column: 0,
  }));
  return { groups, all };
}

const maxPhraseTokens = 12;

/** A phrase's score adds up those of its first token, its last token, every token in it, and its length. */
function ofPhrases(field: Field, { text, tokens, layout }: Letter): Candidates {
  const { names } = nameOf(field);
  const groups = tokens.flatMap((token, at) => {
    const { word, start, end, isWord } = token;
    const shape = text
      .slice(start, end)
      .replaceAll(/\p{Lu}+/gu, 'A')
      .replaceAll(/[\p{Ll}\p{Lo}]+/gu, 'a')
      .replaceAll(/\d+/g, '0');
    const own = (role: string): readonly number[] => [
      ...stemFeatures(role, [token]),
      feature(`${role} shape`, shape),
      feature(`${role} length`, Math.min(6, (end - start) >> 1)),
      ...(isWord && word.length > 4 ? [2, 3, 4].map((size) => feature(`${role} end`, word.slice(-size))) : []),
    ];
    const side = (role: string, step: number): readonly number[] => {
      const near = [1, 2, 3, 4].map((distance) => tokens[at + step * distance]);
      return [
        ...(near[0] === undefined ? [feature(`${role} edge`)] : stemFeatures(`${role}0`, [near[0]])),
        ...(near[0]?.isWord && near[0].word.length > 4 ? [feature(`${role} end`, near[0].word.slice(-3))] : []),
        ...stemFeatures(`${role}1`, [near[1]]),
        ...stemFeatures(role, near),
        ...(near.some(names) ? [feature(`${role} named`)] : []),
      ];
    };
    return [
      [...own('first'), ...side('opens', -1), ...positionFeatures('token', at)],
      [...own('last'), ...side('closes', 1)],
      own('inside'),
    ];
  });
  const lengths = groups.length;
  for (let length = 0; length < maxPhraseTokens; length++) groups.push([feature('phrase length', length)]);
  const all: Candidate[] = [];
  const isEdge = ({ isWord, stem }: Token, marks: string): boolean => isWord || stem === '#' || marks.includes(stem);
  for (const [first, opening] of tokens.entries()) {
    if (!isEdge(opening, '(')) continue;
    const inside: number[] = [];
    for (const [length, token] of tokens.slice(first, first + maxPhraseTokens).entries()) {
      if (token.sentence !== opening.sentence) break;
      inside.push(3 * (first + length) + 2);
      if (!isEdge(token, ')%+')) continue;
      const quote = { start: opening.start, end: token.end };
      const own = [3 * first, 3 * (first + length) + 1, lengths + length, ...inside];
      all.push({ value: layout.phraseAt(quote), quote, doubt: null, groups: own, column: 0 });
    }
  }
  return { groups, all };
}

const negationBefore =
  /^(?:no|not|non|never|without|denie[sd]|negative|absence|kein\w{0,2}|nicht|nie|ohne|ausschluss|sin|sans|pas)$/;
const negationAfter = /^(?:no|none|negative?|absent|denied|excluded|ruled|nein|nicht|keine?|verneint|ausgeschlossen)$/;

/**
 * True if a negation cue is near the token in its sentence, as in NegEx (Chapman et al. 2001). It serves the words that the assertion
 * model has not judged, other languages, and extractors without assertions, which were fitted with exactly these lists.
 */
export function isNegated(tokens: readonly Token[], at: number): boolean {
  const has = (cue: RegExp, from: number, to: number): boolean =>
    tokens
      .slice(Math.max(0, from), to)
      .some(({ word, sentence }) => sentence === tokens[at]?.sentence && cue.test(word));
  const stop = tokens.slice(at + 1, at + 4).findIndex(({ word }) => /^(?:,|;|and|but|und|aber)$/.test(word));
  return has(negationBefore, at - 6, at) || has(negationAfter, at + 1, at + 1 + (stop < 0 ? 3 : stop));
}

/**
 * Returns the features of the places where a letter writes an option. They all use the first column of weights, so that what the model
 * learns from "stage II" and "NYHA II" holds for the other options too.
 */
function optionFeatures(
  field: Field,
  { tokens }: Letter,
  mentions: readonly OptionMention[],
): readonly (readonly number[])[] {
  const [{ names }, again] = [nameOf(field), counter()];
  return mentions.map(({ at, next, kind, match }) => {
    const before = tokens.slice(Math.max(0, at - 4), at).filter(({ sentence }) => sentence === tokens[at]?.sentence);
    const between = before.slice(before.findLastIndex(names) + 1);
    const followsName = before.some(names) && between.every(({ stem }) => !/^[#,;]$/.test(stem));
    // A bare number counts as the label only after the field's name. Elsewhere, the training letters must show what it means.
    const role = kind === 'code' || (kind === 'numeral' && !followsName) ? 'code' : 'option';
    return [
      ...thrice(feature(role, match)),
      ...(isNegated(tokens, at) ? [feature('option negated')] : []),
      ...((role === 'code' ? followsName : before.some(names)) ? thrice(feature(`${role} named`)) : []),
      ...stemFeatures(`${role} left`, [tokens[at - 1]]).flatMap(thrice),
      ...stemFeatures(`${role} right`, [tokens[next]]),
      ...stemFeatures(`${role} before`, before),
      ...stemFeatures(`${role} after`, tokens.slice(next, next + 3)),
      feature(`${role} again`, again(role)),
    ];
  });
}

function ofChoices(field: Field, choices: readonly (string | boolean)[], letter: Letter): Candidates {
  const { names } = nameOf(field);
  const { tokens } = letter;
  const mentions = optionsIn(field, letter);
  // A choice may also rest on no word at all, as when a form says "no" for whatever a letter does not mention.
  const groups: (readonly number[])[] = [thrice(feature('silent')), ...optionFeatures(field, letter, mentions)];
  const all = [
    ...choices.map((value, column): Candidate => ({ value, quote: null, doubt: null, groups: [0], column })),
    ...mentions.map(({ value, quote, doubt }, place) => ({ value, quote, doubt, groups: [1 + place], column: 0 })),
  ];
  const [met, firstWord] = [new Set<string>(), groups.length];
  for (const [at, token] of tokens.entries()) {
    if (token.word === '' || !token.isWord) continue;
    const assertion = letter.assertions?.[token.start];
    const negation = (assertion ? isDenial(assertion) : isNegated(tokens, at)) ? 'negated' : 'affirmed';
    const qualifier = assertion !== negation && assertion;
    const isNear = tokens.slice(Math.max(0, at - 4), at).some(names);
    const key = `${token.word} ${assertion ?? negation} ${isNear}`;
    if (met.has(key)) continue;
    met.add(key);
    groups.push([
      feature('word', token.word),
      ...thrice(feature(negation, token.stem)),
      ...(names(token) ? thrice(feature('names field', negation)) : []),
      ...(qualifier && names(token) ? thrice(feature('names field', qualifier)) : []),
      ...(isNear ? [feature('after name')] : []),
      ...stemFeatures('word left', [tokens[at - 1]]),
      ...stemFeatures('word right', [tokens[at + 1]]),
      feature('word place', Math.floor(Math.log2(met.size))),
    ]);
    const quote = { start: token.start, end: token.end };
    const doubt = mentions.find((one) => one.at <= at && at < one.next)?.doubt ?? null;
    for (const [column, value] of choices.entries())
      all.push({ value, quote, doubt, groups: [groups.length - 1], column });
  }
  return { groups, all, firstWord };
}

export function candidatesOf(field: Field, letter: Letter): Candidates {
  switch (field.type) {
    case 'number':
      return ofNumbers(field, letter);
    case 'date':
      return ofDates(field, letter);
    case 'text':
      return ofPhrases(field, letter);
    case 'category':
    case 'boolean':
      return ofChoices(field, choicesOf(field) ?? [], letter);
    default:
      return assertNever(field);
  }
}

/** The features that say only how a candidate relates to the form: to the field's name, its unit or its options. */
export const formFeatures: ReadonlySet<number> = new Set([
  ...['named', 'named head', 'aligned', 'opens named', 'closes named'].map((role) => feature(role)),
  ...['silent', 'option negated', 'option named', 'code named'].map((role) => feature(role)),
  ...['clause', 'next', 'partly', 'sentence', 'nowhere'].map((where) => feature('named where', where)),
  ...[0, 1, 2].flatMap((times) => [feature('named again', times), feature('option again', times)]),
  ...['exact', 'extended'].map((spelling) => feature('option', spelling)),
  ...assertions.map((assertion) => feature('names field', assertion)),
  feature('unit', 'fits'),
]);

/** Removes every feature that stands for a word or a number of the letter. */
export const withoutWords = ({ groups, all }: Candidates): Candidates => ({
  groups: groups.map((group) => group.filter((one) => formFeatures.has(one))),
  all,
});
