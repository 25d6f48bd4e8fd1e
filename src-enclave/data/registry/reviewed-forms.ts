// Stores the forms that people have reviewed among a version's given labels, and creates the dataset's next version from them. That version
// has all rows of the previous one in their positions and sets, including the unusable ones, whose patients may consent again.

import type { Failure } from '../../common/base/failure.ts';
import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { ContentWriter, wholeContent } from '../import/build-content.ts';
import type { ReviewedForm } from '../../common/ipc/form-review-calls.ts';
import { importedVersionOf, type DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import { outcomeOf, statedIn, unfilled } from '../../common/schemas/tasks/fields/index.ts';
import { typedValue } from '../../common/schemas/tasks/fields/typed-value.ts';
import { FormDrafts } from './form-drafts.ts';
import { GivenLabels } from './given-labels.ts';
import type { HospitalData } from './hospital-data.ts';
import { registerVersion } from './labelled-versions.ts';
import { requireLocalUse } from './permission.ts';
import { moveRowValues } from './row-values.ts';
import type { PooledRow } from './stored-rows.ts';
import { putOutcome } from './table/row-history.ts';
import { logOnVersion } from './dataset-log.ts';
import { creationAt } from './card-facts.ts';

type Registry = Pick<HospitalData, 'vault' | 'datasets' | 'records' | 'log'>;
export type FormCard = DatasetCard & { readonly form: Form };
type Place = Pick<ReviewedForm, 'dataset' | 'version' | 'row'>;

/**
 * Returns the dataset's newest version, if its forms may be reviewed.
 * @param expected The version that the caller is working on.
 * @throws Failure dataset-missing, option-invalid, not-permitted.
 */
export function formCard(data: Registry, dataset: string, atMs: number, expected?: number): FormCard {
  const { card, state } = data.datasets.version(dataset, null);
  const { form, title, version } = card;
  if (form === undefined) throw failureFor('option-invalid', 'notForForms', { title });
  if (state !== 'ready')
    throw failureFor('not-permitted', 'cannotReview', {
      title,
      state: englishOr(state, sentence(`failures.state-${state}`)),
    });
  requireLocalUse(card, data, atMs);
  if (expected !== undefined && expected !== version) throw failureFor('option-invalid', 'reviewAgain', { title });
  return { ...card, form };
}

const noRow = (): Failure => failureFor('option-invalid', 'letterGone');

/**
 * @param known The stored row, if the caller has already read it.
 * @throws Failure option-invalid if there is no such row or its patient has been withdrawn, and those of `formCard`.
 */
export async function formRow(data: Registry, { dataset, version, row }: Place, atMs: number, known?: PooledRow) {
  const card = formCard(data, dataset, atMs, version);
  for await (const stored of known ? [known] : data.datasets.rows(card)) {
    if (stored.row > row) break;
    if (stored.row < row) continue;
    /** Call this after every wait, because the permission may have ended or the patient may have been withdrawn. */
    const expectCurrent = (): void => {
      formCard(data, dataset, atMs, version);
      if (!data.datasets.consent.gateOf(dataset).permits(stored)) throw noRow();
    };
    return { card, stored, expectCurrent };
  }
  throw noRow();
}

/**
 * A stored form cannot mark single fields as unread, so the first form of an unfilled row must cover every field.
 * @throws Failure form-incomplete.
 */
function expectWholeForm({ form }: FormCard, outcome: string, reviewed: readonly { readonly name: string }[]): void {
  const missing = form.fields.find((field) => !reviewed.some(({ name }) => name === field.name));
  if (outcome === unfilled && missing !== undefined)
    throw failureFor('form-incomplete', 'formIncomplete', { field: missing.name });
}

/** Stores a reviewed form, after writing it to the audit log. @throws Failure option-invalid, form-incomplete, disk-full, and those of `formRow`. */
export async function saveForm(
  data: Registry,
  { entries, by, ...place }: ReviewedForm,
  atMs: number,
  known?: PooledRow,
): Promise<void> {
  const { card, stored, expectCurrent } = await formRow(data, place, atMs, known);
  const store = new GivenLabels(data.vault, card, place.row);
  const values = entries.map(({ name, entry }) => {
    const field = card.form.fields.find((one) => one.name === name);
    const value = field && typedValue(field, entry, stored.first);
    if (field === undefined || value === undefined) throw failureFor('option-invalid', 'fieldValue', { field: name });
    return [name, value, field.type === 'text'] as const;
  });
  const before = store.outcomes().get(place.row) ?? stored.outcome;
  expectWholeForm(card, before, entries);
  const stated = new Map([...statedIn(before), ...values].map((one) => [one[0], one]));
  const outcome = outcomeOf(card.form.fields.map(({ name }) => stated.get(name) ?? [name, null]));
  await logOnVersion(data.log, card, 'label.corrected');
  expectCurrent();
  data.vault.database.transaction(() => {
    putOutcome(data.vault, card, stored, { outcome, by, atMs });
    new FormDrafts(data.vault, card).remove(place.row);
  });
}

/** @throws Failure disk-full, and those of `formRow`. */
export async function draftForm(data: Registry, draft: Omit<ReviewedForm, 'by'>, atMs: number): Promise<void> {
  const { card, stored, expectCurrent } = await formRow(data, draft, atMs);
  expectCurrent();
  new FormDrafts(data.vault, card).put(draft.row, draft.entries, stored.person);
}

/** The extractor learns only words that the letters of five people share, so fewer training forms teach it next to nothing. */
const minForms = { train: 8, validation: 0, test: 2 };

/** Returns the least number of forms that are missing for a test run. A set that is smaller than its minimum needs all its forms. */
export async function missingForms(data: Registry, dataset: string, atMs: number): Promise<number> {
  const card = formCard(data, dataset, atMs);
  const saved = new GivenLabels(data.vault, card).outcomes();
  const [missing, blank] = [{ ...minForms }, { train: 0, validation: 0, test: 0 }];
  for await (const { row, part, outcome } of data.datasets.rows(card)) {
    if (outcome === unfilled && !saved.has(row)) blank[part]++;
    else missing[part] = Math.max(0, missing[part] - 1);
    if (missing.train + missing.test === 0) break;
  }
  return Math.min(missing.train, blank.train) + Math.min(missing.test, blank.test);
}

/**
 * Returns the version that contains all reviewed forms, creating a new one unless the newest already has them.
 * @throws Failure disk-full, and those of `formCard`.
 */
export async function keepForms(data: Registry, dataset: string, atMs: number): Promise<DatasetCard> {
  const { vault, datasets } = data;
  const source = formCard(data, dataset, atMs);
  const store = new GivenLabels(vault, source);
  const [outcomes, given, earlier, revision] = [store.outcomes(), store.all(), store.reviewers(), store.revision()];
  if (outcomes.size === 0) return source;
  const registerRevision = datasets.revision(dataset);
  const writer = await ContentWriter.create(vault.content, source.task, source.labels);
  const rows = { train: 0, validation: 0, test: 0 };
  const marks: { readonly row: number; readonly by: string; readonly person: string | null }[] = [];
  const { sealed, labels, statistics } = await writer.whole(async () => {
    const people = new Set<string>();
    for await (const { row, ...kept } of datasets.allRows(source)) {
      const by = given.get(row)?.by ?? earlier.get(row);
      if (by !== undefined) marks.push({ row, by, person: kept.person });
      await writer.add({ ...kept, outcome: outcomes.get(row) ?? kept.outcome });
      rows[kept.part]++;
      if (kept.person !== null) people.add(kept.person);
    }
    return { people: people.size, lengths: source.statistics.lengths };
  });
  const card = {
    ...source,
    ...wholeContent(sealed),
    table: undefined,
    version: datasets.nextVersion(dataset),
    ...creationAt(atMs),
    labels: [...labels],
    rows,
    statistics,
    reviewed: { of: importedVersionOf(source), forms: marks.length },
  };
  const expectCurrent = (): void => {
    formCard(data, dataset, atMs, source.version);
    if (datasets.revision(dataset) !== registerRevision)
      throw failureFor('not-permitted', 'datasetChanged', { title: source.title });
    if (store.revision() !== revision) throw failureFor('option-invalid', 'formJustSaved', { title: source.title });
  };
  await registerVersion(data, card, { counts: { reviewed: marks.length } }, expectCurrent, () => {
    const next = new GivenLabels(vault, card);
    // These marks keep the reviewed rows out of later reviews.
    for (const { row, by, person } of marks) next.putReviewed({ row, labels: [], by }, person, atMs);
    new FormDrafts(vault, source).moveTo(card.version);
    moveRowValues(vault, source, card.version);
  });
  return card;
}
