// Keeps the consent with which a run began, so that its report does not change with later decisions.

import { z } from 'zod';
import { consentShareOf, runConsentSchema, type RunConsent } from '../../../common/schemas/datasets/consent-share.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { Store } from '../versions/earlier-imports.ts';
import { consentCounts } from './consent-counts.ts';

type Use = { readonly run: string; readonly dataset: string; readonly version: number };

const ofUse = 'where run = ? and dataset = ? and version = ?';

/** Returns undefined if the version has no patient IDs, or if the run has begun before. */
export async function consentAtStart(store: Store, run: string, card: DatasetCard): Promise<RunConsent | undefined> {
  const { datasets } = store;
  if (datasets.usesOf(card.dataset).some((use) => use.run === run && use.version === card.version)) return undefined;
  const share = consentShareOf(await consentCounts(store, card));
  if (share === undefined) return undefined;
  const used = await datasets.excludedRows(card);
  const imported = card.labelled
    ? await datasets.excludedRows(datasets.version(card.dataset, card.labelled.of).card)
    : used;
  return { ...share, excludedRows: { used: used.size, imported: imported.size } };
}

export function keepRunConsent(
  { database }: Pick<Vault, 'database'>,
  { run, dataset, version }: Use,
  consent: RunConsent,
): void {
  database.run(`update dataset_use set consent = ? ${ofUse}`, [JSON.stringify(consent), run, dataset, version]);
}

/** Returns undefined if none was recorded, as for a version without patient IDs. */
export function consentOfRun(
  { database }: Pick<Vault, 'database'>,
  { run, dataset, version }: Use,
): RunConsent | undefined {
  const sql = `select consent from dataset_use ${ofUse} and consent is not null`;
  const row = database.one(sql, [run, dataset, version], z.object({ consent: z.string() }));
  return row === null ? undefined : runConsentSchema.parse(JSON.parse(row.consent));
}
