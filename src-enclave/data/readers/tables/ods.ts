// Reads the sheets of an OpenDocument spreadsheet (ISO/IEC 26300) row by row. A cell's value is what it displays; nothing is calculated or
// fetched.

import { numberText } from './cell-format.ts';
import { CellRuns } from '../documents/cell-runs.ts';
import { OdtStyles, lookOf } from '../documents/odt-styles.ts';
import { plainFormat } from '../documents/page.ts';
import { RowCells } from './sheet-rows.ts';
import type { Sheet } from './sheet-rows.ts';
import { invalid } from '../source-failure.ts';
import { XmlReader } from '../xml.ts';
import type { XmlHandler } from '../xml.ts';
import type { ZipPackage } from '../zip-package.ts';
import type { TableRecord } from './header.ts';

const content = 'content.xml';
const maxSheetColumns = 16_384;
/**
 * The maximum total number of row repetitions. The format stores a repeated row once with a count, and real patient data does not repeat
 * this often.
 */
const maxRepeats = 100_000;

/**
 * Lists the sheets, which takes one pass over the file.
 * @throws Failure data-invalid.
 */
export async function openOds(file: ZipPackage): Promise<readonly Sheet[]> {
  const tables: { readonly name: string; readonly style: string }[] = [];
  // A sheet is hidden through its style (table:display), which is defined before the sheet.
  const hidden = new Set<string>();
  let style = '';
  const reader = new XmlReader(file.name, {
    open: (name, attributes) => {
      if (name === 'style') style = attributes()['style:name'] ?? '';
      else if (name === 'table-properties' && attributes()['table:display'] === 'false') hidden.add(style);
      else if (name === 'table') {
        const { 'table:name': title = '', 'table:style-name': its = '' } = attributes();
        tables.push({ name: title, style: its });
      }
    },
    close: () => {},
    text: () => {},
  });
  for await (const chunk of file.text(content)) reader.write(chunk);
  reader.end();
  const sizeBytes = file.sizeOf(content);
  return tables.map(({ name, style: its }, index) => ({
    name,
    isHidden: hidden.has(its),
    sizeBytes,
    read: (onText = () => {}) => readTable(file, index, onText),
  }));
}

async function* readTable(
  file: ZipPackage,
  index: number,
  onText: (characters: number) => void,
): AsyncGenerator<readonly TableRecord[], void, undefined> {
  const rows = new TableReader(file.name, index);
  const reader = new XmlReader(file.name, rows);
  for await (const chunk of file.text(content)) {
    reader.write(chunk);
    onText(chunk.length);
    yield rows.take();
    if (rows.isDone) return;
  }
  reader.end();
}

/**
 * Returns the text that a cell displays, and its stored number if that differs. The file has both (text:p and office:value), unless a
 * script wrote it.
 */
function shownBy(given: Readonly<Record<string, string>>, text: string): readonly [string, string | null] {
  // Dates are displayed in many formats, so the stored ISO value is used.
  const date = given['office:date-value']?.replace('T', ' ');
  if (date !== undefined) return [date, null];
  const { 'office:value': value = '', 'office:value-type': type } = given;
  if (value === '' || type === 'string')
    return [
      text || (given['office:string-value'] ?? given['office:time-value'] ?? given['office:boolean-value'] ?? ''),
      null,
    ];
  const number = numberText(value);
  if (text === '') return [type === 'percentage' ? `${numberText(String(100 * Number(value)))}%` : number, null];
  // The stored number is used if the display differs only by the locale's decimal comma, or if it loses digits, as for an ID in scientific
  // notation.
  const isPlain =
    text.replace(',', '.') === number || /^#+$|\dE\+0*(?:9|[1-9]\d)$/i.test(text) || /^\d{16,}$/.test(value);
  return isPlain ? [number.padStart(/^0\d+$/.test(text) ? text.length : 0, '0'), null] : [text.trim(), number];
}

class TableReader implements XmlHandler {
  isDone = false;
  readonly #file: string;
  readonly #wanted: number;
  #table = -1;
  #rows: TableRecord[] = [];
  #line = 0;
  #rowRepeats = 1;
  #repeated = 0;
  readonly #cells = new RowCells();
  #column = 0;
  #cellRepeats = 1;
  #isHidden = false;
  /** The current cell's attributes. Null for a cell that is covered by a merged one. */
  #given: Readonly<Record<string, string>> | null = null;
  readonly #runs = new CellRuns();
  readonly #styles: OdtStyles;
  #paragraphs = 0;
  #isText = false;
  /** The number of rows that the current cell spans. */
  #spanned = 1;
  /** For each column, the text of a vertically merged cell and the last row that it covers. */
  readonly #merged = new Map<number, { readonly text: string; readonly last: number }>();
  /** The depth of open cell comments, whose text is not part of the cell. */
  #notes = 0;

  constructor(file: string, wanted: number) {
    this.#file = file;
    this.#wanted = wanted;
    this.#styles = new OdtStyles(file, '');
  }

  readonly open: XmlHandler['open'] = (name, attributes) => {
    if (name === 'table') this.#table++;
    if (this.#table === -1) this.#styles.take(name, attributes);
    if (this.#table !== this.#wanted) return;
    if (name === 'annotation') this.#notes++;
    else if (this.#notes > 0) return;
    else if (name === 'table-row') {
      const { 'table:number-rows-repeated': repeats = 1, 'table:visibility': visibility = 'visible' } = attributes();
      this.#rowRepeats = Number(repeats);
      this.#isHidden = visibility !== 'visible';
      this.#column = 0;
    } else if (name === 'table-cell' || name === 'covered-table-cell') {
      const given = attributes();
      this.#cellRepeats = Number(given['table:number-columns-repeated'] ?? 1);
      this.#spanned = Number(given['table:number-rows-spanned'] ?? 1);
      this.#given = name === 'covered-table-cell' ? null : given;
      this.#paragraphs = 0;
    } else if (name === 'p') {
      if (this.#paragraphs++ > 0) this.#runs.add('\n');
      this.#isText = true;
    } else if (name === 's') this.#runs.add(' '.repeat(Math.min(100, Number(attributes()['text:c'] ?? 1))));
    else if (name === 'span') this.#runs.look = lookOf(this.#styles.over({}, attributes()['text:style-name']));
    else if (name === 'tab') this.#runs.add('\t');
    else if (name === 'line-break') this.#runs.add('\n');
  };

  readonly close: XmlHandler['close'] = (name) => {
    if (this.#table !== this.#wanted) return;
    if (name === 'annotation') this.#notes--;
    else if (this.#notes > 0) return;
    else if (name === 'table') this.isDone = true;
    else if (name === 'p') this.#isText = false;
    else if (name === 'span') this.#runs.look = plainFormat;
    else if (name === 'table-cell' || name === 'covered-table-cell') {
      const written = this.#runs.take();
      const [text, number] = this.#given === null ? ['', null] : shownBy(this.#given, written);
      const end = Math.min(maxSheetColumns, this.#column + this.#cellRepeats);
      if (text !== '') for (let column = this.#column; column < end; column++) this.#cells.set(column, text, number);
      if (text !== '' && this.#spanned > 1) this.#merged.set(this.#column, { text, last: this.#line + this.#spanned });
      if (name === 'covered-table-cell')
        for (const [column, { text: shown, last }] of this.#merged)
          if (column >= this.#column && column < end && last > this.#line) this.#cells.set(column, shown);
      this.#column = end;
    } else if (name === 'table-row') {
      const row = this.#cells.take();
      const { cells } = row;
      if (cells.length > 0) this.#repeated += this.#rowRepeats - 1;
      if (this.#repeated > maxRepeats) throw invalid('repeatedRows', { name: this.#file, limit: maxRepeats });
      if (cells.length > 0)
        for (let repeat = 1; repeat <= this.#rowRepeats; repeat++)
          this.#rows.push({ ...row, line: this.#line + repeat, isHidden: this.#isHidden });
      this.#line += this.#rowRepeats;
    }
  };

  readonly text: XmlHandler['text'] = (piece) => {
    if (this.#isText && this.#notes === 0) this.#runs.add(piece);
  };

  take(): readonly TableRecord[] {
    const taken = this.#rows;
    this.#rows = [];
    return taken;
  }
}
