// Implements `cloister redact`, which writes a file's texts as training would read them, for a model that runs outside Cloister.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { DataNote } from '../../common/i18n/note-messages.ts';
import type { RedactOptions } from '../../common/options/run-options.ts';
import { hasOffsets } from '../../common/schemas/tasks/index.ts';
import { readSidecar } from '../../ml/model/adapters/adapter-files.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import type { Cell } from './predict/table-formats.ts';
import { programFormatOf, saveWholeTable, writeLines } from './predict/whole-table.ts';
import type { FileControls } from './plain-file.ts';
import { defaultRedaction, redactedRows, type Redaction } from './redacted-rows.ts';

/** `changed` counts the rows in which something was redacted. */
type Summary = { rows: number; changed: number; readonly notes: DataNote[] };

/** @throws Failure option-invalid if the adapter's texts were not redacted. */
function redactionOf(adapter: string | null): Redaction {
  if (adapter === null) return defaultRedaction;
  const sidecar = readSidecar(adapterFolder(adapter));
  if (sidecar?.masking) return { masking: sidecar.masking, isVerbatim: hasOffsets(sidecar.task) };
  throw failureFor('option-invalid', 'adapterNotRedacted', { path: adapter });
}

async function* linesOf(
  options: RedactOptions,
  controls: FileControls,
  summary: Summary,
): AsyncGenerator<readonly Cell[]> {
  const redaction = redactionOf(options.adapter);
  yield ['row', ...(options.id === null ? [] : ['id']), 'text', ...(options.pair === null ? [] : ['pair'])];
  for await (const { row, id, first, second, isChanged } of redactedRows(options, redaction, controls, summary.notes)) {
    summary.rows++;
    if (isChanged) summary.changed++;
    yield [row + 1, id, first, second].filter((cell) => cell !== null);
  }
}

/** @throws Failure option-invalid, identifiers-refused, vault-locked, run-exists, cancelled, and those of reading the file. */
export async function redactFile(options: RedactOptions, controls: FileControls): Promise<Readonly<Summary>> {
  const format = programFormatOf(options.out);
  const summary: Summary = { rows: 0, changed: 0, notes: [] };
  await saveWholeTable({ path: options.out, overwrites: options.overwrite }, async (working) => ({
    file: await writeLines(working, format, linesOf(options, controls, summary)),
  }));
  return summary;
}
