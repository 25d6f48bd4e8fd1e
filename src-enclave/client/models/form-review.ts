// Fills the forms of a dataset's letters with a model, so that a person can review them. It uses only the task's predictions, so it
// works with every extractor. No text stays in memory between calls.

import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import { cellOf } from '../../data/forms/in-form.ts';
import { findColumn } from '../../data/readers/column-names.ts';
import type { FormQueue, FormToReview } from '../../protocol/contracts/form-review-calls.ts';
import { importerOf } from '../../protocol/datasets/dataset.ts';
import type { FilledValue } from '../../protocol/results/filled-form.ts';
import { fieldFailure, isSameValue, type Field, type FieldValue, type Form } from '../../protocol/tasks/fields/form.ts';
import { statedIn } from '../../protocol/tasks/fields/index.ts';
import { typedValue } from '../../protocol/tasks/fields/typed-value.ts';
import { GivenLabels } from '../../registry/given-labels.ts';
import type { HospitalData } from '../../registry/hospital-data.ts';
import type { PooledRow } from '../../registry/labelled-versions.ts';
import { currentRows, expectWholeForm, formCard, formRow, type FormCard } from '../../registry/reviewed-forms.ts';
import { predictTexts } from '../../runs/predict/predict-texts.ts';
import type { Predictor } from '../../runs/predict/predictor.ts';
import { filledForm } from './try-it.ts';

/** Fills a form from each text. A text that the model cannot read gets null. */
export type Extractor = {
  readonly form: Form;
  /** The number of letters that are filled and sorted at a time. */
  readonly batchSize: number;
  readonly fill: (texts: readonly string[]) => Promise<readonly (readonly FilledValue[] | null)[]>;
};

/** @throws Failure option-invalid if the model does not fill forms. */
export function extractorOf(model: Predictor, signal: AbortSignal): Extractor {
  if (model.form === undefined) throw new Failure('option-invalid', 'This model does not fill forms.');
  return {
    form: model.form,
    // A generative model takes seconds for each letter, and the reviewer waits for the whole batch.
    batchSize: model.extractor === 'generative' ? 16 : 200,
    fill: async (texts) => {
      const cases = texts.map((text) => ({ text, pair: null }));
      // Stored rows are already redacted.
      const predictions = await predictTexts({ ...model, masking: null }, cases, signal);
      return predictions.map((one) => (one.kind === 'fields' ? filledForm(model, one).values : null));
    },
  };
}

/** Returns the dataset's field for each field of the model's form. @throws Failure option-invalid. */
function ownFields({ form, title }: FormCard, wanted: Form): readonly Field[] {
  const names = form.fields.map(({ name }) => name);
  return wanted.fields.map(({ name }) => {
    const own = form.fields.find((field) => field.name === findColumn(names, name));
    if (own !== undefined) return own;
    throw fieldFailure(name, `is not in ${title}. Import the table with a column of that name.`, 'option-invalid');
  });
}

const valueIn = (outcome: string, field: Field): FieldValue =>
  statedIn(outcome).find(([name]) => name === field.name)?.[1] ?? null;

/** Values that are marked for review or contradict the table come first, and then those with the lowest confidence. */
const certaintyOf = ({ review, differs, confidence }: FormToReview['values'][number]): number =>
  confidence + Number(review === null && !differs);

/** Returns each row's values as those of the dataset's fields, which may have other units or options than the model's. */
async function valuesOf({ form, fill }: Extractor, card: FormCard, rows: readonly PooledRow[]) {
  const fields = ownFields(card, form);
  const filled = await fill(rows.map(({ first }) => first));
  return rows.map(({ first, outcome }, at) =>
    fields
      .map((field, place): FormToReview['values'][number] => {
        const found = filled[at]?.[place];
        const isSameType = found?.field.type === field.type && field.type !== 'number';
        const entry = found && (isSameType ? String(found.value ?? '') : cellOf(found.field, field, found.value));
        const value = entry === undefined ? undefined : typedValue(field, entry, first);
        const own: FilledValue =
          found === undefined || value === undefined
            ? { field, value: null, confidence: 0, quote: found?.quote ?? null, review: 'unsure' }
            : { ...found, field, value };
        const stored = valueIn(outcome, field);
        return { ...own, differs: stored !== null && !isSameValue(field, stored, own.value) };
      })
      .toSorted((a, b) => certaintyOf(a) - certaintyOf(b)),
  );
}

/** @throws Failure cancelled, and those of `formCard`. */
export async function formQueue(
  data: HospitalData,
  extractor: Extractor,
  { dataset, start }: { readonly dataset: string; readonly start: number },
  atMs: number,
): Promise<FormQueue> {
  const card = formCard(data, dataset, atMs);
  const store = new GivenLabels(data.vault, card);
  const [given, earlier] = [store.all(), store.reviewers()];
  const open: PooledRow[] = [];
  for await (const stored of currentRows(data, card)) {
    if (stored.row >= start && !given.has(stored.row) && !earlier.has(stored.row)) open.push(stored);
    if (open.length > extractor.batchSize) break;
  }
  const batch = open.slice(0, extractor.batchSize);
  const least = (await valuesOf(extractor, card, batch)).map(([first]) => certaintyOf(expectDefined(first, 'value')));
  return {
    version: card.version,
    rows: batch
      .map(({ row }, at) => ({ row, certainty: least[at] ?? 0 }))
      .toSorted((a, b) => a.certainty - b.certainty)
      .map(({ row }) => row),
    next: open[extractor.batchSize]?.row ?? null,
    by: [...given.values()].at(-1)?.by ?? importerOf(card),
  };
}

/** Returns a row's redacted text with the model's values, after counting it in the audit log. @throws Those of `formRow` and `expectWholeForm`. */
export async function showForm(
  data: HospitalData,
  extractor: Extractor,
  place: Parameters<typeof formRow>[1],
  atMs: number,
): Promise<FormToReview> {
  const { card, stored, expectCurrent } = await formRow(data, place, atMs);
  const saved = new GivenLabels(data.vault, card).outcomes().get(stored.row);
  expectWholeForm(card, saved ?? stored.outcome, ownFields(card, extractor.form));
  const [values = []] = await valuesOf(extractor, card, [stored]);
  await data.log.append({
    action: 'rows.shown',
    role: 'steward',
    outcome: 'done',
    object: { kind: 'dataset', id: card.dataset },
    counts: { rows: 1, version: card.version },
  });
  expectCurrent();
  return {
    text: stored.first,
    values: saved === undefined ? values : values.map((one) => ({ ...one, saved: valueIn(saved, one.field) })),
  };
}
