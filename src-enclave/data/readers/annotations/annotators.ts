// Reads each text once from a folder that has a copy of it for each annotator. doccano exports a file per annotator with every document in
// it, and leaves the documents empty that the annotator did not work on. The annotation that was made is kept, and a text on which
// annotators disagree is left out. Each of these cases is counted.

import { basename } from 'node:path';

import { sha256Hex } from '../../../common/base/digest.ts';
import { writtenSpans } from '../../../common/schemas/tasks/spans/span-cell.ts';
import { listOf, parseJson } from '../tables/json-value.ts';
import { maximumKnownIds } from '../limits.ts';
import { quietly, type ReadContext, type Records } from '../read-context.ts';
import { invalid } from '../source-failure.ts';
import type { SourceRecord } from '../source-types.ts';
import { selectedAmong } from './annotation-notes.ts';

type Read = (context: ReadContext) => Records;
/** A record with a key that its copies share, and the names of its columns that hold annotations. */
type Copy = { readonly key: string; readonly answers: readonly string[]; readonly record: SourceRecord };
/** Reads all copies from the start on every call. */
export type Copies = (context: ReadContext) => AsyncIterable<Copy>;

/** Returns a cell in a form that does not depend on the order or the IDs of its annotations. It is empty if there are none. */
function canonical(cell: string): string {
  const parsed = cell.startsWith('[') ? parseJson(cell) : null;
  const entries =
    writtenSpans(cell)?.map(({ start, end, label }) => [start, end, label]) ??
    (parsed?.kind === 'value' ? listOf(parsed.value) : [cell.trim()].filter((value) => value !== ''));
  return [...new Set(entries.map((entry) => JSON.stringify(entry)))].toSorted().join();
}

function answerOf({ answers, record }: Copy, { options }: ReadContext): string {
  const selected = selectedAmong(answers, options);
  const cells = (selected.length > 0 ? selected : answers).map((name) => canonical(record.fields.get(name) ?? ''));
  return cells.every((cell) => cell === '') ? '' : sha256Hex(cells.join('\n')).slice(0, 16);
}

type Verdict = {
  kept: number;
  answer: string;
  note: 'annotators-agree' | 'annotators-one' | 'annotators-differ' | null;
};

/**
 * Yields one record for each key, unless its annotators disagree. Rows that are read for predictions are all kept.
 * @throws Failure data-invalid if there are too many texts to compare.
 */
export async function* oneRowPerText(copies: Copies, context: ReadContext): Records {
  const verdicts = new Map<string, Verdict>();
  let index = 0;
  if (context.options.isToAnswer !== true)
    for await (const copy of copies(quietly(context))) {
      const [known, answer] = [verdicts.get(copy.key), answerOf(copy, context)];
      if (known === undefined) verdicts.set(copy.key, { kept: index, answer, note: null });
      else if (answer === known.answer) known.note ??= 'annotators-agree';
      else if (known.answer === '') Object.assign(known, { kept: index, answer, note: 'annotators-one' });
      else if (answer !== '') known.note = 'annotators-differ';
      else if (known.note !== 'annotators-differ') known.note = 'annotators-one';
      if (++index > maximumKnownIds) throw invalid('annotatorRows', { limit: maximumKnownIds });
    }
  index = 0;
  for await (const { key, record } of copies(context)) {
    const { kept = index, note = null } = verdicts.get(key) ?? {};
    const isKept = kept === index++;
    if (isKept && note !== null) context.log.note(note);
    if (isKept && note !== 'annotators-differ') yield record;
    else context.log.skipRow();
  }
}

/** Reads a BRAT folder, in which a name that recurs in several subfolders may be one text with several annotators. */
export function annotatorFolders(read: Read, standoffs: ReadonlySet<string>, context: ReadContext): Records {
  if (new Set([...standoffs].map((path) => basename(path))).size === standoffs.size) return read(context);
  return oneRowPerText(async function* copies(given) {
    for await (const record of read(given)) {
      const identity = [basename(record.fields.get('file') ?? ''), record.fields.get('text')];
      yield { key: sha256Hex(JSON.stringify(identity)), answers: ['spans'], record };
    }
  }, context);
}

const doccanoAnswers = new Set(['label', 'labels', 'entities', 'cats']);
const [sampleBytes, sampleRows, sampleFiles] = [256_000, 50, 50];

/** Returns null for a row that has neither spans nor the columns of a doccano export. */
function copyOf(record: SourceRecord, { options }: ReadContext): Copy | null {
  const { fields } = record;
  const names = [...fields.keys()];
  const isOfDoccano = fields.has('id') && ['Comments', 'data', 'text'].some((name) => fields.has(name));
  const holdsSpans = (cell = ''): boolean => cell.startsWith('[') && writtenSpans(cell) !== null;
  const answers = names.filter((name) => (isOfDoccano && doccanoAnswers.has(name)) || holdsSpans(fields.get(name)));
  const selected = selectedAmong(names, options).filter((name) => !answers.includes(name) && name !== 'document');
  // The selected columns include the patient, so that the same text about two patients stays two rows.
  const texts =
    selected.length > 0 ? selected : ['text', 'data', 'data.text', 'tokens'].filter((name) => fields.has(name));
  if (answers.length === 0 || texts.length === 0) return null;
  const identity = [...texts, 'id'].map((name) => fields.get(name));
  return { key: sha256Hex(JSON.stringify(identity)).slice(0, 32), answers, record };
}

/**
 * Returns the copies in a folder of tables if these are annotators' files, which is the case if most of the first rows of one file are in
 * another file too. Otherwise it returns null, usually after reading one row.
 */
export async function sharedTexts(files: readonly Read[], context: ReadContext): Promise<Copies | null> {
  if (files.length < 2) return null;
  const seen = new Set<string>();
  for (const read of files.slice(0, sampleFiles)) {
    const keys: string[] = [];
    for await (const record of read(quietly(context, sampleBytes))) {
      const copy = copyOf(record, context);
      if (copy === null && seen.size + keys.length === 0) return null;
      if (copy !== null && keys.push(copy.key) === sampleRows) break;
    }
    if (2 * keys.filter((key) => seen.has(key)).length > keys.length) return (given) => copiesIn(files, given);
    for (const key of keys) seen.add(key);
  }
  return null;
}

async function* copiesIn(files: readonly Read[], context: ReadContext): AsyncGenerator<Copy, void, undefined> {
  let others = 0;
  for (const read of files) {
    // A text that one file repeats stays several rows.
    const repeats = new Map<string, number>();
    for await (const record of read(context)) {
      const copy = copyOf(record, context) ?? { key: `row ${others++}`, answers: [], record };
      const repeat = (repeats.get(copy.key) ?? 0) + 1;
      repeats.set(copy.key, repeat);
      yield { ...copy, key: `${copy.key} ${repeat}` };
    }
  }
}
