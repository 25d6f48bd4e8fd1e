// Finds the files of each table in an OMOP export. A table is often written in parts:
// - numbered files: note_2.csv, note000000000000 (BigQuery's wildcard URI), note.csv-00000-of-00003 (Beam's shard template),
//   note0000_part_00 (Redshift's UNLOAD), note_0_0_0.csv.gz (Snowflake's COPY INTO) or note.csv.aa (split);
// - a folder for each table, with any file names and with Hive partitions: note.parquet/year=2024/part-00000-….snappy.parquet (Spark);
// - files that were named by hand, such as notes_january.csv, which are recognised by the columns of NOTE.

import { basename, join } from 'node:path';

import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { isLetter } from '../documents/letter-folder.ts';
import { cdmTables, isJoined, requireColumns, requiredColumns, tableOf, withoutNotes } from './omop.ts';
import type { OmopSource, Part, ReadTable } from './omop.ts';
import { openParquet } from '../tables/parquet.ts';
import { probeFile } from '../probe-file.ts';
import type { ProbedFile } from '../probe-file.ts';
import { invalid } from '../source-failure.ts';
import type { FolderListing } from '../source-folder.ts';
import type { ReadOptions, SourceNote } from '../source-types.ts';
import { dividedBy, isTable } from '../tables/table-folder.ts';
import { refuseDeltaLake, refuseMissingParts, unreadFilesNote } from '../tables/table-parts.ts';

const formats = 'csv|tsv|tab|psv|txt|dat|parquet|parq|jsonl|ndjson|json|xlsx';
/** The containers and compressions that the readers cannot open. Parquet names its inner compression before `.parquet`. */
const unsupported = 'avro|orc|bz2|zst|zstd|xz|lz4|lzo|deflate|snappy|zip|7z';
const extensions = new RegExp(`\\.(?:${formats}|${unsupported}|gz|gzip|c\\d{3})(?![a-z])`, 'g');
const unsupportedName = new RegExp(`\\.(?:${unsupported})$`, 'i');
const isUnsupported = (path: string): boolean => unsupportedName.test(path);
const stemOf = (name: string): string => name.toLowerCase().replaceAll(extensions, '');

/** Matches a table's name, with an optional schema before it, and captures what follows it. The longest name wins. */
const tableName = new RegExp(
  `^(?:(?:[\\w-]+\\.)+|(?:(?:omop|cdm)\\d*[_-])+)?(${[...cdmTables].toSorted((a, b) => b.length - a.length).join('|')})(.*)$`,
);
/** Matches the number or date of a part, or the letters that `split` appends. */
const partNumber = /^(?:[-_. ()\d]|part|chunk|shard|batch|teil|of)*$|^[-_.](?:part[-_.]?)?(?:a[a-z]|[a-z])$/;

function tableInName(name: string): string | null {
  const [, table = null, rest = ''] = tableName.exec(stemOf(name)) ?? [];
  return partNumber.test(rest) ? table : null;
}

/** Returns the CDM table that a file is a part of, judging by its name or else by its folders. Null for any other file. */
export function tableOfPart(path: string): string | null {
  const [name = '', ...folders] = path.split('/').toReversed();
  // Hadoop and Spark keep their bookkeeping and their unfinished parts under names that begin with _.
  if (name.startsWith('_') || folders.includes('_temporary')) return null;
  const own = tableInName(name);
  if (own !== null) return own;
  const isNumbered = /\d/.test(name) && !/\.[a-z]{2,}\d?$/.test(stemOf(name));
  const isData = isNumbered || isUnsupported(name) || (isTable(name) && !/\.json$/i.test(name));
  return isData ? (folders.map(tableInName).find((table) => table !== null) ?? null) : null;
}

const hasColumn = ({ form }: ProbedFile, name: string): boolean =>
  form.kind === 'csv' && form.columns.some((column) => column.toLowerCase() === name);

const mayBeNotes = (path: string): boolean =>
  /note/i.test(path) && isTable(path) && !/(?:^|\/)_/.test(path) && tableOfPart(path) === null;

async function hasNoteColumns(path: string, { encoding, delimiter }: ReadOptions): Promise<boolean> {
  try {
    const { file, form } = await probeFile(path, { encoding, delimiter, hasHeader: true });
    const columns =
      form.kind === 'parquet' ? (await openParquet(file)).columns : form.kind === 'csv' ? form.columns : [];
    return requiredColumns.note.every((name) => columns.some((column) => column.toLowerCase() === name));
  } catch (error) {
    if (error instanceof Failure) return false;
    throw error;
  }
}

/**
 * True if a folder is an OMOP export. Numbered names alone do not prove that, because note_1.txt may be a letter and note_1.csv any table.
 * Such files need a PERSON table beside them, or the columns of NOTE.
 */
export async function isOmopExport({ root, files }: FolderListing, options: ReadOptions): Promise<boolean> {
  const named = new Set(files.map(tableOf));
  if (named.has('note') || (named.has('person') && named.size > 2)) return true;
  const tables = new Set(files.filter(isTable).flatMap((path) => tableOfPart(path) ?? []));
  if (tables.has('person') && (tables.has('note') || tables.size > 2)) return true;
  const hasOtherTable = [...tables].some((table) => table !== 'note');
  // Without another CDM table, files that have a table's extension are read like any folder of tables.
  const first = files.find((path) =>
    hasOtherTable ? tableOfPart(path) === 'note' || mayBeNotes(path) : !isTable(path) && tableOfPart(path) === 'note',
  );
  return first !== undefined && (await hasNoteColumns(join(root, first), options));
}

/**
 * Probes the parts of the tables that are read, and names all other files in a note.
 * @throws Failure data-missing without a NOTE table, data-empty if it is empty, or data-invalid if a part is missing or cannot be read.
 */
export async function openOmopFiles(
  { root, files }: FolderListing,
  options: ReadOptions,
): Promise<OmopSource & { readonly notes: readonly SourceNote[] }> {
  refuseDeltaLake(root, files);
  const otherNotes = new Set<string>();
  for (const path of files.filter(mayBeNotes))
    if (await hasNoteColumns(join(root, path), options)) otherNotes.add(path);
  const byTable = Map.groupBy(files, (path) => (otherNotes.has(path) ? 'note' : (tableOfPart(path) ?? '')));
  if (!byTable.has('note'))
    throw withoutNotes(
      basename(root),
      [...byTable.keys()].filter((table) => table !== ''),
    );
  const opened = new Map<ReadTable, readonly Part[]>();
  const read: string[] = [];
  let empty = 0;
  for (const [table, all] of byTable) {
    if (table !== 'note' && !isJoined(table)) continue;
    const paths = readableParts(table, all);
    const parts = await probeParts(root, table, paths, options);
    for (const path of paths) read.push(path);
    empty += paths.length - parts.length;
    opened.set(table, parts);
  }
  const note = opened.get('note') ?? [];
  if (note.length === 0) throw failureFor('data-empty', 'omopEmpty', { name: basename(root) });
  return {
    note,
    tables: new Map([...opened].flatMap(([table, parts]) => (isJoined(table) ? [[table, parts]] : []))),
    // Documents in the folder have a note of their own.
    notes: [
      ...(empty > 0 ? [noteOf('empty-parts', { count: empty })] : []),
      ...(await unreadFilesNote(
        files.filter((path) => !isLetter(path)),
        read,
      )),
    ],
  };
}

/**
 * Leaves out an archive beside its extracted files, a workbook beside the same table as text, and a JSON schema.
 * @throws Failure data-invalid if the rest is not the whole table.
 */
function readableParts(table: ReadTable, paths: readonly string[]): readonly string[] {
  const plain = paths.filter((path) => !isUnsupported(path) && !/\.(?:json|xlsx)$/i.test(path));
  const stems = new Set(plain.map(stemOf));
  const isExtracted = (path: string): boolean =>
    stems.has(stemOf(path)) || (plain.length > 0 && /\.(?:zip|json)$/i.test(path) && stemOf(basename(path)) === table);
  const readable = paths.filter(
    (path) => !isUnsupported(path) && !(/\.(?:json|xlsx)$/i.test(path) && isExtracted(path)),
  );
  const packed = paths.find((path) => isUnsupported(path) && !isExtracted(path));
  if (packed !== undefined) throw invalid('omopFormat', { name: packed, table: table.toUpperCase() });
  refuseMissingParts(readable);
  return readable;
}

/** Returns the parts that are not empty. A part without a header row gets the columns of the first part that has one. */
async function probeParts(
  root: string,
  table: ReadTable,
  paths: readonly string[],
  { encoding, delimiter }: ReadOptions,
): Promise<readonly Part[]> {
  const found: Part[] = [];
  for (const path of paths)
    try {
      const probed = await probeFile(join(root, path), { encoding, delimiter, hasHeader: true });
      found.push({ ...probed, divided: dividedBy(path) });
    } catch (error) {
      if (!(error instanceof Failure) || error.code !== 'data-empty') throw error;
    }
  const [key] = requiredColumns[table];
  const headed = found.find((part) => hasColumn(part, key))?.form;
  const columns = headed?.kind === 'csv' ? headed.columns : [];
  const keyAt = columns.findIndex((column) => column.toLowerCase() === key);
  const parts: Part[] = [];
  for (const part of found) {
    const { file, form, divided } = part;
    // The CDM's keys are integers, so a first line with an integer in the key's place is a row. A repeated value has been given a number.
    if (form.kind === 'csv' && /^-?\d+(?: \(\d+\))?$/.test(form.columns[keyAt] ?? '')) {
      const asRows = await probeFile(file.path, { encoding, delimiter, hasHeader: false });
      if (asRows.form.kind === 'csv' && asRows.form.columns.length === columns.length) {
        parts.push({ ...asRows, form: { ...asRows.form, columns }, divided });
        continue;
      }
    }
    if (form.kind === 'csv') requireColumns(file.name, table, [...form.columns, ...divided.map(([name]) => name)]);
    parts.push(part);
  }
  return parts;
}
