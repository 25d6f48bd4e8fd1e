// Collects the names, numbers and addresses of a FHIR Patient. They are redacted from the patient's texts and never become columns.
// The elements are those of Patient, HumanName, ContactPoint and Address in FHIR R4 and R5.

import type { IdentifierClass } from '../identifiers/identifier-class.ts';
import { listOf, member, textAt } from './json-value.ts';
import type { OwnIdentifier } from './own-identifiers.ts';
import { personOf, typeOf } from './fhir-references.ts';
import { RowStore } from '../../security/storage/row-store.ts';

const membersOf = (holders: readonly unknown[], ...keys: readonly string[]): readonly unknown[] =>
  holders.flatMap((holder) => keys.flatMap((key) => listOf(member(holder, key))));

const asIdentifiers = (name: IdentifierClass, values: readonly unknown[]): OwnIdentifier[] =>
  values.flatMap((value) => (typeof value === 'string' ? { class: name, value } : []));

function patientIdentifiers(patient: unknown): readonly OwnIdentifier[] {
  const people = [patient, ...membersOf([patient], 'contact')];
  return [
    ...asIdentifiers('name', membersOf(membersOf(people, 'name'), 'text', 'given', 'family')),
    ...asIdentifiers('record-number', membersOf(membersOf([patient], 'identifier'), 'value')),
    ...asIdentifiers('place', membersOf(membersOf(people, 'address'), 'line', 'city', 'postalCode')),
    ...membersOf(people, 'telecom').flatMap((point) =>
      asIdentifiers(textAt(point, 'system') === 'email' ? 'email' : 'phone', [member(point, 'value')]),
    ),
  ];
}

/** Returns what a resource itself says about its patient, in the reference or in a contained Patient. */
function subjectIdentifiers(resource: object): readonly OwnIdentifier[] {
  const references = membersOf([resource], 'subject', 'patient');
  const contained = membersOf([resource], 'contained').filter((one) => typeOf(one) === 'Patient');
  return [
    ...asIdentifiers('name', membersOf(references, 'display')).map((one) => ({
      ...one,
      heading: 'ambiguous' as const,
    })),
    ...asIdentifiers('record-number', membersOf(membersOf(references, 'identifier'), 'value')),
    ...contained.flatMap(patientIdentifiers),
  ];
}

type Entry = { readonly identifiers: readonly OwnIdentifier[] };

/** Holds the identifiers of an export's patients. Those of a large export move to an encrypted temporary file. */
export class PatientIdentifiers {
  readonly #store = new RowStore<Entry>(['identifiers']);
  readonly #byId = new Map<string, Entry>();

  /** Adds a Patient. All of its versions count, because an old letter has the old name. */
  add(id: string, patient: object): void {
    const identifiers = [...(this.#byId.get(id)?.identifiers ?? []), ...patientIdentifiers(patient)];
    if (id !== '' && identifiers.length > 0) this.#byId.set(id, this.#store.keep({ identifiers }));
  }

  of(resource: object): readonly OwnIdentifier[] {
    return [...(this.#byId.get(personOf(resource))?.identifiers ?? []), ...subjectIdentifiers(resource)];
  }
}
