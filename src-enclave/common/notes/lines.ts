// Restores the lines that the author of a note wrote: it joins lines that were only wrapped, and moves page headers and footers out of the
// way. Like EDS-NLP's `eds.endlines`, it judges a line break by the line's length and by the words on both sides.

import { endsWithAnswer, isAnswer, isChoice } from './answers.ts';
import { openBeginnings, openEndings, pageNumber } from './cues.ts';
import {
  endsWithColon,
  endsWithStop,
  isAbbreviation,
  lengthOf,
  startsLower,
  startsUpper,
  textOf,
  wordsOf,
  type Word,
} from './words.ts';

export type Line = {
  readonly words: readonly Word[];
  readonly indent: number;
  /** The number of empty lines before this one. */
  readonly gap: number;
  /** True for an item of a list or a check list. */
  readonly isItem: boolean;
};

type PrintedLine = Line & {
  readonly text: string;
  readonly first: string;
  readonly last: string;
  readonly width: number;
};

export const listMarker = /^(?:[-–*•·#=_]+(?!ve|[0-9])|\(?[0-9]{1,2}[.)](?= )|\(?[a-z]\)) ?/;

/** The range of widths at which programs wrap text, in characters. */
const [minWidth, maxWidth] = [30, 140];
const maxFooterLines = 4;

function printedLines(note: string, offset: number): readonly PrintedLine[] {
  const lines: PrintedLine[] = [];
  let gap = 0;
  for (const { 1: written = '', index } of note.matchAll(/([^\n\r\f\v\u2028\u2029]*)(?:\r\n|[^]|$)/g)) {
    const words = wordsOf(written, offset + index);
    const [first, last, text] = [words[0], words.at(-1), textOf(words)];
    if (first === undefined || last === undefined) {
      gap++;
      continue;
    }
    const [indent, isItem] = [first.start - offset - index, listMarker.test(text) || /^[☐☒|]/.test(text)];
    lines.push({
      words,
      indent,
      gap,
      isItem,
      text,
      first: first.text,
      last: last.text,
      width: indent + lengthOf(text),
    });
    gap = 0;
  }
  return lines;
}

function isUnfinished({ text, last }: PrintedLine): boolean {
  // A capital on its own is a name, as in "hepatitis A".
  const isOpen = openEndings.has(last.length === 1 ? last : last.toLowerCase());
  return (isOpen && !endsWithAnswer(text)) || /(?:,|\p{Ll}-)$/u.test(last) || isAbbreviation(last);
}

/** Separates the lines with a page number from the others. A few lines that stand apart together with such a line go with it. */
function withoutFurniture(lines: readonly PrintedLine[]) {
  const blocks: PrintedLine[][] = [];
  for (const line of lines) {
    if (line.gap > 0 || blocks.length === 0) blocks.push([]);
    blocks.at(-1)?.push(line);
  }
  const isNumbered = ({ text, width }: PrintedLine): boolean => width <= maxWidth && pageNumber.test(text);
  const isText = (line: PrintedLine): boolean =>
    line.isItem || startsLower(line.first) || isUnfinished(line) || endsWithColon(line.last);
  const [body, furniture]: [PrintedLine[], PrintedLine[]] = [[], []];
  let isNewPage = false;
  for (const [at, block] of blocks.entries()) {
    const isApart = at > 0 && at < blocks.length - 1 && block.length <= maxFooterLines;
    const isFooter = isApart && block.some(isNumbered) && block.every((line) => isNumbered(line) || !isText(line));
    for (const line of block) {
      const isFurniture = isFooter || isNumbered(line);
      if (isFurniture) furniture.push(line);
      else body.push(isNewPage ? { ...line, gap: 0 } : line);
      isNewPage = isFurniture;
    }
  }
  return { body, furniture };
}

/** `isProse` is true if a sentence ends with a full stop soon after the break. */
type LineBreak = { readonly before: PrintedLine; readonly after: PrintedLine; readonly isProse: boolean };

function startsWithLabel({ words }: PrintedLine): boolean {
  const marked = words.slice(0, 4).find(({ text }) => endsWithColon(text) || endsWithStop(text) || text === '|');
  return marked !== undefined && !endsWithStop(marked.text);
}

/** Returns true if the words on both sides of a line break show that the sentence goes on. */
function isWithinSentence({ before, after, isProse }: LineBreak): boolean {
  if (after.isItem || (startsUpper(after.first) && startsWithLabel(after))) return false;
  if (isUnfinished(before)) return true;
  if (endsWithStop(before.last) || endsWithColon(before.last) || endsWithAnswer(before.text)) return false;
  if (openBeginnings.has(after.first)) return true;
  if (startsWithLabel(after) || before.width < minWidth) return false;
  if (after.gap === 0 && after.indent > before.indent && before.isItem) return true;
  return startsLower(after.first) && (isProse || (startsUpper(before.first) && before.width >= 2 * minWidth));
}

/** Returns a test of whether a line was full. The lines that are known to be wrapped give the note's width and line spacing. */
function fullLineTest(wrapped: readonly LineBreak[]): (one: LineBreak) => boolean {
  const known = wrapped.filter(({ before }) => before.width >= minWidth && before.width <= maxWidth);
  const width = known.reduce((most, { before }) => Math.max(most, before.width), 0);
  const spacing = known.reduce((least, { after }) => Math.min(least, after.gap), Infinity);
  return ({ before, after, isProse }) => {
    const isFull = known.length > 0 && before.width + 1 + lengthOf(after.first) > width && before.width < width + 12;
    const isNew = after.isItem || after.gap > spacing || (startsWithLabel(after) && !startsLower(after.first));
    return isFull && isProse && !isNew;
  };
}

function append(words: Word[], more: readonly Word[]): void {
  for (const [at, word] of more.entries()) {
    const isHyphenated = at === 0 && startsLower(word.text) && /\p{Ll}-$/u.test(words.at(-1)?.text ?? '');
    const half = isHyphenated && lengthOf(words.at(-1)?.text ?? '') < minWidth ? words.pop() : undefined;
    words.push(half ? { text: half.text.slice(0, -1) + word.text, start: half.start, end: word.end } : word);
  }
}

/** An answer on a line of its own is read like the next cell of a table. */
const asCell = (words: readonly Word[]): readonly Word[] => words.flatMap((word) => [{ ...word, text: '|' }, word]);

/** Returns the unwrapped lines of a note, and its page headers and footers. @param offset The note's position in a longer text. */
export function linesOf(
  note: string,
  offset: number,
): { readonly body: readonly Line[]; readonly furniture: readonly Line[] } {
  const { body: printed, furniture } = withoutFurniture(printedLines(note, offset));
  const hasStop = printed.map(({ words }) => words.some(({ text }) => endsWithStop(text)));
  const breaks = printed.flatMap((after, at): LineBreak[] => {
    const before = printed[at - 1];
    return before ? [{ before, after, isProse: hasStop.slice(at, at + 3).includes(true) }] : [];
  });
  const wrapped = new Set(breaks.filter(isWithinSentence));
  const isFull = fullLineTest([...wrapped]);
  const body: (Line & { readonly words: Word[] })[] = [];
  for (const [at, line] of printed.entries()) {
    const [open, one] = [body.at(-1), breaks[at - 1]];
    if (open && one && isAnswer(line.text) && !isUnfinished(one.before)) append(open.words, asCell(line.words));
    else if (open && one && (wrapped.has(one) || isFull(one) || isChoice(line.text))) append(open.words, line.words);
    else body.push({ ...line, words: [...line.words] });
  }
  return { body, furniture };
}
