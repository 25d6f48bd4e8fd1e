// Detects the format of a single file, mainly from its content, and notes if the extension disagrees. Unsupported formats are refused with
// advice on what to do instead.

import type { Failure } from '../../common/base/failure.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { encodingNames } from '../../common/schemas/datasets/source-kinds.ts';
import { isStandoff } from './annotations/brat.ts';
import { conllNames, isConll } from './annotations/conll.ts';
import type { DelimitedForm } from './tables/delimited.ts';
import { decodeHead } from './encoding.ts';
import { bundleRefused } from './clinical/fhir.ts';
import { deletedBy } from './clinical/fhir-versions.ts';
import { isWorkbook, refuseForeign } from './foreign-formats.ts';
import { guessEncoding } from './guess-encoding.ts';
import type { JsonForm } from './tables/json-objects.ts';
import { listsWithin } from './tables/json-nested.ts';
import { member, parseJson, textAt } from './tables/json-value.ts';
import { maximumLineBytes } from './limits.ts';
import { ReadProgress } from './read-progress.ts';
import { EmptySource, invalid } from './source-failure.ts';
import { openSourceFile, readBytes, readRange } from './source-file.ts';
import { findTableForm } from './tables/table-form.ts';
import { findWorkbookForm } from './tables/workbook.ts';
import type { WorkbookForm } from './tables/workbook.ts';
import { damagedDocument } from './xml.ts';
import type { SourceFile } from './source-file.ts';
import type { Encoding, ReadOptions, SourceNote } from './source-types.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';

type FileForm =
  | ({ readonly kind: 'csv' } & DelimitedForm)
  | ({ readonly kind: 'json-lines' | 'fhir-ndjson' } & JsonForm)
  | ({ readonly kind: 'workbook' } & WorkbookForm)
  | { readonly kind: 'conll'; readonly encoding: Encoding }
  | { readonly kind: 'parquet' };
export type ProbedFile = {
  readonly file: SourceFile;
  readonly form: FileForm;
  readonly notes: readonly SourceNote[];
  readonly confidence: 'high' | 'medium' | 'low';
};

const headBytes = 1_000_000;
const pieceBytes = 64_000;
const tableNames = /\.(csv|tsv|tab|psv|txt)$/;
const workbookNames = /\.(xlsx|xlsm|ods)$/;
const jsonNames = /\.(jsonl|ndjson|json)$/;

/**
 * Detects a file's format. A path must be a real path.
 * @throws Failure data-empty, data-invalid, and those of `openSourceFile`.
 */
export async function probeFile(source: string | SourceFile, options: ReadOptions): Promise<ProbedFile> {
  const file = typeof source === 'string' ? await openSourceFile(source) : source;
  if (file.sizeBytes === 0) throw empty(file);
  const start = await headOf(file, headBytes);
  const isCut = start.length === headBytes;
  const head = isCut ? await withFirstLine(file, start) : start;
  const extension = file.name.toLowerCase().replace(/\.gz$/, '');
  if (head.subarray(0, 4).toString('latin1') === 'PAR1') {
    if (file.isGzip) throw invalid('parquetGzip', { name: file.name });
    return { file, form: { kind: 'parquet' }, ...compareName(file, 'parquet', extension.endsWith('.parquet')) };
  }
  if (options.kind === 'parquet' || extension.endsWith('.parquet')) throw invalid('notParquet', { name: file.name });
  if (await isWorkbook(file, head)) {
    const { form, notes } = await findWorkbookForm(file, options);
    const compared = compareName(file, 'workbook', workbookNames.test(extension));
    return { file, form: { kind: 'workbook', ...form }, ...compared, notes: [...notes, ...compared.notes] };
  }
  if (isStandoff(extension)) throw invalid('oneBratFile', { name: file.name });
  await refuseForeign(file, head);
  const guess = guessEncoding(head, await otherPieces(file));
  const encoding = options.encoding ?? guess.encoding;
  const text = decodeHead(head, encoding);
  if (text.trim() === '' && !isCut) throw empty(file);
  const notes: SourceNote[] = [];
  if (options.encoding === undefined && !guess.isSure)
    notes.push(noteOf('encoding-guessed', { encoding: encodingNames[encoding] }));
  if (options.kind === undefined ? conllNames.test(extension) || isConll(text) : options.kind === 'conll')
    return { file, form: { kind: 'conll', encoding }, notes, confidence: lower('high', notes) };
  const json = options.kind === undefined || options.kind === 'csv' ? null : options.kind;
  const found = json ?? (options.kind === 'csv' ? 'csv' : kindOfText(file, text, extension));
  if (found === 'json-lines' || found === 'fhir-ndjson') {
    const within = listsWithin(text, isCut);
    const lists = within ?? [];
    const isOfBundle = found === 'fhir-ndjson' && isBundle(text);
    if (isOfBundle && !lists.includes('entry')) throw bundleRefused(file.name);
    const under = isOfBundle ? 'entry' : found === 'json-lines' && lists.length === 1 ? (lists[0] ?? null) : null;
    if (found === 'json-lines' && lists.length > 1) {
      const { listIfSafe } = await import('./safe-to-quote.ts');
      throw invalid('severalLists', { name: file.name, lists: listIfSafe(lists) });
    }
    const isList = under !== null || isJsonList(text);
    if ((isList || within !== null) && under === null && !isCut) refuseOneObject(file, text);
    if (isOfBundle && /"relation"\s*:\s*"next"/.test(text)) notes.push(noteOf('more-pages', { file: file.name }));
    const compared = compareName(file, 'json-lines', jsonNames.test(extension));
    return {
      file,
      form: { kind: found, encoding, isList, under },
      notes: [...notes, ...compared.notes],
      confidence: lower(compared.confidence, notes),
    };
  }
  if (found !== 'csv') throw invalid('folderNeeded', { name: file.name });
  // If the file is longer than the sample, the sample's last line is incomplete and is dropped.
  const whole = isCut ? text.slice(0, text.lastIndexOf('\n') + 1) || text : text;
  const table = await findTableForm(whole, file.name, options, isCut);
  if (workbookNames.test(extension) && table.form.columns.length < 2) throw damagedDocument(file.name);
  if (isRuled(whole) || (table.form.columns.length === 1 && isAligned(whole)))
    throw invalid('fixedWidth', { name: file.name });
  notes.push(...table.notes);
  const compared = compareName(file, 'csv', tableNames.test(extension));
  const confidence = table.form.columns.length > 1 ? lower(compared.confidence, notes) : 'low';
  return {
    file,
    form: { kind: 'csv', encoding, ...table.form },
    notes: [...notes, ...compared.notes],
    confidence,
  };
}

async function headOf(file: SourceFile, bytes: number): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of readBytes(file, new ReadProgress({}, () => 0), bytes)) pieces.push(piece);
  return Buffer.concat(pieces).subarray(0, bytes);
}

/** Extends the start of a text into its second line, if the first is longer than the start but within the limit. */
async function withFirstLine(file: SourceFile, start: Buffer): Promise<Buffer> {
  if (start.includes('\n') || start.includes('\r')) return start;
  const longer = await headOf(file, maximumLineBytes + pieceBytes);
  const end = longer.indexOf('\n');
  const hasSecondLine = end !== -1 && /[^\s\0]/.test(longer.toString('latin1', end, end + 100));
  return hasSecondLine ? longer.subarray(0, end + pieceBytes) : start;
}

// Samples the middle and the end too, because the first non-ASCII character may come late in the file.
async function otherPieces(file: SourceFile): Promise<readonly Buffer[]> {
  if (file.isGzip || file.sizeBytes <= headBytes) return [];
  const middle = Math.floor(file.sizeBytes / 2);
  const end = Math.max(0, file.sizeBytes - pieceBytes);
  return [await readRange(file, middle, middle + pieceBytes), await readRange(file, end, file.sizeBytes)];
}

function kindOfText(file: SourceFile, text: string, extension: string): 'csv' | 'json-lines' | 'fhir-ndjson' {
  const start = text.trimStart();
  if (start.startsWith('{')) {
    const first = parseJson(start.split('\n', 1)[0] ?? '');
    if (first.kind === 'value') {
      return textAt(first.value, 'resourceType') === '' ? 'json-lines' : 'fhir-ndjson';
    }
    if (isBundle(start) || /^\{\s*"resourceType"/.test(start)) return 'fhir-ndjson';
    return jsonNames.test(extension) || first.kind === 'too-deep' || isJsonList(text) ? 'json-lines' : 'csv';
  }
  if (isJsonList(text)) return /^\[\s*\{\s*"resourceType"/.test(start) ? 'fhir-ndjson' : 'json-lines';
  if (/^\[\s*\[/.test(start)) throw invalid('listOfLists', { name: file.name });
  const firstJson = text.split('\n', 20).findIndex((line) => /^\s*[{[]/.test(line));
  if (jsonNames.test(extension) && firstJson > 0)
    throw invalid('textBeforeJson', { name: file.name, line: String(firstJson + 1) });
  if (jsonNames.test(extension)) throw invalid('notJson', { name: file.name });
  return 'csv';
}

/** True for a FHIR Bundle, except for a Bundle of deletions, which is read line by line. */
function isBundle(text: string): boolean {
  const first = parseJson(text.trimStart().split('\n', 1)[0] ?? '');
  if (first.kind === 'value')
    return textAt(first.value, 'resourceType') === 'Bundle' && deletedBy(first.value) === null;
  return /^\s*\{[^[]{0,2000}"resourceType"\s*:\s*"Bundle"/.test(text);
}

/** True for an array of objects, or for objects that span several lines. */
const isJsonList = (text: string): boolean => /^\s*(?:\[\s*(?:\{|\])|\{\s*[\r\n])/.test(text);

/**
 * Rejects a JSON file that is a single object containing only arrays or objects, such as a table stored by column, rather than a list of
 * rows.
 */
function refuseOneObject(file: SourceFile, text: string): void {
  const parsed = text.trimStart().startsWith('{') ? parseJson(text) : null;
  if (parsed?.kind !== 'value' || member(parsed.value, 'messages') !== undefined) return;
  if (!Object.values(Object(parsed.value)).some((value) => typeof value !== 'object'))
    throw invalid('oneJsonObject', { name: file.name });
}

/** True if the header is underlined as in database console output: "---- -------- -----". */
const isRuled = (text: string): boolean => /^[^\r\n]*\r?\n-{2,}(?: +-{2,})+ *\r?\n/.test(text.trimStart());

/** True if the header and the rows are aligned in columns with spaces. */
function isAligned(text: string): boolean {
  const lines = text.split(/[\r\n]+/, 60).filter((line) => line.trim() !== '');
  const gaps = (line: string): number => line.trim().split(/ {2,}/).length - 1;
  return (
    lines.length > 2 && gaps(lines[0] ?? '') > 1 && lines.filter((line) => gaps(line) > 1).length >= lines.length * 0.8
  );
}

const empty = (file: SourceFile): Failure =>
  new EmptySource(file.name, failureMessage('fileEmpty', { name: file.name }));

function compareName(
  { name }: SourceFile,
  kind: 'csv' | 'json-lines' | 'parquet' | 'workbook',
  isAsNamed: boolean,
): Pick<ProbedFile, 'notes' | 'confidence'> {
  if (isAsNamed) return { notes: [], confidence: 'high' };
  return { notes: [noteOf('extension', { file: name, kind })], confidence: 'medium' };
}

const lower = (confidence: 'high' | 'medium' | 'low', notes: readonly SourceNote[]): 'high' | 'medium' | 'low' =>
  notes.length > 0 && confidence === 'high' ? 'medium' : confidence;
