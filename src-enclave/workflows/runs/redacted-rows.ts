// Reads the texts of a plain file as training would. The patients who have refused are left out, and a row's own identifiers are redacted
// from its texts.

import { basename } from 'node:path';
import { mapInParallel } from '../../common/base/parallel/in-parallel.ts';
import { leftOutNotes } from '../../common/i18n/left-out-messages.ts';
import type { DataNote } from '../../common/i18n/note-messages.ts';
import type { RedactOptions } from '../../common/options/run-options.ts';
import type { Masking } from '../../common/schemas/datasets/masking.ts';
import { redactsOwnIdentifiers } from '../../data/identifiers/identifier-class.ts';
import { unredactableTexts } from '../../data/identifiers/unredactable-texts.ts';
import { identifiersToRedact } from '../../data/readers/own-identifiers.ts';
import { readRecords } from '../../data/readers/read-records.ts';
import { EmptySource } from '../../data/readers/source-failure.ts';
import type { ReadControls } from '../../data/readers/source-types.ts';
import { expectRedactable } from '../../data/rows/plain/redactable.ts';
import { redactJob } from '../../data/rows/redact-job.ts';
import { ColumnFinder } from '../../data/rows/task-rows.ts';
import { screenPatients, type FileControls } from './plain-file.ts';

/** `isVerbatim` is true if the model's texts are read without normalising their white space. */
export type Redaction = { readonly masking: Masking; readonly isVerbatim: boolean };

export const defaultRedaction: Redaction = { masking: { style: 'words' }, isVerbatim: false };

type RowOptions = Omit<RedactOptions, 'adapter' | 'out' | 'overwrite'>;

/** Yields the rows that may be used, with the identifiers in their other cells. */
async function* usableRows(
  options: RowOptions,
  redaction: Redaction | null,
  controls: FileControls,
  notes: DataNote[],
) {
  const { data: path, text, pair, id } = options;
  const reading = {
    encoding: options.encoding ?? undefined,
    sheet: options.sheet ?? undefined,
    hiddenRows: options.hiddenRows ?? undefined,
    fileColumn: options.join ?? undefined,
    isToAnswer: true,
  };
  const file = { path, reading, text, pair: pair ?? undefined, person: options.person ?? undefined };
  const { person = null, isRefused, refusedRows, withdrawn } = await screenPatients(file, options, controls);
  const named = [text, pair, id, person].filter((name) => name !== null);
  const [columns, left] = [new ColumnFinder(basename(path), named), new Set(withdrawn)];
  const onFinish: ReadControls['onFinish'] = (summary) => notes.push(...summary.sourceNotes, ...summary.notes);
  const listsIdentifiers = redactsOwnIdentifiers(redaction?.masking);
  const readOptions = {
    ...reading,
    named,
    skips: isRefused,
    listsIdentifiers,
    isVerbatim: redaction?.isVerbatim ?? false,
  };
  const unredactable = redaction && (await unredactableTexts());
  let [read, withdrawnRows] = [0, 0];
  for await (const { fields, row, identifiers } of readRecords(path, readOptions, { ...controls, onFinish })) {
    const cell = (name: string | null): string | null =>
      name === null ? null : (fields.get(columns.find(name, fields)) ?? '');
    const [first, second, rowId, patient] = [cell(text) ?? '', cell(pair), cell(id), cell(person)?.trim() ?? ''];
    read++;
    if (columns.hasSearchedLong) await columns.end();
    if (left.has(row)) {
      withdrawnRows++;
      continue;
    }
    if (unredactable?.leavesOut(row, [first, second])) continue;
    const textColumns = [columns.found(text), pair === null ? null : columns.found(pair)];
    const own = listsIdentifiers ? identifiersToRedact(identifiers, textColumns, patient) : [];
    yield { row, id: rowId, texts: { first, second, outcome: '', own } };
  }
  if (read > 0) await columns.end();
  if (unredactable !== null) await expectRedactable(unredactable.languages, path);
  notes.push(
    ...leftOutNotes({ refused: refusedRows.size, withdrawn: withdrawnRows }),
    ...(unredactable?.notes() ?? []),
  );
}

/**
 * @param redaction Null to keep the identifiers.
 * @throws Failure identifiers-refused, vault-locked, cancelled, and those of reading the file.
 */
export async function* redactedRows(
  options: RowOptions,
  redaction: Redaction | null,
  controls: FileControls,
  notes: DataNote[],
) {
  const items = usableRows(options, redaction, controls, notes);
  try {
    if (redaction === null) {
      for await (const { row, id, texts } of items)
        yield { row, id, first: texts.first, second: texts.second, isChanged: false };
      return;
    }
    // The task only decides what happens to a label, and these rows have none.
    const job = { masking: redaction.masking, task: 'classification' } as const;
    const redacted = mapInParallel(redactJob, job, { items, inputOf: ({ texts }) => texts, signal: controls.signal });
    for await (const [{ row, id, texts }, { first, second }] of redacted)
      yield { row, id, first, second, isChanged: first !== texts.first || second !== texts.second };
  } catch (error) {
    // A scheduled job may get a file without rows, and then needs a table without rows.
    if (!(error instanceof EmptySource && error.concerns(options.data))) throw error;
  }
}
