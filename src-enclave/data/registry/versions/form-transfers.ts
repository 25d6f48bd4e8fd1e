// Decides which forms of an earlier import apply to the newest one. A value is never converted or guessed: if a field is new or has changed,
// the other values become a half-filled form, which a person completes.

import { importedVersionOf, type DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { choicesOf, type Field, type FieldValue } from '../../../common/schemas/tasks/fields/form.ts';
import { outcomeOf, statedIn, unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { entryOf } from '../../../common/schemas/tasks/fields/typed-value.ts';
import { fieldAt, findInValues } from '../../forms/form-identifiers.ts';
import { FormDrafts } from '../form-drafts.ts';
import { GivenLabels } from '../given-labels.ts';
import type { Store } from './earlier-imports.ts';
import { contentOf, type MatchedRow, type PlanTransfer, type Transfer } from './match-rows.ts';

const valueIn = (outcome: string, field: string): FieldValue =>
  statedIn(outcome).find(([name]) => name === field)?.[1] ?? null;

const unitOf = (field: Field): string | undefined => (field.type === 'number' ? field.unit : undefined);

const isSameField = (one: Field, other: Field): boolean =>
  one.name === other.name && one.type === other.type && unitOf(one) === unitOf(other);

function fits(field: Field, value: FieldValue): boolean {
  if (value === null) return true;
  if (field.type !== 'number') return choicesOf(field)?.some((choice) => choice === value) ?? true;
  return Number(value) >= (field.minimum ?? -Infinity) && Number(value) <= (field.maximum ?? Infinity);
}

/** Returns who saved each form of a version. */
export function savedBy({ vault }: Store, card: DatasetCard): Map<number, string> {
  const store = new GivenLabels(vault, card);
  return new Map([...store.reviewers(), ...[...store.all()].map(([row, { by }]) => [row, by] as const)]);
}

/** Returns the forms that an import's file had before anybody corrected them, by `contentOf`. */
async function importedForms(store: Store, card: DatasetCard): Promise<Map<string, string>> {
  const forms = new Map<string, string>();
  if (!card.columns.some(({ use }) => use === 'answer')) return forms;
  const imported = store.datasets.version(card.dataset, importedVersionOf(card)).card;
  for await (const row of store.datasets.allRows(imported)) forms.set(contentOf(row), row.outcome);
  return forms;
}

/** @throws Failure dataset-damaged. */
export async function formTransfers(store: Store, earlier: DatasetCard, newest: DatasetCard): Promise<PlanTransfer> {
  const { vault } = store;
  const { form } = newest;
  if (form === undefined) return () => ({ left: 'redefined' });
  const imported = await importedForms(store, earlier);
  const shared = form.fields.filter((field) => earlier.form?.fields.some((old) => isSameField(old, field)));
  const isShared = (name: string): boolean => shared.some((field) => field.name === name);
  const areSame = (one: string, other: string): boolean =>
    shared.every(({ name }) => valueIn(one, name) === valueIn(other, name));
  const outcomes = new GivenLabels(vault, earlier).outcomes();
  const authors = savedBy(store, earlier);
  const drafts = new FormDrafts(vault, earlier).all();
  const ownForms = savedBy(store, newest);
  const ownDrafts = new FormDrafts(vault, newest).all();

  const asDraft = (to: MatchedRow, entries: Parameters<FormDrafts['put']>[1] = []): Transfer => {
    const kept = entries.filter(({ name }) => isShared(name));
    const isNeeded = kept.length > 0 && !ownDrafts.has(to.row) && !ownForms.has(to.row);
    return isNeeded ? { write: () => new FormDrafts(vault, newest).put(to.row, kept, to.person) } : {};
  };

  return (from, to) => {
    const by = authors.get(from.row);
    const draft = asDraft(to, drafts.get(from.row));
    if (by === undefined) return draft;
    const saved = outcomes.get(from.row) ?? from.outcome;
    const dropped: Transfer = statedIn(saved).every(([name]) => isShared(name)) ? {} : { left: 'redefined' };
    if (ownForms.has(to.row)) return dropped;

    const original = imported.get(from.content) ?? unfilled;
    const hasFileValues = to.outcome !== unfilled && newest.isModelLabelled !== true;
    // A correction still applies if the file repeats the values that were corrected.
    if (hasFileValues && !areSame(to.outcome, saved) && !areSame(to.outcome, original)) return { left: 'conflict' };
    // An imported identifier that the earlier version kept must not bypass the identifier check of the new import.
    const hasIdentifier = findInValues(saved, form)
      .map(({ start }) => fieldAt(saved, start))
      .some(
        (name) =>
          valueIn(saved, name) === valueIn(original, name) && valueIn(saved, name) !== valueIn(to.outcome, name),
      );
    if (hasIdentifier) return { left: 'identifier' };

    const fitting = shared.filter((field) => fits(field, valueIn(saved, field.name)));
    if (fitting.length < form.fields.length) {
      const entries = fitting.map(({ name }) => ({ name, entry: entryOf(valueIn(saved, name)) }));
      return { ...asDraft(to, entries), left: 'redefined' };
    }
    const outcome = outcomeOf(fitting.map(({ name, type }) => [name, valueIn(saved, name), type === 'text']));
    const write = (): void => {
      new GivenLabels(vault, newest).put(
        { row: to.row, state: 'given', labels: [], by, isProposed: false },
        to.person,
        earlier.createdAtMs,
        outcome,
      );
      draft.write?.();
    };
    return { ...dropped, write };
  };
}
