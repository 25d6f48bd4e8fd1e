// Reads one sheet of a workbook (.xlsx, .ods) as a table. It uses the sheet that the user named, or else the first visible one with the
// requested columns, or else the first with a table; a note lists the others. If a table continues across sheets, such as one for each
// year, they can all be read together.

import { allSheets } from '../../../common/schemas/datasets/source-kinds.ts';
import { columnsKey } from '../column-names.ts';
import { columnOfDecisions } from '../consent/other-sheets.ts';
import { extent, headerNaming, type TableRecord } from './header.ts';
import { openOds } from './ods.ts';
import type { ReadContext, Records } from '../read-context.ts';
import type { Sheet } from './sheet-rows.ts';
import { invalid } from '../source-failure.ts';
import { checkUnchanged } from '../source-file.ts';
import type { SourceFile } from '../source-file.ts';
import type { ReadOptions, SourceNote } from '../source-types.ts';
import { layOutTable } from './table-layout.ts';
import type { TableLayout } from './table-layout.ts';
import { TableRows } from './table-rows.ts';
import { TextStore } from '../clinical/text-store.ts';
import { openXlsx } from './xlsx.ts';
import { ZipPackage } from '../zip-package.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';

type SheetForm = TableLayout & {
  readonly sheet: number;
  /** The number of empty columns to the left of the table. */
  readonly skipped: number;
};

export type WorkbookForm = SheetForm & {
  /** The names of all sheets, starting with the one that is read. */
  readonly sheets: readonly string[];
  /** True if other sheets have the same columns and could be read too, by choosing `allSheets`. */
  readonly hasSimilarSheets: boolean;
  /** The further sheets that are read after this one. */
  readonly more: readonly SheetForm[];
};

const maxSampleRecords = 500;
const minSampledRows = 30;
/**
 * The maximum number of characters scanned to look at another sheet. OpenDocument stores all sheets in one part, so sheets beyond this
 * point are examined only if all are requested.
 */
const maxGlanceCharacters = 20_000_000;

const listed = (names: readonly string[]): string => names.slice(0, 30).join(', ');

type Asked = Pick<ReadOptions, 'sheet' | 'hasHeader' | 'named' | 'hiddenRows'>;
type LaidOut = { readonly form: SheetForm; readonly notes: readonly SourceNote[] };

/**
 * Chooses the sheet and infers its layout.
 * @throws Failure data-invalid, for example if the named sheet does not exist.
 */
export async function findWorkbookForm(
  file: SourceFile,
  options: Asked,
): Promise<{ readonly form: WorkbookForm; readonly notes: readonly SourceNote[] }> {
  return await withSheets(file, async (sheets) => {
    const canBeAll = !sheets.some(({ name }) => isCalled(name, allSheets));
    const areAll = canBeAll && options.sheet === allSheets;
    const chosen = await chooseSheet(file, sheets, areAll ? { named: options.named } : options);
    const layOut = (all: readonly TableRecord[], sheet: Sheet): LaidOut => {
      // Hidden rows are ignored, so that one above the table is not taken for the header. They are used if hardly any rows are visible.
      const shown = all.filter(({ isHidden }) => isHidden !== true);
      const records = options.hiddenRows === 'read' || shown.length < 3 ? all : shown;
      const skipped = Math.min(...records.map(({ cells }) => cells.findIndex((cell) => cell.trim() !== '')));
      const { notes, ...layout } = layOutTable(records.map(leftOut(skipped)), options, file.name);
      return { form: { ...layout, sheet: sheets.indexOf(sheet), skipped }, notes };
    };
    const records = await firstRecords(chosen);
    if (records.length === 0) throw invalid('sheetEmpty', { name: file.name });
    const { form, notes } = layOut(records, chosen);
    const alike: Sheet[] = [];
    const more: SheetForm[] = [];
    for (const sheet of sheets.filter((one) => one !== chosen && !one.isHidden && form.hasHeader)) {
      const first = areAll ? await firstRecords(sheet) : await firstRecords(sheet, true, maxGlanceCharacters);
      if (headerNaming(first, form.columns) === -1) continue;
      const { form: other } = layOut(first, sheet);
      if (!other.hasHeader || columnsKey(other.columns) !== columnsKey(form.columns)) continue;
      alike.push(sheet);
      if (areAll) more.push(other);
    }
    const names = [chosen, ...sheets.filter((sheet) => sheet !== chosen)].map(({ name }) => name);
    const read = [chosen, ...(areAll ? alike : [])];
    const isTold = read.length < sheets.length && (areAll || options.sheet === undefined);
    const told = isTold ? [sheetNote(sheets, read, canBeAll && !areAll ? alike : [])] : [];
    const hidden = sheets.filter((sheet) => sheet.isHidden && sheet !== chosen).map(({ name }) => name);
    if (hidden.length > 0 && isTold)
      told.push(
        noteOf(
          'hidden-sheets',
          { sheets: listed(hidden), count: hidden.length },
          'To read a hidden sheet, choose it by name.',
        ),
      );
    return {
      form: { ...form, sheets: names, hasSimilarSheets: canBeAll && alike.length > 0, more },
      notes: [...told, ...notes],
    };
  });
}

/**
 * Returns a note that names the sheets which are read and those which are not.
 * @param alike Further sheets that could be read with them.
 */
function sheetNote(sheets: readonly Sheet[], read: readonly Sheet[], alike: readonly Sheet[]): SourceNote {
  const names = (some: readonly Sheet[]): string => listed(some.map(({ name }) => name));
  const others = sheets.filter((sheet) => !read.includes(sheet));
  const hint =
    alike.length === 0
      ? ''
      : ` These sheets have the same columns as "${names(read)}": ${names(alike)}. To read them all, choose the sheet "${allSheets}".`;
  return noteOf(
    'sheet',
    { sheet: names(read), count: sheets.length },
    `The other sheets are: ${names(others)}.${hint}`,
  );
}

export async function* readWorkbook(file: SourceFile, form: WorkbookForm, context: ReadContext): Records {
  const isSample = Number.isFinite(context.sampleBytes);
  const texts = new TextStore();
  const zip = await ZipPackage.open(file.name, file.bytes ?? file.path);
  try {
    const opened = await openSheets(zip, texts);
    const parts = [form, ...form.more].map((part) => {
      const sheet = opened[part.sheet];
      if (sheet === undefined) throw invalid('fileChanged', { name: file.name });
      return { form: part, sheet };
    });
    // Progress is the share of the sheets that has been read, scaled to the file's size.
    const sizeBytes = parts.reduce((sum, { sheet }) => sum + sheet.sizeBytes, 0);
    let [characters, told, shownRows] = [0, 0, 0];
    // A sample also needs enough visible rows, because a filter may hide the whole beginning.
    const isSampled = (): boolean => characters > context.sampleBytes && shownRows > minSampledRows;
    const progress = (): void => {
      const reached = Math.floor(file.sizeBytes * Math.min(1, characters / Math.max(1, sizeBytes)));
      if (isSample) context.progress.sample(reached - told);
      else context.progress.advance(reached - told);
      told = reached;
    };
    for (const { form: part, sheet } of parts) {
      const place = parts.length === 1 ? file.name : `${file.name}, sheet ${sheet.name}`;
      const rows = new TableRows(place, part, context.log, true);
      const shifted = leftOut(part.skipped);
      for await (const batch of sheet.read((length) => (characters += length))) {
        for (const record of batch) {
          const isTaken = record.isHidden === true && context.options.hiddenRows === 'read';
          if (isTaken) context.log.note('hidden-rows-read');
          if (isTaken || record.isHidden !== true) shownRows++;
          else {
            const hidden = rows.hiddenRow(shifted(record));
            if (hidden !== null) context.consent?.addHidden?.(hidden);
          }
          yield* rows.take(shifted(isTaken ? { ...record, isHidden: false } : record));
        }
        progress();
        if (isSampled()) break;
      }
      yield* rows.end();
      if (isSampled()) break;
    }
    if (isSample) return;
    for (const sheet of context.consent === undefined ? [] : opened) {
      if (parts.some((part) => part.sheet === sheet)) continue;
      const column = await columnOfDecisions(sheet, await firstRecords(sheet, true), context);
      if (column !== null) context.consent?.addOtherSheet?.({ sheet: sheet.name, column });
    }
    characters = Number.POSITIVE_INFINITY;
    progress();
    await checkUnchanged(file);
  } finally {
    zip.close();
    texts.close();
  }
}

const openSheets = async (zip: ZipPackage, texts: TextStore): Promise<readonly Sheet[]> =>
  zip.parts.includes('content.xml') ? await openOds(zip) : await openXlsx(zip, texts);

async function withSheets<T>(file: SourceFile, use: (sheets: readonly Sheet[]) => Promise<T>): Promise<T> {
  const texts = new TextStore();
  const zip = await ZipPackage.open(file.name, file.bytes ?? file.path);
  try {
    return await use(await openSheets(zip, texts));
  } finally {
    zip.close();
    texts.close();
  }
}

async function chooseSheet(
  file: SourceFile,
  sheets: readonly Sheet[],
  { sheet: asked, named = [] }: Pick<ReadOptions, 'sheet' | 'named'>,
): Promise<Sheet> {
  if (asked !== undefined) {
    const found = sheets.find(({ name }) => isCalled(name, asked));
    if (found !== undefined) return found;
    throw invalid('sheetUnknown', { name: file.name, sheets: listed(sheets.map(({ name }) => name)) });
  }
  const shown = sheets.filter(({ isHidden }) => !isHidden);
  const tables: Sheet[] = [];
  for (const sheet of shown) {
    const records = await firstRecords(sheet, true);
    if (records.filter(({ cells }) => cells.filter((cell) => cell.trim() !== '').length > 1).length < 2) continue;
    if (headerNaming(records, named) !== -1) return sheet;
    tables.push(sheet);
  }
  const [first] = [...tables, ...shown];
  if (first !== undefined) return first;
  if (sheets.length > 0)
    throw invalid('sheetsHidden', { name: file.name, sheets: listed(sheets.map(({ name }) => name)) });
  throw invalid('sheetsEmpty', { name: file.name });
}

const isCalled = (name: string, asked: string): boolean => name.trim().toLowerCase() === asked.trim().toLowerCase();

async function firstRecords(sheet: Sheet, isGlance = false, maxCharacters = Infinity): Promise<readonly TableRecord[]> {
  const records: TableRecord[] = [];
  let characters = 0;
  for await (const batch of sheet.read((length) => (characters += length), isGlance)) {
    records.push(...batch.filter(({ cells }) => extent(cells) > 0));
    if (records.length >= maxSampleRecords || characters > maxCharacters) break;
  }
  return records.slice(0, maxSampleRecords);
}

const leftOut =
  (skipped: number) =>
  (record: TableRecord): TableRecord =>
    skipped === 0
      ? record
      : {
          ...record,
          cells: record.cells.slice(skipped),
          ...(record.stored && { stored: record.stored.slice(skipped) }),
        };
