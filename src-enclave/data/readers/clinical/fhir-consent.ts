// Collects the Consent resources of a FHIR export, and derives one decision for each patient. Each kind of resource has the meaning that a
// person gave it, or else the one that fhir-provisions.ts proposes. The statuses are those of consent-state-codes in R4 and R5.

import type { CellMeaning, ConsentRemark } from '../../../common/schemas/datasets/consent-reading.ts';
import type { CellOptions } from '../consent/consent-cells.ts';
import { type FileDecision, type PatientDecision, decidedAt, prevailingOf } from '../consent/consent-decisions.ts';
import { ConsentWording, codesIn } from './fhir-codes.ts';
import type { Coverage, DatedCoverage } from './fhir-coverage.ts';
import { containedConsents, endedStateOf } from './fhir-indirect-consent.ts';
import { kindOf } from './fhir-kinds.ts';
import { readProvisions } from './fhir-provisions.ts';
import type { Reading } from './fhir-reading.ts';
import { ExportServers, idInReference, patientReferenceOf, typeOf } from './fhir-references.ts';
import { type Rule, always, parseConsent } from './fhir-rules.ts';
import { deletedBy, versionOf } from './fhir-versions.ts';
import { listOf, member, textAt } from '../tables/json-value.ts';

export type FhirKind = {
  /** A readable name without patient data, which is the same in every export. */
  readonly kind: string;
  readonly resources: number;
  /** Null if only a person can say what this kind means. Until then, its patients are undecided. */
  readonly proposed: CellMeaning | null;
};

export type FhirDecision = PatientDecision & { readonly coverage: readonly DatedCoverage[] };

export type FhirFindings = {
  readonly decisions: readonly FhirDecision[];
  /** The most frequent kind comes first. */
  readonly kinds: readonly FhirKind[];
  /** The number of resources whose patient is missing or uncertain, apart from consents of patients who are not in the export. */
  readonly unattributed: number;
  /** The number of deleted Consents whose patient the export does not show. */
  readonly deleted: number;
  /** The number of lines that may hold a Consent, but could not be parsed. */
  readonly unreadable: number;
};

type Verdict = Omit<FileDecision, 'atMs'>;

type Entry = FileDecision & {
  readonly coverage: Coverage | null;
  /** Present if the consent was terminated. Its own date is then that of the signature, and not that of the termination. */
  readonly endedAtMs?: number | null;
};

type Resource = Omit<FhirKind, 'resources'> & {
  readonly reference: string;
  readonly recency: number;
  readonly patient: string;
  /** The patient's identifier, by which a resource may refer to them instead. */
  readonly identifier: string;
  readonly entry: Entry | null;
};

const undecided = (remark: ConsentRemark): Verdict => ({ decision: 'undecided', remark });

function permissionWithin(rules: readonly Rule[], nowMs: number): Verdict {
  const periods = rules.flatMap(({ period }) => period ?? []);
  if (periods.length < rules.length) return undecided('unreadable');
  const begun = periods.filter(({ fromMs }) => fromMs <= nowMs);
  if (begun.length === 0) return undecided('not-started');
  const untilMs = begun.reduce((latest, { toMs }) => Math.max(latest, toMs), always.fromMs);
  return { decision: 'consented', ...(untilMs < always.toMs && { untilMs }) };
}

/** Applies the resource's periods to its meaning. A denial that has ended says nothing. */
function verdictOf(meaning: CellMeaning | null, reading: Reading, base: Rule, nowMs: number): Verdict | null {
  const { permissions, denials, omitsResearch } = reading;
  if (meaning === 'consented') return permissionWithin(permissions.length > 0 ? permissions : [base], nowMs);
  if (meaning === 'none') return omitsResearch ? undecided('no-research-policy') : null;
  if (meaning !== 'refused') return undecided(meaning === null ? 'unreadable' : 'conditions');
  const hasEnded = denials.length > 0 && denials.every(({ period }) => period !== null && period.toMs < nowMs);
  return hasEnded ? null : { decision: 'refused' };
}

function withStatus(verdict: Verdict, status: string): Verdict | null {
  const saysNoMore = verdict.decision === 'refused' || verdict.remark === 'no-research-policy';
  if (status === 'entered-in-error') return saysNoMore ? null : undecided('void');
  // An opt-out that has ended is no refusal.
  if (status === 'inactive' && saysNoMore) return null;
  return status === 'inactive' || status === 'rejected' ? { decision: 'refused' } : verdict;
}

const identifierOf = (identifier: unknown): string => `${textAt(identifier, 'system')}|${textAt(identifier, 'value')}`;

/** Some consent managers write one resource for each policy, so a resource without a say counts only if there is no other. */
const hasSay = ({ remark }: Entry): boolean => remark !== 'void' && remark !== 'no-research-policy';

function decisionOf(patientId: string, entries: readonly Entry[]): readonly FhirDecision[] {
  const latest = prevailingOf(entries.filter(hasSay)) ?? prevailingOf(entries);
  if (latest === undefined) return [];
  const { decision, untilMs, remark, atMs, endedAtMs = atMs } = latest;
  const coverage = entries.flatMap((one) => (one.coverage === null ? [] : { ...one.coverage, atMs: one.atMs }));
  return [{ patientId, decision, untilMs, remark, atMs: endedAtMs, coverage }];
}

export class FhirConsents {
  readonly #nowMs: number;
  readonly #answers: ReadonlyMap<string, CellMeaning>;
  readonly #wording: ConsentWording;
  readonly #servers = new ExportServers();
  readonly #resources: Resource[] = [];
  readonly #newest = new Map<string, number>();
  readonly #deleted = new Set<string>();
  readonly #patientIds = new Set<string>();
  /** The IDs of the Patients with each identifier. */
  readonly #patients = new Map<string, Set<string>>();
  #unreadable = 0;

  /** @param answers The meanings that a person has given, by the kind. */
  constructor({ nowMs, redact = (text) => text }: CellOptions, answers: Readonly<Record<string, CellMeaning>> = {}) {
    this.#nowMs = nowMs;
    this.#wording = new ConsentWording(redact);
    this.#answers = new Map(Object.entries(answers));
  }

  /** Takes any resource of the export. */
  add(resource: object): void {
    const id = textAt(resource, 'id');
    this.#servers.add(resource);
    for (const deleted of deletedBy(resource) ?? []) if (deleted.startsWith('Consent/')) this.#deleted.add(deleted);
    const reference = id === '' ? '' : `${typeOf(resource)}/${id}`;
    if (typeOf(resource) === 'Consent') this.#addConsent(resource, reference);
    if (typeOf(resource) === 'ResearchSubject') this.#addSubject(resource, reference);
    for (const consent of containedConsents(resource)) this.#addConsent(consent, '', true);
    if (typeOf(resource) !== 'Patient' || id === '') return;
    this.#patientIds.add(id);
    for (const key of listOf(member(resource, 'identifier')).map(identifierOf))
      if (!key.endsWith('|')) this.#patients.set(key, (this.#patients.get(key) ?? new Set<string>()).add(id));
  }

  addUnreadable(): void {
    this.#unreadable++;
  }

  result(): FhirFindings {
    const current = this.#resources.filter(({ reference, recency }) => recency >= (this.#newest.get(reference) ?? 0));
    const attributed: (Entry & { readonly patientId: string })[] = [];
    let unattributed = 0;
    let deleted = [...this.#deleted].filter((reference) => !this.#newest.has(reference)).length;
    for (const resource of current) {
      const entry = this.#entryNow(resource);
      if (entry === null) continue;
      const { ids, isCertain } = this.#patientsOf(resource);
      const restricts = hasSay(entry) && entry.decision !== 'consented';
      if (!isCertain && (restricts || (ids.length > 0 && hasSay(entry)))) unattributed++;
      if (!isCertain && entry !== resource.entry) deleted++;
      // A refusal reaches everybody whom it may mean, but a consent only a patient who is certain.
      if (isCertain || restricts) attributed.push(...ids.map((patientId) => ({ ...entry, patientId })));
    }
    const kinds = Array.from(
      Map.groupBy(current, ({ kind }) => kind),
      ([kind, own]) => ({ kind, resources: own.length, proposed: own[0]?.proposed ?? null }),
    );
    return {
      decisions: [...Map.groupBy(attributed, ({ patientId }) => patientId)].flatMap(([id, own]) => decisionOf(id, own)),
      kinds: kinds.toSorted((a, b) => b.resources - a.resources),
      unattributed,
      deleted,
      unreadable: this.#unreadable,
    };
  }

  /** Returns the recency of this version of a resource, and remembers that of the newest. */
  #seeVersion(resource: object, reference: string): number {
    const { recency } = versionOf(resource);
    if (reference !== '') this.#newest.set(reference, Math.max(recency, this.#newest.get(reference) ?? 0));
    return recency;
  }

  /** Only a person knows whether leaving that study also concerns this use of the data. */
  #addSubject(subject: object, reference: string): void {
    const recency = this.#seeVersion(subject, reference);
    const state = endedStateOf(subject);
    if (state === undefined) return;
    const kind = `research subject ${state}`;
    const meaning = this.#answers.get(kind);
    const patient = member(subject, 'individual') ?? member(subject, 'subject');
    const verdict: Verdict = meaning === 'refused' ? { decision: 'refused' } : undecided('conditions');
    this.#resources.push({
      kind,
      proposed: null,
      reference,
      recency,
      patient: textAt(patient, 'reference'),
      identifier: identifierOf(member(patient, 'identifier')),
      entry: meaning === 'none' || meaning === 'consented' ? null : { ...verdict, atMs: null, coverage: null },
    });
  }

  /** @param isContained A contained permission may concern only the resource that holds it, so it admits nobody. */
  #addConsent(consent: object, reference: string, isContained = false): void {
    const recency = this.#seeVersion(consent, reference);
    if (['draft', 'proposed', 'not-done'].includes(textAt(consent, 'status'))) return;
    const parsed = parseConsent(consent, this.#wording);
    const reading = readProvisions(parsed);
    const kind = kindOf(parsed);
    const entry = this.#entryOf(consent, this.#answers.get(kind) ?? reading.proposed, reading, parsed.base);
    const isIgnored = isContained && entry?.decision === 'consented';
    if (isIgnored && reading.proposed === 'consented') return;
    this.#resources.push({
      kind,
      proposed: reading.proposed,
      reference,
      recency,
      patient: patientReferenceOf(consent),
      identifier: identifierOf(member(consent, 'patient', 'identifier') ?? member(consent, 'subject', 'identifier')),
      entry: isIgnored ? null : entry,
    });
  }

  #entryOf(consent: object, meaning: CellMeaning | null, reading: Reading, base: Rule): Entry | null {
    const status = textAt(consent, 'status');
    const stated = verdictOf(meaning, reading, base, this.#nowMs);
    const verdict = stated && withStatus(stated, status);
    if (verdict === null) return null;
    const dated = (written: string) => decidedAt(written, verdict.decision, this.#nowMs);
    const covers = verdict.decision === 'consented' || verdict.remark === 'no-research-policy';
    const { collectionEndsMs } = reading.coverage;
    const onlyEnd = collectionEndsMs === undefined ? null : { periods: null, collectionEndsMs };
    return {
      ...verdict,
      coverage: covers ? reading.coverage : onlyEnd,
      ...(status === 'inactive' && { endedAtMs: dated(textAt(consent, 'meta', 'lastUpdated')) }),
      atMs: verdict.remark === 'void' ? null : dated(textAt(consent, 'dateTime') || textAt(consent, 'date')),
    };
  }

  #entryNow({ entry, reference }: Resource): Entry | null {
    const isVoid = entry?.decision === 'consented' && this.#deleted.has(reference);
    return isVoid ? { ...undecided('void'), atMs: null, coverage: null } : entry;
  }

  /** Returns the patients whom a resource may mean. An incremental export need not contain the Patient that a local reference names. */
  #patientsOf({ patient, identifier }: Resource): { readonly ids: readonly string[]; readonly isCertain: boolean } {
    const id = idInReference(patient, 'Patient');
    const isLocal = id !== '' && this.#servers.isLocal(patient);
    const identified = [...(this.#patients.get(identifier) ?? [])];
    if (identified.length === 0 || (isLocal && identified.includes(id)))
      return { ids: id === '' ? [] : [id], isCertain: isLocal };
    const ids = isLocal && this.#patientIds.has(id) ? [id, ...identified] : identified;
    return { ids, isCertain: ids.length === 1 };
  }
}

/** True for the confidentiality codes "restricted" and "very restricted" (HL7 v3 Confidentiality). */
export const isRestricted = (resource: object): boolean =>
  [
    ...codesIn(resource, 'securityLabel'),
    ...codesIn(member(resource, 'meta'), 'security'),
    textAt(resource, 'confidentiality'),
  ].some((code) => code === 'R' || code === 'V');
