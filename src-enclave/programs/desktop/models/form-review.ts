// Leads a person through the forms of a dataset's letters. A form is blank except for the fields in which a model has been measured to be
// useful (./form-suggestions.ts). Between calls, texts stay in memory only while the linear extractor is fitted to them.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { cellOf } from '../../../data/forms/in-form.ts';
import { findColumn } from '../../../data/readers/column-names.ts';
import type { FormFiller, FormQueue, FormToReview } from '../../../common/ipc/form-review-calls.ts';
import { importerOf } from '../../../common/schemas/datasets/dataset.ts';
import type { FilledValue } from '../../../common/schemas/results/filled-form.ts';
import {
  choicesOf,
  isSameValue,
  type Field,
  type FieldValue,
  type Form,
} from '../../../common/schemas/tasks/fields/form.ts';
import { statedIn, unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { typedValue } from '../../../common/schemas/tasks/fields/typed-value.ts';
import { FormDrafts } from '../../../data/registry/form-drafts.ts';
import { GivenLabels } from '../../../data/registry/given-labels.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { PooledRow } from '../../../data/registry/labelled-versions.ts';
import { formCard, formRow, type FormCard } from '../../../data/registry/reviewed-forms.ts';
import { predictTexts } from '../../../workflows/runs/predict/predict-texts.ts';
import type { Predictor } from '../../../workflows/runs/predict/predictor.ts';
import { candidatesOf } from '../../../ml/training/fields/candidates.ts';
import { placesOfValue } from '../../../ml/training/fields/extractor.ts';
import { Letter } from '../../../ml/training/fields/letter.ts';
import { learn, measure, type Fill, type KnownForm, type Score } from './form-suggestions.ts';
import { filledForm } from './try-it.ts';
import { logOnVersion } from '../../../data/registry/dataset-log.ts';

/** Fills a form from each text. A text that the model cannot read gets null. */
export type Extractor = {
  readonly filler: NonNullable<FormFiller>;
  readonly form: Form;
  /** The number of letters that are filled and sorted at a time. */
  readonly batchSize: number;
  readonly fill: (texts: readonly string[]) => Promise<readonly (readonly FilledValue[] | null)[]>;
};

/** @throws Failure option-invalid if the model does not fill forms. */
export function extractorOf(filler: Extractor['filler'], model: Predictor, signal: AbortSignal): Extractor {
  if (model.form === undefined) throw failureFor('option-invalid', 'fillsNoForms');
  return {
    filler,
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
    throw failureFor('option-invalid', 'fieldNotImported', { field: name, title });
  });
}

const valueIn = (outcome: string, field: Field): FieldValue =>
  statedIn(outcome).find(([name]) => name === field.name)?.[1] ?? null;

const blank = (field: Field): FilledValue => ({ field, value: null, confidence: 0, quote: null, review: null });

/** Converts the model's values to those of the dataset's fields, which may have other units or options. */
function fillOf({ form, fill }: Extractor, card: FormCard): Fill {
  const own = ownFields(card, form);
  return async (texts) =>
    (await fill(texts)).map((filled, at) =>
      card.form.fields.map((field) => {
        const found = filled?.[own.indexOf(field)];
        const isSameType = found?.field.type === field.type && field.type !== 'number';
        const entry = found && (isSameType ? String(found.value ?? '') : cellOf(found.field, field, found.value));
        const value = entry === undefined ? undefined : typedValue(field, entry, texts[at] ?? '');
        return found === undefined || value === undefined
          ? { ...blank(field), quote: found?.quote ?? null, review: 'unsure' }
          : { ...found, field, value };
      }),
    );
}

/** These limit the forms that a measurement reads, because the user waits for it. Very long letters still get `minForms`. */
const [minForms, maxForms, maxCharacters] = [30, 200, 200_000];

/** Returns the forms that people have filled and that the model cannot have been trained on. `isFull` means that no more would be used. */
async function knownForms(data: HospitalData, card: FormCard, extractor: Extractor | null) {
  const store = new GivenLabels(data.vault, card);
  const [saved, earlier] = [store.outcomes(), store.reviewers()];
  const isTrained = extractor !== null && !('model' in extractor.filler);
  const limit = Math.max(minForms, extractor?.batchSize ?? maxForms);
  const known: KnownForm[] = [];
  let characters = 0;
  for await (const { row, part, person, first, outcome } of data.datasets.rows(card)) {
    const own = saved.get(row) ?? (card.isModelLabelled && !earlier.has(row) ? unfilled : outcome);
    if (own === unfilled || (isTrained && part === 'train' && outcome !== unfilled)) continue;
    known.push({
      text: first,
      person: person ?? String(row),
      values: card.form.fields.map((field) => valueIn(own, field)),
    });
    characters += first.length;
    if (known.length >= (characters > maxCharacters ? minForms : limit)) return { known, isFull: true };
  }
  return { known, isFull: false };
}

type Measured = {
  readonly key: string;
  readonly scores: readonly Score[];
  /** The linear extractor that was learned, if any. */
  readonly fill?: Fill;
  readonly forms: number;
  readonly isFull: boolean;
};

/** A suggestion that is marked for review or contradicts the table comes first, and then that with the lowest confidence. */
function certaintyOf({ field, value, review, confidence }: FilledValue, outcome: string): number {
  const stored = valueIn(outcome, field);
  return confidence + Number(review === null && (stored === null || isSameValue(field, stored, value)));
}

/** Holds the latest measurement for the opened data. In each call, a null `extractor` selects the linear extractor that it learns. */
export class FormReview {
  readonly #data: HospitalData;
  #measured: Measured | null = null;
  #learning: Promise<void> | null = null;

  constructor(data: HospitalData) {
    this.#data = data;
  }

  /** Resolves when no extractor is being fitted in the background. @throws The failure of that fit. */
  async learned(): Promise<void> {
    await this.#learning;
  }

  /** Fits the linear extractor again while the reviewer goes on with `last`. The result is dropped if `last` has been replaced meanwhile. */
  #learnInBackground(card: FormCard, last: Measured): void {
    const relearn = async (): Promise<void> => {
      const { known, isFull } = await knownForms(this.#data, card, null);
      const found = await learn(card.form, known);
      if (this.#measured === last) this.#measured = { ...found, key: last.key, forms: known.length, isFull };
    };
    this.#learning ??= relearn().finally(() => (this.#learning = null));
    // Callers of `learned` get the failure, and the next batch tries again.
    this.#learning.catch(() => undefined);
  }

  /** @param start The first row of a new batch, or null to show a row of the current one. */
  async #suggestions(card: FormCard, extractor: Extractor | null, start: number | null) {
    // A withdrawal changes the key, so nothing that was learned from that patient is used again.
    const revision = this.#data.datasets.revision(card.dataset);
    const key = JSON.stringify([card.dataset, card.version, revision, extractor?.filler]);
    const chosen = extractor && fillOf(extractor, card);
    const isStale = start === 0 || (start !== null && this.#measured?.isFull === false);
    if (this.#measured?.key !== key || (isStale && (start === 0 || chosen !== null))) {
      const { known, isFull } = await knownForms(this.#data, card, extractor);
      const found = chosen ? { scores: await measure(card.form, known, chosen) } : await learn(card.form, known);
      this.#measured = { ...found, key, forms: known.length, isFull };
    } else if (isStale) this.#learnInBackground(card, this.#measured);
    const { scores, fill = chosen, forms, isFull } = this.#measured;
    const suggest = async (rows: readonly PooledRow[]) => {
      const filled = fill && scores.some(Boolean) ? await fill(rows.map(({ first }) => first)) : [];
      return rows.map((_, row) =>
        card.form.fields.map((field, at) => ({
          ...((scores[at] && filled[row]?.[at]) ?? blank(field)),
          score: scores[at] ?? null,
        })),
      );
    };
    // The model is measured again before each batch, so batches are small while each new form can change the result.
    const growing = Math.max(extractor ? 16 : 5, Math.floor(forms / 4));
    return { suggest, batchSize: Math.min(extractor?.batchSize ?? maxForms, isFull ? Infinity : growing) };
  }

  /** Without a chosen model, imported forms are not queued. @throws Failure cancelled, and those of `formCard`. */
  async queue(
    extractor: Extractor | null,
    { dataset, start }: { readonly dataset: string; readonly start: number },
    atMs: number,
  ): Promise<FormQueue> {
    const data = this.#data;
    const card = formCard(data, dataset, atMs);
    const { suggest, batchSize } = await this.#suggestions(card, extractor, start);
    const store = new GivenLabels(data.vault, card);
    const [given, earlier, drafts] = [store.all(), store.reviewers(), new FormDrafts(data.vault, card).all()];
    const [batch, drafted] = [new Array<PooledRow>(), new Array<number>()];
    let later = 0;
    for await (const stored of data.datasets.rows(card)) {
      const { row, outcome } = stored;
      if (start === 0 && drafts.has(row)) drafted.push(row);
      if (row < start || given.has(row) || earlier.has(row) || drafts.has(row)) continue;
      if (extractor === null && outcome !== unfilled && !card.isModelLabelled) continue;
      if (batch.length < batchSize) batch.push(stored);
      else later++;
    }
    const suggested = await suggest(batch);
    const sorted = batch
      .map(({ row, outcome }, at) => {
        const certainties = suggested[at]?.map((one) => (one.score ? certaintyOf(one, outcome) : 2));
        return { row, certainty: Math.min(...(certainties ?? [])) };
      })
      .toSorted((a, b) => a.certainty - b.certainty);
    return {
      version: card.version,
      rows: [...drafted, ...sorted.map(({ row }) => row)],
      later,
      next: (batch.at(-1)?.row ?? start) + 1,
      by: [...given.values()].at(-1)?.by ?? importerOf(card),
    };
  }

  /** Returns a row's redacted text with its form, after counting it in the audit log. @throws Those of `formRow`. */
  async show(extractor: Extractor | null, place: Parameters<typeof formRow>[1], atMs: number): Promise<FormToReview> {
    const data = this.#data;
    const { card, stored, expectCurrent } = await formRow(data, place, atMs);
    const { suggest } = await this.#suggestions(card, extractor, null);
    const isTestRow = stored.part === 'test';
    const [values = []] = isTestRow
      ? [card.form.fields.map((field) => ({ ...blank(field), score: null }))]
      : await suggest([stored]);
    await logOnVersion(data.log, card, 'rows.shown', { rows: 1 });
    expectCurrent();
    const outcome = new GivenLabels(data.vault, card).outcomes().get(stored.row) ?? stored.outcome;
    const drafted = new FormDrafts(data.vault, card).all().get(stored.row);
    const imported = card.columns.some(({ use }) => use === 'answer') ? stored.outcome : unfilled;
    const letter = new Letter(stored.first, { readsStatements: true });
    return {
      text: stored.first,
      isTestRow,
      values: values.map((one) => {
        const { field } = one;
        const [saved, draft] = [valueIn(outcome, field), drafted?.find(({ name }) => name === field.name)?.entry];
        // An imported value may not have been redacted, so it is sent only if the redacted letter states it.
        const isHidden =
          saved === valueIn(imported, field) &&
          choicesOf(field) === null &&
          placesOfValue(field, candidatesOf(field, letter), saved).length === 0;
        return {
          ...one,
          isHidden,
          ...(outcome !== unfilled && !isHidden && { saved }),
          ...(draft !== undefined && { draft }),
        };
      }),
    };
  }
}
