// Decides whether a FHIR export says that a patient has refused research, or that a document is restricted. Periods and actors are not
// evaluated. The sources are the Consent resource of FHIR R4 and R5, and the consent module of the German Medical Informatics Initiative.

import { personOf } from './fhir-resource.ts';
import { listOf, member, textAt } from './json-value.ts';

/** The broad consent's policy "MDAT wissenschaftlich nutzen", which is the scientific use of medical data. */
const scientificUse = '2.16.840.1.113883.3.1937.777.24.5.3.8';
const researchCodes: ReadonlySet<string> = new Set(['research', 'HRESCH', scientificUse]);
/** The codes of consents to treatment and of advance directives. */
const clinicalCodes: ReadonlySet<string> = new Set(['treatment', 'adr', 'acd', 'dnr', 'polst', 'hcd']);

/** Returns the codes of the Codings and CodeableConcepts in these members. */
const codesIn = (holder: unknown, ...names: readonly string[]): readonly string[] =>
  names
    .flatMap((name) => listOf(member(holder, name)))
    .flatMap((concept) => [concept, ...listOf(member(concept, 'coding'))])
    .flatMap((coding) => textAt(coding, 'code') || []);

/** Returns whether a Consent permits research, or null if it is about something else. */
function permitsResearch(consent: object): boolean | null {
  if (codesIn(consent, 'scope', 'category').some((code) => clinicalCodes.has(code))) return null;
  const outer = listOf(member(consent, 'provision'));
  const provisions = [...outer, ...outer.flatMap((one) => listOf(member(one, 'provision')))];
  const subjectsOf = (provision: unknown) => codesIn(provision, 'code', 'purpose');
  const specific = provisions.findLast((one) => subjectsOf(one).some((code) => researchCodes.has(code)));
  const decision = textAt(consent, 'decision');
  // In R5, a provision has no type, and is an exception to the decision.
  if (specific !== undefined && decision !== '') return (decision === 'deny') === outer.includes(specific);
  if (specific === undefined && decision === '' && subjectsOf(outer[0]).length > 0) return null;
  const type = textAt(specific, 'type') || decision || textAt(outer[0], 'type');
  return type === '' ? !codesIn(consent, 'policyRule').includes('OPTOUT') : type !== 'deny';
}

/** Keeps each patient's latest decision. Of two decisions whose order is unknown, the refusal counts. */
export class FhirConsents {
  readonly #latest = new Map<string, { readonly atMs: number; readonly hasRefused: boolean }>();

  add(consent: object): void {
    const patient = personOf(consent);
    const status = textAt(consent, 'status');
    const isPermitted = permitsResearch(consent);
    if (patient === '' || isPermitted === null || ['draft', 'proposed', 'entered-in-error'].includes(status)) return;
    const hasEnded = status === 'inactive' || status === 'rejected';
    // An opt-out that has ended is no refusal.
    if (status === 'inactive' && !isPermitted) return;
    const hasRefused = hasEnded || !isPermitted;
    const atMs = Date.parse(textAt(consent, 'dateTime') || textAt(consent, 'date'));
    const known = this.#latest.get(patient);
    if (known === undefined || atMs > known.atMs || (hasRefused && !(atMs < known.atMs)))
      this.#latest.set(patient, { atMs, hasRefused });
  }

  hasRefused(patient: string): boolean {
    return this.#latest.get(patient)?.hasRefused === true;
  }

  refusers(): readonly string[] {
    return [...this.#latest.keys()].filter((patient) => this.hasRefused(patient));
  }
}

/** True for the confidentiality codes "restricted" and "very restricted" (HL7 v3 Confidentiality). */
export const isRestricted = (resource: object): boolean =>
  [
    ...codesIn(resource, 'securityLabel'),
    ...codesIn(member(resource, 'meta'), 'security'),
    textAt(resource, 'confidentiality'),
  ].some((code) => code === 'R' || code === 'V');
