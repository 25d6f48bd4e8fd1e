// Reads a FHIR resource's type and references. It is apart from fhir-resource.ts, so that reading consent does not load the HTML reader.

import { textAt } from './json-value.ts';

export const typeOf = (resource: unknown): string => textAt(resource, 'resourceType');

/** Returns the ID in a relative, absolute or URN reference to a resource of `type`. Empty if it is no such reference. */
export function idInReference(reference: string, type: string): string {
  const found = /(?:^|\/)([A-Za-z]{1,40})\/([A-Za-z0-9\-.]{1,64})(?:\/_history\/[A-Za-z0-9\-.]{1,64})?$/.exec(
    reference,
  );
  if (found !== null) return found[1] === type ? (found[2] ?? '') : '';
  return /^urn:(?:uuid|oid):[A-Za-z0-9\-.]{1,64}$/.test(reference)
    ? reference.slice(reference.lastIndexOf(':') + 1)
    : '';
}

export function personOf(resource: object): string {
  const reference = textAt(resource, 'subject', 'reference') || textAt(resource, 'patient', 'reference');
  return idInReference(reference, 'Patient');
}
