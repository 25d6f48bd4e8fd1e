// Writes small tables and dictionaries, and reads their forms as `train` does.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadForms } from '../../src-enclave/data/forms/load-forms.ts';
import type { FormChoice } from '../../src-enclave/data/forms/read-form.ts';
import { temporaryFolder } from './temporary-folder.ts';

export function fileOf(lines: readonly string[], name = 'table.csv'): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}

const heads =
  'field_name,form_name,field_type,field_label,select_choices_or_calculations,text_validation_type,text_validation_min,text_validation_max,identifier';

export const dictionaryOf = (...rows: readonly string[]): string =>
  fileOf([heads, 'record_id,visit,text,Record ID', ...rows], 'dictionary.csv');

/** Returns the fields, the values of each usable row in the table's order, and the arguments of each note by its code. */
export async function readTable(path: string, choice: FormChoice & { readonly label?: string }) {
  const dataset = await loadForms({ path, task: 'fields', text: 'letter', split: '80/0/20', seed: 1, ...choice }, {});
  const fields = dataset.form?.fields ?? [];
  const values = Object.values(dataset.examples)
    .flat()
    .toSorted((a, b) => a.row - b.row)
    .map(({ annotations }) => fields.map((_, at) => annotations?.find(({ label }) => label === at)?.value ?? null));
  const notes = Object.fromEntries(dataset.notes.map(({ code, args }) => [code, args]));
  return { fields, names: dataset.labels, values, notes };
}
