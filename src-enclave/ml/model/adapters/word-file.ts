// Reads and writes word_head.safetensors, which is saved with an adapter whose head also uses word counts. PEFT ignores it;
// docs/output-formats.md describes the format, and assets/export/classify.py reads it.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { jsonOrNull } from '../../../common/base/json.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { vectorOf, type NamedTensor, type NamedTensors } from '../../../common/base/named-tensors.ts';
import { sumBy } from '../../../common/base/sums.ts';
import {
  arePlaces,
  areStarts,
  countings,
  overlapWidth,
  profileWidth,
  type Counting,
  type TermWeights,
  type WordHead,
} from '../heads/word-head.ts';
import { floatTensors, readSafetensorsFile, writeSafetensorsFile } from '../weights/safetensors-file.ts';
import { columnsOf, type Form } from '../../../common/schemas/tasks/fields/form.ts';
import { keywordWidth, type KeywordHead } from '../heads/keyword-head.ts';

export const wordFileName = 'word_head.safetensors';

const charPrefix = 'char_';
/** Each way of counting has its own name, so that a loader which does not know it stops instead of miscounting the terms. */
const biasName = (counting: Counting | undefined, isSalted: boolean | undefined): string =>
  `${isSalted ? 'salted_' : ''}${counting ? `${counting}_` : ''}bias`;

/** A word head without character n-grams counts pairs of words instead. */
export const hasWordPairs = (folder: string): boolean =>
  !readSafetensorsFile(join(folder, wordFileName)).tensors.has(`${charPrefix}terms`);

/** Returns true if a folder has a word head with terms of patients' texts, and not only with keywords. */
export function hasTermsFile(folder: string): boolean {
  const path = join(folder, wordFileName);
  if (!existsSync(path)) return false;
  const tensors = floatTensors(readSafetensorsFile(path));
  return !tensors.has('keyword_text') || ['terms', 'char_terms'].some((name) => tensors.get(name)?.values.length !== 0);
}

/** A Markdown warning about what a word head with word pairs can reveal. */
export const wordPairsStatement = `**\`${wordFileName}\` was made by an earlier release and can reveal patients’ sentences, including names.** It lists the pairs of words that occur in two or more training rows (in two or more people’s, if the data named them). The pairs can be chained into sentences, and their weights show which labels they are associated with. Train the model again before you share it.`;

/** A Markdown warning about a word head of schema 1, whose minimum number of people did not apply to each label. */
export const rareLabelStatement = `**\`${wordFileName}\` was made with the recipe of release 0.2.0. If a label belongs to few patients, its weights can list the words of their letters.** Train the model again before you share it.`;

/** Returns the number of columns of a task's word head. */
export const wordColumns = ({
  labels,
  form,
}: {
  readonly labels: readonly string[];
  readonly form?: Form | undefined;
}): number => (form ? sumBy(form.fields, columnsOf) : labels.length);

/** Each value of `keyword_text` is one byte of a JSON list of the descriptions. */
const keywordTensors = ({ descriptions, weight }: KeywordHead, classes: number): [string, NamedTensor][] => [
  ['keyword_text', vectorOf(Float32Array.from(Buffer.from(JSON.stringify(descriptions))))],
  ['keyword_weight', { shape: [weight.length / classes, classes], values: weight }],
];

/** Returns undefined if there are no keywords, and null if they are damaged. */
function keywordHeadOf(tensors: NamedTensors, classes: number): KeywordHead | null | undefined {
  const [text, weight] = ['keyword_text', 'keyword_weight'].map((name) => tensors.get(name)?.values);
  if (text === undefined) return weight && null;
  const descriptions = z.array(z.string()).safeParse(jsonOrNull(Buffer.from(Uint8Array.from(text)).toString())).data;
  return descriptions && weight?.length === keywordWidth(descriptions) * classes ? { descriptions, weight } : null;
}

export function wordTensors(head: WordHead): NamedTensors {
  const { bias, chars, counting, isSalted, overlap, keywords, profile, usualAssertions, readsStatements, ...words } =
    head;
  const entries = (prefix: string, { terms, idf, weight, sparse }: TermWeights): [string, NamedTensor][] => [
    [`${prefix}terms`, vectorOf(terms)],
    [`${prefix}idf`, vectorOf(idf)],
    [`${prefix}weight`, sparse ? vectorOf(weight) : { shape: [terms.length, bias.length], values: weight }],
    ...Object.entries(sparse ?? {}).map(([name, values]): [string, NamedTensor] => [prefix + name, vectorOf(values)]),
  ];
  return new Map([
    ...entries('', words),
    [biasName(counting, isSalted), vectorOf(bias)],
    ...(overlap ? [['overlap', { shape: [overlapWidth, bias.length], values: overlap }] as const] : []),
    ...(keywords ? keywordTensors(keywords, bias.length) : []),
    ...(chars ? entries(charPrefix, chars) : []),
    ...(usualAssertions ? [['usual_assertions', vectorOf(usualAssertions)] as const] : []),
    ...(readsStatements ? [['reads_statements', vectorOf(Float32Array.of(1))] as const] : []),
    ...Object.entries(profile ?? {}).map(([name, values]) => [`profile_${name}`, vectorOf(values)] as const),
  ]);
}

/** Returns the lowest schema of cloister.json that is refused by the readers which would apply this word head differently. */
export function schemaFor(head: WordHead): 1 | 2 | 3 {
  // The readers of schema 3 refuse a tensor that they do not know.
  const { counting, isSalted, keywords, profile, usualAssertions, readsStatements } = head;
  if (isSalted ?? readsStatements ?? keywords) return 3;
  return (counting ?? profile ?? usualAssertions) === undefined ? 1 : 2;
}

/**
 * Checks that a word head has used all tensors that it was read from, because ignoring one could change its predictions or review marks.
 * @throws Failure adapter-invalid.
 */
export function expectNoUnknownTensors(head: WordHead, names: readonly string[]): void {
  const known = wordTensors(head);
  if (names.some((name) => !known.has(name))) throw failureFor('adapter-invalid', 'wordFeaturesNewer');
}

/** Returns null if a tensor is missing or does not fit the number of classes. */
export function wordHeadOf(tensors: NamedTensors, classes: number): WordHead | null {
  const termWeights = (prefix: string): TermWeights | null => {
    const [terms, idf, weight, starts, labels] = ['terms', 'idf', 'weight', 'starts', 'labels'].map(
      (name) => tensors.get(prefix + name)?.values,
    );
    if (!terms || !weight || idf?.length !== terms.length) return null;
    if (!starts && !labels) return weight.length === terms.length * classes ? { terms, idf, weight } : null;
    if (starts?.length !== terms.length + 1 || labels?.length !== weight.length) return null;
    return areStarts(starts, weight.length) && arePlaces(labels, classes)
      ? { terms, idf, weight, sparse: { starts, labels } }
      : null;
  };
  const isSalted = [undefined, ...countings].some((one) => tensors.has(biasName(one, true)));
  const counting = countings.find((one) => tensors.has(biasName(one, isSalted)));
  const [words, chars] = [termWeights(''), termWeights(charPrefix)];
  const bias = tensors.get(biasName(counting, isSalted))?.values;
  const overlap = tensors.get('overlap')?.values;
  const keywords = keywordHeadOf(tensors, classes);
  if (keywords === null || (overlap && overlap.length !== overlapWidth * classes)) return null;
  const hasChars = [...tensors.keys()].some((name) => name.startsWith(charPrefix));
  const [traits, fields] = ['traits', 'fields'].map((name) => tensors.get(`profile_${name}`)?.values);
  const fits = words && traits && fields && traits.length * profileWidth === words.terms.length * fields.length;
  if ((traits ?? fields) && !fits) return null;
  const usualAssertions = tensors.get('usual_assertions')?.values;
  return words && bias?.length === classes && hasChars === (chars !== null)
    ? {
        ...words,
        bias,
        chars,
        ...(counting && { counting }),
        ...(isSalted && { isSalted }),
        ...(overlap && { overlap }),
        ...(keywords && { keywords }),
        ...(usualAssertions && { usualAssertions }),
        ...(tensors.has('reads_statements') && { readsStatements: true }),
        ...(fits && { profile: { traits, fields } }),
      }
    : null;
}

/** Writes the word head. Passing null removes any file that an earlier adapter left in this folder. */
export async function writeWordHead(folder: string, words: WordHead | null): Promise<void> {
  const path = join(folder, wordFileName);
  if (words === null) return await rm(path, { force: true });
  await writeSafetensorsFile(path, wordTensors(words), { format: 'pt' });
}

/** @throws Failure adapter-invalid if the file is missing, has an unknown tensor or does not fit the number of classes; model-corrupt. */
export function readWordHead(folder: string, classes: number): WordHead {
  const path = join(folder, wordFileName);
  const tensors: NamedTensors = existsSync(path) ? floatTensors(readSafetensorsFile(path)) : new Map();
  const head = wordHeadOf(tensors, classes);
  if (head === null)
    throw failureFor('adapter-invalid', 'wordFeaturesDamaged', { file: wordFileName, folder: basename(folder) });
  expectNoUnknownTensors(head, [...tensors.keys()]);
  return head;
}
