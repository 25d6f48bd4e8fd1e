// The register of patients' decisions in memory (docs/design.md#the-register-of-decisions). It is immutable, so a change can be previewed
// on a copy.

import { assertNever } from '../../../common/base/expect.ts';
import { type DecisionScope, hospitalIdKind, ownIdKind } from '../../../common/schemas/datasets/patient-consent.ts';
import { IdentifierIndex } from './identifier-index.ts';
import {
  datasetOf,
  keyOf,
  positionOf,
  unpackHashes,
  type Entry,
  type FileStatement,
  type Numbering,
  type RegisterItem,
} from './register-content.ts';

/** One patient's part of an entry. */
export type PatientDecision = Pick<Entry, 'decidedAtMs' | 'untilMs' | 'recordedAtMs'> & { readonly entry: Entry };

type Unpacked = { readonly entry: Entry; readonly patients: Float64Array };

/** Years of nightly files leave many small entries, which are indexed by patient. The few longer ones are searched one by one. */
const maxIndexedPatients = 10_000;

export class Register {
  readonly items: readonly RegisterItem[];
  /** The entries and statements that have not been revoked as a whole. */
  readonly entries: readonly Entry[];
  readonly statements: readonly FileStatement[];
  /** The identifiers of FHIR patients, by the dataset that has their letters. */
  readonly identifiers = new Map<string, IdentifierIndex>();
  readonly #revokedPatients = new Map<Entry, Set<number>>();
  readonly #unpacked = new Map<Entry, Unpacked>();
  readonly #long: Unpacked[] = [];
  readonly #byPatient = new Map<number, Unpacked[]>();
  readonly #numberings = new Map<string, Numbering>();
  readonly #origins = new Map<string, string>();

  /** @param base A register whose entries need not be unpacked again. */
  constructor(items: readonly RegisterItem[], base?: Register) {
    this.items = items;
    const standing = this.#withoutRevoked(items);
    this.entries = standing.filter((item) => item.kind === 'entry');
    this.statements = standing.filter((item) => item.kind === 'statement');
    for (const entry of this.entries) {
      const unpacked = (base && base.#unpacked.get(entry)) ?? { entry, patients: unpackHashes(entry.patients) };
      this.#unpacked.set(entry, unpacked);
      if (unpacked.patients.length > maxIndexedPatients) this.#long.push(unpacked);
      else this.#index(unpacked);
    }
    for (const item of items) if (item.kind === 'question') this.#origins.set(item.dataset, this.originOf(item.of));
    for (const item of items)
      if (item.kind === 'numbering' && item.recordedAtMs >= (this.numberingOf(item.dataset)?.recordedAtMs ?? 0))
        this.#numberings.set(this.originOf(item.dataset), item);
    const identifiers = items.filter((item) => item.kind === 'identifiers');
    for (const [dataset, own] of Map.groupBy(identifiers, (item) => this.originOf(item.dataset))) {
      const known = base?.identifiers.get(dataset);
      const isSame = known?.items.length === own.length && own.every((item, at) => item === known.items[at]);
      this.identifiers.set(dataset, isSame ? known : new IdentifierIndex(own));
    }
  }

  with(items: readonly RegisterItem[]): Register {
    return items.length === 0 ? this : new Register([...this.items, ...items], this);
  }

  /** Returns undefined if none is recorded yet (migrations/consent-register.ts). */
  numberingOf(dataset: string): Numbering | undefined {
    return this.#numberings.get(this.originOf(dataset));
  }

  idKindOf(dataset: string): string {
    return this.numberingOf(dataset)?.idKind ?? ownIdKind(this.originOf(dataset));
  }

  /** The hospital's kind of patient ID, and every kind that a dataset or a decision has. */
  get idKinds(): string[] {
    const numberings = this.items.filter((item) => item.kind === 'numbering');
    // A decision that was entered for a dataset follows that dataset to its present kind.
    const named = this.entries.flatMap(({ scope }) =>
      scope.kind === 'id-kind' && this.numberingOf(scope.dataset ?? '') === undefined ? scope.idKind : [],
    );
    const current = numberings.map(({ dataset }) => this.idKindOf(dataset));
    return [...new Set([hospitalIdKind, ...current, ...named])];
  }

  /** Returns the dataset whose own numbering this kind is. */
  ownerOf(idKind: string): string | undefined {
    return [...this.#numberings].find(([dataset, own]) => own.idKind === idKind && ownIdKind(dataset) === idKind)?.[0];
  }

  /** False for the kind that a dataset has only because nobody has said which it is, even if another dataset has joined it. */
  isConfirmed(idKind: string): boolean {
    const owner = this.ownerOf(idKind);
    const numberings = [...this.#numberings.values()].filter(
      (one) => one.idKind === idKind && (owner === undefined || this.originOf(one.dataset) === owner),
    );
    return idKind === hospitalIdKind || numberings.some(({ isDeclared }) => isDeclared);
  }

  /** Returns a time for a new item that is later than all recorded ones, even if the clock was put back. */
  nextTime(nowMs: number): number {
    const timed = this.items.filter((item) => 'recordedAtMs' in item);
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
        if (this.#revokedPatients.get(entry)?.has(hash)) break;
        const [decidedAtMs, untilMs] = entry.dates?.[at] ?? [entry.decidedAtMs, entry.untilMs];
        found.push({ entry, decidedAtMs, untilMs, recordedAtMs: entry.recordedAtMs });
      }
    return found;
  }

  /** Returns the number of hashes for which an entry has been revoked. */
  revokedIn(entry: Entry): number {
    return this.#revokedPatients.get(entry)?.size ?? 0;
  }

  /** True if the decision was entered for this dataset, or for another question about its letters. */
  cameWith({ scope }: Entry | FileStatement, dataset: string): boolean {
    return this.originOf(datasetOf(scope) ?? '') === this.originOf(dataset);
  }

  /** If a dataset's kind is changed, its refusals apply to both kinds, but its consents only to the new one. */
  applies({ decision, scope }: Entry | FileStatement, dataset: string): boolean {
    const moved = decision === 'consented' && scope.kind === 'id-kind' && this.numberingOf(scope.dataset ?? '');
    return this.reaches(moved ? { ...scope, idKind: moved.idKind } : scope, dataset, decision === 'refused');
  }

  /**
   * @param isRefusal A refusal that names no kind of ID also reaches the datasets whose kind is not declared. A consent that names none, and
   * was found nowhere, reaches only the hospital's IDs.
   */
  reaches(scope: DecisionScope, dataset: string, isRefusal: boolean): boolean {
    const own = this.numberingOf(dataset);
    const hasSameLetters = (other: string): boolean => this.originOf(other) === this.originOf(dataset);
    const isOfSameKind = (other: string | null): boolean =>
      hasSameLetters(other ?? '') || (own !== undefined && this.numberingOf(other ?? '')?.idKind === own.idKind);
    switch (scope.kind) {
      case 'dataset':
        return hasSameLetters(scope.dataset);
      case 'id-kind':
        return scope.idKind === own?.idKind || isOfSameKind(scope.dataset);
      case 'all':
        if (scope.foundIn.length === 0) return isRefusal || own?.idKind === hospitalIdKind;
        return scope.foundIn.some(isOfSameKind) || (isRefusal && !own?.isDeclared);
      default:
        return assertNever(scope);
    }
  }

  /** Returns the dataset from which a question has its letters. */
  originOf(dataset: string): string {
    return this.#origins.get(dataset) ?? dataset;
  }

  #index(unpacked: Unpacked): void {
    for (const hash of unpacked.patients) {
      const entries = this.#byPatient.get(hash);
      if (entries === undefined) this.#byPatient.set(hash, [unpacked]);
      else if (entries.at(-1) !== unpacked) entries.push(unpacked);
    }
  }

  /** Drops what is revoked as a whole, and notes the patients for whom other entries are revoked. */
  #withoutRevoked(items: readonly RegisterItem[]): readonly RegisterItem[] {
    const revocations = items.flatMap((item) =>
      item.kind === 'revocation' ? item.keys.map((key) => ({ key, patients: item.patients })) : [],
    );
    if (revocations.length === 0) return items;
    const byKey = Map.groupBy(revocations, ({ key }) => key);
    return items.filter((item) => {
      if (item.kind !== 'entry' && item.kind !== 'statement') return true;
      const own = byKey.get(keyOf(item)) ?? [];
      const hashes = own.flatMap(({ patients = '' }) => [...unpackHashes(patients)]);
      if (item.kind === 'entry' && hashes.length > 0) this.#revokedPatients.set(item, new Set(hashes));
      return own.every(({ patients }) => patients !== undefined);
    });
  }
}
