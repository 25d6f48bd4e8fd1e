// Reads a FHIR resource's type and references. It is apart from fhir-resource.ts, so that reading consent does not load the HTML reader.

import { textAt } from '../tables/json-value.ts';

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

export const patientReferenceOf = (resource: object): string =>
  textAt(resource, 'subject', 'reference') || textAt(resource, 'patient', 'reference');

export const personOf = (resource: object): string => idInReference(patientReferenceOf(resource), 'Patient');

/** Returns the server of an absolute reference to a Patient. Empty for a relative or URN reference. */
const serverOf = (reference: string): string => /^(https?:\/\/.+)\/Patient\//.exec(reference)?.[1] ?? '';

/**
 * Learns the address of an export's own server from its clinical resources. An ID is unique only within its server
 * (https://hl7.org/fhir/R4/references.html), so a Consent or a link that names another server does not mean the local patient with that ID.
 */
export class ExportServers {
  readonly #servers = new Set(['']);

  add(resource: object): void {
    if (!['Consent', 'Patient', 'ResearchSubject'].includes(typeOf(resource)))
      this.#servers.add(serverOf(patientReferenceOf(resource)));
  }

  isLocal(reference: string): boolean {
    return this.#servers.has(serverOf(reference));
  }
}
