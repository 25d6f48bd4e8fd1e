// Keeps the choices with which a dataset was imported, so that later files are read and redacted in the same way. They are stored apart
// from the card, because a site pattern can contain names.

import { z } from 'zod';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { type ImportAnswers, importAnswerSchemas } from '../../../common/schemas/datasets/import-steps.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { identifierClasses } from '../../identifiers/identifier-class.ts';
import type { FolderJoin } from '../../rows/chosen-join.ts';
import { choicesOnCard } from '../../../migrations/dataset.ts';

const { source, fields, minimise, identifiers } = importAnswerSchemas;
const choicesSchema = z.object({
  source,
  // A list, a date or a confirmed warning applies only to the file that it came with.
  fields: fields.omit({ consent: true }).strip(),
  minimise,
  identifiers: identifiers.pick({ sitePatterns: true, model: true, decisions: true }).strip(),
});
export type ImportChoices = z.infer<typeof choicesSchema>;

type Store = Pick<Vault, 'database'>;

export function keepChoices({ database }: Store, dataset: string, answers: ImportAnswers | ImportChoices): void {
  database.run('insert or replace into import_choices values (?, ?)', [
    dataset,
    JSON.stringify(choicesSchema.parse(answers)),
  ]);
}

function storedChoices({ database }: Store, card: DatasetCard): ImportChoices {
  const stored = database.one(
    'select body from import_choices where dataset = ?',
    [card.dataset],
    z.object({ body: z.string() }),
  );
  return choicesSchema.parse(stored === null ? choicesOnCard(card) : JSON.parse(stored.body));
}

/** Replaces the list of columns that only seem to record consent. */
export function keepNotConsent(store: Store, card: DatasetCard, notConsent: string[]): void {
  const choices = storedChoices(store, card);
  keepChoices(store, card.dataset, { ...choices, fields: { ...choices.fields, notConsent } });
}

/** Returns the choices for a further file. Its format is detected again, because a monthly export may be saved in another way. */
export function choicesFor(store: Store, card: DatasetCard, join: FolderJoin = {}): ImportChoices {
  const choices = storedChoices(store, card);
  // Two stewards approve keeping identifiers only for the classes that the first file had.
  const approved = new Set(card.identifiers.classes.flatMap(({ class: name, findings }) => (findings > 0 ? name : [])));
  const decisionOf = (name: string) => {
    const decision = choices.identifiers.decisions[name] ?? 'mask';
    return decision === 'keep' && !approved.has(name) ? 'mask' : decision;
  };
  const { labelTable: _labelTable, ...read } = choices.fields;
  return {
    source: { ...choices.source, kind: null, encoding: null, delimiter: null, fileTable: undefined, ...join },
    fields: { ...read, ...(card.form && { schema: { name: 'form.json', text: JSON.stringify(card.form) } }) },
    minimise: { ...choices.minimise, mostRows: null },
    identifiers: {
      ...choices.identifiers,
      decisions: Object.fromEntries(identifierClasses.map((name) => [name, decisionOf(name)])),
    },
  };
}
