// Infers a dataset's kind of patient ID where no steward has declared it. IDs count as the hospital's, unless they are a project's running
// numbers. Datasets that have the same letters under the same IDs are of one kind.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { hospitalIdKind, ownIdKind } from '../../../common/schemas/datasets/patient-consent.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { DatasetRegistry } from '../datasets.ts';
import { SpellingHashes, paddedSpellings } from '../key-spellings.ts';
import { withSameLetter } from './file-patients.ts';
import type { KnownPatients } from './known-patients.ts';
import type { Numbering } from './register-content.ts';
import type { RegisterRequest } from './register-request.ts';
import type { Register } from './register.ts';
import { ownHashes } from './row-gate.ts';

type Store = { readonly vault: Vault; readonly datasets: DatasetRegistry };

/** Fewer low numbers or common letters than this may be chance. */
const minSigns = 3;
const lowNumbers = Array.from({ length: 30 }, (_, at) => String(at + 1));
const maxComparedPatients = 200;

function kindByForm(vault: Vault, dataset: string, known: ReadonlySet<number>): string {
  const hashes = new SpellingHashes(vault);
  const found = lowNumbers.filter((number) => paddedSpellings(number).some((one) => known.has(hashes.short(one))));
  return found.length >= minSigns ? ownIdKind(dataset) : hospitalIdKind;
}

function haveSameLetters(one: KnownPatients, other: KnownPatients): boolean {
  const owners = new Map(one.marks.map(({ text, person }) => [text, person]));
  const common = other.marks.filter(({ text, person }) => person !== null && owners.get(text) === person);
  return new Set(common.map(({ text }) => text)).size >= minSigns;
}

/** Returns the numberings of the datasets that earlier releases imported. */
export function inferredNumberings(vault: Vault, register: Register, known: readonly KnownPatients[]): Numbering[] {
  const inferred = new Map<string, Numbering>();
  const kindOf = ({ dataset }: KnownPatients) => (register.numberingOf(dataset) ?? inferred.get(dataset))?.idKind;
  for (const one of known) {
    const { dataset, hashes } = one;
    if (kindOf(one) !== undefined || hashes.size === 0) continue;
    const twin = known.find((other) => kindOf(other) !== undefined && haveSameLetters(one, other));
    const idKind = (twin && kindOf(twin)) ?? kindByForm(vault, dataset, hashes);
    inferred.set(dataset, { kind: 'numbering', dataset, idKind, isDeclared: false, recordedAtMs: 0 });
  }
  return [...inferred.values()];
}

/**
 * Returns the numbering of the request's dataset, if it is new or changes.
 * @throws Failure option-invalid if a file declares another kind than its dataset has.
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
    if (file && present && present.idKind !== idKind)
      throw failureFor('option-invalid', 'otherIdKind', { dataset, idKind: present.idKind });
    return present?.isDeclared && present.idKind === idKind ? [] : [{ ...numbering, idKind }];
  }
  if (present || !file || file.patients.length === 0) return [];
  const byForm = file.hasProjectIds
    ? ownIdKind(dataset)
    : kindByForm(store.vault, dataset, new Set(file.patients.flatMap(ownHashes)));
  for (const other of known) {
    const theirs = register.numberingOf(other.dataset)?.idKind ?? byForm;
    if (theirs === byForm) continue;
    const common = file.patients.filter((patient) => ownHashes(patient).some((hash) => other.hashes.has(hash)));
    const compared = new Map(common.slice(0, maxComparedPatients).map((one) => [one.person, ownHashes(one)]));
    if ((await withSameLetter(store, other, file, compared)).size >= minSigns)
      return [{ ...numbering, idKind: theirs }];
  }
  return [{ ...numbering, idKind: byForm }];
}
