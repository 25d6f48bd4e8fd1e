// Records of delimited text as `csv-parse` gives them, in batches. What a record is about, and whether its quote signs enclose
// fields at all, is decided by the callers (table-form.ts, quote-guard.ts).

import { CsvError, parse } from 'csv-parse';

import { maximumLineBytes } from './limits.ts';
import { formatBytes, lineFailure } from './source-failure.ts';
import type { TableRecord } from './header.ts';

export type CsvForm = {
  readonly delimiter: string;
  /** A quote sign at the beginning of a field encloses it. False: it is a letter like any other, as databases write. */
  readonly isQuoted: boolean;
  /** A space follows each delimiter, also where a quote sign comes next. */
  readonly isPadded: boolean;
};

const pieceLength = 65_536;

const recordTooLong = `the row is longer than ${formatBytes(maximumLineBytes)}. A quote that is never closed may be the reason. The file was closed.`;

/**
 * Records of `chunks`, those of one chunk together; lines without anything are none. `name` is for messages.
 * Throws Failure `data-invalid` with the line.
 */
export async function* parseRecords(
  chunks: AsyncIterable<string>,
  name: string,
  { delimiter, isQuoted, isPadded }: CsvForm,
): AsyncGenerator<readonly TableRecord[], void, undefined> {
  let batch: TableRecord[] = [];
  let lastLine = 0;
  // Records are taken in the parser's own callback: its object stream would cost a turn of the event loop for each.
  const parser = parse({
    delimiter,
    quote: isQuoted ? '"' : null,
    escape: isQuoted ? '"' : null,
    ltrim: isPadded,
    max_record_size: maximumLineBytes,
    on_record: (cells: readonly string[], { lines }) => {
      batch.push({ cells, line: lines });
      return null;
    },
    record_delimiter: ['\r\n', '\n', '\r'],
    relax_column_count: true,
    relax_quotes: true,
    skip_empty_lines: true,
  });
  const take = (): readonly TableRecord[] => {
    const taken = batch;
    batch = [];
    lastLine = taken.at(-1)?.line ?? lastLine;
    return taken;
  };
  // What is thrown reaches the callbacks below; without a listener it would end the process.
  parser.on('error', () => {});
  parser.resume();
  try {
    let failed: Error | null = null;
    for await (const chunk of chunks)
      // The parser takes its time over lines that are no rows: they are told after a few.
      for (let at = 0; at < chunk.length && failed === null; at += pieceLength) {
        failed = await new Promise((resolve) => {
          parser.write(chunk.slice(at, at + pieceLength), (error) => resolve(error ?? null));
        });
        yield take();
      }
    failed ??= await new Promise<Error | null>((resolve) => {
      parser.once('error', resolve);
      parser.end(() => resolve(null));
    });
    yield take();
    if (failed !== null) throw failed;
  } catch (error) {
    throw error instanceof CsvError ? describe(error, name, lastLine + 1) : error;
  } finally {
    parser.destroy();
  }
}

// The library's error holds the record: it is not passed on as a cause.
function describe({ code }: CsvError, name: string, line: number): Error {
  switch (code) {
    case 'CSV_QUOTE_NOT_CLOSED':
      return lineFailure(name, line, 'a quote is opened and never closed. Close it, or take it out.');
    case 'CSV_MAX_RECORD_SIZE':
      return lineFailure(name, line, recordTooLong);
    default:
      return lineFailure(name, line, `not valid CSV (${code}).`);
  }
}
