// Reads the records of a multi-label source. The labels may be a list in one cell, one column for each label, several columns of codes, or
// a second table joined by an ID. In every case they become a single list in the label field.

import { basename } from 'node:path';
import { Failure } from '../base/failure.ts';
import { labelOf, numberSpelling } from '../protocol/datasets/label-spelling.ts';
import { outcomeOf } from '../protocol/tasks/multi-label/index.ts';
import { labelsInCell, areCommaSeparated } from '../protocol/tasks/multi-label/label-lists.ts';
import { noteOf, type DataNote } from '../protocol/words/note-words.ts';
import { findColumn } from './readers/column-names.ts';
import { readRecords } from './readers/read-records.ts';
import type { NumberedRecord, ReadControls, ReadOptions } from './readers/source-types.ts';

export type LabelTable = {
  readonly path: string;
  /** The join column: one name that both tables share, or OURS=THEIRS. */
  readonly id: string;
};

export type LabelSource = {
  /** The name of the field that receives the list. */
  readonly name: string;
  /** The label columns. Each entry is a column name, a comma-separated list of names, or a pattern with `*`. */
  readonly columns: readonly string[];
  /** The second table that holds the columns. Absent if they are in the same table as the texts. */
  readonly table?: LabelTable | undefined;
};

const sampledRows = 5000;
const yes = /^(?:1(?:[.,]0+)?|x|✓|y|yes|t|true|checked|pos|positive?|present|j|ja|wahr|positiv|vorhanden|oui|s[ií])$/i;
const no = /^(?:0(?:[.,]0+)?|-|n|no|f|false|unchecked|neg|negative?|absent|nein|falsch|negativ|non)$/i;

/**
 * Resolves a name, a comma-separated list or a pattern to column names.
 * @throws Failure option-invalid.
 */
async function resolveColumns(path: string, names: readonly string[], asked: string): Promise<readonly string[]> {
  const exact = findColumn(names, asked);
  if (exact !== undefined) return [exact];
  if (asked.includes(','))
    return (await Promise.all(asked.split(',').map((one) => resolveColumns(path, names, one.trim())))).flat();
  const pattern = new RegExp(`^${asked.replaceAll(/[$()+.?[\\\]^{|}]/g, '\\$&').replaceAll(/\*+/g, '.*')}$`, 'i');
  const matching = names.filter((name) => pattern.test(name));
  if (matching.length > 0) return matching;
  const { quoteIfSafe } = await import('./readers/safe-to-quote.ts');
  throw new Failure(
    'option-invalid',
    `${basename(path)} has no column "${asked}". Its columns are: ${quoteIfSafe(names)}.`,
  );
}

/**
 * Returns a function that extracts a record's labels. The format of each label column is inferred from the first rows of the source.
 * @param others Columns that do not hold labels.
 */
async function labelReader(
  path: string,
  options: ReadOptions,
  asked: readonly string[],
  others: readonly string[],
  notes: DataNote[],
  signal?: AbortSignal,
) {
  const samples = new Map<string, string[]>();
  for await (const { fields, row } of readRecords(path, options, { signal })) {
    for (const [name, cell] of fields) {
      const cells = samples.get(name) ?? [];
      samples.set(name, cells);
      // A cell of 2,000 characters or more is not a list of labels.
      if (cell.trim() !== '' && cell.length < 2000) cells.push(cell.trim());
    }
    if (row >= sampledRows) break;
  }
  const names = [...samples.keys()];
  const taken = new Set(others.map((name) => findColumn(names, name)));
  const meant = (await Promise.all(asked.map((one) => resolveColumns(path, names, one)))).flat();
  const chosen = [...new Set(meant)].filter((name) => meant.length === 1 || !taken.has(name));
  const columns = chosen.map((column) => {
    const cells = samples.get(column) ?? [];
    const ticks = cells.filter((cell) => yes.test(cell) || no.test(cell)).length;
    const isTicked = chosen.length > 1 ? 2 * ticks > cells.length : ticks > 0 && ticks === cells.length;
    // If there are several columns of codes, commas are not treated as separators.
    const hasCommas = chosen.length === 1 && areCommaSeparated(cells);
    if (hasCommas) notes.push(noteOf('labels-commas', { column }));
    return { column, cells, isTicked, hasCommas };
  });
  const areTicked = columns.some(({ isTicked }) => isTicked);
  return ({ fields, file, line }: NumberedRecord): readonly string[] =>
    columns.flatMap(({ column, cells, isTicked, hasCommas }) => {
      const cell = (fields.get(column) ?? '').trim();
      if (!isTicked && !(areTicked && cells.length === 0)) return labelsInCell(cell, hasCommas);
      if (cell === '' || no.test(cell)) return [];
      if (yes.test(cell)) return [labelOf(column)];
      throw new Failure(
        'data-invalid',
        `Line ${line} of ${file} has a value other than yes or no in the column "${column}". Enter 1 if the label applies, and 0 or nothing if it does not.`,
      );
    });
}

const idIn = ({ fields }: NumberedRecord, column: string): string =>
  numberSpelling(labelOf(fields.get(findColumn(fields.keys(), column) ?? column) ?? ''));

async function labelsById(
  { path }: LabelTable,
  id: string,
  columns: readonly string[],
  notes: DataNote[],
  signal?: AbortSignal,
) {
  const options = { named: [id, ...columns] };
  const labelsOf = await labelReader(path, options, columns, [id], notes, signal);
  const byId = new Map<string, string[]>();
  const onFinish: ReadControls['onFinish'] = (summary) => notes.push(...summary.notes);
  for await (const record of readRecords(path, options, { signal, onFinish })) {
    if (record.row === 0) await resolveColumns(path, [...record.fields.keys()], id);
    const labels = byId.get(idIn(record, id)) ?? [];
    byId.set(idIn(record, id), labels);
    labels.push(...labelsOf(record));
  }
  // Label rows without an ID must not match any text, not even one without an ID.
  if (byId.delete('')) byId.set('\0', []);
  return byId;
}

/**
 * Like `readRecords`, but adds each record's list of labels as the field `source.name`.
 * @param notes Receives any notes about the data.
 * @throws Failure option-invalid, data-invalid, and those of `readRecords`.
 */
export async function* readLabelSets(
  path: string,
  { columns: wanted, ...given }: ReadOptions,
  controls: ReadControls,
  { name, columns, table }: LabelSource,
  notes: DataNote[],
): AsyncGenerator<NumberedRecord, void, void> {
  const [ours = '', theirs = ours] = table?.id.split('=') ?? [];
  const others = (given.named ?? wanted ?? []).filter((one) => one !== name && !columns.includes(one));
  const options = { ...given, named: [...others, ...(table === undefined ? columns : [ours])] };
  const byId = table && (await labelsById(table, theirs, columns, notes, controls.signal));
  const unjoined = new Set(byId?.keys());
  const labelsOf =
    byId === undefined
      ? await labelReader(path, options, columns, others, notes, controls.signal)
      : (record: NumberedRecord) => (unjoined.delete(idIn(record, ours)), byId.get(idIn(record, ours)) ?? []);
  let [rows, count] = [0, 0];
  for await (const record of readRecords(path, options, controls)) {
    if (table && rows === 0) await resolveColumns(path, [...record.fields.keys()], ours);
    const labels = labelsOf(record);
    rows++;
    if (labels.length === 0) count++;
    yield { ...record, fields: new Map(record.fields).set(name, outcomeOf(labels)) };
  }
  const file = basename(table?.path ?? path);
  if (count === rows)
    throw new Failure(
      'data-empty',
      table && unjoined.size === byId?.size
        ? `No value of "${theirs}" in ${file} matches a value of "${ours}" in ${basename(path)}. Use --join to choose the ID column that both files share.`
        : `No row of ${file} has a label in "${columns.join(', ')}". Choose the column that contains the labels.`,
    );
  if (count > 0) notes.push(noteOf('labels-none', { count }));
  if (unjoined.size > 0) notes.push(noteOf('labels-unjoined', { count: unjoined.size, file }));
}
