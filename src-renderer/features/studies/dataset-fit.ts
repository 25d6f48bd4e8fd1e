// Which registered datasets a study may learn from: those of its task whose terms of use permit its purpose. Pure.

import {
  consentsForTerms,
  dayOf,
  matchUse,
  type DatasetEntry,
  type Joining,
  type Permission,
  type StudyEntry,
  type StudyView,
} from '../../../src-main/contract/index.ts';

export type DatasetFit =
  /** Null: there is no consent for these terms yet, and one can be given. */
  | { readonly kind: 'fits'; readonly permission: Permission | null }
  /** Whatever records are added: not this dataset. `use`: the term that the study's purpose is against. */
  | { readonly kind: 'other-task' }
  | { readonly kind: 'other-use'; readonly use: string };

export function fitOf(
  { card, permissions }: Pick<DatasetEntry, 'card' | 'permissions'>,
  { terms, termsHash }: Pick<StudyView, 'terms' | 'termsHash'>,
  record: StudyEntry | null,
  { records, atMs }: Pick<Joining, 'records' | 'atMs'>,
): DatasetFit {
  if (card.task !== terms.recipe.task) return { kind: 'other-task' };
  if (record === null) return { kind: 'fits', permission: null };
  const signed = new Set(consentsForTerms({ card, terms, termsHash, records, atMs }, record).map(({ id }) => id));
  const permission = permissions.findLast(({ consent }) => signed.has(consent))?.permission ?? null;
  if (permission?.kind === 'refused' && permission.reason === 'use-conflict')
    return { kind: 'other-use', use: permission.record ?? '' };
  // A dataset that was imported without a permission says nothing of its use; its consent will.
  const conflict =
    card.permittedUse.length === 0
      ? undefined
      : matchUse(record.uses, card.permittedUse, dayOf(atMs)).find(({ verdict }) => verdict === 'conflicts');
  return conflict === undefined ? { kind: 'fits', permission } : { kind: 'other-use', use: conflict.code };
}
