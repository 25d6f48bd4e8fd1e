// Looks up the codes of a FHIR Consent, and words its elements for the person who is asked about them. The codes are those of the HL7
// code systems consentscope, consentcategorycodes, consentpolicycodes, consentaction, v3-ActCode and v3-ActReason, and of LOINC.

import { isObject, listOf, member, textAt } from '../tables/json-value.ts';

/** `general` codes fit any consent. `other` marks a purpose or an action that is not research or the use of data. */
export type Topic = 'research' | 'privacy' | 'care' | 'general' | 'opt-in' | 'opt-out' | 'use' | 'other' | 'unknown';
export type Vocabulary = ReadonlyMap<string, Topic>;
export type Term = { readonly name: string; readonly topic: Topic };

const vocabulary = (codes: Partial<Record<Topic, readonly string[]>>): Vocabulary => {
  const topics: readonly Topic[] = ['research', 'privacy', 'care', 'general', 'opt-in', 'opt-out', 'use', 'other'];
  return new Map(topics.flatMap((topic) => (codes[topic] ?? []).map((code) => [code, topic] as const)));
};

export const subjectCodes = vocabulary({
  research: ['research', 'HRESCH'],
  privacy: ['patient-privacy', 'npp'],
  care: ['treatment', 'adr', 'acd', 'dnr', 'polst', 'hcd', '64293-4'],
  general: ['59284-0', '57016-8', '64292-6'],
});

/** STU3 writes the policy as a URI. */
export const policyCodes = vocabulary({
  research: ['cric', 'hipaa-research'],
  'opt-in': ['OPTIN', 'http://hl7.org/fhir/ConsentPolicy/opt-in'],
  'opt-out': ['OPTOUT', 'OPTOUTE', 'http://hl7.org/fhir/ConsentPolicy/opt-out'],
});

/** The codes for certain kinds of research, such as CLINTRCH, are absent, because only a person knows whether a study is of that kind. */
export const purposeCodes = vocabulary({
  research: ['research', 'HRESCH'],
  other: ['TREAT', 'ETREAT', 'BTG', 'COC', 'HPAYMT', 'HOPERAT', 'HMARKT', 'HDIRECT', 'PATRQT', 'FAMRQT', 'PUBHLTH'],
});

export const actionCodes = vocabulary({ use: ['use', 'access'], other: ['collect', 'disclose', 'correct'] });

const standardSystem =
  /^(?:$|https?:\/\/(?:terminology\.hl7\.org|hl7\.org\/fhir|loinc\.org)(?:\/|$)|urn:oid:2\.16\.840\.1\.113883\.(?:5\.[48]|6\.1)$)/;
const maxTextLength = 200;

/** Returns the Codings of a list of Codings or CodeableConcepts. A concept without any is returned as it is. */
export const codingsIn = (concepts: unknown): readonly unknown[] =>
  listOf(concepts).flatMap((concept) => {
    const codings = listOf(member(concept, 'coding'));
    return codings.length > 0 ? codings : [concept];
  });

export const codesIn = (holder: unknown, name: string): readonly string[] =>
  codingsIn(member(holder, name)).flatMap((coding) => textAt(coding, 'code') || []);

/** Words the elements of the Consent resources of one export. Free text is redacted, and a reference to a person or a record loses its ID. */
export class ConsentWording {
  readonly #redact: (text: string) => string;
  readonly #redacted = new Map<string, string>();

  constructor(redact: (text: string) => string) {
    this.#redact = redact;
  }

  text(written: string): string {
    const start = written.slice(0, maxTextLength);
    const redacted = this.#redacted.get(start) ?? this.#redact(start);
    if (this.#redacted.size < 10_000) this.#redacted.set(start, redacted);
    return redacted;
  }

  /** An address names a policy, a code system or an extension. Its query, or a long number in its path, may name a patient's document. */
  address(uri: string): string {
    if (/^urn:oid:[\d.]+$/.test(uri)) return uri;
    if (!/^(?:https?|urn):\S+$/.test(uri)) return this.text(uri);
    return uri.replace(/^https?:\/\/|[?#].*/g, '').replace(/(?<=\/Patient\/)[^/]+|[\da-f-]{32,}|\d{5,}/gi, '…');
  }

  terms(concepts: unknown, known: Vocabulary): readonly Term[] {
    return codingsIn(concepts).map((coding) => {
      const code = typeof coding === 'string' ? coding : textAt(coding, 'code');
      const topic = standardSystem.test(textAt(coding, 'system')) ? known.get(code) : undefined;
      return topic === undefined ? { name: this.value(coding), topic: 'unknown' } : { name: code, topic };
    });
  }

  /** Words an element of any shape. */
  value(element: unknown): string {
    if (Array.isArray(element)) return [...new Set(element.map((one) => this.value(one)))].toSorted().join(' + ');
    if (typeof element === 'string') return `“${this.address(element)}”`;
    if (!isObject(element)) return typeof element === 'boolean' ? String(element) : '…';
    const [code, system, reference, url] = ['code', 'system', 'reference', 'url'].map((name) => textAt(element, name));
    if (code) {
      const shown = /^[\w.-]{1,64}$/.test(code) ? code : this.text(code);
      return system ? `${shown} of ${this.address(system)}` : shown;
    }
    if (reference)
      return /(?:Organization|ResearchStudy)\/[\w.-]+$|[A-Z][A-Za-z]+(?=\/[^/]+$)/.exec(reference)?.[0] ?? '…';
    const telling = Object.entries(element).filter(
      ([name, part]) => typeof part !== 'string' || ['text', 'meaning', 'type', 'valueCode'].includes(name),
    );
    const parts = telling.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, part]) => this.value(part));
    return [...(url ? [this.address(url)] : []), ...parts].join(' ') || '…';
  }
}
