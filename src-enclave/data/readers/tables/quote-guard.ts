// Checks the quotes of delimited text before it is parsed. A quote that is not closed properly would swallow the following rows into one
// field, so its line is blanked and reported, and reading continues with the next. The same pass over a whole file determines whether
// quotes enclose fields at all.

import { maximumLineBytes } from '../limits.ts';

export type RowShape = {
  readonly delimiter: string;
  readonly isPadded: boolean;
  /** The number of delimiters in a row. */
  readonly delimiters: number;
  /** Matches the first cell of every row. Null if those cells have no distinctive pattern. */
  readonly key: RegExp | null;
};

export type QuoteTrouble = {
  /**
   * What is wrong with the quote:
   * - `open`: it is never closed, or is closed in the middle of another field.
   * - `rows`: it is closed, but each enclosed line is clearly a row of its own.
   * - `lines`: the same, but only by the number of delimiters, which may be chance. The field is kept.
   * - `cut`: the text ends on the line where the quote opens.
   */
  readonly kind: 'open' | 'rows' | 'lines' | 'cut';
  /** The line on which the quote opens; `lines` is the number of lines that it spans. */
  readonly line: number;
  readonly lines: number;
};

const longRecordCharacters = 1_000_000;

export class QuoteGuard {
  #enclosed = 0;
  /** The number of enclosed fields that need their quotes, because they contain a delimiter, a line break or a doubled quote. */
  #needed = 0;
  /** The number of opening quotes that are not closed properly or that enclose whole rows. */
  #malformed = 0;
  readonly #shape: RowShape;
  readonly #onTrouble: (trouble: QuoteTrouble) => void;
  /** The buffered text, which starts with a record on line `#line`. Everything before `#from` has been checked. */
  #text = '';
  #from = 0;
  #line = 1;
  /** The length of the unfinished record that the last check left. */
  #unfinished = 0;

  constructor(shape: RowShape, onTrouble: (trouble: QuoteTrouble) => void = () => {}) {
    this.#shape = shape;
    this.#onTrouble = onTrouble;
  }

  /** Returns whether quotes enclose fields in the text so far, or null if there is no evidence either way. */
  encloses(): boolean | null {
    if (this.#needed > 0 || (this.#enclosed > 0 && this.#enclosed * 2 >= this.#line)) return true;
    return this.#malformed > 0 ? false : null;
  }

  push(chunk: string): string {
    this.#text += chunk;
    // Each check copies the unfinished record, so a long one is checked again only when it has doubled or passed the limit.
    const awaited = Math.min(2 * this.#unfinished, maximumLineBytes);
    if (this.#unfinished > longRecordCharacters && this.#text.length <= awaited) return '';
    return this.#release(this.#wholeRecords(false));
  }

  end(): string {
    this.#wholeRecords(true);
    return this.#release(this.#text.length);
  }

  #release(end: number): string {
    const passed = this.#text.slice(0, end);
    this.#text = this.#text.slice(end);
    this.#from -= end;
    this.#unfinished = this.#text.length;
    this.#line += countLineEnds(passed);
    return passed;
  }

  #wholeRecords(isEnd: boolean): number {
    let record = 0;
    for (;;) {
      const quote = this.#text.indexOf('"', this.#from);
      record = Math.max(record, behindLastLineEnd(this.#text, this.#from, quote === -1 ? this.#text.length : quote));
      if (quote === -1) {
        this.#from = this.#text.length;
        return record;
      }
      if (!this.#beginsField(quote)) {
        this.#from = quote + 1;
        continue;
      }
      const close = closingQuote(this.#text, quote + 1);
      const isSeen = close !== -1 && (close + 1 < this.#text.length || isEnd);
      if (!isSeen && !isEnd && this.#text.length - record <= maximumLineBytes) {
        this.#from = quote;
        return record;
      }
      const next = this.#text.charAt(close + 1);
      const isClosed = isSeen && (next === '' || next === this.#shape.delimiter || next === '\n' || next === '\r');
      const hasLines = !isSeen || lineEndFrom(this.#text, quote) < close;
      if (isClosed && !this.#takesRows(record, quote, close, hasLines)) this.#from = close + 1;
      else {
        this.#malformed++;
        // A field on a single line, such as `"Weak" since Monday`, is passed on, and the parser keeps its quotes.
        const isCut = !isSeen && lineEndFrom(this.#text, quote) === this.#text.length;
        const kind = isClosed ? 'rows' : isCut ? 'cut' : 'open';
        if (hasLines) this.#blank(record, quote, kind, isSeen ? close : this.#text.length);
        else this.#from = close + 1;
      }
    }
  }

  #beginsField(quote: number): boolean {
    let before = quote - 1;
    while (this.#shape.isPadded && before >= 0 && this.#text.charAt(before) === ' ') before--;
    const letter = this.#text.charAt(before);
    return before < 0 || letter === this.#shape.delimiter || letter === '\n' || letter === '\r';
  }

  #takesRows(record: number, quote: number, close: number, hasLines: boolean): boolean {
    const inner = hasLines || this.#needed === 0 ? this.#text.slice(quote + 1, close) : '';
    const rows =
      hasLines || inner.includes(this.#shape.delimiter)
        ? this.#rowsIn(record, close)
        : inner.includes('"')
          ? null
          : 'one';
    if (hasLines && rows === 'rows') return true;
    this.#enclosed++;
    if (rows === null) this.#needed++;
    else if (hasLines) this.#report('lines', quote, close);
    return false;
  }

  /** Tests whether each line of the record looks like a row: 'rows' if certainly, 'lines' if only by its delimiters, and null if not. */
  #rowsIn(record: number, close: number): 'rows' | 'lines' | null {
    const { delimiter, delimiters, key } = this.#shape;
    const lines = this.#text.slice(record, lineEndFrom(this.#text, close)).split(/\r\n|\n|\r/);
    // The closing quote may be alone on its line.
    while (lines.length > 2 && /^"?\s*$/.test(lines.at(-1) ?? '')) lines.pop();
    if (delimiters === 0 || !lines.every((line) => line.split(delimiter).length === delimiters + 1)) return null;
    // Free text does not have exactly this many tabs on every line.
    const isSure = delimiter === '\t' || lines.every((line) => key?.test((line.split(delimiter, 1)[0] ?? '').trim()));
    return isSure ? 'rows' : 'lines';
  }

  /** Blanks the record from its start to the end of the line on which the quote opens. */
  #blank(record: number, quote: number, kind: QuoteTrouble['kind'], close: number): void {
    this.#report(kind, quote, close);
    const end = lineEndFrom(this.#text, quote);
    const lineEnds = this.#text.slice(record, end).replaceAll(/[^\r\n]+/g, '');
    this.#text = this.#text.slice(0, record) + lineEnds + this.#text.slice(end);
    this.#from = record + lineEnds.length;
  }

  #report(kind: QuoteTrouble['kind'], quote: number, close: number): void {
    this.#onTrouble({
      kind,
      line: this.#line + countLineEnds(this.#text.slice(0, quote)),
      lines: countLineEnds(this.#text.slice(quote, close)) + 1,
    });
  }
}

/** Returns the offset of the quote that closes a field whose content starts at `from`, or -1. Doubled quotes are content. */
function closingQuote(text: string, from: number): number {
  let at = text.indexOf('"', from);
  while (at !== -1 && text.charAt(at + 1) === '"') at = text.indexOf('"', at + 2);
  return at;
}

/** Returns the offset just after the last line break between `from` and `to`, or 0 if there is none. */
function behindLastLineEnd(text: string, from: number, to: number): number {
  for (let at = to - 1; at >= from; at--) if (isLineEnd(text.charCodeAt(at))) return at + 1;
  return 0;
}

/** Returns the offset of the next line break, or the text's length if there is none. */
function lineEndFrom(text: string, from: number): number {
  let at = from;
  while (at < text.length && !isLineEnd(text.charCodeAt(at))) at++;
  return at;
}

const isLineEnd = (code: number): boolean => code === 0x0a || code === 0x0d;

/** Counts line breaks. CRLF counts once, and a lone CR counts only in a text without any LF. */
function countLineEnds(text: string): number {
  const mark = text.includes('\n') ? '\n' : '\r';
  let count = 0;
  for (let at = text.indexOf(mark); at !== -1; at = text.indexOf(mark, at + 1)) count++;
  return count;
}
