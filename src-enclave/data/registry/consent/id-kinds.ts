// Gives each dataset its kind of patient ID. Unless a steward declares one, a dataset's IDs are its own, whatever they look like. The only
// exception is a dataset that has another one's letters under the same IDs, and so has its patients.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { hospitalIdKind, ownIdKind } from '../../../common/schemas/datasets/patient-consent.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { DatasetRegistry } from '../datasets.ts';
import { withSameLetter } from './file-patients.ts';
import type { KnownPatients } from './known-patients.ts';
import type { Numbering } from './register-content.ts';
import type { RegisterRequest } from './register-request.ts';
import type { Register } from './register.ts';
import { RowGate, ownHashes } from './row-gate.ts';

type Store = { readonly vault: Vault; readonly datasets: DatasetRegistry };

/** Fewer common letters than this may be chance. */
const minSigns = 3;
const maxComparedPatients = 200;

export function haveSameLetters(one: KnownPatients, other: KnownPatients): boolean {
  const owners = new Map(one.marks.map(({ text, person }) => [text, person]));
  const common = other.marks.filter(({ text, person }) => person !== null && owners.get(text) === person);
  return new Set(common.map(({ text }) => text)).size >= minSigns;
}

/**
 * Returns the numbering of the request's dataset, if it is new or changes.
 * @throws Failure option-invalid if a file declares another kind than was declared for its dataset.
 */
export async function requestedNumbering(
  store: Store,
  { dataset, idKind, file }: RegisterRequest,
  { register, known, recordedAtMs }: { register: Register; known: readonly KnownPatients[]; recordedAtMs: number },
): Promise<Numbering[]> {
  if (dataset === null) return [];
  const hasPatients = known.some((one) => one.dataset === dataset && one.hashes.size > 0);
  const present = hasPatients ? register.numberingOf(dataset) : undefined;
  const numbering = { kind: 'numbering', dataset, isDeclared: idKind !== undefined, recordedAtMs } as const;
  if (idKind !== undefined) {
    if (file && present?.isDeclared && present.idKind !== idKind)
      throw failureFor('option-invalid', 'otherIdKind', { dataset, idKind: present.idKind });
    if (present?.isDeclared && present.idKind === idKind) return [];
    // Datasets share an unconfirmed kind only if they have the same letters, so all of them have the hospital's IDs.
    const isShared = present !== undefined && idKind === hospitalIdKind && !register.isConfirmed(present.idKind);
    const twins = known.flatMap((one) =>
      isShared && register.idKindOf(one.dataset) === present.idKind ? one.dataset : [],
    );
    return [...new Set([dataset, ...twins])].map((name) => ({ ...numbering, dataset: name, idKind }));
  }
  if (present || !file || file.patients.length === 0) return [];
  for (const other of known) {
    const common = file.patients.filter((patient) => ownHashes(patient).some((hash) => other.hashes.has(hash)));
    const compared = new Map(common.slice(0, maxComparedPatients).map((one) => [one.person, ownHashes(one)]));
    if ((await withSameLetter(store, other, file, compared)).size >= minSigns)
      return [
        {
          ...numbering,
          idKind: register.idKindOf(other.dataset),
          isDeclared: register.numberingOf(other.dataset)?.isDeclared === true,
        },
      ];
  }
  return [{ ...numbering, idKind: ownIdKind(dataset) }];
}

/** Applies the register as it would apply to a new dataset of this kind. */
export function gateOfKind(register: Register, idKind: string, nowMs: number): RowGate {
  // No real dataset can have this name.
  const dataset = `(${idKind})`;
  const numbering = { kind: 'numbering', dataset, idKind, isDeclared: false, recordedAtMs: 0 } as const;
  return new RowGate(register.with([numbering]), dataset, nowMs);
}
