// Finds the withdrawn patients among the rows of an import: under any spelling of their ID, under a linked ID, and in another question
// about the same letters. An ID alone never carries a withdrawal from one dataset to another, because both may number their patients from 1.

import { z } from 'zod';
import { groupBy } from '../../common/base/group-by.ts';
import { type DataNote, noteOf } from '../../common/i18n/note-messages.ts';
import { shortHash } from '../../security/storage/person-key.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { type Staged, type StagedRow, readStaging } from '../import/staging.ts';
import type { DatasetRegistry } from './datasets.ts';
import { SpellingHashes } from './key-spellings.ts';
import { leftOutOf } from './left-out.ts';
import { nullIfUnreadable } from './row-marks.ts';
import { isDistinctive, isRedactionOf } from './same-letter.ts';

type Store = { readonly vault: Vault; readonly datasets: DatasetRegistry };

/** For the hash of each withdrawn patient in a file, the hash under which the exclusion list has that patient. */
type WithdrawnPatients = Map<string, string>;

const cardsOf = ({ datasets }: Store, dataset: string) =>
  datasets.versionsOf(dataset).flatMap(({ card, state }) => (state === 'removed' || card.labelled ? [] : card));

/** Returns the shortened hashes of the patients that the dataset already has. */
async function storedPatients(store: Store, dataset: string): Promise<ReadonlySet<number | null>> {
  const known = new Set<number | null>();
  const card = cardsOf(store, dataset).at(-1);
  const marks = card && (await store.datasets.marks.of(card).catch(nullIfUnreadable));
  for (const { person, stored } of marks ?? []) known.add(person).add(stored);
  return known;
}

async function withdrawnFrom(store: Store, dataset: string, staged: Staged): Promise<WithdrawnPatients> {
  const found: WithdrawnPatients = new Map();
  const listed = leftOutOf(store.vault, dataset);
  if (listed.size === 0) return found;
  const hashes = new SpellingHashes(store.vault);
  const padded: WithdrawnPatients = new Map();
  const seen = new Set<number>();
  const listedInFile = new Set<string>();
  for await (const { person, stored, patientId = '', linkedIds = [] } of readStaging(staged.path, staged.key)) {
    if (person === null || seen.has(shortHash(person))) continue;
    seen.add(shortHash(person));
    const spellings = [person, stored ?? person, ...[patientId, ...linkedIds].flatMap((id) => hashes.same(id))];
    const same = spellings.filter((hash) => listed.has(hash));
    for (const hash of same) listedInFile.add(hash);
    const match = same[0] ?? hashes.padded(patientId).find((hash) => listed.has(hash));
    if (match !== undefined) (same.length > 0 ? found : padded).set(person, match);
  }
  // 007 and 7 are two patients if the file or the dataset has both.
  const known = await storedPatients(store, dataset);
  for (const [person, match] of padded)
    if (!listedInFile.has(match) && !(known.has(shortHash(match)) && known.has(shortHash(person))))
      found.set(person, match);
  return found;
}

/** Returns those of the candidates who have the same letter in the file and in another dataset. */
async function withSameLetter(store: Store, other: string, staged: Staged, candidates: WithdrawnPatients) {
  const rows: StagedRow[] = [];
  const shortTexts = new Map<string, number>();
  for await (const row of readStaging(staged.path, staged.key)) {
    if (candidates.has(row.person ?? '')) rows.push(row);
    if (!isDistinctive(row.first)) shortTexts.set(row.first, (shortTexts.get(row.first) ?? 0) + 1);
  }
  // A standard text, which the file repeats, can come with the same ID by chance.
  const personal = rows.filter(({ first }) => (shortTexts.get(first) ?? 1) === 1);
  const byPatient = groupBy(personal, ({ person }) => candidates.get(person ?? ''));
  const same = new Set<string | null>();
  for (const card of cardsOf(store, other))
    for await (const stored of store.datasets.rows(card)) {
      const own = [stored.person, stored.stored].flatMap((hash) => byPatient.get(hash ?? '') ?? []);
      for (const { person, first } of own) if (isRedactionOf(stored.first, first)) same.add(person);
    }
  return same;
}

/** Returns the file's withdrawn patients, and the notes that tell the steward about them. */
export async function withdrawalsInImport(store: Store, dataset: string, staged: Staged) {
  const patients = await withdrawnFrom(store, dataset, staged);
  const notes: DataNote[] = patients.size === 0 ? [] : [noteOf('patients-withdrawn', { patients: patients.size })];
  const sql = `select distinct dataset as other from opt_out where dataset not in ('', ?)
    and certificate not in (select certificate from opt_out where dataset = '')`;
  for (const { other } of store.vault.database.all(sql, [dataset], z.object({ other: z.string() }))) {
    const candidates = new Map(
      [...(await withdrawnFrom(store, other, staged))].filter(([person]) => !patients.has(person)),
    );
    if (candidates.size === 0) continue;
    const same = (await withSameLetter(store, other, staged, candidates).catch(nullIfUnreadable)) ?? new Set();
    for (const [person, match] of candidates) if (same.has(person)) patients.set(person, match);
    const { title } = store.datasets.version(other, null).card;
    if (same.size > 0) notes.push(noteOf('letters-withdrawn', { patients: same.size, title }));
    if (same.size < candidates.size)
      notes.push(noteOf('ids-withdrawn-elsewhere', { patients: candidates.size - same.size, title }));
  }
  return { patients, notes };
}

/** Adds the patients to a dataset's exclusion list, each under the certificate of the original withdrawal. */
export function excludePatients(vault: Vault, dataset: string, patients: WithdrawnPatients): void {
  const listed = leftOutOf(vault, dataset);
  // The condition on the dataset lets SQLite use the primary key for each patient.
  vault.database.run(
    `insert or ignore into opt_out select ?, found.value ->> 0, at_ms, certificate
     from json_each(?) as found cross join opt_out on opt_out.person = found.value ->> 1
     where opt_out.dataset in (select dataset from opt_out) order by at_ms`,
    [dataset, JSON.stringify([...patients].filter(([person]) => !listed.has(person)))],
  );
}
