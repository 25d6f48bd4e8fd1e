// Reads Parquet one row group at a time. The footer's claims are checked against the file and the limits before any memory is allocated for
// them, and decompression stops at each page's declared size.

import * as zlib from 'node:zlib';

import { parquetMetadataAsync, parquetReadObjects, parquetSchema, snappyUncompress } from 'hyparquet';
import type {
  AsyncBuffer,
  ColumnMetaData,
  Compressors,
  FileMetaData,
  PageHeader,
  RowGroup,
  SchemaTree,
} from 'hyparquet';
import { parquetHeader } from 'hyparquet/src/column.js';

import { Failure } from '../../../common/base/failure.ts';
import { quantity } from '../../../common/i18n/failure-messages.ts';
import { isSourceOfTags } from '../annotations/token-tags.ts';
import { isLineColumn } from '../column-names.ts';
import { isSourceOfChat, listsOfMessages } from './chat-messages.ts';
import { fieldsOfObject } from './json-objects.ts';
import { maximumColumns, maximumParquetFooterBytes, maximumRowGroupBytes, maximumRowGroups } from '../limits.ts';
import type { ReadContext, Records } from '../read-context.ts';
import { isOfRedcap } from '../clinical/redcap-rows.ts';
import { formatBytes, invalid } from '../source-failure.ts';
import { decimalText, takeLongDecimals } from './parquet-decimals.ts';
import { flatColumns, readByPages } from './parquet-pages.ts';
import { checkUnchanged, readRange } from '../source-file.ts';
import type { SourceFile } from '../source-file.ts';
import { isIdentifierColumn } from '../own-identifiers.ts';

const batchRows = 20_000;
const maximumGroupValues = 20_000_000;

const bounded = (unpack: (input: Uint8Array, length: number) => Uint8Array) => (input: Uint8Array, length: number) => {
  if (!(length >= 0 && length <= maximumRowGroupBytes)) throw new RangeError('a page exceeds the size limit');
  return unpack(input, length);
};
const compressors: Compressors = {
  SNAPPY: bounded((input, length) => {
    const output = new Uint8Array(length);
    snappyUncompress(input, output);
    return output;
  }),
  GZIP: bounded((input, length) => zlib.gunzipSync(input, { maxOutputLength: Math.max(1, length) })),
  BROTLI: bounded((input, length) => zlib.brotliDecompressSync(input, { maxOutputLength: Math.max(1, length) })),
  // Node supports Zstandard from 22.15. On an older runtime such files are refused with a message that names the codec.
  ...('zstdDecompressSync' in zlib
    ? { ZSTD: bounded((input, length) => zlib.zstdDecompressSync(input, { maxOutputLength: Math.max(1, length) })) }
    : {}),
};
const readableCodecs = new Set(['UNCOMPRESSED', ...Object.keys(compressors)]);

type ParquetTable = {
  readonly file: SourceFile;
  readonly metadata: FileMetaData;
  readonly columns: readonly string[];
  readonly rows: number;
  /** The scale of each long decimal column, which is its number of digits after the point. */
  readonly decimals: ReadonlyMap<string, number>;
};

/**
 * Reads and validates the file's footer.
 * @throws Failure data-invalid unless it is a complete Parquet file within the limits.
 */
export async function openParquet(file: SourceFile): Promise<ParquetTable> {
  const tail = await readRange(file, Math.max(0, file.sizeBytes - 8), file.sizeBytes);
  const mark = tail.subarray(4).toString('latin1');
  if (file.sizeBytes >= 12 && mark === 'PARE') throw invalid('parquetEncrypted', { name: file.name });
  if (file.sizeBytes < 12 || mark !== 'PAR1') throw invalid('parquetFooter', { name: file.name });
  const footerBytes = tail.readUInt32LE(0);
  if (footerBytes > maximumParquetFooterBytes || footerBytes + 12 > file.sizeBytes) throw damaged(file);
  const metadata = await parquetMetadataAsync(bufferOf(file)).catch((error: unknown) => {
    throw asDamaged(error, file);
  });
  try {
    const columns = parquetSchema(metadata).children.map(({ element }) => element.name);
    if (columns.length > maximumColumns || metadata.schema.length > maximumColumns * 4)
      throw invalid('tooManyColumns', { name: file.name, limit: maximumColumns });
    if (new Set(columns).size !== columns.length) throw invalid('sameColumnName', { name: file.name });
    checkGroups(file, metadata);
    return {
      file,
      metadata,
      columns,
      decimals: takeLongDecimals(metadata),
      rows: metadata.row_groups.reduce((sum, group) => sum + Number(group.num_rows), 0),
    };
  } catch (error) {
    throw asDamaged(error, file);
  }
}

/** True for short texts outside a list, whose path is longer. The first 1,000 bytes allow for the headers of the pages. */
const hasShortTexts = (chunk: ColumnMetaData): boolean =>
  chunk.path_in_schema.length <= 2 && Number(chunk.total_uncompressed_size) <= 1000 + 64 * Number(chunk.num_values);

/** True if a column has a byte array that is not declared as text, such as an image. */
const hasBinary = ({ element, children }: SchemaTree): boolean =>
  element.type === 'BYTE_ARRAY'
    ? !['STRING', 'UTF8', 'ENUM'].includes(element.logical_type?.type ?? element.converted_type ?? '')
    : children.some(hasBinary);

/** Adds the columns with short texts, which may state a refusal under any heading. */
function withShortTexts({ metadata, columns }: ParquetTable, needed: readonly string[]): readonly string[] {
  const chunks = (metadata.row_groups[0]?.columns ?? []).flatMap(({ meta_data }) => meta_data ?? []);
  const byteArrays = Map.groupBy(
    chunks.filter(({ type }) => type === 'BYTE_ARRAY'),
    ({ path_in_schema: [name] }) => name,
  );
  const short = parquetSchema(metadata).children.filter(
    (column) => !hasBinary(column) && byteArrays.get(column.element.name)?.every(hasShortTexts) === true,
  );
  const all = new Set([...needed, ...short.map(({ element }) => element.name)]);
  // A group that is too large is read without its nested columns, which may hold the patient ID.
  const hasNested = flatColumns(metadata, needed).length < needed.length;
  const losesNested = hasNested && metadata.row_groups.some((group) => isTooLarge(group, all));
  return losesNested ? needed : columns.filter((name) => all.has(name));
}

/**
 * Yields the rows. A record's `line` is its row number, counted from 1.
 * @throws Failure data-invalid if decoding fails.
 */
export async function* readParquet(table: ParquetTable, context: ReadContext): Records {
  const { file, metadata } = table;
  // Joining numbered pieces or REDCap rows needs columns that the user did not select, so all columns are read.
  const isJoined = table.columns.some(isLineColumn) || isOfRedcap(table.columns);
  const wanted = isJoined ? undefined : context.options.columns;
  const paths = context.consent
    ? (metadata.row_groups[0]?.columns ?? []).map(({ meta_data }) => meta_data?.path_in_schema ?? [])
    : [];
  const withConsent = new Set(paths.filter((path) => context.consent?.needs(path.join('.'))).map(([column]) => column));
  const isWanted = (column: string): boolean =>
    wanted === undefined ||
    withConsent.has(column) ||
    isSourceOfChat(column, wanted) ||
    (context.options.listsIdentifiers === true && isIdentifierColumn(column)) ||
    (context.options.isVerbatim === true && isSourceOfTags(column)) ||
    wanted.some((name) => name === column || name.startsWith(`${column}.`));
  const needed = table.columns.filter(isWanted);
  if (needed.length === 0) throw invalid('noSelectedColumn', { name: file.name });
  const columns = context.consent ? withShortTexts(table, needed) : needed;
  const chosen = new Set(columns);
  const isSample = Number.isFinite(context.sampleBytes);
  let start = 0;
  for (const group of metadata.row_groups) {
    context.progress.check();
    const end = start + Number(group.num_rows);
    const batches = isTooLarge(group, chosen)
      ? byPages(table, group, columns, context)
      : readWholeGroup(table, group, columns, start, isSample ? 500 : batchRows);
    let line = start;
    for await (const rows of batches) {
      for (const row of rows) {
        line++;
        for (const [name, scale] of table.decimals)
          if (name in row) Reflect.set(row, name, decimalText(Reflect.get(row, name), scale));
        const fields = fieldsOfObject(row, context);
        if (fields instanceof Map) yield { file: file.name, line, fields };
        else context.log.reject(file.name, line, fields.kind, fields.message);
      }
      if (isSample) return;
      context.progress.check();
    }
    start = end;
    context.progress.advance(
      Math.floor((file.sizeBytes * end) / Math.max(1, table.rows)) -
        Math.floor((file.sizeBytes * (end - Number(group.num_rows))) / Math.max(1, table.rows)),
    );
  }
  await checkUnchanged(file);
}

type Batches = AsyncGenerator<readonly object[], void, undefined>;

/** Decodes a row group whose columns fit in memory, yielding `count` rows at a time. */
async function* readWholeGroup(
  { file, metadata }: ParquetTable,
  group: RowGroup,
  columns: readonly string[],
  start: number,
  count: number,
): Batches {
  try {
    const end = start + Number(group.num_rows);
    const loaded = await loadGroup(bufferOf(file), group, new Set(columns), file);
    for (let rowStart = start; rowStart < end; rowStart += count) {
      const rowEnd = Math.min(end, rowStart + count);
      const options = { file: loaded, metadata, columns: [...columns], compressors, rowStart, rowEnd };
      yield (await parquetReadObjects(options)).map(Object);
    }
  } catch (error) {
    throw asDamaged(error, file);
  }
}

async function* byPages(
  { file, metadata }: ParquetTable,
  group: RowGroup,
  columns: readonly string[],
  context: ReadContext,
): Batches {
  const flat = flatColumns(metadata, columns);
  if (flat.length === 0 || columns.some((name) => listsOfMessages.includes(name) && !flat.includes(name)))
    throw invalid('rowGroupsLarge', { name: file.name, limit: quantity(formatBytes(maximumRowGroupBytes)) });
  const nested = columns.length - flat.length;
  const check = (page: PageHeader): void => {
    if (!isPossible(page)) throw damaged(file);
  };
  try {
    for await (const rows of readByPages(file, metadata, group, flat, { compressors, check })) {
      if (nested > 0) context.log.note('nested-left-out', nested * rows.length);
      yield rows;
    }
  } catch (error) {
    throw asDamaged(error, file);
  }
}

const bufferOf = (file: SourceFile): AsyncBuffer => ({
  byteLength: file.sizeBytes,
  slice: async (start, end) => copyOf(await readRange(file, start, end ?? file.sizeBytes)),
});

// Reads the selected columns of a row group once, and keeps them while its rows are decoded in batches. The page headers are checked first,
// because the decoder allocates memory for however many values a page claims.
async function loadGroup(
  buffer: AsyncBuffer,
  group: RowGroup,
  chosen: ReadonlySet<string>,
  file: SourceFile,
): Promise<AsyncBuffer> {
  const known = new Map<string, ArrayBuffer>();
  for (const { meta_data: column } of group.columns) {
    if (column === undefined || !chosen.has(column.path_in_schema[0] ?? '')) continue;
    const start = startOf(column);
    const end = start + Number(column.total_compressed_size);
    const bytes = await buffer.slice(start, end);
    checkPages(bytes, column, file);
    known.set(`${start}-${end}`, bytes);
  }
  return {
    byteLength: buffer.byteLength,
    slice: (start, end) => known.get(`${start}-${end}`) ?? buffer.slice(start, end),
  };
}

function checkPages(bytes: ArrayBuffer, column: ColumnMetaData, file: SourceFile): void {
  const reader = { view: new DataView(bytes), offset: 0 };
  let values = 0;
  let unpacked = 0;
  while (reader.offset < bytes.byteLength - 1) {
    const page = parquetHeader(reader);
    const counted = page.data_page_header?.num_values ?? page.data_page_header_v2?.num_values ?? 0;
    values += counted;
    unpacked += page.uncompressed_page_size;
    if (!isPossible(page) || values > Number(column.num_values) || unpacked > maximumRowGroupBytes) throw damaged(file);
    reader.offset += page.compressed_page_size;
  }
  if (reader.offset > bytes.byteLength || values !== Number(column.num_values)) throw damaged(file);
}

function isPossible(page: PageHeader): boolean {
  const { uncompressed_page_size: unpacked, compressed_page_size: packed } = page;
  const counted = page.data_page_header?.num_values ?? page.data_page_header_v2?.num_values ?? 0;
  const kept = page.dictionary_page_header?.num_values ?? 0;
  return (
    unpacked >= 0 &&
    unpacked <= maximumRowGroupBytes &&
    packed >= 0 &&
    counted >= 0 &&
    counted <= maximumGroupValues &&
    kept >= 0 &&
    kept <= unpacked * 8 &&
    (page.type !== 'DATA_PAGE_V2' || hasPossibleLevels(page))
  );
}

// The decoder advances by these lengths, so a missing one would make it loop forever.
function hasPossibleLevels({ data_page_header_v2: page, compressed_page_size: sizeBytes }: PageHeader): boolean {
  if (page === undefined) return false;
  const { definition_levels_byte_length: definition, repetition_levels_byte_length: repetition } = page;
  return (
    definition >= 0 &&
    repetition >= 0 &&
    definition + repetition <= sizeBytes &&
    page.num_nulls >= 0 &&
    page.num_nulls <= page.num_values &&
    page.num_rows >= 0 &&
    page.num_rows <= page.num_values
  );
}

const startOf = (column: ColumnMetaData): number =>
  Number(
    column.dictionary_page_offset === undefined || column.dictionary_page_offset === 0n
      ? column.data_page_offset
      : column.dictionary_page_offset,
  );

function copyOf(bytes: Buffer): ArrayBuffer {
  const copy = new ArrayBuffer(bytes.length);
  new Uint8Array(copy).set(bytes);
  return copy;
}

function checkGroups(file: SourceFile, { row_groups: groups }: FileMetaData): void {
  if (groups.length > maximumRowGroups) throw invalid('rowGroupsMany', { name: file.name, limit: maximumRowGroups });
  for (const { num_rows: rows, columns } of groups) {
    if (rows < 0n || columns.length === 0) throw damaged(file);
    for (const { meta_data: column, file_path: elsewhere } of columns) {
      if (elsewhere !== undefined && elsewhere !== '') throw invalid('parquetSpread', { name: file.name });
      if (column === undefined) throw damaged(file);
      const start = startOf(column);
      const size = Number(column.total_compressed_size);
      const values = Number(column.num_values);
      if (!(start >= 0 && size >= 0 && start + size <= file.sizeBytes) || Number(column.total_uncompressed_size) < 0)
        throw damaged(file);
      if (!(values >= Number(rows) && values <= maximumGroupValues)) throw damaged(file);
      if (!readableCodecs.has(column.codec)) throw invalid('parquetCodec', { name: file.name, codec: column.codec });
    }
  }
}

function isTooLarge(group: RowGroup, chosen: ReadonlySet<string>): boolean {
  let bytes = 0;
  for (const { meta_data: column } of group.columns)
    if (chosen.has(column?.path_in_schema[0] ?? '')) bytes += Number(column?.total_uncompressed_size ?? 0);
  return bytes > maximumRowGroupBytes;
}

const damaged = (file: SourceFile): Failure => invalid('parquetDamaged', { name: file.name });

// The library's errors are not passed on, because their messages can contain bytes of the file.
function asDamaged(error: unknown, file: SourceFile): Failure {
  return error instanceof Failure ? error : damaged(file);
}
