// Finds the columns of a CoNLL file from its beginning. CoNLL-2002 and 2003 have the token first and the tag last (Tjong Kim Sang and De
// Meulder 2003). Others number their tokens, begin with a document's ID, or have a column of tags for each layer. CoNLL-U has ten columns
// (universaldependencies.org/format.html), and corpora put entity tags in the tenth, as in `NER=B-PER`, or in further columns.

import type { Phrase } from '../../../common/base/failure.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { isTag } from './token-tags.ts';

export type ConllLayout = {
  readonly width: number;
  readonly word: number;
  /** The column that numbers the tokens, if any. */
  readonly number: number | undefined;
  /** The number with which each sentence begins. It is undefined if the numbers run on through the file. */
  readonly firstNumber: number | undefined;
  readonly isUniversal: boolean;
  /** The columns of tags, and those of them that make up `spans`. */
  readonly tags: readonly number[];
  readonly entities: readonly number[];
};
type Cells = readonly string[];

export const miscColumn = 9;
/** A token's number or ID, or its offsets: 3, 1-3, t3, s1_3. */
const tokenId = /^\D{0,8}\d+(?:[-._:]\D{0,2}\d+)*$/;
/** The most frequent parts of speech in the Penn Treebank, Universal Dependencies and STTS tag sets. */
const partOfSpeech =
  /^(?:NN[PS]*|VB[DGNPZ]?|JJ[RS]?|RB|IN|DT|CC|CD|TO|PRP\$?|NOUN|PROPN|VERB|AUX|ADJ[AD]?|ADV|ADP|DET|PRON|NUM|[CS]CONJ|PUNCT|NE|ART|APPR|KON|CARD|V[VAM](?:FIN|INF|PP)|\$?[.,])$/;
const chunkTag = /^[BIES]-(?:NP|VP|PP|ADJP|ADVP|SBAR|PRT|CONJP|INTJ|LST|UCP|NC|VC|PC)$/;

export const isDocumentStart = (line: string): boolean => line.startsWith('-DOCSTART-');
export const cellsOf = (line: string): Cells => line.trim().split(line.includes('\t') ? / *\t */ : / +/);

/** Returns the tag in a column. CoNLL-U writes an empty cell as _, and may leave the tag out of its MISC column. */
export function tagAt(cells: Cells, column: number, isUniversal: boolean): string {
  const cell = cells[column] ?? '';
  if (isUniversal && column === miscColumn && !isTag(cell))
    return /(?:^|\|)(?:ner?|name|entity)=([^|]*)/i.exec(cell)?.[1] ?? 'O';
  return cell === '_' ? 'O' : cell;
}

/** Returns the sentences as lists of cells, without any line that may be a comment. */
function sentencesOf(lines: readonly string[]): readonly (readonly Cells[])[] {
  const sentences: Cells[][] = [[]];
  for (const line of lines)
    if (line.trim() === '' || isDocumentStart(line)) sentences.push([]);
    else if (!line.startsWith('#')) sentences.at(-1)?.push(cellsOf(line));
  return sentences.filter(({ length }) => length > 0);
}

/** Returns the layout, or a reason why there is none, which continues a sentence that begins with the file's name. */
export function conllLayout(lines: readonly string[]): ConllLayout | Phrase {
  const all = sentencesOf(lines);
  const widths = new Map<number, number>();
  for (const { length } of all.flat()) widths.set(length, (widths.get(length) ?? 0) + 1);
  const [width = 0] = [...widths].toSorted((a, b) => b[1] - a[1] || b[0] - a[0])[0] ?? [];
  const sentences = all.map((tokens) => tokens.filter(({ length }) => length === width));
  const rows = sentences.flat();
  const pairs = sentences.flatMap((tokens) => tokens.slice(1).map((row, at) => [tokens[at] ?? [], row] as const));
  const isMost = <Item>(items: readonly Item[], holds: (item: Item) => boolean, share = 0.8): boolean =>
    items.filter(holds).length > items.length * share;
  const columns = Array.from({ length: Math.min(width, 64) }, (_, column) => column);
  const isNumeric = (column: number): boolean =>
    isMost(rows, (row) => /^\d+(?:[-.]\d+)?$/.test(row[column] ?? ''), 0.9);
  const isUniversal =
    width >= 10 && isNumeric(0) && !isNumeric(1) && isMost(rows, (row) => /^(?:\d+|_)$/.test(row[6] ?? ''));
  const tagsIn = (column: number): readonly string[] => rows.map((row) => tagAt(row, column, isUniversal));
  const tags = columns.filter((column) => {
    const found = tagsIn(column);
    const isEvident = found.some((tag) => tag.length > 2 && isTag(tag));
    // Single letters may be parts of speech, so they count as tags only in the last column or if most of them are O.
    const isOutside = (row: Cells): boolean => /(?:^|=)O(?:\||$)/.test(row[column] ?? '');
    const isPlain = column === width - 1 ? rows.some(isOutside) : isMost(rows, isOutside, 0.5);
    return isMost(found, isTag, 0.5) && (isEvident || isPlain);
  });
  if (tags.length === 0)
    return sentence('failures.conllNoTags', { format: isUniversal ? 'CoNLL-U' : sentence('failures.conllFile') });
  if (sentences.length >= 20 && isMost(sentences, ({ length }) => length === 1, 0.9))
    return sentence('failures.conllEmptyLines');
  const isConstant = (column: number): boolean =>
    width > 2 && isMost(pairs, ([before, row]) => before[column] === row[column], 0.9);
  const matches = (column: number, pattern: RegExp, share: number): boolean =>
    isMost(rows, (row) => pattern.test(row[column] ?? ''), share);
  const word = columns.find(
    (column) =>
      !tags.includes(column) &&
      !matches(column, tokenId, 0.9) &&
      !matches(column, partOfSpeech, 0.7) &&
      !isConstant(column),
  );
  if (word === undefined) return sentence('failures.conllNoWords');
  const number = columns
    .slice(0, word)
    .find(
      (column) => isUniversal || isMost(pairs, ([before, row]) => Number(row[column]) === Number(before[column]) + 1),
    );
  const firstNumber = [0, 1].find((first) => isMost(sentences, ([row]) => row?.[number ?? -1] === `${first}`, 0.5));
  return { width, word, number, firstNumber, isUniversal, tags, entities: entityColumns(tags, tagsIn) };
}

/**
 * Chooses the columns for `spans`. Layers with different labels are combined. A column that repeats the labels of an earlier one holds
 * nested entities, predictions or another annotator's tags, and is not combined with it. Neither are syntactic chunks.
 */
function entityColumns(tags: readonly number[], tagsIn: (column: number) => readonly string[]): readonly number[] {
  const taken = new Set<string>();
  const chosen = tags.filter((column) => {
    const found = tagsIn(column).filter((tag) => tag !== 'O' && isTag(tag));
    const labels = found.map((tag) => tag.slice(2));
    if (2 * found.filter((tag) => chunkTag.test(tag)).length > found.length) return false;
    if (labels.some((label) => taken.has(label))) return false;
    for (const label of labels) taken.add(label);
    return true;
  });
  return chosen.length > 0 ? chosen : tags.slice(-1);
}
