// Decides whether a study may train on a registered dataset: the task must match, and the dataset's permitted uses must allow the study's
// purpose.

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
  /** The dataset is suitable. `permission` is null if there is no consent for these terms yet; one can then be given. */
  | { readonly kind: 'fits'; readonly permission: Permission | null }
  /** The dataset is unsuitable, whatever records are added. `use` is the permitted-use term that conflicts with the study's purpose. */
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
  // A dataset imported without a permission has no permitted uses yet. Its consent will define them.
  const conflict =
    card.permittedUse.length === 0
      ? undefined
      : matchUse(record.uses, card.permittedUse, dayOf(atMs)).find(({ verdict }) => verdict === 'conflicts');
  return conflict === undefined ? { kind: 'fits', permission } : { kind: 'other-use', use: conflict.code };
}
