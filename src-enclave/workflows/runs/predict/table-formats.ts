// Writes a table line by line as CSV, an Excel workbook or JSON Lines. A spreadsheet never interprets its text as a formula.

import { createReadStream, createWriteStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import type { TableFormat } from '../../../common/schemas/results/predictions.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';

export type Cell = string | number;

/** JSON Lines is for programs, so only the command line offers it. */
export type OutputFormat = TableFormat | 'jsonl';

export type TableWriter = {
  /** The name of the file that the lines are written to. */
  readonly linesFile: string;
  /** The maximum number of lines, including the header. */
  readonly maxLines: number;
  readonly start: string;
  readonly line: (cells: readonly Cell[]) => string;
  /** Builds the final table from the file of lines. Null if that file is already the table. */
  readonly pack: ((lines: string, table: string) => Promise<void>) | null;
};

/** Writes CSV according to RFC 4180. German spreadsheets expect semicolons and decimal commas. */
function csv(language: ResultLanguage): TableWriter {
  const [separator, point] = language === 'de' ? [';', ','] : [',', '.'];
  const written = (cell: Cell): string => {
    if (typeof cell === 'number') return String(cell).replace('.', point);
    // Escape text that a spreadsheet would treat as a formula (OWASP, "CSV Injection"). A negative integer and a lone sign are safe.
    const text = /^(?:\s*[=+\-@＝＋－＠]|[\t\r])/.test(cell) && !/^(?:-\d*|\+)$/.test(cell) ? `'${cell}` : cell;
    // Cells with commas or semicolons are always quoted, because the spreadsheet may expect either separator.
    return /["\r\n\t,;]|^[\d\s]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return {
    linesFile: 'table.csv',
    maxLines: Infinity,
    // The byte order mark makes spreadsheets read the file as UTF-8.
    start: '\uFEFF',
    line: (cells) => `${cells.map(written).join(separator)}\r\n`,
    pack: null,
  };
}

const schemas = 'http://schemas.openxmlformats.org';
const sheetType = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
const relation = (type: string, target: string): string =>
  `<Relationships xmlns="${schemas}/package/2006/relationships"><Relationship Id="r1" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/></Relationships>`;

/** The minimal parts that a workbook needs besides its sheet (ECMA-376, part 1, 12.2). */
const workbookParts = {
  '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Override PartName="/xl/workbook.xml" ContentType="${sheetType}.sheet.main+xml"/><Override PartName="/xl/worksheets/sheet1.xml" ContentType="${sheetType}.worksheet+xml"/></Types>`,
  '_rels/.rels': relation('officeDocument', 'xl/workbook.xml'),
  'xl/workbook.xml': `<workbook xmlns="${schemas}/spreadsheetml/2006/main" xmlns:r="${schemas}/officeDocument/2006/relationships"><sheets><sheet name="Cloister" sheetId="1" r:id="r1"/></sheets></workbook>`,
  'xl/_rels/workbook.xml.rels': relation('worksheet', 'worksheets/sheet1.xml'),
};

/**
 * Escapes text for a cell. Characters that XML cannot hold are written like `_x000B_`, as is an underscore that would otherwise start such
 * an escape (ST_Xstring).
 */
const xmlText = (text: string): string =>
  text
    .replaceAll(
      /_(?=x[\dA-F]{4}_)|[^\P{Cc}\t\n\u007F-\u009F]|[\uFFFE\uFFFF]/giu,
      (sign) => `_x${sign.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}_`,
    )
    .replaceAll(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);

async function* sheetOf(lines: string): AsyncGenerator<Buffer, void, void> {
  yield* createReadStream(lines);
  yield Buffer.from('</sheetData></worksheet>');
}

const workbook: TableWriter = {
  linesFile: 'sheet.xml',
  maxLines: 1_048_576,
  start: `<worksheet xmlns="${schemas}/spreadsheetml/2006/main"><sheetData>`,
  line: (cells) => {
    const written = cells.map((cell) => {
      if (typeof cell === 'number') return `<c><v>${cell}</v></c>`;
      return cell === '' ? '<c/>' : `<c t="inlineStr"><is><t xml:space="preserve">${xmlText(cell)}</t></is></c>`;
    });
    return `<row>${written.join('')}</row>\n`;
  },
  pack: async (lines, table) => {
    const zip = new (await import('yazl')).ZipFile();
    // A fixed timestamp makes the same rows produce the same file.
    const entry = { mtime: new Date(2000, 0, 1), forceDosTimestamp: true };
    for (const [name, xml] of Object.entries(workbookParts)) zip.addBuffer(Buffer.from(xml), name, entry);
    const sheet = Readable.from(sheetOf(lines));
    const file = createWriteStream(table, { mode: 0o600, flush: true });
    sheet.once('error', (error) => file.destroy(error));
    zip.addReadStream(sheet, 'xl/worksheets/sheet1.xml', entry);
    zip.end();
    await pipeline(zip.outputStream, file);
  },
};

/** The two Unicode separators are escaped, because some readers, such as Node's `readline`, end a line at them. */
const jsonLine = (value: unknown): string =>
  `${JSON.stringify(value).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')}\n`;

const cellsSchema = z.array(z.union([z.string(), z.number(), z.null()]));

/** Turns lines of cells into objects, whose keys are the cells of the first line. An empty cell becomes null. */
async function* objectsOf(lines: string): AsyncGenerator<string, void, void> {
  let heads: readonly string[] | undefined;
  for await (const line of createInterface({ input: createReadStream(lines), crlfDelay: Infinity })) {
    const cells = cellsSchema.parse(JSON.parse(line)).map((cell) => (cell === '' ? null : cell));
    if (heads === undefined) heads = cells.map(String);
    else yield jsonLine(Object.fromEntries(heads.map((head, at) => [head, cells[at]])));
  }
}

const jsonLines: TableWriter = {
  linesFile: 'cells.jsonl',
  maxLines: Infinity,
  start: '',
  line: jsonLine,
  pack: async (lines, table) =>
    await pipeline(objectsOf(lines), createWriteStream(table, { mode: 0o600, flush: true })),
};

export const tableWriter = (format: OutputFormat, language: ResultLanguage): TableWriter =>
  format === 'xlsx' ? workbook : format === 'jsonl' ? jsonLines : csv(language);
