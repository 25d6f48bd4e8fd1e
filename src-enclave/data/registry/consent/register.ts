// The register of patients' decisions in memory (docs/decisions/0057). It is immutable, so a change can be previewed on a copy.

import { assertNever } from '../../../common/base/expect.ts';
import type { DecisionScope } from '../../../common/schemas/datasets/patient-consent.ts';
import { positionOf, unpackHashes, type Entry, type Numbering, type RegisterItem } from './register-content.ts';

/** One patient's part of an entry. */
export type PatientDecision = Pick<Entry, 'decidedAtMs' | 'untilMs' | 'recordedAtMs'> & { readonly entry: Entry };

type Unpacked = { readonly entry: Entry; readonly patients: Float64Array };

/** Years of nightly files leave many small entries, which are indexed by patient. The few longer ones are searched one by one. */
const maxIndexedPatients = 10_000;

export class Register {
  readonly items: readonly RegisterItem[];
  readonly entries: readonly Entry[];
  readonly #unpacked = new Map<Entry, Unpacked>();
  readonly #long: Unpacked[] = [];
  readonly #byPatient = new Map<number, readonly Unpacked[]>();
  readonly #numberings = new Map<string, Numbering>();
  readonly #origins = new Map<string, string>();

  /** @param base A register whose entries need not be unpacked again. */
  constructor(items: readonly RegisterItem[], base?: Register) {
    this.items = items;
    this.entries = items.filter((item) => item.kind === 'entry');
    for (const entry of this.entries) {
      const unpacked = (base && base.#unpacked.get(entry)) ?? { entry, patients: unpackHashes(entry.patients) };
      this.#unpacked.set(entry, unpacked);
      if (unpacked.patients.length > maxIndexedPatients) this.#long.push(unpacked);
      else
        for (const hash of new Set(unpacked.patients))
          this.#byPatient.set(hash, [...(this.#byPatient.get(hash) ?? []), unpacked]);
    }
    for (const item of items) if (item.kind === 'question') this.#origins.set(item.dataset, this.#originOf(item.of));
    for (const item of items)
      if (item.kind === 'numbering' && item.recordedAtMs >= (this.numberingOf(item.dataset)?.recordedAtMs ?? 0))
        this.#numberings.set(this.#originOf(item.dataset), item);
  }

  with(items: readonly RegisterItem[]): Register {
    return items.length === 0 ? this : new Register([...this.items, ...items], this);
  }

  /** Returns undefined for a dataset of an earlier release, until the register next changes. */
  numberingOf(dataset: string): Numbering | undefined {
    return this.#numberings.get(this.#originOf(dataset));
  }

  /** Returns a time for a new item that is later than all recorded ones, even if the clock was put back. */
  nextTime(nowMs: number): number {
    const timed = [...this.entries, ...this.#numberings.values()];
    return timed.reduce((latest, { recordedAtMs }) => Math.max(latest, recordedAtMs + 1), nowMs);
  }

  /** Returns the first time after `nowMs` at which a consent ends, or Infinity. */
  nextExpiry(nowMs: number): number {
    const ends = this.entries.flatMap(({ dates, untilMs }) => dates?.map(([, end]) => end) ?? untilMs);
    return ends.reduce<number>((first, end) => (end !== null && end > nowMs ? Math.min(first, end) : first), Infinity);
  }

  /** Returns the decisions under one hash, in every scope. */
  decisionsUnder(hash: number): PatientDecision[] {
    const found: PatientDecision[] = [];
    for (const { entry, patients } of this.#byPatient.get(hash)?.concat(this.#long) ?? this.#long)
      for (let at = positionOf(patients, hash); at >= 0 && patients[at] === hash; at++) {
        const [decidedAtMs, untilMs] = entry.dates?.[at] ?? [entry.decidedAtMs, entry.untilMs];
        found.push({ entry, decidedAtMs, untilMs, recordedAtMs: entry.recordedAtMs });
      }
    return found;
  }

  /** @param isRefusal A refusal that names no kind of ID also reaches the datasets whose kind is only inferred. */
  reaches(scope: DecisionScope, dataset: string, isRefusal: boolean): boolean {
    const own = this.numberingOf(dataset);
    const hasSameLetters = (other: string): boolean => this.#originOf(other) === this.#originOf(dataset);
    const isOfSameKind = (other: string | null): boolean =>
      hasSameLetters(other ?? '') || (own !== undefined && this.numberingOf(other ?? '')?.idKind === own.idKind);
    switch (scope.kind) {
      case 'dataset':
        return hasSameLetters(scope.dataset);
      case 'id-kind':
        return scope.idKind === own?.idKind || isOfSameKind(scope.dataset);
      case 'all':
        return scope.foundIn.length === 0 || scope.foundIn.some(isOfSameKind) || (isRefusal && !own?.isDeclared);
      default:
        return assertNever(scope);
    }
  }

  /** Returns the dataset from which a question has its letters. */
  #originOf(dataset: string): string {
    return this.#origins.get(dataset) ?? dataset;
  }
}
