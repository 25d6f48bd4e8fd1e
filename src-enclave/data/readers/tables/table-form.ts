// Detects the dialect of delimited text from its start: the delimiter, whether quotes enclose fields, and the position of the header.
// Options given by the user take precedence.

import { parseRecords, type CsvForm } from './csv-records.ts';
import { QuoteGuard, type RowShape } from './quote-guard.ts';
import type { ReadOptions, SourceNote } from '../source-types.ts';
import { layOutTable, type TableLayout } from './table-layout.ts';
import { hasWrappedRows, unwrapRows } from './wrapped-rows.ts';
import type { TableRecord } from './header.ts';

/**
 * Detects backslash-escaped quotes from the start of a text. The quote must be followed by a letter or digit, because a field that merely
 * ends with a backslash has a delimiter after its closing quote.
 */
function hasBackslashQuotes(text: string): boolean {
  const sample = text.slice(0, 1_000_000);
  return /(?:^|[,;\t|^\r\n])"/.test(sample) && /\\"[\p{L}\p{N}]/u.test(sample) && !/[\p{L}\p{N}]""/u.test(sample);
}

/**
 * Converts backslash-escaped quotes as written by Spark and MySQL (`"Says \"no\", and goes"`) to the doubled quotes of standard CSV.
 */
async function* doubleQuotes(chunks: AsyncIterable<string>): AsyncGenerator<string, void, undefined> {
  let rest = '';
  for await (const chunk of chunks) {
    const text = rest + chunk;
    // A backslash and the character that it escapes may be in different chunks.
    const isOpen = (/\\*$/.exec(text.slice(-1000))?.[0].length ?? 0) % 2 === 1;
    rest = isOpen ? '\\' : '';
    yield (isOpen ? text.slice(0, -1) : text).replaceAll(/\\(["\\\r\n])/g, (_, sign: string) =>
      sign === '"' ? '""' : sign,
    );
  }
  yield rest;
}

export type TableForm = CsvForm &
  TableLayout & {
    /** True if the start of the text shows whether quotes enclose fields. Otherwise the whole text must be scanned. */
    readonly isQuotingKnown: boolean;
    /**
     * With `wrapped`, each row is one quoted cell that contains its fields. With `backslashes`, quotes within fields are escaped by a
     * backslash.
     */
    readonly writing: 'usual' | 'wrapped' | 'backslashes';
  };

/** Converts wrapped or backslash-escaped text to standard CSV. */
export function toStandardCsv(
  text: AsyncIterable<string>,
  writing: TableForm['writing'],
  name: string,
): AsyncIterable<string> {
  if (writing === 'usual') return text;
  return writing === 'wrapped' ? unwrapRows(text, name) : doubleQuotes(text);
}

const maxSampleRecords = 1000;

/** The candidate delimiters. "^" is used by MUMPS, on which many hospital systems run. */
const delimiters = [',', ';', '\t', '|', '^'] as const;

export const shapeOf = ({
  delimiter,
  isPadded,
  columns,
  key,
}: Omit<TableForm, 'isQuotingKnown' | 'writing'>): RowShape => ({
  delimiter,
  isPadded,
  delimiters: columns.length - 1,
  key,
});

type Given = Pick<ReadOptions, 'delimiter' | 'hasHeader' | 'named'>;

/**
 * Detects the dialect. `written` must end with a complete line or at the end of the file.
 * @param isCut True if the file continues, so that a quote that is still open may be closed later.
 * @throws Failure data-invalid if there are too many columns.
 */
export async function findTableForm(
  written: string,
  name: string,
  given: Given,
  isCut = false,
): Promise<{ readonly form: TableForm; readonly notes: readonly SourceNote[] }> {
  const writing = hasWrappedRows(written) ? 'wrapped' : hasBackslashQuotes(written) ? 'backslashes' : 'usual';
  const text = await whole(toStandardCsv(once(written), writing, name));
  // Excel takes the delimiter from a first line such as "sep=;" and then skips that line.
  const hint = /^\uFEFF?[\r\n]*"?sep=(.)"?[\r\n]/i.exec(text);
  const formOf = async (delimiter: string, isQuoted: boolean) => {
    const isPadded = isPaddedBy(text, delimiter);
    const csv: CsvForm = { delimiter, isQuoted, isPadded };
    const records = (await recordsOf(text, name, csv)).slice(hint === null ? 0 : 1);
    return { ...csv, ...layOutTable(records, given, name) };
  };
  const [ofHeader, ofRows] = sniffDelimiters(text);
  const delimiter = given.delimiter ?? hint?.[1] ?? ofRows;
  let found = await formOf(delimiter, true);
  // This is a table of one column, whose texts merely contain a possible delimiter.
  if (found.columns.length === 1 && delimiter !== ofHeader && delimiter === ofRows)
    found = await formOf(ofHeader, true);
  const guard = new QuoteGuard(shapeOf(found));
  guard.push(text);
  if (!isCut) guard.end();
  const encloses = guard.encloses();
  if (encloses === false) found = await formOf(found.delimiter, false);
  const { notes, ...form } = found;
  return { form: { ...form, isQuotingKnown: encloses !== null, writing }, notes };
}

/** True if a space follows nearly every delimiter: "1, P001, Cardiology". */
function isPaddedBy(text: string, delimiter: string): boolean {
  if (!text.includes(`${delimiter}"`) && text.includes(`${delimiter} "`)) return true;
  const outside = text.slice(0, 200_000).replaceAll(/"[^"]*"/g, '"');
  const fields = outside.split(delimiter).slice(1);
  const told = fields.filter((field) => /^ *[^\s"]/.test(field));
  return told.length > 2 && told.filter((field) => field.startsWith(' ')).length >= told.length * 0.95;
}

async function* once(text: string): AsyncGenerator<string, void, undefined> {
  yield text;
}

async function whole(chunks: AsyncIterable<string>): Promise<string> {
  const pieces: string[] = [];
  for await (const chunk of chunks) pieces.push(chunk);
  return pieces.join('');
}

/** Returns the first records, up to any parse error. Such an error is reported later, when the file is read. */
async function recordsOf(text: string, name: string, form: CsvForm): Promise<readonly TableRecord[]> {
  const records: TableRecord[] = [];
  try {
    for await (const batch of parseRecords(once(text), name, form)) {
      records.push(...batch);
      if (records.length >= maxSampleRecords) break;
    }
  } catch (error) {
    if (records.length === 0) throw error;
  }
  return records;
}

/**
 * Returns two candidates for the delimiter. The first is the most frequent one outside quotes in the first line, or a comma if there is
 * none. The second occurs equally often in the lines below, and differs from the first if the first line is a title.
 */
function sniffDelimiters(text: string): readonly [string, string] {
  const outside = text.slice(0, 200_000).replaceAll(/"[^"]*"/g, '');
  // The start of a long text may end within a quoted field, whose lines are not rows.
  const lines = (text.length > 200_000 ? outside.replace(/(?<=[,;\t|^\n])"[^"]*$/, '') : outside)
    .split(/[\r\n]+/)
    .filter((line) => line !== '')
    .slice(0, 50);
  const count = (line: string, delimiter: string): number => line.split(delimiter).length - 1;
  const ofHeader = delimiters.reduce<string>(
    (best, delimiter) => (count(lines[0] ?? '', delimiter) > count(lines[0] ?? '', best) ? delimiter : best),
    ',',
  );
  /** Returns the largest number of lines that contain the delimiter equally often. */
  const agreeing = (delimiter: string): number => {
    const counts = new Map<number, number>();
    for (const line of lines.slice(1)) {
      const found = count(line, delimiter);
      if (found > 0) counts.set(found, (counts.get(found) ?? 0) + 1);
    }
    return Math.max(0, ...counts.values());
  };
  const ofRows = delimiters.reduce<string>(
    (best, delimiter) => (agreeing(delimiter) > agreeing(best) ? delimiter : best),
    ofHeader,
  );
  // A first line without any delimiter is no evidence.
  const isTold = count(lines[0] ?? '', ofHeader) > 0;
  return [ofHeader, agreeing(ofRows) > (isTold ? 2 * agreeing(ofHeader) + 1 : 1) ? ofRows : ofHeader];
}
