// Tells which patient IDs denote one person, by the register's links and those that a file is about to add.

import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { personHash } from '../../../security/storage/person-key.ts';
import { readableMarks } from '../consent/known-patients.ts';
import type { RowPatient } from '../consent/register-request.ts';
import { type HashGroups, groupsIn } from '../consent/hash-groups.ts';
import { type Patient, ownHashes } from '../consent/row-gate.ts';
import type { Registry } from '../affected-runs.ts';

export type Merge = readonly [string | RowPatient, string | RowPatient];

export class MergedPatients {
  readonly #groups: HashGroups;
  readonly #secret: Uint8Array;
  readonly #firstIds = new Map<number, RowPatient>();
  /** The number of links that the register does not have yet. */
  newLinks = 0;

  constructor({ vault, datasets }: Pick<Registry, 'vault' | 'datasets'>, dataset: string) {
    this.#groups = groupsIn(datasets.consent.register, dataset);
    this.#secret = vault.subkey('person-key');
  }

  link(merges: readonly Merge[]): this {
    const patientOf = (id: Merge[0]): RowPatient =>
      typeof id === 'string' ? { person: personHash(this.#secret, id) } : id;
    for (const [one, other] of merges) {
      if (this.areSame(patientOf(one), patientOf(other))) continue;
      const hashes = [one, other].map(patientOf).flatMap(ownHashes);
      for (const hash of hashes) this.#groups.link(hash, hashes[0] ?? hash);
      this.newLinks++;
    }
    return this;
  }

  /** Returns a number that all IDs of a merged patient share, or null for a patient with only one ID. */
  groupOf(patient: Patient): number | null {
    const own = [...new Set(ownHashes(patient))];
    const isMerged = this.#groups.linkedWith(own).length > own.length;
    return isMerged ? Math.min(...own.map((hash) => this.#groups.keyOf(hash))) : null;
  }

  keyOf(patient: RowPatient): string {
    return String(this.groupOf(patient) ?? patient.person);
  }

  areSame(one: RowPatient, other: RowPatient): boolean {
    return one.person === other.person || this.keyOf(one) === this.keyOf(other);
  }

  /** Returns the row under the ID with which its patient was first passed to this method, so that training counts one person. */
  underOneId<Row extends RowPatient>(row: Row): Row {
    const group = this.groupOf(row);
    if (group === null) return row;
    const first = this.#firstIds.get(group) ?? { person: row.person, stored: row.stored };
    this.#firstIds.set(group, first);
    return { ...row, ...first };
  }
}

/** True if a version has a usable patient under several merged IDs, which training would take for several patients. It reads row marks. */
export async function hasUnappliedMerges(
  store: Pick<Registry, 'vault' | 'datasets'>,
  card: DatasetCard,
): Promise<boolean> {
  const gate = store.datasets.consent.gateOf(card.dataset);
  if (gate.groups.size === 0) return false;
  const patients = new MergedPatients(store, card.dataset);
  const groups = Map.groupBy((await readableMarks(store, card)) ?? [], (mark) => patients.groupOf(mark));
  groups.delete(null);
  return [...groups.values()].some(
    (marks) => new Set(marks.flatMap((mark) => (gate.permits(mark) ? mark.person : []))).size > 1,
  );
}
