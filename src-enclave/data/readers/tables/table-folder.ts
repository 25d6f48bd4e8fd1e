// Reads a folder of tables as one, for exports that are made monthly or in parts. Spark, Hive, DuckDB and pyarrow leave the partition
// column out of the files and put it in URL-escaped folder names (ward=lung). They also write empty parts, and metadata files whose names
// begin with _.

import { basename, join } from 'node:path';

import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { oneRowPerText, sharedTexts } from '../annotations/annotators.ts';
import { isDatasetInfo, withTokenLists } from '../annotations/token-lists.ts';
import { columnsKey } from '../column-names.ts';
import { openParquet } from './parquet.ts';
import { probeFile } from '../probe-file.ts';
import type { ProbedFile } from '../probe-file.ts';
import type { ReadContext, Records } from '../read-context.ts';
import { readProbed } from '../read-probed.ts';
import { invalid } from '../source-failure.ts';
import type { FolderListing } from '../source-folder.ts';
import type { ReadOptions, SourceNote } from '../source-types.ts';
import { refuseDeltaLake, refuseMissingParts, unreadFilesNote } from './table-parts.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';

type Part = ProbedFile & {
  readonly divided: readonly (readonly [string, string])[];
  /** The path of the folder's Hugging Face dataset_info.json, which names integer tags. */
  readonly infoPath: string | null;
};

/** True for a table file. Hadoop and Hive parts have no extension and are recognised by their names. */
export const isTable = (path: string): boolean =>
  /(?:\.(?:csv|tsv|tab|psv|xlsx|xlsm|ods|parquet|json|jsonl|ndjson|conll(?:\d*|up?)|iob2?|bio)|(?:^|\/)(?:part-(?:[mr]-)?\d{5}|\d{6}_\d+))(?:\.gz)?$/i.test(
    path,
  );

/**
 * Probes the tables of a folder.
 * @throws Failure data-invalid if their columns differ, or data-empty if all are empty.
 */
export async function openParts(
  { root, files }: FolderListing,
  options: ReadOptions,
): Promise<{ readonly parts: readonly Part[]; readonly notes: readonly SourceNote[] }> {
  refuseDeltaLake(root, files);
  const parts: Part[] = [];
  let [empty, unnamed, columns] = [0, 0, ''];
  const paths = files.filter((path) => isTable(path) && !isDatasetInfo(path) && !/(?:^|\/)_temporary\//.test(path));
  refuseMissingParts(paths);
  const info = files.find(isDatasetInfo);
  for (const path of paths) {
    const probe = async (given: ReadOptions): Promise<ProbedFile> =>
      await probeFile(join(root, path), { ...options, ...given, kind: undefined });
    let one = await probe({}).catch((error: unknown) => {
      if (error instanceof Failure && error.code === 'data-empty') return null;
      throw error;
    });
    if (one === null) {
      empty++;
      continue;
    }
    const [first] = parts;
    if (first === undefined) columns = await columnsOf(one);
    else if ((await columnsOf(one)) !== columns) {
      one = continuing(first, one, await probe({ hasHeader: false }));
      unnamed++;
    }
    parts.push({ ...one, divided: dividedBy(path), infoPath: info === undefined ? null : join(root, info) });
  }
  if (parts.length === 0) throw failureFor('data-empty', 'tablesEmpty', { name: basename(root) });
  const counted = [noteOf('empty-parts', { count: empty }), noteOf('parts-without-names', { count: unnamed })].filter(
    ({ args }) => args['count'] !== 0,
  );
  const ofSheets = parts
    .flatMap(({ notes }) => notes)
    .filter(({ code }) => code === 'sheet' || code === 'hidden-sheets');
  const unread = await unreadFilesNote(files, info === undefined ? paths : [...paths, info]);
  return { parts, notes: [...counted, ...unread, ...new Map(ofSheets.map((note) => [note.code, note])).values()] };
}

/**
 * Accepts a part that continues a file which was split, so that only the first part has the header.
 * @param asRows The same part, probed as having no header.
 */
function continuing(first: ProbedFile, found: ProbedFile, asRows: ProbedFile): ProbedFile {
  const stem = ({ file }: ProbedFile): string => file.name.replaceAll(/\d+/g, '');
  const { form } = first;
  if (form.kind === 'csv' && found.form.kind === 'csv' && asRows.form.kind === 'csv' && stem(first) === stem(found)) {
    if (!found.form.hasHeader && asRows.form.columns.length === form.columns.length)
      return { ...asRows, form: { ...asRows.form, columns: form.columns } };
  }
  throw invalid('differentColumns', { name: found.file.name, other: first.file.name });
}

export function dividedBy(path: string): Part['divided'] {
  const unescaped = (text: string): string =>
    text.replaceAll(/(?:%[0-9A-F]{2})+/gi, (bytes) => Buffer.from(bytes.replaceAll('%', ''), 'hex').toString('utf8'));
  return [...path.matchAll(/([^/=]+)=([^/]*)\//g)].map(([, name = '', value = '']) => [
    unescaped(name),
    value === '__HIVE_DEFAULT_PARTITION__' ? '' : unescaped(value),
  ]);
}

/** Returns a key for comparing the columns of two files. */
async function columnsOf({ form, file }: ProbedFile): Promise<string> {
  if (form.kind === 'csv' || form.kind === 'workbook') return columnsKey(form.columns);
  if (form.kind === 'parquet') return columnsKey((await openParquet(file)).columns);
  // Other formats, such as JSON, have no fixed columns to compare.
  return '';
}

/** Reads the parts in order. If they are the files of several annotators, each text is read once. */
export async function* readParts(parts: readonly Part[], context: ReadContext): Records {
  const readers = parts.map((part) => (given: ReadContext) => readPart(part, given));
  const copies = await sharedTexts(readers, context);
  if (copies !== null) yield* oneRowPerText(copies, context);
  else for (const read of readers) yield* read(context);
}

function readPart(part: Part, context: ReadContext): Records {
  const records = withTokenLists(readProbed(part, context), part, context);
  return part.divided.length === 0 ? records : withPartitions(records, part);
}

async function* withPartitions(records: Records, { divided }: Part): Records {
  for await (const record of records) {
    const added = divided.filter(([name]) => !record.fields.has(name));
    yield { ...record, fields: new Map([...record.fields, ...added]) };
  }
}
