// Knows the further IDs of one dataset's FHIR patients, such as their hospital numbers. Unlike a link, an identifier merges nobody, because
// two patients may share one: a placeholder, a family's insurance number, or the same digits in two systems.

import type { Identifiers } from './register-content.ts';

type Pairs = Readonly<Identifiers['pairs']>;

export class IdentifierIndex {
  readonly items: readonly Identifiers[];
  #byPatient: ReadonlyMap<number, Pairs> | undefined;
  #byIdentifier: ReadonlyMap<number, Pairs> | undefined;

  constructor(items: readonly Identifiers[]) {
    this.items = items;
  }

  get pairs(): Pairs {
    return this.items.flatMap(({ pairs }) => pairs);
  }

  identifiersOf(patient: number): number[] {
    this.#byPatient ??= Map.groupBy(this.pairs, ([own]) => own);
    return this.#byPatient.get(patient)?.map(([, identifier]) => identifier) ?? [];
  }

  patientsWith(identifier: number): number[] {
    this.#byIdentifier ??= Map.groupBy(this.pairs, ([, own]) => own);
    return this.#byIdentifier.get(identifier)?.map(([patient]) => patient) ?? [];
  }

  /** Returns the patients who have this hash as an identifier or as their resource ID. */
  meaningsOf(hash: number): number[] {
    return [...this.patientsWith(hash), ...(this.identifiersOf(hash).length > 0 ? [hash] : [])];
  }
}
