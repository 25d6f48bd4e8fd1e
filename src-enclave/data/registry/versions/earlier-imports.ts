// Finds the imports of a dataset. An import begins with the version that was read from a file, and includes the versions that only add
// values or rows. One of them holds the import's table: its record IDs and everything that people entered.

import { z } from 'zod';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { importedVersionOf, type DatasetCard, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { DatasetRegistry } from '../datasets.ts';
import { FormDrafts } from '../form-drafts.ts';
import { GivenLabels } from '../given-labels.ts';
import { unstoredPatients } from '../consent/unstored-patients.ts';

export type Store = { readonly vault: Pick<Vault, 'database'>; readonly datasets: DatasetRegistry };

/** Returns the version that holds the table of each import that has not been erased, newest first. */
export function tableVersions({ datasets }: Store, dataset: string): DatasetCard[] {
  const byImport = new Map<number, DatasetCard>();
  for (const card of datasets.storedCards(dataset))
    if (card.labelled === undefined) byImport.set(importedVersionOf(card), card);
  return [...byImport.values()].toReversed();
}

/** Returns the rows for which a person entered a value or a draft of one. */
export function enteredRows({ vault }: Store, card: DatasetCard): Set<number> {
  const tables =
    card.form === undefined ? ['given_label', 'form_draft'] : ['given_label', 'reviewed_label', 'form_draft'];
  const found = tables.flatMap((table) =>
    vault.database.all(
      `select row from ${table} where dataset = ? and version = ?`,
      [card.dataset, tableVersionOf(card)],
      z.object({ row: z.int() }),
    ),
  );
  return new Set(found.map(({ row }) => row));
}

export const patientColumnOf = ({ columns }: DatasetCard): string | undefined =>
  columns.find(({ use }) => use === 'person')?.name;

/**
 * Refuses a version in which withdrawn patients cannot be found, because they are known only by the patient IDs of a later import.
 * @throws Failure not-permitted, dataset-damaged.
 */
export async function expectWithdrawalsApply({ vault, datasets }: Store, card: DatasetCard): Promise<void> {
  const gate = datasets.consent.gateOf(card.dataset);
  if (gate.isEmpty) return;
  for (const later of datasets.storedCards(card.dataset)) {
    if (later.version <= card.version || patientColumnOf(later) === patientColumnOf(card)) continue;
    const patients = [...(await datasets.marks.of(later)), ...unstoredPatients(vault, later)];
    if (patients.some((patient) => !gate.permits(patient)))
      throw failureFor('not-permitted', 'withdrawnUnknown', { version: card.version, title: card.title });
  }
}

/** Returns a value that changes with a new version, an erasure, a withdrawal, or anything that a person enters. */
export function changeMark({ vault, datasets }: Store, dataset: string): string {
  const { card, state } = datasets.version(dataset, null);
  return [
    card.version,
    state,
    datasets.revision(dataset),
    new GivenLabels(vault, card).revision(),
    new FormDrafts(vault, card).all().size,
  ].join();
}
