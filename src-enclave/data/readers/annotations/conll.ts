// Reads CoNLL files: one token per line, an empty line after each sentence, and -DOCSTART- or "# newdoc" before each document. Each
// sentence becomes a row with `text`, `spans`, and `document` if the file marks documents. If there are several columns of tags, each of
// them is also a column of spans, named by its position.

import { spansCell } from '../../../common/schemas/tasks/spans/span-cell.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { numberedColumn } from '../column-names.ts';
import { quietly, readText, type ReadContext, type Records } from '../read-context.ts';
import { invalid } from '../source-failure.ts';
import type { SourceFile } from '../source-file.ts';
import type { Encoding } from '../source-types.ts';
import { splitLines } from '../text-lines.ts';
import { noteAnnotations, selectedAmong } from './annotation-notes.ts';
import { cellsOf, conllLayout, isDocumentStart, miscColumn, tagAt, type ConllLayout } from './conll-layout.ts';
import { noteSpanColumns } from './document-layers.ts';
import { isTag, spansOfTags } from './token-tags.ts';

export const conllNames = /\.(?:conll(?:\d*|up?)|iob2?|bio)$/;
const layoutLines = 5000;

type Cells = readonly string[];

const isToken = (cells: Cells, { width, tags, isUniversal }: ConllLayout): boolean =>
  cells.length === width && tags.every((column) => isTag(tagAt(cells, column, isUniversal)));

/** True if the text begins with tagged sentences. The empty lines between sentences distinguish it from a table. */
export function isConll(head: string): boolean {
  const lines = head
    .trim()
    .split(/\r\n?|\n/, 500)
    .slice(0, -1);
  const layout = lines.some((line) => line.trim() === '') ? conllLayout(lines) : null;
  if (layout === null || 'code' in layout) return false;
  const rows = lines
    .filter((line) => line.trim() !== '' && !line.startsWith('#') && !isDocumentStart(line))
    .map(cellsOf);
  return (
    rows.some((cells) => layout.tags.some((column) => tagAt(cells, column, layout.isUniversal) === 'O')) &&
    rows.filter((cells) => !isToken(cells, layout)).length <= rows.length / 50
  );
}

/** The text and the tokens of one sentence. */
class Sentence {
  text = '';
  readonly ranges: TextRange[] = [];
  readonly tokens: Cells[] = [];
  #gap = '';
  #number: number | null = null;
  /** A multiword token of CoNLL-U, such as "zum" for "zu dem", whose words share its range up to the number `last`. */
  #multiword = { start: 0, end: 0, last: -1 };

  /** Adds a token. Returns false if its number does not follow that of the token before it. */
  add(cells: Cells, { word, number, firstNumber, isUniversal }: ConllLayout): boolean {
    const id = number === undefined ? '' : (cells[number] ?? '');
    // An empty node of CoNLL-U stands for a word that is not in the text.
    if (isUniversal && /^\d+\.\d+$/.test(id)) return true;
    const last = isUniversal ? /^\d+-(\d+)$/.exec(id)?.[1] : undefined;
    let range: TextRange = this.#multiword;
    if (!isUniversal || !(Number(id) <= this.#multiword.last)) {
      const start = this.text.length + this.#gap.length;
      this.text += this.#gap + (cells[word] ?? '');
      this.#gap = isUniversal && cells[miscColumn]?.includes('SpaceAfter=No') === true ? '' : ' ';
      range = { start, end: this.text.length };
    }
    if (last !== undefined) {
      this.#multiword = { ...range, last: Number(last) };
      return true;
    }
    this.ranges.push(range);
    this.tokens.push(cells);
    const expected = this.#number === null ? (firstNumber ?? Number(id)) : this.#number + 1;
    this.#number = Number(id);
    return number === undefined || this.#number === expected;
  }
}

async function layoutOf(file: SourceFile, encoding: Encoding, context: ReadContext): Promise<ConllLayout> {
  const lines: string[] = [];
  for await (const { text } of splitLines(readText(file, encoding, quietly(context, 1_000_000))))
    if (lines.push(text) === layoutLines) break;
  const layout = conllLayout(lines);
  if ('code' in layout) throw invalid('aboutFile', { name: file.name, problem: layout });
  return layout;
}

export async function* readConll(file: SourceFile, encoding: Encoding, context: ReadContext): Records {
  const { log, options } = context;
  const layout = await layoutOf(file, encoding, context);
  const { tags, entities, isUniversal } = layout;
  const names = tags.length > 1 ? tags.map(numberedColumn) : [];
  const [selected] = selectedAmong(names, options);
  const learned = selected === undefined ? entities : tags.filter((column) => numberedColumn(column) === selected);
  if (selected === undefined) noteSpanColumns(log, entities.map(numberedColumn), names);

  function fieldsOf({ text, ranges, tokens }: Sentence): [string, string][] {
    const layers = tags.map((column) => {
      const spans = spansOfTags(
        ranges,
        tokens.map((cells) => tagAt(cells, column, isUniversal)),
      );
      if (!learned.includes(column)) noteAnnotations(log, 'other-layers', spans.length);
      return spans;
    });
    const combined = tags.flatMap((column, at) => (entities.includes(column) ? (layers[at] ?? []) : []));
    return [
      ['text', text],
      ['spans', spansCell(combined, text)],
      ...names.map((name, at): [string, string] => [name, spansCell(layers[at] ?? [], text)]),
    ];
  }

  let sentence = new Sentence();
  let [documents, first, wrong] = [0, 0, 0];
  function* ended() {
    const document: [string, string][] = documents === 0 ? [] : [['document', `${file.name} ${documents}`]];
    if (wrong > 0)
      log.reject(
        file.name,
        wrong,
        'annotation',
        `the line is not a token in ${layout.width} columns with a tag such as O, B-Disease or I-Disease${layout.number === undefined ? '' : ', numbered in order'}.`,
      );
    else if (sentence.tokens.length > 0)
      yield { file: file.name, line: first, fields: new Map([...fieldsOf(sentence), ...document]) };
    [sentence, first, wrong] = [new Sentence(), 0, 0];
  }
  for await (const { line, text } of splitLines(readText(file, encoding, context))) {
    const isDocument = isDocumentStart(text) || text.startsWith('# newdoc');
    if (isDocument || text.trim() === '') {
      yield* ended();
      if (isDocument) documents++;
      continue;
    }
    const cells = cellsOf(text);
    const isComment = text.startsWith('#') && (first === 0 || text.startsWith('# '));
    if (!isToken(cells, layout) || (isComment && layout.word > 0)) wrong ||= isComment ? 0 : line;
    else {
      first ||= line;
      if (!sentence.add(cells, layout)) wrong ||= line;
    }
  }
  yield* ended();
}
