// Reads the rows of a delimited text file, such as CSV or TSV, within the size limits of an import.

import { formatCount } from '../source-failure.ts';
import { parseRecords } from './csv-records.ts';
import { QuoteGuard } from './quote-guard.ts';
import type { QuoteTrouble } from './quote-guard.ts';
import { holdsNul, nulRow, readText } from '../read-context.ts';
import type { ReadContext, Records } from '../read-context.ts';
import { RowLog } from '../row-log.ts';
import type { SourceFile } from '../source-file.ts';
import type { Encoding, SourceRecord } from '../source-types.ts';
import { toStandardCsv, shapeOf } from './table-form.ts';
import type { TableForm } from './table-form.ts';
import { TableRows } from './table-rows.ts';

export type DelimitedForm = TableForm & { readonly encoding: Encoding };

const quoteOpen =
  'a quotation mark is never closed, or is closed in the middle of another field. Close it, escape it by doubling it, or remove it.';
const quoteOverRows =
  'a quoted field extends over the following lines, which look like separate rows. Close or remove the quotation mark.';
const cutShort = 'the file ends in the middle of this row. Check that the file was exported and copied completely.';
const wrongWith = { open: quoteOpen, rows: quoteOverRows, cut: cutShort } as const;

/**
 * Yields the file's rows. Bad rows are reported to the log.
 * @throws Failure data-invalid if the file as a whole is unreadable.
 */
export async function* readDelimited(file: SourceFile, form: DelimitedForm, context: ReadContext): Records {
  const { log, sampleBytes } = context;
  const watch = { hasNul: false, isEnded: true };
  const isSample = Number.isFinite(sampleBytes);
  const isQuoted = form.isQuotingKnown || isSample ? form.isQuoted : await hasEnclosedFields(file, form, context);
  const text = readTable(file, form, context, watch);
  const troubles: QuoteTrouble[] = [];
  const isCut = isSample && file.sizeBytes > sampleBytes;
  const guarded = isQuoted ? guardQuotes(text, form, isCut, (trouble) => troubles.push(trouble)) : text;
  const rows = new TableRows(file.name, form, log);
  const withoutNul = function* (found: Iterable<SourceRecord>) {
    for (const row of found)
      if (watch.hasNul && holdsNul(row.fields)) log.reject(file.name, row.line, 'nul', nulRow);
      else yield row;
  };
  const troubled = function* (line: number) {
    while ((troubles[0]?.line ?? Number.POSITIVE_INFINITY) < line) {
      const trouble = troubles.shift();
      if (trouble?.kind === 'lines') noteLines(log, trouble.line);
      else if (trouble !== undefined) {
        if (trouble.kind === 'cut') noteCut(log, file.name);
        yield* rows.reject(trouble.line, 'quote', wrongWith[trouble.kind]);
      }
    }
  };
  for await (const batch of parseRecords(guarded, file.name, { ...form, isQuoted }))
    for (const record of batch) {
      yield* withoutNul(troubled(record.line));
      yield* withoutNul(rows.take(record));
    }
  yield* withoutNul(troubled(Number.POSITIVE_INFINITY));
  if (!isSample && !watch.isEnded && rows.endsShort) noteCut(log, file.name);
  yield* withoutNul(rows.end());
}

function readTable(
  file: SourceFile,
  { encoding, writing }: DelimitedForm,
  context: ReadContext,
  watch = { hasNul: false },
): AsyncIterable<string> {
  return toStandardCsv(readText(file, encoding, context, watch), writing, file.name);
}

/** True if quotes enclose fields in this file. It scans the whole file, because a single quote near the end can decide the question. */
async function hasEnclosedFields(file: SourceFile, form: DelimitedForm, context: ReadContext): Promise<boolean> {
  const guard = new QuoteGuard(shapeOf(form));
  const quiet = { ...context, progress: context.progress.unseen(), log: new RowLog('skip') };
  for await (const chunk of readTable(file, form, quiet)) guard.push(chunk);
  guard.end();
  return guard.encloses() ?? true;
}

async function* guardQuotes(
  text: AsyncIterable<string>,
  form: TableForm,
  isCut: boolean,
  onTrouble: (trouble: QuoteTrouble) => void,
): AsyncGenerator<string, void, undefined> {
  const guard = new QuoteGuard(shapeOf(form), onTrouble);
  for await (const chunk of text) yield guard.push(chunk);
  if (!isCut) yield guard.end();
}

function noteCut(log: RowLog, name: string): void {
  log.note('cut-short', 1, `The affected file is ${name}.`);
}

function noteLines(log: RowLog, line: number): void {
  log.note('quotes-over-lines', 1, `The first such text begins on line ${formatCount(line)}.`);
}
