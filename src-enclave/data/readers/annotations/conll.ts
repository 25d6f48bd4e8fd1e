// Reads the CoNLL-2002 and 2003 format (Tjong Kim Sang and De Meulder 2003): one token per line with its tag in the last column, an empty
// line after each sentence, and -DOCSTART- before each document. Each sentence becomes a row with `text` (its tokens joined by spaces),
// `spans`, and `document` if the file marks documents. Tags in IOB1, IOB2, IOBES or BILOU are interpreted as conlleval does.

import { splitLines } from '../text-lines.ts';
import { readText, type ReadContext, type Records } from '../read-context.ts';
import type { SourceFile } from '../source-file.ts';
import type { Encoding } from '../source-types.ts';

export const conllNames = /\.(?:conll\d*|iob2?|bio)$/;
const tagPattern = /^(?:O|([BIESLU])(?:[-_](.+))?)$/;
/** The label for tags that have no entity type, such as a bare B or I. */
const unnamed = 'entity';

type Token = { readonly word: string; readonly prefix: string; readonly label: string };

const isDocumentStart = (line: string): boolean => line.startsWith('-DOCSTART-');

/** Parses a line as a token and its tag. Null if it is not one. */
function tokenOf(line: string): Token | null {
  const cells = line.trim().split(line.includes('\t') ? /\s*\t\s*/ : / +/);
  const tag = cells.length < 2 ? null : tagPattern.exec(cells.at(-1) ?? '');
  return tag && { word: cells[0] ?? '', prefix: tag[1] ?? 'O', label: tag[2] ?? unnamed };
}

const isComment = (line: string): boolean => line.startsWith('#') && tokenOf(line) === null;

/** True if the text begins with tagged sentences. The empty lines between sentences distinguish it from a table of two columns. */
export function isConll(head: string): boolean {
  const lines = head
    .trim()
    .split(/\r\n?|\n/, 500)
    .slice(0, -1);
  const tokens = lines.filter((line) => line.trim() !== '' && !isComment(line) && !isDocumentStart(line)).map(tokenOf);
  return (
    lines.some((line) => line.trim() === '') &&
    tokens.some((token) => token?.prefix === 'O') &&
    tokens.filter((token) => token === null).length <= tokens.length / 50
  );
}

/** Builds a sentence's `text` and `spans` fields. Offsets count code points. */
function fieldsOf(tokens: readonly Token[]): [string, string][] {
  const spans: { start: number; end: number; label: string }[] = [];
  let [start, isOpen] = [0, false];
  for (const { word, prefix, label } of tokens) {
    const [end, last] = [start + Array.from(word).length, spans.at(-1)];
    if (isOpen && last?.label === label && 'IEL'.includes(prefix)) last.end = end;
    else if (prefix !== 'O') spans.push({ start, end, label });
    [start, isOpen] = [end + 1, 'BI'.includes(prefix)];
  }
  return [
    ['text', tokens.map(({ word }) => word).join(' ')],
    ['spans', JSON.stringify(spans)],
  ];
}

export async function* readConll(file: SourceFile, encoding: Encoding, context: ReadContext): Records {
  let tokens: Token[] = [];
  let [documents, first, wrong] = [0, 0, 0];
  function* sentence() {
    const document: [string, string][] = documents === 0 ? [] : [['document', `${file.name} ${documents}`]];
    if (wrong > 0)
      context.log.reject(
        file.name,
        wrong,
        'annotation',
        'the line is not a token followed by a tag such as O, B-Disease or I-Disease.',
      );
    else if (tokens.length > 0)
      yield { file: file.name, line: first, fields: new Map([...fieldsOf(tokens), ...document]) };
    [tokens, wrong] = [[], 0];
  }
  for await (const { line, text } of splitLines(readText(file, encoding, context))) {
    if (text.trim() === '' || isDocumentStart(text)) {
      yield* sentence();
      if (isDocumentStart(text)) documents++;
    } else if (!isComment(text)) {
      const token = tokenOf(text);
      if (token === null) wrong ||= line;
      else if (tokens.push(token) === 1) first = line;
    }
  }
  yield* sentence();
}
