// A dataset of made-up letters whose first rows have been labelled, as if in the app.

import { readFileSync, writeFileSync } from 'node:fs';
import type { Consent } from '../../src-enclave/common/schemas/datasets/records.ts';
import { GivenLabels } from '../../src-enclave/data/registry/given-labels.ts';
import type { HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { keepLabels } from '../../src-enclave/data/registry/labelled-versions.ts';
import { importFile, pilotApproval, pilotPermission, pilotStudy } from './steward.ts';
import { hasDelirium, labellingAnswers, writeUnlabelledLetters } from './unlabelled-letters.ts';

/**
 * Registers `letters@2` without a permission. The file's first row has no text, so a letter's row in the file is its position plus 2.
 * @param path Where the file of letters is written.
 */
export async function labelLetters(
  data: HospitalData,
  path: string,
  { rows, labelled }: { readonly rows: number; readonly labelled: number },
): Promise<void> {
  writeUnlabelledLetters(path, rows);
  writeFileSync(path, readFileSync(path, 'utf8').replace('\n', '\nP-1,\n'));
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const card = await importFile(data, path, labellingAnswers());
  const given = new GivenLabels(data.vault, card);
  let row = 0;
  for await (const { first, person } of data.datasets.rows(card)) {
    const label = { row: row++, state: 'given', by: 'A', isProposed: false } as const;
    if (row <= labelled) given.put({ ...label, labels: [hasDelirium(first) ? 0 : 1] }, person, Date.now());
  }
  await keepLabels(data, card.dataset, Date.now());
}

export const lettersConsent: Consent = {
  kind: 'consent',
  id: 'letters-v2-pilot',
  hospital: pilotPermission.hospital,
  dataset: 'letters',
  version: 2,
  study: pilotStudy.id,
  approval: pilotApproval.id,
  agreement: null,
  lawfulBasis: pilotPermission.lawfulBasis,
  validFrom: '2026-01-01',
  validUntil: pilotPermission.validUntil,
  permittedUse: pilotPermission.permittedUse,
  statements: { noOtherIdentifiers: true, mayWithdraw: true },
  signatures: [{ name: 'A. Steward', role: 'steward', atMs: 0 }],
  needsSecondSignature: false,
  withdrawnAtMs: null,
};
