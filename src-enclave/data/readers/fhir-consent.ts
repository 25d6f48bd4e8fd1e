// Collects the Consent resources of a FHIR export, and derives one decision for each patient. The statuses are those of the code system
// consent-state-codes in R4 and R5. fhir-provisions.ts reads the rules within a resource.

import { groupBy } from '../../common/base/group-by.ts';
import {
  type FileDecision,
  type PatientDecision,
  type TimeSpan,
  decidedAt,
  prevailingOf,
} from './consent-decisions.ts';
import { type Provisions, type Verdict, codesIn, readProvisions, undecided } from './fhir-provisions.ts';
import { personOf, typeOf } from './fhir-references.ts';
import { deletedBy, versionOf } from './fhir-versions.ts';
import { listOf, member, textAt } from './json-value.ts';

type Entry = FileDecision &
  Omit<Provisions, 'verdict'> & {
    readonly reference: string;
    readonly recency: number;
    readonly patientId: string;
    /** The patient's identifier, by which a resource may refer to them instead. */
    readonly identifier: string;
    /** Present if the consent was terminated. Its own date is then that of the signature, and not that of the termination. */
    readonly endedAtMs?: number | null;
  };

export type FhirDecision = PatientDecision & Pick<Provisions, 'dataPeriods'>;

function withStatus(verdict: Verdict, consent: object): Verdict | null {
  const status = textAt(consent, 'status');
  const isRefusal = verdict.decision === 'refused';
  if (['draft', 'proposed', 'not-done'].includes(status)) return null;
  if (status === 'entered-in-error') return isRefusal ? null : undecided('void');
  // An opt-out that has ended is no refusal.
  if (status === 'inactive' && (isRefusal || verdict.remark === 'no-research-policy')) return null;
  if (status === 'inactive' || status === 'rejected' || isRefusal) return { decision: 'refused' };
  return status === 'active' && member(consent, 'modifierExtension') === undefined ? verdict : undecided('unreadable');
}

const identifierOf = (identifier: unknown): string => `${textAt(identifier, 'system')}|${textAt(identifier, 'value')}`;

/** Unites the periods of a patient's resources. A denial of further collection shortens those that were signed before it. */
function dataPeriodsOf(entries: readonly Entry[]): readonly TimeSpan[] | null {
  if (entries.every(({ dataPeriods }) => dataPeriods === null)) return null;
  return entries.flatMap(({ dataPeriods, atMs }) => {
    const ends = entries.flatMap((other) =>
      (other.atMs ?? Infinity) >= (atMs ?? 0) ? (other.collectionEndsMs ?? []) : [],
    );
    return (dataPeriods ?? []).map(({ fromMs, toMs }) => ({ fromMs, toMs: Math.min(toMs, Math.min(...ends) - 1) }));
  });
}

/** Some consent managers write one resource for each policy, so a resource without a say counts only if there is no other. */
const hasSay = ({ remark }: Entry): boolean => remark !== 'void' && remark !== 'no-research-policy';

export class FhirConsents {
  readonly #nowMs: number;
  readonly #entries: Entry[] = [];
  readonly #newest = new Map<string, number>();
  readonly #deleted = new Set<string>();
  /** The ID of the Patient with each identifier. It is empty if several have it. */
  readonly #patients = new Map<string, string>();

  constructor(nowMs = Date.now()) {
    this.#nowMs = nowMs;
  }

  /** Takes any resource of the export. */
  add(resource: object): void {
    const id = textAt(resource, 'id');
    for (const reference of deletedBy(resource) ?? [])
      if (reference.startsWith('Consent/')) this.#deleted.add(reference);
    if (typeOf(resource) === 'Consent') this.#addConsent(resource, id === '' ? '' : `Consent/${id}`);
    if (typeOf(resource) === 'Patient')
      for (const key of listOf(member(resource, 'identifier')).map(identifierOf))
        if (!key.endsWith('|')) this.#patients.set(key, (this.#patients.get(key) ?? id) === id ? id : '');
  }

  #addConsent(consent: object, reference: string): void {
    const { recency } = versionOf(consent);
    if (reference !== '') this.#newest.set(reference, Math.max(recency, this.#newest.get(reference) ?? 0));
    const { verdict: stated, ...limits } = readProvisions(consent, this.#nowMs);
    const verdict = stated && withStatus(stated, consent);
    if (verdict === null) return;
    const status = textAt(consent, 'status');
    const dated = (written: string) => decidedAt(written, verdict.decision, this.#nowMs);
    this.#entries.push({
      ...verdict,
      ...(status === 'active' ? limits : { dataPeriods: null }),
      ...(status === 'inactive' && { endedAtMs: dated(textAt(consent, 'meta', 'lastUpdated')) }),
      atMs: verdict.remark === 'void' ? null : dated(textAt(consent, 'dateTime') || textAt(consent, 'date')),
      reference,
      recency,
      patientId: personOf(consent),
      identifier: identifierOf(member(consent, 'patient', 'identifier') ?? member(consent, 'subject', 'identifier')),
    });
  }

  /** Returns each patient's decision, and the number of refusals whose patient could not be found. */
  result(): { readonly decisions: readonly FhirDecision[]; readonly unattributed: number } {
    const current = this.#entries
      .filter(({ reference, recency }) => recency >= (this.#newest.get(reference) ?? 0))
      .map((entry): Entry => {
        const isVoid = entry.decision === 'consented' && this.#deleted.has(entry.reference);
        return isVoid ? { ...entry, ...undecided('void'), atMs: null, dataPeriods: null } : entry;
      });
    const byPatient = groupBy(
      current,
      ({ patientId, identifier }) => patientId || (this.#patients.get(identifier) ?? ''),
    );
    const decisions = [...byPatient].flatMap(([patientId, entries]) => {
      const latest = prevailingOf(entries.filter(hasSay)) ?? prevailingOf(entries);
      if (patientId === '' || latest === undefined) return [];
      const { decision, untilMs, remark, atMs, endedAtMs = atMs } = latest;
      return { patientId, decision, untilMs, remark, atMs: endedAtMs, dataPeriods: dataPeriodsOf(entries) };
    });
    return { decisions, unattributed: byPatient.get('')?.filter(({ decision }) => decision === 'refused').length ?? 0 };
  }
}

/** True for the confidentiality codes "restricted" and "very restricted" (HL7 v3 Confidentiality). */
export const isRestricted = (resource: object): boolean =>
  [
    ...codesIn(resource, 'securityLabel'),
    ...codesIn(member(resource, 'meta'), 'security'),
    textAt(resource, 'confidentiality'),
  ].some((code) => code === 'R' || code === 'V');
