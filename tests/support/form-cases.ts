// Trains the linear extractor in this process on a folder of tests/fixtures/forms, and fills forms with it.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { loadForms } from '../../src-enclave/data/forms/load-forms.ts';
import type { Extracted } from '../../src-enclave/common/schemas/tasks/fields/form.ts';
import { formFiller } from '../../src-enclave/ml/training/fields/fill-form.ts';
import { fitAtSite } from '../../src-enclave/ml/training/fields/fit-at-site.ts';

export const caseFile = (name: string, file: string): string =>
  resolve(import.meta.dirname, '../fixtures/forms', name, file);

/** Returns the rows of a case's new.csv. `right` is a value, "not stated" or "review". */
export const newLetters = (name: string) =>
  z
    .array(z.object({ letter: z.string(), field: z.string(), right: z.string() }))
    .parse(parse(readFileSync(caseFile(name, 'new.csv')), { columns: true }));

/** The options of `train`. `schema` and `data` name files in the case's folder. `rows` limits the training rows. */
type CaseOptions = {
  readonly label?: string;
  readonly schema?: string;
  readonly data?: string;
  readonly rows?: number;
};

export async function trainOnCase(name: string, { label, schema, data = 'letters.csv', rows }: CaseOptions) {
  const table = { path: caseFile(name, data), label, schema: schema && caseFile(name, schema) };
  const dataset = await loadForms({ ...table, task: 'fields', text: 'letter', split: '80/10/10', seed: 1 }, {});
  const form = expectDefined(dataset.form, 'form');
  const texts = dataset.examples.train.slice(0, rows).map(({ row, first: text, annotations }) => {
    const values = form.fields.map((_, at) => annotations?.find((one) => one.label === at)?.value ?? null);
    return { ids: [row], typeIds: [], target: { kind: 'labels', labels: [] } as const, filled: { text, values } };
  });
  const extract = formFiller(form, await fitAtSite(form, texts, {}));
  const fill = async (letter: string, field: string): Promise<Extracted> => {
    const filled = await extract(letter);
    return expectDefined(filled[form.fields.findIndex((one) => one.name === field)], field);
  };
  return { dataset, form, fill };
}
