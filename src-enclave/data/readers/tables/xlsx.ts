// Reads the sheets of an Excel workbook (ECMA-376, SpreadsheetML) row by row. A formula gives its cached result: nothing is calculated, no
// macros run, and no links to other files are followed.

import { cellFormat, numberText, type CellFormat } from './cell-format.ts';
import { CellRuns } from '../documents/cell-runs.ts';
import { RowCells } from './sheet-rows.ts';
import { MergedCells, findMerged } from './merged-cells.ts';
import type { Sheet } from './sheet-rows.ts';
import { TextStore } from '../clinical/text-store.ts';
import { XmlReader, damagedDocument } from '../xml.ts';
import type { XmlHandler } from '../xml.ts';
import type { ZipPackage } from '../zip-package.ts';
import type { TableRecord } from './header.ts';

type Shared = {
  readonly texts: SharedTexts;
  /** Returns the number format for a cell's style index. */
  readonly formatOf: (style: number) => CellFormat;
};

/**
 * Lists the worksheets. `store` holds the shared strings and must be closed by the caller.
 * @throws Failure data-invalid.
 */
export async function openXlsx(file: ZipPackage, store: TextStore): Promise<readonly Sheet[]> {
  const workbook = file.parts.find((part) => /^xl\/workbook\d*\.xml$/.test(part));
  if (workbook === undefined) throw damagedDocument(file.name);
  const targets = new Map<string, string>();
  parse(file.name, await file.smallText(workbook.replace('xl/', 'xl/_rels/') + '.rels'), (name, attributes) => {
    const { Id: id = '', Target: target = '', TargetMode: mode } = name === 'Relationship' ? attributes() : {};
    if (id !== '' && mode !== 'External') targets.set(id, target.startsWith('/') ? target.slice(1) : `xl/${target}`);
  });
  const found: { name: string; id: string; isHidden: boolean }[] = [];
  let isFrom1904 = false;
  parse(file.name, await file.smallText(workbook), (name, attributes) => {
    // Excel writes a second `workbookPr` among its extensions, which must not reset the date system.
    if (name === 'workbookPr') isFrom1904 ||= isTrue(attributes()['date1904']);
    if (name !== 'sheet') return;
    const { name: title = '', state = 'visible', ...others } = attributes();
    const id = Object.entries(others).find(([key]) => key.endsWith(':id'))?.[1] ?? '';
    found.push({ name: title, id, isHidden: state !== 'visible' });
  });
  const styles = file.parts.find((part) => /^xl\/styles\d*\.xml$/.test(part));
  const formatOf = formatsOf(file.name, styles === undefined ? '' : await file.smallText(styles), isFrom1904);
  const shared: Shared = { texts: new SharedTexts(file, store), formatOf };
  return found.flatMap(({ name, id, isHidden }) => {
    const part = targets.get(id);
    // Chart sheets have no rows and are skipped.
    if (part === undefined || !file.parts.includes(part) || !/\/worksheets\//.test(part)) return [];
    const sizeBytes = file.sizeOf(part);
    let merged: ReturnType<typeof findMerged> | null = null;
    return [
      {
        name,
        isHidden,
        sizeBytes,
        async *read(onText = () => {}, isGlance = false) {
          const merges = isGlance ? [] : await (merged ??= findMerged(file, part, columnOf));
          yield* readSheet(file, part, new MergedCells(merges), shared, onText);
        },
      },
    ];
  });
}

function parse(
  file: string,
  text: string,
  open: (name: string, attributes: () => Readonly<Record<string, string>>) => void,
): void {
  if (text === '') return;
  const reader = new XmlReader(file, { open, close: () => {}, text: () => {} });
  reader.write(text);
  reader.end();
}

/** Returns a lookup from cell style to number format. Each format is built on first use. */
function formatsOf(file: string, text: string, isFrom1904: boolean): Shared['formatOf'] {
  const codes = new Map<number, string>();
  const ids: number[] = [];
  let within = '';
  parse(file, text, (name, attributes) => {
    // Conditional formatting styles (dxfs) also define number formats, whose IDs do not apply to cells.
    if (/^(?:numFmts|cellStyleXfs|cellXfs|dxfs)$/.test(name)) within = name;
    else if (name === 'numFmt' && within !== 'dxfs') {
      const { numFmtId: id, formatCode: code = '' } = attributes();
      codes.set(Number(id), code);
    } else if (name === 'xf' && within === 'cellXfs') ids.push(Number(attributes()['numFmtId'] ?? 0));
  });
  const made = new Map<number, CellFormat>();
  return (style) => {
    const id = ids[style] ?? 0;
    const found = made.get(id) ?? cellFormat(id, codes.get(id), isFrom1904);
    made.set(id, found);
    return found;
  };
}

/** The shared strings table, read lazily. Writers number the strings in order of first use, so a sample needs only its start. */
class SharedTexts {
  readonly #store: TextStore;
  readonly #source: AsyncGenerator<readonly string[], void, undefined>;

  constructor(file: ZipPackage, store: TextStore) {
    this.#store = store;
    const part = file.parts.find((name) => /^xl\/sharedStrings\d*\.xml$/i.test(name));
    this.#source = readShared(file, part);
  }

  get(number: number): string | undefined | Promise<string> {
    return number < this.#store.size ? this.#store.get(number) : this.#readTo(number);
  }

  async #readTo(number: number): Promise<string> {
    while (this.#store.size <= number) {
      const next = await this.#source.next();
      if (next.done === true) break;
      for (const text of next.value) this.#store.add(text);
    }
    return this.#store.get(number) ?? '';
  }
}

/** Yields the shared strings in batches, without their phonetic guides. */
async function* readShared(
  file: ZipPackage,
  part: string | undefined,
): AsyncGenerator<readonly string[], void, undefined> {
  if (part === undefined) return;
  let found: string[] = [];
  const runs = new CellRuns();
  let [isText, isPhonetic] = [false, false];
  const reader = new XmlReader(file.name, {
    open: (name, attributes) => {
      runs.open(name, attributes);
      if (name === 'rPh') isPhonetic = true;
      else isText = name === 't' && !isPhonetic;
    },
    close: (name) => {
      if (name === 'si') found.push(unescaped(runs.take()));
      else if (name === 'rPh') isPhonetic = false;
      else if (name === 't') isText = false;
    },
    text: (piece) => {
      if (isText) runs.add(piece);
    },
  });
  for await (const chunk of file.text(part)) {
    reader.write(chunk);
    yield found;
    found = [];
  }
  reader.end();
}

/** Decodes Excel's escapes for control characters, such as `_x000D_`. */
const unescaped = (text: string): string =>
  text.includes('_x')
    ? text.replaceAll(/_x([0-9A-Fa-f]{4})_/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
    : text;

type Cell = { readonly column: number; readonly type: string; readonly style: number; value: string };

async function* readSheet(
  file: ZipPackage,
  part: string,
  merged: MergedCells,
  shared: Shared,
  onText: (characters: number) => void,
): AsyncGenerator<readonly TableRecord[], void, undefined> {
  const rows = new SheetReader();
  const reader = new XmlReader(file.name, rows);
  for await (const chunk of file.text(part)) {
    reader.write(chunk);
    onText(chunk.length);
    const batch: TableRecord[] = [];
    for (const { line, cells, isHidden } of rows.take())
      batch.push(merged.spread({ line, isHidden, ...(await textsOf(cells, shared)) }));
    yield batch;
  }
  reader.end();
}

async function textsOf(cells: readonly Cell[], { texts, formatOf }: Shared): Promise<ReturnType<RowCells['take']>> {
  const row = new RowCells();
  for (const { column, type, style, value } of cells) {
    const format = formatOf(style);
    if (type === 's') {
      const found = texts.get(Number(value));
      row.set(column, format.text((typeof found === 'object' ? await found : found) ?? ''));
    } else if (type === 'b') row.set(column, value === '1' ? 'TRUE' : 'FALSE');
    else if (type === 'inlineStr' || type === 'str') row.set(column, format.text(unescaped(value)));
    else if (type === 'n') row.set(column, format.number(value), format.decoratesIntegers ? numberText(value) : null);
    else row.set(column, value);
  }
  return row.take();
}

type Row = { readonly line: number; readonly cells: readonly Cell[]; readonly isHidden: boolean };

const isTrue = (value = ''): boolean => value === '1' || value === 'true';

class SheetReader implements XmlHandler {
  #rows: Row[] = [];
  #isHidden = false;
  #isPhonetic = false;
  #line = 0;
  #cells: Cell[] = [];
  #cell: Cell | null = null;
  #isValue = false;
  #isRun = false;
  readonly #runs = new CellRuns();
  #column = -1;

  readonly open: XmlHandler['open'] = (name, attributes) => {
    if (name === 'row') {
      const { r: number, hidden, ht: height } = attributes();
      this.#isHidden = isTrue(hidden) || height === '0';
      this.#line = number === undefined ? this.#line + 1 : Number(number);
      this.#cells = [];
      this.#column = -1;
    } else if (name === 'c') {
      const { r: place, t: type = 'n', s: style = '0' } = attributes();
      this.#column = place === undefined ? this.#column + 1 : columnOf(place);
      this.#cell = { column: this.#column, type, style: Number(style), value: '' };
    } else if (name === 'v' || name === 't') this.#isValue = this.#cell !== null && !this.#isPhonetic;
    else if (name === 'rPh') this.#isPhonetic = true;
    else if (name === 'is') this.#isRun = true;
    else this.#runs.open(name, attributes);
  };

  readonly close: XmlHandler['close'] = (name) => {
    if (name === 'c' && this.#cell !== null) {
      if (this.#cell.value !== '' && this.#column < maxSheetColumns) this.#cells.push(this.#cell);
      this.#cell = null;
    } else if (name === 'is' && this.#cell !== null) {
      this.#cell.value += this.#runs.take();
      this.#isRun = false;
    } else if (name === 'row') {
      if (this.#cells.length > 0) this.#rows.push({ line: this.#line, cells: this.#cells, isHidden: this.#isHidden });
    } else if (name === 'v' || name === 't') this.#isValue = false;
    else if (name === 'rPh') this.#isPhonetic = false;
  };

  readonly text: XmlHandler['text'] = (piece) => {
    if (!this.#isValue || this.#cell === null) return;
    if (this.#isRun) this.#runs.add(piece);
    else this.#cell.value += piece;
  };

  take(): readonly Row[] {
    const taken = this.#rows;
    this.#rows = [];
    return taken;
  }
}

/** The maximum number of columns in a sheet; the last one in ECMA-376 is XFD. */
const maxSheetColumns = 16_384;

/** Returns the zero-based column of a cell reference, such as 1 for `B12`. */
function columnOf(place: string): number {
  let column = 0;
  for (const letter of place) {
    const code = letter.charCodeAt(0) - 64;
    if (code < 1 || code > 26) break;
    column = column * 26 + code;
  }
  return column - 1;
}
