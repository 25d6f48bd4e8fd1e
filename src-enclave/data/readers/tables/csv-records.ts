// Parses delimited text into batches of records with `csv-parse`. The callers decide what a record means and whether quotes enclose fields
// at all (table-form.ts, quote-guard.ts).

import { CsvError, parse } from 'csv-parse';

import { quantity } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { maximumLineBytes } from '../limits.ts';
import { formatBytes, lineFailure } from '../source-failure.ts';
import type { TableRecord } from './header.ts';

export type CsvForm = {
  readonly delimiter: string;
  /** True if a quote at the start of a field encloses it. If false, quotes are ordinary characters, as in many database exports. */
  readonly isQuoted: boolean;
  /** True if a space follows each delimiter, even before an opening quote. */
  readonly isPadded: boolean;
};

const pieceLength = 65_536;

const recordTooLong = sentence('failures.rowTooLong', { limit: quantity(formatBytes(maximumLineBytes)) });

/**
 * Yields the records of `chunks` in batches, skipping empty lines. `name` is the file name for messages.
 * @throws Failure data-invalid, with the line number.
 */
export async function* parseRecords(
  chunks: AsyncIterable<string>,
  name: string,
  { delimiter, isQuoted, isPadded }: CsvForm,
): AsyncGenerator<readonly TableRecord[], void, undefined> {
  let batch: TableRecord[] = [];
  let lastLine = 0;
  // Records are collected in the parser's callback, because its object stream would cost one turn of the event loop for each.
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
  // Errors also reach the callbacks below. Without a listener, the 'error' event would end the process.
  parser.on('error', () => {});
  parser.resume();
  try {
    let failed: Error | null = null;
    for await (const chunk of chunks)
      // The parser is slow on malformed lines, so it is fed small pieces and the caller can reject the file after the first few.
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

// The library's error contains the record's data, so it is not attached as a cause.
function describe({ code }: CsvError, name: string, line: number): Error {
  switch (code) {
    case 'CSV_QUOTE_NOT_CLOSED':
      return lineFailure(name, line, sentence('failures.openQuote'));
    case 'CSV_MAX_RECORD_SIZE':
      return lineFailure(name, line, recordTooLong);
    default:
      return lineFailure(name, line, sentence('failures.notCsv', { code }));
  }
}
