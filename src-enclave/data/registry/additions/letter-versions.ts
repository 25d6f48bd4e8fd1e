// Decides whether a letter is current, outdated or retracted, from what a dataset's earlier exports and the present one say.

import { createSecretKey } from 'node:crypto';
import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { personHash, shortHash } from '../../../security/storage/person-key.ts';
import { isDated } from '../../readers/clinical/fhir-versions.ts';
import { deletedRecordIds, recordIdHash } from '../consent/withheld-values.ts';
import type { Registry } from '../affected-runs.ts';
import { rowValues } from '../row-values.ts';
import type { ExportRevisions } from './export-revisions.ts';
import { type LetterStates, statesOfResource } from './letter-states.ts';

type Store = Pick<Registry, 'vault' | 'datasets'>;
type Letter = Pick<DatasetRow, 'resource' | 'person'>;

/** A row without `resource` has only its record ID, which lacks the type. Only the retraction of a document is applied to such a row. */
const documentReference = /^(?:DocumentReference|DiagnosticReport|Composition)\/(.+)$/;

/** A letter is looked up several times, but a large import must not keep the states of all letters. */
const maxCachedResources = 100_000;

export class LetterVersions {
  readonly #store: Store;
  readonly #dataset: string;
  readonly #file: string;
  readonly #cached = new Map<string, ReturnType<typeof statesOfResource>>();
  /** The recency of each of the present export's retractions, by the hash of its resource or patient. */
  readonly #retractions = new Map<number, number>();
  /** The resources of the retracted documents, by the hash of their record ID. */
  readonly #documents = new Map<string, string>();

  /** @param file The ID of the present export. */
  constructor(store: Store, dataset: string, file: string) {
    this.#store = store;
    this.#dataset = dataset;
    this.#file = file;
  }

  /** A retraction without a date counts from the time at which its file was first added. */
  addRetractions({ retractions, links }: ExportRevisions, nowMs: number): this {
    const { vault, datasets } = this.#store;
    const secret = createSecretKey(vault.subkey('person-key'));
    const gate = datasets.consent.gateOf(this.#dataset);
    const linked = new Set(links.flat());
    for (const { reference, recency } of retractions) {
      const patientId = /^Patient\/(.+)$/.exec(reference)?.[1];
      const hash = personHash(secret, patientId ?? reference);
      if (hash === null) continue;
      const key = shortHash(hash);
      // A server may delete the old Patient after a merge, while the letters remain valid.
      if (patientId !== undefined && (linked.has(patientId) || gate.linkedWith([key]).length > 1)) continue;
      const first = this.#statesOf(hash, 'retraction').find(({ file }) => file === this.#file);
      const since = isDated(recency) ? recency : (first?.recency ?? Math.max(nowMs, this.newest(hash)));
      this.#retractions.set(key, Math.max(since, this.#retractions.get(key) ?? 0));
      const id = documentReference.exec(reference)?.[1];
      if (id !== undefined) this.#documents.set(recordIdHash(vault, id), hash);
    }
    return this;
  }

  /** Returns the recency of the newest version in earlier exports, or 0 if none is known. */
  newest(resource: string | undefined): number {
    return Math.max(0, ...this.#statesOf(resource, 'version').map(({ recency }) => recency));
  }

  /** Compares a letter of the present export with the earlier exports. */
  standingOf({ resource, person }: Letter, recency = 0): 'retracted' | 'older' | 'newer' | 'current' {
    if (resource === undefined) return 'current';
    const newest = this.newest(resource);
    const retractions = [resource, person].flatMap((hash) => this.#statesOf(hash, 'retraction'));
    if (retractions.some((one) => one.file !== this.#file && one.recency >= Math.max(recency, newest)))
      return 'retracted';
    if (recency === newest || recency === 0 || newest === 0 || isDated(recency) !== isDated(newest)) return 'current';
    return recency < newest ? 'older' : 'newer';
  }

  /** Finds the rows of a table that the present export retracts. `unchecked` counts the retractions that rows without an ID may hide. */
  async retractedIn(card: DatasetCard): Promise<{ rows: number[]; unchecked: number }> {
    const { vault, datasets } = this.#store;
    const rows: number[] = [];
    if (this.#retractions.size === 0) return { rows, unchecked: 0 };
    const ids = rowValues(vault, 'row_id', card);
    const deletedIds = deletedRecordIds(vault, card);
    const resourceById = (row: number): string | undefined => {
      const id = ids.get(row);
      return this.#documents.get(id === undefined ? (deletedIds.get(row) ?? '') : recordIdHash(vault, id));
    };
    const unmatched = new Set<string | undefined>(this.#documents.values());
    let lacksIds = false;
    for await (const stored of datasets.allRows(card)) {
      const resource = stored.resource ?? (card.recordId === 'id' ? resourceById(stored.row) : undefined);
      lacksIds ||= resource === undefined && card.recordId !== 'id';
      unmatched.delete(resource);
      const times = [resource, stored.person].flatMap((hash) =>
        hash ? (this.#retractions.get(shortHash(hash)) ?? []) : [],
      );
      if (times.some((since) => since >= this.newest(resource))) rows.push(stored.row);
    }
    return { rows, unchecked: lacksIds ? unmatched.size : 0 };
  }

  /** Returns what must be remembered of the present export: its retractions, and those of these versions that are new. */
  statesAfter(letters: readonly { resource?: string | undefined; recency?: number | undefined }[]): LetterStates[] {
    const versions = letters.flatMap(({ resource, recency = 0 }): LetterStates['resources'] =>
      resource !== undefined && recency > this.newest(resource) ? [[shortHash(resource), recency]] : [],
    );
    const key = { dataset: this.#dataset, file: this.#file };
    const states: LetterStates[] = [
      { ...key, kind: 'retraction', resources: [...this.#retractions] },
      { ...key, kind: 'version', resources: versions },
    ];
    return states.filter(({ resources }) => resources.length > 0);
  }

  #statesOf(hash: string | null | undefined, kind: LetterStates['kind']) {
    if (!hash) return [];
    const states = this.#cached.get(hash) ?? statesOfResource(this.#store.vault, this.#dataset, shortHash(hash));
    if (this.#cached.size === maxCachedResources) this.#cached.clear();
    this.#cached.set(hash, states);
    return states.filter((state) => state.kind === kind);
  }
}
