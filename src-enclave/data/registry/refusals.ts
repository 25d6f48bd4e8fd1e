// Finds the refusals in a file that no withdrawal covers yet. They stop an import or an addition.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import { type Refusal, fhirRefusals } from '../../common/schemas/datasets/refusals.ts';
import { shortHash } from '../../security/storage/person-key.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { type Staged, readStaging } from '../import/staging.ts';
import type { ConsentWatch } from '../readers/consent-watch.ts';
import type { DatasetRegistry } from './datasets.ts';
import { SpellingHashes } from './key-spellings.ts';
import { permitsUse } from '../../common/schemas/datasets/patient-consent.ts';
import type { ChangePlan } from './consent/plan-change.ts';

/** Counts the staged rows whose patients have refused and are not withdrawn. */
export async function stagedRefusals(
  consent: ConsentWatch,
  { path, key }: Staged,
  withdrawn: Pick<ChangePlan, 'statusOf'>,
): Promise<Refusal[]> {
  async function* used() {
    for await (const row of readStaging(path, key)) if (permitsUse(withdrawn.statusOf(row))) yield row;
  }
  return await consent.refusalsAmong(used(), ({ patientId }) => patientId);
}

/** @throws Failure data-invalid if a patient who has refused has rows in use, either in the added file or in the dataset. */
export async function expectNoRefusals(
  { vault, datasets }: { readonly vault: Vault; readonly datasets: DatasetRegistry },
  card: DatasetCard,
  consent: ConsentWatch,
  staged: Staged,
): Promise<void> {
  const withdrawn = datasets.consent.gateOf(card.dataset);
  const hashes = new SpellingHashes(vault);
  for (const { column, rows } of await stagedRefusals(consent, staged, withdrawn)) {
    const refusers = new Set<number | null>(consent.refusersIn(column).flatMap((id) => hashes.same(id).map(shortHash)));
    let storedRows = 0;
    for (const { person, stored } of await datasets.marks.of(card))
      if ((refusers.has(person) || refusers.has(stored)) && withdrawn.permits({ person, stored })) storedRows++;
    if (rows + storedRows === 0) continue;
    if (column === fhirRefusals.restricted) throw failureFor('data-invalid', 'addRestricted', { rows });
    throw failureFor('data-invalid', 'addRefused', { column, rows, storedRows });
  }
}
