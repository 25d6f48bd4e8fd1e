// Reads a Parquet row group page by page if it is too large to decompress at once. Writers put a million rows into a group by default,
// however long the texts are. Only flat columns are supported, because nested values can span pages.

import { parquetSchema } from 'hyparquet';
import type { ColumnMetaData, Compressors, DecodedArray, FileMetaData, RowGroup, SchemaTree } from 'hyparquet';
import { parquetHeader, readPage } from 'hyparquet/src/column.js';
import { DEFAULT_PARSERS, convert } from 'hyparquet/src/convert.js';

import { readRange } from '../source-file.ts';
import type { SourceFile } from '../source-file.ts';

/** An upper bound on the size of a page header, including its statistics. */
const headerBytes = 64 * 1024;

type ColumnDecoder = Parameters<typeof readPage>[2];

type PageLimits = {
  readonly compressors: Compressors;
  /** Throws if a page header claims impossible sizes. */
  readonly check: (page: ReturnType<typeof parquetHeader>) => void;
};

export function flatColumns(metadata: FileMetaData, names: readonly string[]): readonly string[] {
  const { children } = parquetSchema(metadata);
  const isFlat = ({ element, children: inner }: SchemaTree): boolean =>
    inner.length === 0 && element.repetition_type !== 'REPEATED';
  return names.filter((name) => children.some((child) => child.element.name === name && isFlat(child)));
}

/** Yields the rows as batches of objects. An error means that the file is damaged. */
export async function* readByPages(
  file: SourceFile,
  metadata: FileMetaData,
  group: RowGroup,
  names: readonly string[],
  limits: PageLimits,
): AsyncGenerator<readonly object[], void, undefined> {
  const root = parquetSchema(metadata);
  const columns = names.map((name) => {
    const leaf = root.children.find(({ element }) => element.name === name);
    const column = group.columns.find(({ meta_data: data }) => data?.path_in_schema[0] === name)?.meta_data;
    if (leaf === undefined || column === undefined) throw new RangeError('a column has no data');
    return new PagedColumn(file, column, [root, leaf], limits);
  });
  const rows = Number(group.num_rows);
  let row = 0;
  while (row < rows) {
    for (const column of columns) await column.advance(row);
    const end = Math.min(rows, ...columns.map((column) => column.end));
    if (end <= row) throw new RangeError('a column has fewer values than its row group has rows');
    const batch: object[] = [];
    for (; row < end; row++)
      batch.push(Object.fromEntries(columns.map((column, index) => [names[index] ?? '', column.at(row)])));
    yield batch;
  }
}

class PagedColumn {
  readonly #file: SourceFile;
  readonly #limits: PageLimits;
  readonly #decoder: ColumnDecoder;
  readonly #end: number;
  #offset: number;
  #dictionary: DecodedArray | undefined;
  #values: DecodedArray = [];
  /** The row number of the first entry in `#values`. */
  #start = 0;

  constructor(file: SourceFile, column: ColumnMetaData, schemaPath: SchemaTree[], limits: PageLimits) {
    const { dictionary_page_offset: dictionary, data_page_offset: data, total_compressed_size: size } = column;
    this.#file = file;
    this.#limits = limits;
    this.#offset = Number(dictionary === undefined || dictionary === 0n ? data : dictionary);
    this.#end = this.#offset + Number(size);
    const element = schemaPath.at(-1)?.element;
    if (element === undefined) throw new RangeError('a column has no type');
    this.#decoder = {
      pathInSchema: column.path_in_schema,
      type: column.type,
      codec: column.codec,
      element,
      schemaPath,
      parsers: DEFAULT_PARSERS,
      compressors: limits.compressors,
    };
  }

  get end(): number {
    return this.#start + this.#values.length;
  }

  at(row: number): unknown {
    return this.#values[row - this.#start];
  }

  /** Decodes pages until `row` is available. */
  async advance(row: number): Promise<void> {
    while (this.end <= row) {
      if (this.#offset >= this.#end) throw new RangeError('a column has fewer values than its row group has rows');
      const head = {
        view: viewOf(await readRange(this.#file, this.#offset, Math.min(this.#end, this.#offset + headerBytes))),
        offset: 0,
      };
      const page = parquetHeader(head);
      this.#limits.check(page);
      const start = this.#offset + head.offset;
      this.#offset = start + page.compressed_page_size;
      if (this.#offset > this.#end) throw new RangeError('a page extends past the end of its column');
      const reader = { view: viewOf(await readRange(this.#file, start, this.#offset)), offset: 0 };
      const { data } = readPage(reader, page, this.#decoder, this.#dictionary, undefined, 0);
      if (data === undefined) continue;
      if (page.type === 'DICTIONARY_PAGE') this.#dictionary = convert(data, this.#decoder);
      else {
        this.#start = this.end;
        this.#values = data;
      }
    }
  }
}

const viewOf = (bytes: Buffer): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
