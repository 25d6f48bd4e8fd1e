// Finds what a FHIR export says about consent outside its Consent resources. These sources may leave a patient out, but never admit one.

import { codesIn } from './fhir-codes.ts';
import { patientReferenceOf, typeOf } from './fhir-references.ts';
import { isObject, listOf, member, textAt } from '../tables/json-value.ts';

/** A subject is off study after completing it, but also after withdrawing from it (https://hl7.org/fhir/R4/researchsubject.html). */
const endedStates = ['withdrawn', 'off-study'];

/** Returns the state of a ResearchSubject that has left its study. R4 has it in `status`, and R5 in `progress.subjectState`. */
export function endedStateOf(subject: object): string | undefined {
  const states = new Set(listOf(member(subject, 'progress')).flatMap((step) => codesIn(step, 'subjectState')));
  return endedStates.find((state) => state === textAt(subject, 'status') || states.has(state));
}

/** Returns the Consents that a resource contains. One that refers to no patient outside the resource is about the resource's patient. */
export function containedConsents(resource: object): readonly object[] {
  const reference = typeOf(resource) === 'Patient' ? `Patient/${textAt(resource, 'id')}` : patientReferenceOf(resource);
  return listOf(member(resource, 'contained'))
    .filter(isObject)
    .filter((one) => typeOf(one) === 'Consent')
    .map((consent) =>
      /^(?:#|$)/.test(patientReferenceOf(consent)) ? { ...consent, subject: { reference } } : consent,
    );
}
