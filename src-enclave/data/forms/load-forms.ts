// Loads a table of letters with their filled forms as the examples of structured extraction.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { hasDates, maskingFor } from '../../common/schemas/tasks/fields/form.ts';
import { formColumn } from '../../common/schemas/tasks/fields/index.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { loadDataset, type DatasetOptions, type TaskDataset } from '../rows/task-data.ts';
import type { Watching } from '../rows/task-rows.ts';
import { readForm, type FormChoice } from './read-form.ts';

const stateNothing = 'If a letter states none of the fields, write "not stated" in one of its cells.';

/** @throws Failure as `readForm` and `loadDataset` do. */
export async function loadForms(options: DatasetOptions & FormChoice, controls: Watching): Promise<TaskDataset> {
  const { path, reading, text, person } = options;
  if (options.labels !== undefined && options.form === undefined) throw failureFor('option-invalid', 'formWithLabels');
  const named = person === undefined ? [text] : [text, person];
  const table = { path, options: { ...reading, named }, text, person, signal: controls.signal };
  const read = await readForm(options, table);
  const { declared, notes } = read;
  // Differential privacy does not cover a form, so its decimal places must not come from the rows.
  const form = options.splitsByHash === true && declared ? declared : read.form;
  const labels = form.fields.map(({ name }) => name);
  const dataset = await loadDataset({ ...options, tableForm: { ...read, form }, labels, label: formColumn }, controls);
  const count = dataset.rowsDropped.withoutLabel;
  const { masking } = dataset;
  return {
    ...dataset,
    form,
    ...(declared && { declaredForm: declared }),
    notes: [
      ...notes,
      ...dataset.notes,
      ...(count > 0 ? [noteOf('forms-unfilled', { count }, stateNothing)] : []),
      ...(masking && hasDates(form) ? [noteOf('dates-kept')] : []),
    ],
    ...(masking && { masking: maskingFor(form, masking) }),
  };
}
