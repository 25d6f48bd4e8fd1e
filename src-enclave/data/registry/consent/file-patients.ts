// Finds the register's patients among the new patients of a file: under another spelling of their ID, and in another question about the
// same letters.

import { type DataNote, noteOf } from '../../../common/i18n/note-messages.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { DatasetRegistry } from '../datasets.ts';
import { SpellingHashes } from '../key-spellings.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { isDistinctive } from '../same-letter.ts';
import { wasReadFrom } from '../erasure/erased-letters.ts';
import type { KnownPatients } from './known-patients.ts';
import { packHashes, type Entry, type Links } from './register-content.ts';
import type { FilePatient, RegisterRequest } from './register-request.ts';
import type { Register } from './register.ts';
import { RowGate, ownHashes } from './row-gate.ts';

type Store = { readonly vault: Vault; readonly datasets: DatasetRegistry };
type File = NonNullable<RegisterRequest['file']>;

/** Maps the `person` of patients in a file to the hashes that they may have in another dataset. */
type Candidates = ReadonlyMap<FilePatient['person'], readonly number[]>;

/**
 * Pairs new patients with the other spellings under which the register has them.
 * @param known The hashes of the dataset's patients, whose spellings were compared when each decision was entered.
 */
export function spellingPairs(
  vault: Vault,
  register: Register,
  file: File,
  known: ReadonlySet<number>,
): Links['pairs'] {
  const hashes = new SpellingHashes(vault);
  const linked = new Set(register.items.flatMap((item) => (item.kind === 'links' ? item.pairs.flat() : [])));
  // A reference such as Patient/7 has no other spellings.
  const ids = file.patients.concat(
    file.identifiers?.filter(({ patientId }) => !patientId.startsWith('patient/')) ?? [],
  );
  const inFile = new Set(ids.flatMap(ownHashes));
  return ids.flatMap((patient) => {
    const own = ownHashes(patient);
    const [person] = own;
    if (person === undefined || known.has(person)) return [];
    // 007 and 7 are two patients if the file has both, or if one is an identifier and the dataset has the other.
    const padded = hashes
      .padded(patient.patientId)
      .map(shortHash)
      .filter((hash) => !inFile.has(hash) && !('of' in patient && known.has(hash)));
    return [...new Set([...hashes.same(patient.patientId).map(shortHash), ...padded])]
      .filter((hash) => !own.includes(hash) && (linked.has(hash) || register.decisionsUnder(hash).length > 0))
      .map((hash): [number, number] => [person, hash]);
  });
}

/** Returns those of the candidates who have the same letter in the file and in another dataset. */
export async function withSameLetter({ datasets }: Store, other: KnownPatients, file: File, candidates: Candidates) {
  const same = new Set<FilePatient['person']>();
  if (candidates.size === 0 || file.rows === undefined) return same;
  const letters: { person: FilePatient['person']; first: string; hash: number }[] = [];
  const shortTexts = new Map<string, number>();
  for await (const { person, first } of file.rows()) {
    for (const hash of candidates.get(person) ?? []) letters.push({ person, first, hash });
    if (!isDistinctive(first)) shortTexts.set(first, (shortTexts.get(first) ?? 0) + 1);
  }
  // A standard text, which the file repeats, can come with the same ID by chance.
  const personal = letters.filter(({ first }) => (shortTexts.get(first) ?? 1) === 1);
  const byHash = Map.groupBy(personal, ({ hash }) => hash);
  const compare = async (): Promise<void> => {
    for await (const stored of datasets.allRows(other.card))
      for (const { person, first } of ownHashes(stored).flatMap((hash) => byHash.get(hash) ?? []))
        if (wasReadFrom(stored, first)) same.add(person);
  };
  await compare().catch(nullIfUnreadable);
  return same;
}

/** Returns the file's patients who are new to the dataset, and whose letters it may use. */
export function arrivingPatients(gate: RowGate, known: readonly KnownPatients[], dataset: string, file: File) {
  const stored = known.find((one) => one.dataset === dataset)?.hashes;
  return file.patients.filter((one) => !ownHashes(one).some((hash) => stored?.has(hash)) && gate.permits(one));
}

/** Copies the refusals that apply only elsewhere if the file has the same patient's letter. The same ID alone gives only a note. */
export async function carriedRefusals(
  store: Store,
  { dataset, file }: { readonly dataset: string; readonly file: File },
  { register, known, nowMs }: { register: Register; known: readonly KnownPatients[]; nowMs: number },
) {
  const gate = new RowGate(register, dataset, nowMs);
  const arriving = arrivingPatients(gate, known, dataset, file);
  const carried = new Set<FilePatient['person']>();
  const entries: Entry[] = [];
  const notes: DataNote[] = [];
  for (const other of known) {
    const theirs = new RowGate(register, other.dataset, nowMs);
    if ([...theirs.entries].every((entry) => gate.entries.has(entry))) continue;
    const candidates = new Map(
      arriving
        .map((one) => [one.person, theirs.linkedWith(gate.linkedWith(ownHashes(one)))] as const)
        .filter(([person, hashes]) => !carried.has(person) && theirs.statusUnder(hashes) === 'refused'),
    );
    const same = await withSameLetter(store, other, file, candidates);
    for (const hashes of [...same].map((person) => candidates.get(person) ?? []))
      for (const { entry, decidedAtMs } of theirs.decisionsUnder(hashes)) {
        const { dates: _dates, isRepetition: _isRepetition, ...original } = entry;
        if (entry.decision === 'refused')
          entries.push({ ...original, decidedAtMs, scope: { kind: 'dataset', dataset }, patients: packHashes(hashes) });
      }
    const { title } = other.card;
    for (const person of same) carried.add(person);
    if (same.size > 0) notes.push(noteOf('letters-withdrawn', { patients: same.size, title }));
    // Under another kind of ID, they are other patients, or scope-doubts.ts asks.
    const isOfKind = register.idKindOf(other.dataset) === register.idKindOf(dataset);
    const limited = [...candidates].filter(
      ([person, hashes]) =>
        !same.has(person) &&
        (isOfKind || theirs.decisionsUnder(hashes).some(({ entry }) => entry.scope.kind === 'dataset')),
    );
    if (limited.length > 0 && other === known.find((one) => one.dataset === other.dataset))
      notes.push(noteOf('ids-withdrawn-elsewhere', { patients: limited.length, title }));
  }
  return { entries, notes };
}
