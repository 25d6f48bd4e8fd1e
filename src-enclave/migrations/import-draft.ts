// Earlier releases kept no patients' decisions with the staged rows of an import in progress.

import { existsSync } from 'node:fs';
import { type Staged, readStaging } from '../data/import/staging.ts';
import { keptConsentSchema } from '../data/registry/consent-sources/kept-consent.ts';
import type { PendingConsent } from '../data/registry/consent-sources/pending-schema.ts';
import type { ImportFacts } from '../common/schemas/datasets/import-facts.ts';

type Draft = { readonly path: string; readonly facts: ImportFacts };

/** Derives the decisions from the staged rows. Returns null if the source can or must be read again. */
export async function pendingOfEarlierDraft(draft: Draft, { path, key }: Staged): Promise<PendingConsent | null> {
  if (existsSync(draft.path) || draft.facts.reading?.refusals !== undefined) return null;
  const patients = new Map<string, PendingConsent['patients'][number]>();
  const merges: [string, string][] = [];
  for await (const { person, stored, patientId = '', linkedIds = [] } of readStaging(path, key)) {
    if (person !== null) patients.set(person, { person, stored, patientId, isPermitted: true, isUnstored: false });
    for (const other of linkedIds) merges.push([patientId, other]);
  }
  return {
    statements: [],
    merges,
    patients: [...patients.values()],
    toKeep: keptConsentSchema.parse({}),
  };
}
