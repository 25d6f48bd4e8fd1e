// Converts rows that hold a list of tokens and lists of tags, as Hugging Face datasets do (`tokens`, `ner_tags`). The tokens' column
// becomes the text, and each column of tags becomes spans. Integer tags are indices into the names of a ClassLabel feature, which
// `datasets` stores in the metadata of a Parquet file and in dataset_info.json (huggingface.co/docs/datasets/about_dataset_features).

import { spansCell } from '../../../common/schemas/tasks/spans/span-cell.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { listOf, member, parseJson } from '../tables/json-value.ts';
import { maximumLineBytes } from '../limits.ts';
import { openParquet } from '../tables/parquet.ts';
import type { ProbedFile } from '../probe-file.ts';
import { selectedColumns, type ReadContext, type Records } from '../read-context.ts';
import { invalid } from '../source-failure.ts';
import { openSourceFile, readRange } from '../source-file.ts';
import { selectedAmong } from './annotation-notes.ts';
import { isTag, spansOfTags, tokenColumns } from './token-tags.ts';

type Table = ProbedFile & { readonly infoPath?: string | null };

const entityColumn = /(?:^|[_.])(?:ner|iob2?|bio)(?:[_.]|$)|^tags$/i;

export const isDatasetInfo = (path: string): boolean => path === 'dataset_info.json';

function listIn(cell: string | undefined): readonly unknown[] | null {
  const parsed = cell?.startsWith('[') === true ? parseJson(cell) : null;
  return parsed?.kind === 'value' ? listOf(parsed.value) : null;
}

const areStrings = (list: readonly unknown[]): list is readonly string[] =>
  list.every((entry) => typeof entry === 'string');

/** Returns the description of the table's features, which is undefined if there is none. */
async function featuresOf({ file, form, infoPath = null }: Table): Promise<unknown> {
  const parquet = form.kind === 'parquet' ? await openParquet(file) : null;
  let json = parquet?.metadata.key_value_metadata?.find(({ key }) => key === 'huggingface')?.value;
  if (json === undefined && infoPath !== null)
    json = (await readRange(await openSourceFile(infoPath), 0, maximumLineBytes)).toString('utf8');
  const parsed = parseJson(json ?? '');
  return parsed.kind === 'value'
    ? (member(parsed.value, 'info', 'features') ?? member(parsed.value, 'features'))
    : undefined;
}

function namesOf(features: unknown, column: string): readonly unknown[] {
  const [described] = listOf(member(features, column));
  return listOf(member(described, 'feature', 'names') ?? member(described, 'names'));
}

/** Returns the range of each token in the text. Null unless the text consists of exactly these tokens and white space. */
function rangesIn(text: string, tokens: readonly string[]): readonly TextRange[] | null {
  const ranges: TextRange[] = [];
  let end = 0;
  for (const token of tokens) {
    const start = text.indexOf(token, end);
    if (start === -1 || text.slice(end, start).trim() !== '') return null;
    end = start + token.length;
    ranges.push({ start, end });
  }
  return text.slice(end).trim() === '' ? ranges : null;
}

/** Returns the records with their token lists converted, unless they are read for a task that has no spans. */
export const withTokenLists = (records: Records, table: Table, context: ReadContext): Records =>
  context.options.isVerbatim === true || selectedColumns(context.options).length === 0
    ? converted(records, table, context)
    : records;

async function* converted(records: Records, table: Table, { log, options }: ReadContext): Records {
  let features: Promise<unknown> | undefined;
  const isInspected = selectedColumns(options).length === 0;
  const candidates = [...selectedColumns(options).slice(0, 1), ...tokenColumns];
  for await (const record of records) {
    const column = candidates.find((name) => record.fields.get(name)?.startsWith('[')) ?? '';
    const tokens = listIn(record.fields.get(column));
    if (tokens === null || !areStrings(tokens)) {
      yield record;
      continue;
    }
    // A row's own text has the original spacing, so it is used if it consists of the tokens.
    const own = record.fields.get('text') ?? '';
    const text = rangesIn(own, tokens) === null ? tokens.join(' ') : own;
    const ranges = rangesIn(text, tokens) ?? [];
    const fields = new Map(record.fields).set(column, text);
    const names = [...fields.keys()].filter((name) => name !== column);
    let [wrong, isTagged] = ['', false];
    // Syntactic chunks are converted only if they are selected, so that an import suggests the entities.
    for (const name of isInspected ? names.filter((one) => one !== 'chunk_tags') : selectedAmong(names, options)) {
      let tags = listIn(fields.get(name));
      if (tags === null || tags.some((tag) => typeof tag === 'object' && tag !== null)) continue;
      if (tags.length > 0 && tags.every((tag) => typeof tag === 'number')) {
        const known = namesOf(await (features ??= featuresOf(table)), name);
        if (known.length === 0 && !isInspected) throw unnamedTags(table.file.name, name);
        if (known.length === 0 && entityColumn.test(name) && tags.length === tokens.length) log.note('tags-unnamed');
        tags = tags.map((tag) => known[tag]);
      }
      if (areStrings(tags) && tags.every(isTag) && tags.length === tokens.length) {
        fields.set(name, spansCell(spansOfTags(ranges, tags), text));
        isTagged = true;
      } else if (!isInspected && (tags.length > 0 || entityColumn.test(name)))
        wrong = `"${name}" must have one tag such as O, B-Disease or I-Disease for each of the ${tokens.length} tokens.`;
    }
    if (wrong !== '') log.reject(record.file, record.line, 'annotation', wrong);
    else yield isTagged || selectedAmong([column], options).length > 0 ? { ...record, fields } : record;
  }
}

const unnamedTags = (file: string, column: string): Error => invalid('numberedTags', { column, name: file });
