// Corrupts the facts of a reference summary: its numbers, denials, relatives, sides, sex and units of time. The model is trained to prefer
// the reference (ml/model/objectives/corruption-loss.ts). Numbers are corrupted in any language, and the other facts in English.
// Pronouns are not swapped, and no denial is added at the start of a sentence. The end of the response competes with such tokens, and a
// model that was taught to favour them looped more often.
// A split study's server receives the wrong tokens, so none of them may be taken from the input.

import { learnedSpans } from '../../model/objectives/next-token.ts';
import type { Corruption } from '../../model/objectives/objective.ts';
import { commonPrefixLength } from '../../model/tokenizer/chat-conversation.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { FreshText } from '../../training/batching/encode.ts';
import { isProse } from '../../training/generation/summary-decoding.ts';
import { numberWordsIn } from '../../training/grounding/details/number-words.ts';
import { minRestatedShare, restatedShare } from '../../training/grounding/restating.ts';

/** Any word of a group changes the meaning if it replaces another. */
const exclusiveWords = [
  'mother father sister brother son daughter aunt uncle grandmother grandfather',
  'maternal paternal',
  'left right bilateral',
  'male female',
  'man woman',
  'hours days weeks months years',
  'hour day week month year',
  'daily weekly monthly',
  'positive negative',
  'with without',
].map((group) => group.split(' '));

const denyingVerbs = ['denies', 'denied'];
const affirmingVerbs = ['reports', 'has', 'admits', 'complains'];
const denials = ['no', 'not', 'never'];
const anyDenial = /^(?:no[nrt]?|none|noncontributory|never|negative|without|den(?:y|ies|ied)|unremarkable)$/;
/** A denial can follow these words. */
const beforeDenials = new Set('has have had is was are were does did with'.split(' '));

const digits = '0123456789'.split('');

/** A shorter response is a label, and corrupting only some labels would bias the choice between them. */
const minWords = 3;

/** `text` includes the white space before the word, `key` is its letters in lower case, and `position` is that of its first token. */
type Word = { readonly text: string; readonly key: string; readonly position: number };

type InputFacts = { readonly numbers: ReadonlySet<number>; readonly hasAge: boolean };

const numbersIn = (text: string): readonly number[] => (text.match(/\d+/g) ?? []).map(Number);

function factsOf(input: string): InputFacts {
  return {
    numbers: new Set([...numbersIn(input), ...numberWordsIn(input).map(({ value }) => value)]),
    hasAge: /\b(?:old|aged?|y\/?o)\b|\dyo?\b/i.test(input),
  };
}

/** Changes each digit in turn, unless the input lacks the number: a model must not be taught to be sure of an invented one. */
function wrongNumbers({ text }: Word, { numbers }: InputFacts): readonly string[] {
  if (!numbersIn(text).every((number) => numbers.has(number))) return [];
  return [...text.matchAll(/\d/g)].flatMap(({ index }) =>
    digits.map((digit) => text.slice(0, index) + digit + text.slice(index + 1)),
  );
}

/** Returns the words that would change a fact if they stood in the place of a sentence's word number `at`. */
function wrongWords(sentence: readonly Word[], at: number, { hasAge }: InputFacts): readonly string[] {
  const [before = '', key = '', next = ''] = [at - 1, at, at + 1].map((place) => sentence[place]?.key);
  if (denials.includes(key)) return next === '' ? [] : [next, 'a'];
  return [
    ...(exclusiveWords.find((group) => group.includes(key)) ?? []),
    ...(denyingVerbs.includes(key) ? affirmingVerbs : []),
    ...(affirmingVerbs.includes(key) && !anyDenial.test(next) ? denyingVerbs : []),
    // If the sentence has a denial anyway, another one may only begin a rewording.
    ...(beforeDenials.has(before) && !sentence.some((word) => anyDenial.test(word.key)) ? denials : []),
    // Notes often begin with an age, which a model then invents.
    ...(/^an?$/.test(before) && key !== '' && !hasAge ? ['45'] : []),
  ].filter((other) => other !== key);
}

/** Writes a word with the white space and the capital of the one that it replaces. */
function writtenLike({ text }: Word, word: string): string {
  const space = text.slice(0, text.length - text.trimStart().length);
  return space + (/^\s*\p{Lu}/u.test(text) ? word.charAt(0).toUpperCase() + word.slice(1) : word);
}

/** Converts parts of a text. Some tokenizers add or drop a space at the start, so each part is converted after a line break. */
function partCoder(tokenizer: TextTokenizer) {
  const idsOf = (text: string) => tokenizer.encode(text, { addSpecialTokens: false }).ids;
  const lead = idsOf('\n');
  const leadLength = tokenizer.decode(lead).length;
  return {
    encode: (part: string): readonly number[] => idsOf(`\n${part}`).slice(lead.length),
    decode: (id: number): string => tokenizer.decode([...lead, id]).slice(leadLength),
  };
}

/** Divides items into runs, each of which begins where `isFirst` holds. */
function runsOf<Item>(items: readonly Item[], isFirst: (at: number) => boolean) {
  const starts = [...items.keys()].filter((at) => at === 0 || isFirst(at));
  return starts.map((from, run) => ({ from, items: items.slice(from, starts[run + 1]) }));
}

/** @param pieces The text of each token, from the position `start` on. */
function sentencesOf(pieces: readonly string[], start: number): readonly (readonly Word[])[] {
  const words = runsOf(pieces, (at) => /^\s/.test(pieces[at] ?? '') || pieces[at - 1]?.endsWith('\n') === true).map(
    ({ from, items }): Word => {
      const text = items.join('');
      return { text, key: /^\s*(\p{L}*)/u.exec(text)?.[1]?.toLowerCase() ?? '', position: start + from };
    },
  );
  return runsOf(words, (at) => /[.\n]$/.test(words[at - 1]?.text ?? '')).map(({ items }) => items);
}

function corruptionsOf(
  ids: readonly number[],
  [start, end]: readonly [number, number],
  tokenizer: TextTokenizer,
): readonly Corruption[] {
  const [prompt, response] = [ids.slice(0, start), ids.slice(start, end)];
  if (response.length > prompt.length || restatedShare(new Set(prompt), response) < minRestatedShare) return [];
  const { encode, decode } = partCoder(tokenizer);
  const sentences = sentencesOf(response.map(decode), start);
  if (sentences.flat().length < minWords || !isProse(tokenizer.decode(response))) return [];
  const input = factsOf(tokenizer.decode(prompt));
  const departures = sentences.flatMap((sentence) =>
    sentence.flatMap((word, at) => {
      const others = wrongWords(sentence, at, input).map((other) => writtenLike(word, other));
      return [...wrongNumbers(word, input), ...others].flatMap((text) => {
        const wrong = encode(text);
        const shared = commonPrefixLength(wrong, ids.slice(word.position, word.position + wrong.length));
        return wrong.slice(shared, shared + 1).map((id) => ({ position: word.position + shared, id }));
      });
    }),
  );
  return [...Map.groupBy(departures, ({ position }) => position)]
    .filter(([position]) => position < end)
    .map(([position, here]) => [position, ...new Set(here.map(({ id }) => id))]);
}

/** Adds corruptions to each response that summarises what precedes it. The text alone decides, as differential privacy requires. */
export function withCorruptions(text: FreshText, tokenizer: TextTokenizer): FreshText {
  const corruptions = learnedSpans(text).flatMap((span) => corruptionsOf(text.ids, span, tokenizer));
  return text.target.kind === 'completion' && corruptions.length > 0
    ? { ...text, target: { ...text.target, corruptions } }
    : text;
}
