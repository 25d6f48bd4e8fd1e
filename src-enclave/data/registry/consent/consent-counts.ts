// Counts a dataset's patients by their decisions. It reads row marks, never any text.

import { type DatasetCard, hasPatientIds } from '../../../common/schemas/datasets/dataset.ts';
import type { ConsentCounts } from '../../../common/schemas/datasets/patient-consent.ts';
import type { Store } from '../versions/earlier-imports.ts';
import { readableMarks } from './known-patients.ts';
import type { Entry } from './register-content.ts';
import { ownHashes, type Patient, type RowGate } from './row-gate.ts';
import { unstoredPatients } from './unstored-patients.ts';
import type { RowMark } from '../row-marks.ts';

/** Every list of datasets asks for the counts. A change to the register replaces the gates, which discards them. */
const latestCounts = new WeakMap<RowGate, { readonly key: string; readonly counts: ConsentCounts }>();

/** Returns null if the version has no patient IDs or cannot be read. A labelled version counts the patients of its whole table. */
export async function consentCounts(store: Store, version: DatasetCard): Promise<ConsentCounts | null> {
  const { vault, datasets } = store;
  const { dataset, labelled } = version;
  const card = labelled ? datasets.version(dataset, labelled.of).card : version;
  if (!hasPatientIds(card.split)) return null;
  const gate = datasets.consent.gateOf(dataset);
  const unstored = unstoredPatients(vault, card);
  const key = `${card.version} ${unstored.length}`;
  const known = latestCounts.get(gate);
  if (known?.key === key) return known.counts;
  const marks = await readableMarks(store, card);
  if (marks === null) return null;
  const { register } = datasets.consent;
  const counts = {
    ...countPatients(gate, card, marks, unstored),
    idKind: register.idKindOf(dataset),
    isKindDeclared: register.numberingOf(dataset)?.isDeclared === true,
  };
  latestCounts.set(gate, { key, counts });
  return counts;
}

function countPatients(
  gate: RowGate,
  card: DatasetCard,
  marks: readonly RowMark[],
  withoutLetters: readonly Patient[],
): Omit<ConsentCounts, 'idKind'> {
  const removed = gate.removedRows(card, marks);
  const seen = new Set<number>();
  const stored = gate.distinct(
    marks.filter((_, row) => !removed.has(row)),
    seen,
  );
  const unstored = gate.distinct(withoutLetters, seen);
  const counts = { consented: 0, notRecorded: 0, refused: 0, expired: 0, unknown: 0, awaitingLetters: 0 };
  // An opt-out list is a source even if it names none of these patients.
  const entries = new Set<Entry>([...gate.entries].filter(({ source }) => source.kind === 'opt-out-list'));
  for (const [at, patient] of [...stored, ...unstored].entries()) {
    const isStored = at < stored.length;
    const status = gate.statusOf(patient);
    if (status === 'not-recorded') counts[isStored ? 'notRecorded' : 'unknown']++;
    else counts[status]++;
    if (status === 'consented' && !isStored) counts.awaitingLetters++;
    for (const { entry } of gate.decisionsUnder(ownHashes(patient))) entries.add(entry);
  }
  // Nightly files have many names, so only the latest of each source is given.
  const latest = [...entries].toSorted((one, other) => one.recordedAtMs - other.recordedAtMs);
  const sources = [...new Map(latest.map(({ source }) => [`${source.kind} ${source.column}`, source])).values()];
  return {
    // Single withdrawals and consents say nothing about the other patients.
    isRecorded:
      (counts.notRecorded === 0 && counts.consented > 0) ||
      sources.some(({ kind }) => kind !== 'withdrawal' && kind !== 'steward'),
    patients: stored.length + unstored.length,
    ...counts,
    sources,
  };
}
