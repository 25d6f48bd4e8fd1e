// Collects the names, numbers and addresses of a FHIR Patient. They are redacted from the patient's texts and never become columns.
// The elements are those of Patient, HumanName, ContactPoint and Address in FHIR R4 and R5.

import type { IdentifierClass } from '../../identifiers/identifier-class.ts';
import { listOf, member, textAt } from '../tables/json-value.ts';
import type { OwnIdentifier } from '../own-identifiers.ts';
import { personOf, typeOf } from './fhir-references.ts';
import { RowStore } from '../../../security/storage/row-store.ts';

const membersOf = (holders: readonly unknown[], ...keys: readonly string[]): readonly unknown[] =>
  holders.flatMap((holder) => keys.flatMap((key) => listOf(member(holder, key))));

const asIdentifiers = (name: IdentifierClass, values: readonly unknown[]): OwnIdentifier[] =>
  values.flatMap((value) => (typeof value === 'string' ? { class: name, value } : []));

/** Returns the patient's reference and the identifiers that a Patient, or another resource's subject, has for them. */
export function furtherIdsIn(resource: object, id: string): readonly string[] {
  const holders = typeOf(resource) === 'Patient' ? [resource] : membersOf([resource], 'subject', 'patient');
  const values = membersOf(holders, 'identifier').flatMap((identifier) => textAt(identifier, 'value') || []);
  return id === '' ? [] : [`Patient/${id}`, ...values];
}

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

const keyOf = (identifier: OwnIdentifier): string => `${identifier.class} ${identifier.value}`;

/** Holds the identifiers of an export's patients. Those of a large export move to an encrypted temporary file. */
export class PatientIdentifiers {
  readonly #store = new RowStore<Entry>(['identifiers']);
  readonly #byId = new Map<string, Entry[]>();
  readonly #known = new Map<string, Set<string>>();

  /** Adds a Patient. All of its versions count, because an old letter has the old name. */
  add(id: string, patient: object): void {
    if (id === '') return;
    const entries = this.#byId.get(id) ?? [];
    const [first] = entries;
    // Only a patient with several versions needs a set of the values that are already kept.
    const known = this.#known.get(id) ?? new Set(first?.identifiers.map(keyOf));
    if (first !== undefined) this.#known.set(id, known);
    const identifiers = patientIdentifiers(patient).filter((one) => !known.has(keyOf(one)));
    if (identifiers.length === 0) return;
    for (const one of identifiers) known.add(keyOf(one));
    entries.push(this.#store.keep({ identifiers }));
    this.#byId.set(id, entries);
  }

  of(resource: object): readonly OwnIdentifier[] {
    const entries = this.#byId.get(personOf(resource)) ?? [];
    return [...entries.flatMap(({ identifiers }) => identifiers), ...subjectIdentifiers(resource)];
  }
}
