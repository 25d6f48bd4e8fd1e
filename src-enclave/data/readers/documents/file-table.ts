// A metadata table for the documents in a folder. One column names the files, and the others give the label, the person or the date for
// each. A wrong column would give every document another one's label, so the user chooses the column unless it is certain.

import { basename, dirname, isAbsolute, join } from 'node:path';

import { Failure } from '../../../common/base/failure.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import type { FileJoin, JoinColumn } from '../../../common/schemas/datasets/file-join.ts';
import { currentReaderVersion } from '../../../common/schemas/datasets/reader-version.ts';
import { columnsKey, findColumn } from '../column-names.ts';
import { FileNames, type NameMatch } from './file-names.ts';
import { maximumJoinRows } from '../limits.ts';
import { probeFile, type ProbedFile } from '../probe-file.ts';
import { readProbed } from '../read-probed.ts';
import { ReadProgress } from '../read-progress.ts';
import { RowLog } from '../row-log.ts';
import { formatCount, invalid } from '../source-failure.ts';
import { realPathOf } from '../source-file.ts';
import type { ConsentObserver, OtherSheet, ReadOptions, SourceNote } from '../source-types.ts';
import { unreadFilesNote } from '../tables/table-parts.ts';

type Row = ReadonlyMap<string, string>;
export type FileTable = {
  /** The cells to add to each document, by its relative path. */
  readonly byFile: ReadonlyMap<string, Row>;
  /** The rows that name no document of the folder. */
  readonly others: readonly Row[];
  readonly hiddenRows: readonly Row[];
  /** The documents that only a hidden row names. */
  readonly hiddenFiles: ReadonlySet<string>;
  readonly otherSheets: readonly OtherSheet[];
  readonly unreadableRows: number;
};

type Table = {
  readonly name: string;
  readonly paths: readonly string[];
  readonly rows: readonly Row[];
  readonly hiddenRows: readonly Row[];
  readonly otherSheets: readonly OtherSheet[];
  readonly log: RowLog;
};

/** A column that names documents. `rows` holds the first row that names each. */
type Candidate = {
  readonly table: Table;
  readonly column: string;
  readonly rows: ReadonlyMap<string, Row>;
  readonly matches: ReadonlySet<NameMatch>;
  readonly hasRepeats: boolean;
  /** True if it names at least half of the documents, or one in at least half of its rows. */
  readonly isMostly: boolean;
};

const maxOffered = 20;
const own = new Set(['file', 'folder', 'text']);
/** Matches the headings under which a short number is understood as the number of a document. */
const documentHeading =
  /^(?:id|(?:file|doc|document|letter|note|report|text|datei|dokument|brief|befund)[\s_.-]?(?:name|id|no|nr|number|nummer)?)$/i;

async function readTable(parts: readonly (ProbedFile & { readonly path: string })[], options: ReadOptions) {
  const names = parts.slice(0, 3).map(({ file }) => file.name);
  const name = names.join(' + ') + (parts.length > 3 ? ' + …' : '');
  const [rows, log] = [new Array<Row>(), new RowLog('skip')];
  const progress = new ReadProgress({}, () => 0);
  const keep = (list: Row[], row: Row): void => {
    if (list.push(row) > maximumJoinRows) throw invalid('tooManyRows', { name, limit: maximumJoinRows });
  };
  const hiddenRows: Row[] = [];
  const otherSheets: OtherSheet[] = [];
  const consent: ConsentObserver = {
    addRecord() {},
    addResource() {},
    needs: () => false,
    addHidden: ({ fields }) => keep(hiddenRows, fields),
    addOtherSheet: (found) => void otherSheets.push(found),
  };
  const context = { options: { hiddenRows: options.hiddenRows }, log, progress, consent, sampleBytes: Infinity };
  for (const part of parts)
    for await (const { fields } of readProbed(part, context)) {
      log.countJoinedRow();
      keep(rows, fields);
    }
  return { name, paths: parts.map(({ path }) => path), rows, hiddenRows, otherSheets, log };
}

/** Files whose names differ only in their numbers (labels.csv, labels_2.csv) and that have the same columns are the parts of one table. */
async function readTables(root: string, paths: readonly string[], options: ReadOptions) {
  const tables: Table[] = [];
  const failures: Failure[] = [];
  for (const series of Map.groupBy(paths, (path) => path.replaceAll(/[-_ ()\d]/g, '')).values())
    try {
      const probed: (ProbedFile & { readonly path: string })[] = [];
      for (const path of series) probed.push({ ...(await probeFile(join(root, path), {})), path });
      const alike = Map.groupBy(probed, ({ form }) => ('columns' in form ? columnsKey(form.columns) : form.kind));
      for (const parts of alike.values()) tables.push(await readTable(parts, options));
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failures.push(error);
    }
  return { tables, failures };
}

function candidatesIn(table: Table, names: FileNames, documents: number): Candidate[] {
  const columns = new Map<string, { rows: Map<string, Row>; matches: Set<NameMatch>; hasRepeats: boolean }>();
  for (const row of table.rows)
    for (const [column, cell] of row) {
      const found = names.find(cell);
      if (found === null) continue;
      const seen = columns.get(column) ?? { rows: new Map<string, Row>(), matches: new Set(), hasRepeats: false };
      columns.set(column, seen);
      seen.matches.add(found.match);
      for (const file of found.files)
        if (seen.rows.has(file)) seen.hasRepeats = true;
        else seen.rows.set(file, row);
    }
  const fewest = Math.min(table.rows.length, documents) / 2;
  return [...columns].map(([column, seen]) => ({ table, column, ...seen, isMostly: seen.rows.size >= fewest }));
}

const isExact = ({ matches }: Candidate): boolean => matches.has('exact');
const isSameJoin = (left: Candidate, right: Candidate): boolean =>
  left.rows.size === right.rows.size && [...left.rows].every(([file, row]) => right.rows.get(file) === row);
const isUnderstood = ({ matches, column, isMostly }: Candidate): boolean =>
  isMostly && !matches.has('elsewhere') && (!matches.has('counter') || documentHeading.test(column));

/** Exact file names outrank all others. The result is certain if all columns of the best rank give each document the same row. */
function certainOf(candidates: readonly Candidate[]): Candidate | undefined {
  const best = candidates.some(isExact) ? candidates.filter(isExact) : candidates;
  const understood = best.find(isUnderstood);
  return understood && best.every((other) => isSameJoin(understood, other)) ? understood : undefined;
}

/** @throws Failure data-invalid if two rows name the same file, or if over 1% of the rows cannot be read. */
function joined({ table, column, rows, hasRepeats, matches }: Candidate, names: FileNames): FileTable {
  if (hasRepeats) throw invalid('fileListedTwice', { name: table.name, column });
  table.log.finish();
  // A column without file names may be the patient ID, after which the files are named.
  const isKept = (name: string): boolean => name !== column || !(matches.has('exact') || own.has(name));
  const cellsOf = (row: Row): Row =>
    new Map([...row].flatMap(([name, value]) => (isKept(name) ? [[own.has(name) ? `${name} (2)` : name, value]] : [])));
  const used = new Set(rows.values());
  const hidden = table.hiddenRows.flatMap((row) => names.find(row.get(column) ?? '')?.files ?? []);
  return {
    byFile: new Map([...rows].map(([file, row]) => [file, cellsOf(row)])),
    others: table.rows.filter((row) => !used.has(row)).map(cellsOf),
    hiddenRows: table.hiddenRows.map(cellsOf),
    hiddenFiles: new Set(hidden.filter((file) => !rows.has(file))),
    otherSheets: table.otherSheets,
    unreadableRows: table.log.summary(true).rowErrors,
  };
}

const offered = ({ table, column, rows }: Candidate): JoinColumn => ({
  table: table.paths[0] ?? '',
  column,
  documents: rows.size,
});

/**
 * Joins the given table, or the one among `paths` that names the documents. If the user must choose its column, none is joined and `join.isOpen` is set.
 * @throws Failure data-invalid if the chosen column names no document, or if its table is unusable.
 */
export async function findFileTable(
  root: string,
  paths: readonly string[],
  letters: readonly string[],
  options: ReadOptions,
): Promise<{ readonly table: FileTable | null; readonly join: FileJoin; readonly notes: readonly SourceNote[] }> {
  const { fileTable, fileColumn } = options;
  const given = fileTable !== undefined && isAbsolute(fileTable) ? await realPathOf(fileTable) : null;
  const { tables, failures } = await (given === null
    ? readTables(root, paths, options)
    : readTables(dirname(given), [basename(given)], options));
  const names = new FileNames(tables.length === 0 ? [] : letters);
  const all = tables.flatMap((table) => candidatesIn(table, names, letters.length));
  const likely = all.filter((one) => one.isMostly || isExact(one));
  const inTable = ({ table }: Candidate): boolean =>
    fileTable === undefined || given !== null || table.paths.includes(fileTable);
  const isNamed = (one: Candidate): boolean => findColumn([one.column], fileColumn ?? '') !== undefined;
  const hasColumn = typeof fileColumn === 'string';
  const asked = (hasColumn ? all.filter(isNamed) : likely).filter(inTable);
  // Readers before version 4 join a single candidate without asking.
  const isAccepted = hasColumn || (options.readerVersion ?? currentReaderVersion) < 4;
  const chosen = isAccepted && asked.length === 1 ? asked[0] : certainOf(asked);
  if (asked.length === 0 && failures[0] !== undefined) throw failures[0];
  if (asked.length === 0 && hasColumn && tables.length > 0) throw invalid('joinColumnUnknown', { column: fileColumn });
  if (asked.length === 0 && fileTable !== undefined) throw invalid('joinTableUnknown', { name: basename(fileTable) });
  const columns = [...new Set([...(chosen ? [chosen] : []), ...likely])].slice(0, maxOffered).map(offered);
  const read = given === null ? chosen?.table.paths : paths.filter((path) => join(root, path) === given);
  const unread = await unreadFilesNote(paths, read);
  if (chosen === undefined) {
    const isOpen = asked.length > 0 && fileColumn !== null;
    return { table: null, join: { columns, chosen: null, isOpen }, notes: isOpen ? [] : unread };
  }
  const { table, column, rows } = chosen;
  const listed = `Its column "${column}" names ${formatCount(rows.size)} of the ${formatCount(letters.length)} documents.`;
  const note = noteOf('file-table', { file: table.name, count: rows.size }, listed);
  return {
    table: joined(chosen, names),
    join: { columns, chosen: offered(chosen), isOpen: false },
    notes: [note, ...table.log.summary(true).notes, ...unread],
  };
}
