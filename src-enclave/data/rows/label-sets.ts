// Reads the records of a multi-label source. The labels may be a list or a vector in one cell, one column for each label, several columns
// of codes, or a second table joined by an ID. In every case they become a single list in the label field.

import { basename } from 'node:path';
import { failureFor, failureWith } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { labelOf } from '../../common/schemas/datasets/label-spelling.ts';
import { outcomeOf, unknownLabels } from '../../common/schemas/tasks/multi-label/index.ts';
import type { ValueQuestion } from '../../common/schemas/tasks/multi-label/label-values.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import { LabelColumns, type LabelHints } from './label-columns.ts';
import type { PlausibilityCheck } from './plausibility.ts';
import { findColumn } from '../readers/column-names.ts';
import { readRecords } from '../readers/read-records.ts';
import type { NumberedRecord, ReadControls, ReadOptions } from '../readers/source-types.ts';
import { maxLabels } from '../../common/schemas/tasks/max-labels.ts';

export type LabelTable = {
  readonly path: string;
  /** The join column: one name that both tables share, or OURS=THEIRS. */
  readonly id: string;
};

export type LabelSource = LabelHints & {
  /** The name of the field that receives the list. */
  readonly name: string;
  /** The label columns. Each entry is a column name, a comma-separated list of names, or a pattern with `*`. */
  readonly columns: readonly string[];
  /** The second table that holds the columns. Absent if they are in the same table as the texts. */
  readonly table?: LabelTable | undefined;
  /** If set, reading ends after this many rows. */
  readonly maxRows?: number | null;
  /** True to accept a source in which no row has a label. */
  readonly mayLackLabels?: boolean | undefined;
  readonly check?: PlausibilityCheck | undefined;
  /** Receives the values of coded columns that the user has explained. */
  readonly onValues?: (questions: readonly ValueQuestion[]) => void;
};

const sampledRows = 5000;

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
  const { listIfSafe } = await import('../readers/safe-to-quote.ts');
  throw failureFor('option-invalid', 'columnMissing', {
    name: basename(path),
    column: asked,
    columns: listIfSafe(names),
  });
}

/**
 * Recognises the form of the label columns from the first rows of the source.
 * @param others Columns that do not hold labels.
 */
async function labelColumns(
  path: string,
  options: ReadOptions,
  source: LabelSource,
  others: readonly string[],
  signal?: AbortSignal,
): Promise<LabelColumns> {
  const samples = new Map<string, string[]>();
  let rows = 0;
  for await (const { fields } of readRecords(path, options, { signal })) {
    for (const [name, cell] of fields) {
      const cells = samples.get(name) ?? [];
      samples.set(name, cells);
      // The texts are not held, and a cell that is this long is neither a list nor a vector of the most labels allowed.
      if (!others.includes(name) && cell.length < (/^[[\dac]/.test(cell) ? 8 * maxLabels : 2000))
        cells[rows] = cell.trim();
    }
    if (++rows > sampledRows) break;
  }
  const names = [...samples.keys()];
  const taken = new Set(others.map((name) => findColumn(names, name)));
  const meant = (await Promise.all(source.columns.map((one) => resolveColumns(path, names, one)))).flat();
  const chosen = [...new Set(meant)].filter((name) => meant.length === 1 || !taken.has(name));
  const cellsOf = (name: string): string[] => Array.from(samples.get(name) ?? [], (cell?: string) => cell ?? '');
  const sample = new Map(chosen.map((name) => [name, cellsOf(name)]));
  return new LabelColumns(sample, source, { ...options, isLong: source.table !== undefined }, source.check);
}

/** Returns a record's ID. pandas writes whole numbers as `12.0` if the column has empty cells. */
const idIn = ({ fields }: NumberedRecord, column: string): string =>
  labelOf(fields.get(findColumn(fields.keys(), column) ?? column) ?? '').replace(/^(-?\d{1,15})[.,]0+$/, '$1');

/** Returns the labels for each ID of the second table. They are null if a row of that ID is to be left out. */
async function labelsById(path: string, id: string, labels: LabelColumns, notes: DataNote[], signal?: AbortSignal) {
  const options = { named: [id, ...labels.columns], codes: labels.columns };
  const byId = new Map<string, readonly string[] | null>();
  const onFinish: ReadControls['onFinish'] = (summary) => notes.push(...summary.notes);
  for await (const record of readRecords(path, options, { signal, onFinish })) {
    if (record.row === 0) await resolveColumns(path, [...record.fields.keys()], id);
    const key = idIn(record, id);
    const [earlier = [], own] = [byId.get(key), labels.of(record)];
    byId.set(key, earlier && own && [...new Set([...earlier, ...own])]);
  }
  // Label rows without an ID must not match any text, not even one without an ID.
  if (byId.delete('')) byId.set('\0', []);
  return byId;
}

/**
 * Like `readRecords`, but adds each record's list of labels as the field `source.name`.
 * @param notes Receives any notes about the data.
 * @throws Failure option-invalid, data-invalid (which may be `OpenValues`), and those of `readRecords`.
 */
export async function* readLabelSets(
  path: string,
  { columns: wanted, ...given }: ReadOptions,
  controls: ReadControls,
  source: LabelSource,
  notes: DataNote[],
): AsyncGenerator<NumberedRecord, void, void> {
  const { name, columns, table, maxRows = null } = source;
  const [ours = '', theirs = ours] = table?.id.split('=') ?? [];
  const { readerVersion, isEmptyUnknown } = given;
  const others = (given.named ?? wanted ?? []).filter((one) => one !== name && !columns.includes(one));
  const options = { ...given, named: [...others, ...(table === undefined ? columns : [ours])] };
  const labels = await (table === undefined
    ? labelColumns(path, options, source, others, controls.signal)
    : labelColumns(
        table.path,
        { readerVersion, isEmptyUnknown, named: [theirs, ...columns] },
        source,
        [theirs],
        controls.signal,
      ));
  const byId = table && (await labelsById(table.path, theirs, labels, notes, controls.signal));
  const unjoined = new Set(byId?.keys());
  const labelsOf = (record: NumberedRecord): readonly string[] | null => {
    if (byId === undefined) return labels.of(record);
    const id = idIn(record, ours);
    unjoined.delete(id);
    return byId.has(id) ? (byId.get(id) ?? null) : [];
  };
  let [rows, count] = [0, 0];
  for await (const record of readRecords(path, { ...options, codes: table ? [] : labels.columns }, controls)) {
    if (maxRows !== null && record.row >= maxRows) break;
    if (table && rows === 0) await resolveColumns(path, [...record.fields.keys()], ours);
    const own = labelsOf(record);
    if (labels.hasOpenValues) continue;
    rows++;
    if (table === undefined) source.check?.addLabelRow(record, labels.columns, own ?? []);
    const unknown = isEmptyUnknown ? labels.emptyIn(record).map(labelOf) : undefined;
    const isUnknown = own === null || (own.length === 0 && unknown?.length === labels.columns.length);
    if (!isUnknown && own.length === 0) count++;
    const fields = new Map(record.fields).set(name, isUnknown ? unknownLabels : outcomeOf(own));
    yield { ...record, fields, ...(unknown && { unknown }) };
  }
  const explained = await labels.finish();
  source.onValues?.(explained);
  notes.push(...labels.notes);
  const file = basename(table?.path ?? path);
  if (count === rows && maxRows === null && !source.mayLackLabels)
    throw failureWith(
      'data-empty',
      table && unjoined.size === byId?.size
        ? sentence('failures.joinUnmatched', { theirs, table: file, ours, name: basename(path) })
        : sentence('failures.noLabels', { name: file, columns: columns.join(', ') }),
    );
  if (count > 0) notes.push(noteOf('labels-none', { count }));
  if (unjoined.size > 0 && maxRows === null) notes.push(noteOf('labels-unjoined', { count: unjoined.size, file }));
}
