// Collects the patients whom each dataset knows, including those whose letters were not stored. It reads row marks, never any text.

import { z } from 'zod';
import {
  type DatasetCard,
  type StoredContent,
  importedVersionOf,
  segmentsOf,
} from '../../../common/schemas/datasets/dataset.ts';
import { normalisedKey } from '../../../security/storage/person-key.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { type Store, tableVersions } from '../versions/earlier-imports.ts';
import { SpellingHashes, paddedWidthOf } from '../key-spellings.ts';
import { type RowMark, nullIfUnreadable } from '../row-marks.ts';
import type { FilePatient } from './register-request.ts';
import { ownHashes, type Patient } from './row-gate.ts';
import { unstoredPatients } from './unstored-patients.ts';

/** The patients of one import. Two imports of a dataset may write the same ID differently. */
export type KnownPatients = {
  readonly dataset: string;
  /** The import's newest table. */
  readonly card: DatasetCard;
  /** The marks of that table. */
  readonly marks: readonly RowMark[];
  readonly unstored: readonly Patient[];
  /** Both hashes of every patient in any version, and those of FHIR patients' identifiers. */
  readonly hashes: ReadonlySet<number>;
  /** The hashes of the IDs as the files wrote them. */
  readonly written: ReadonlySet<number | null>;
  /** The numbers of digits of the IDs with leading zeros. It is null if every spelling must be tried. */
  readonly widths: readonly number[] | null;
};

/** Lists the imports of all datasets, with each dataset's newest first. A damaged one must not prevent a refusal, and has no patients. */
export async function knownPatients(store: Store): Promise<KnownPatients[]> {
  const known: KnownPatients[] = [];
  for (const card of store.datasets.names().flatMap((dataset) => tableVersions(store, dataset)))
    known.push(await patientsOf(store, card));
  return known;
}

/** Returns null if neither the version's marks nor its rows can be read. */
export async function readableMarks(
  { datasets }: Pick<Store, 'datasets'>,
  content: StoredContent,
): Promise<RowMark[] | null> {
  const marks = await datasets.marks.of(content).catch(nullIfUnreadable);
  return marks && [...marks];
}

async function patientsOf(store: Store, card: DatasetCard): Promise<KnownPatients> {
  const { dataset } = card;
  const marks = (await readableMarks(store, card)) ?? [];
  const unstored = unstoredPatients(store.vault, card);
  const hashes = new Set<number>();
  const written = new Set<number | null>();
  const add = (patients: readonly Pick<RowMark, 'person' | 'stored'>[]): void => {
    for (const { person, stored } of patients) {
      written.add(person);
      if (person !== null) hashes.add(person).add(stored ?? person);
    }
  };
  add([...marks, ...unstored]);
  const read = new Set(segmentsOf(card).map(({ contentSha256 }) => contentSha256));
  const versions = store.datasets
    .versionsOf(dataset)
    .filter((one) => importedVersionOf(one.card) === importedVersionOf(card));
  for (const { contentSha256 } of versions.flatMap((one) => segmentsOf(one.card))) {
    if (!read.has(contentSha256)) add((await readableMarks(store, { contentSha256 })) ?? []);
    read.add(contentSha256);
  }
  const { register } = store.datasets.consent;
  const identifiers =
    card.source.kind === 'fhir-ndjson' ? register.identifiers.get(register.originOf(dataset)) : undefined;
  for (const [, identifier] of identifiers?.pairs ?? []) hashes.add(identifier);
  return { dataset, card, marks, unstored, hashes, written, widths: widthsOf(store.vault, dataset) };
}

function widthsOf({ database }: Store['vault'], dataset: string): number[] | null {
  const sql = 'select widths from id_widths where dataset = ?';
  const found = database.one(sql, [dataset], z.object({ widths: z.string() }));
  return found && z.array(z.int()).parse(JSON.parse(found.widths));
}

/** Notes how a file writes its IDs before its rows are stored. A later list then needs one or two hashes for each ID instead of twenty. */
export function noteWidths(store: Store & { vault: Vault }, dataset: string, patients: readonly FilePatient[]): void {
  const { vault } = store;
  const before = tableVersions(store, dataset).length === 0 ? [] : widthsOf(vault, dataset);
  const hashes = new SpellingHashes(vault);
  // A workbook's row may hold the cell's number in place of the normalised ID.
  const hasNormalisedId = (patient: FilePatient): boolean => {
    const normalised = normalisedKey(patient.patientId);
    return normalised === patient.patientId || ownHashes(patient).includes(hashes.short(normalised));
  };
  vault.database.run('delete from id_widths where dataset = ?', [dataset]);
  if (before === null || !patients.every(hasNormalisedId)) return;
  const widths = new Set([...before, ...patients.flatMap(({ patientId }) => paddedWidthOf(patientId) ?? [])]);
  vault.database.run('insert into id_widths values (?, ?)', [dataset, JSON.stringify([...widths])]);
}
