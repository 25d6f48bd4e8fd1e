// Reads what the rules of one FHIR Consent say about research. It is no policy engine: a rule for certain recipients or data makes the
// consent undecided. The sources are the Consent resource of FHIR R4 and R5 and, for the German broad consent, the Medical Informatics
// Initiative's policy code system and its description in the TORCH extraction tool.

import type { ConsentRemark } from '../../common/schemas/datasets/consent-reading.ts';
import { type FileDecision, type TimeSpan, spanOf } from './consent-decisions.ts';
import { listOf, member, textAt } from './json-value.ts';

export type Verdict = Omit<FileDecision, 'atMs'>;

const broadConsent = '2.16.840.1.113883.3.1937.777.24.5.3.';
/** The policies "MDAT erheben", "MDAT wissenschaftlich nutzen" and "MDAT retrospektiv …". */
const policies = { collection: [6], scientificUse: [8], retrospective: [45, 46] } as const;
const researchCodes: ReadonlySet<string> = new Set(['research', 'HRESCH']);
/** These purposes of HL7 v3 ActReason are only certain kinds of research. */
const narrowResearch = /^(?:CLINTRCH\w*|PRECLINTRCH|BIORCH|DSRCH|POARCH|TRANSRCH)$/;
/** The codes of consents to treatment and of advance directives. */
const clinicalCodes: ReadonlySet<string> = new Set(['treatment', 'adr', 'acd', 'dnr', 'polst', 'hcd']);
const conditions = [
  'data',
  'class',
  'securityLabel',
  'documentType',
  'resourceType',
  'expression',
  'modifierExtension',
];

/** The range of a JavaScript date. Unlike infinity, it can be stored as JSON. */
export const always: TimeSpan = { fromMs: -8.64e15, toMs: 8.64e15 };

/** Returns the codes of the Codings and CodeableConcepts in these members. */
export const codesIn = (holder: unknown, ...names: readonly string[]): readonly string[] =>
  names
    .flatMap((name) => listOf(member(holder, name)))
    .flatMap((concept) => [concept, ...listOf(member(concept, 'coding'))])
    .flatMap((coding) => textAt(coding, 'code') || []);

export const undecided = (remark: ConsentRemark): Verdict => ({ decision: 'undecided', remark });

/** Returns the part of a Period that lies within `outer`, or null if it cannot be read. */
function periodIn(period: unknown, outer: TimeSpan | null): TimeSpan | null {
  const bound = (name: string) => (member(period, name) === undefined ? always : spanOf(textAt(period, name)));
  const start = bound('start');
  const end = bound('end');
  return (
    outer && start && end && { fromMs: Math.max(start.fromMs, outer.fromMs), toMs: Math.min(end.toMs, outer.toMs) }
  );
}

type Rule = {
  readonly provision: unknown;
  readonly permits: boolean;
  readonly period: TimeSpan | null;
  readonly exceptions: readonly Rule[];
};

function ruleOf(provision: unknown, permitsByDefault: boolean, outer: TimeSpan | null): Rule {
  const type = textAt(provision, 'type');
  const permits = type === '' ? permitsByDefault : type === 'permit';
  const period = periodIn(member(provision, 'period'), outer);
  // In R5, a provision has no type, and reverses the rule that contains it.
  const exceptions = listOf(member(provision, 'provision')).map((inner) => ruleOf(inner, !permits, period));
  return { provision, permits, period, exceptions };
}

function baseRuleOf(consent: object): Rule {
  const provision = member(consent, 'provision');
  const decision = textAt(consent, 'decision');
  const isOptOut = codesIn(consent, 'policyRule').some((code) => code.startsWith('OPTOUT'));
  const isR5 = decision !== '' || Array.isArray(provision);
  return ruleOf(isR5 ? { type: decision, period: member(consent, 'period'), provision } : provision, !isOptOut, always);
}

const withExceptions = (rule: Rule): readonly Rule[] => [rule, ...rule.exceptions.flatMap(withExceptions)];

const namesResearch = ({ provision }: Rule): boolean =>
  codesIn(provision, 'purpose', 'code').some((code) => researchCodes.has(code));

function isAboutOtherPurposes(rule: Rule): boolean {
  const purposes = codesIn(rule.provision, 'purpose');
  return purposes.length > 0 && !namesResearch(rule) && !purposes.some((code) => narrowResearch.test(code));
}

function isConditional(rule: Rule): boolean {
  const { provision, permits } = rule;
  const has = (name: string): boolean => listOf(member(provision, name)).length > 0;
  const actions = codesIn(provision, 'action');
  return (
    conditions.some(has) ||
    // The custodian is the hospital itself.
    listOf(member(provision, 'actor')).some((actor) => !codesIn(actor, 'role').includes('CST')) ||
    ((has('purpose') || has('code')) && !namesResearch(rule)) ||
    (has('action') && !actions.includes('use') && !actions.includes('access')) ||
    (!permits && has('dataPeriod'))
  );
}

/** Returns what a rule says without its exceptions. A denial that has ended says nothing. */
function ownVerdict({ permits, period }: Rule, nowMs: number): Verdict | null {
  if (!permits) return period !== null && period.toMs < nowMs ? null : { decision: 'refused' };
  if (period === null) return undecided('unreadable');
  if (period.fromMs > nowMs) return undecided('not-started');
  return { decision: 'consented', ...(period.toMs < always.toMs && { untilMs: period.toMs }) };
}

const strictest = (verdicts: readonly Verdict[]): Verdict | undefined =>
  verdicts.find(({ decision }) => decision === 'refused') ??
  verdicts.find(({ decision }) => decision === 'undecided') ??
  verdicts.toSorted((a, b) => (b.untilMs ?? always.toMs) - (a.untilMs ?? always.toMs))[0];

function verdictOf(rule: Rule, nowMs: number, isBase: boolean): Verdict | null {
  const exception = strictest(rule.exceptions.flatMap((inner) => verdictOf(inner, nowMs, false) ?? []));
  if (isAboutOtherPurposes(rule)) return rule.exceptions.some(namesResearch) ? (exception ?? null) : null;
  const verdict = exception ?? ownVerdict(rule, nowMs);
  if (verdict === null || !isConditional(rule)) return verdict;
  return verdict.decision === 'refused' && (isBase || namesResearch(rule)) ? verdict : undecided('conditions');
}

export type Provisions = {
  /** Null if the resource says nothing about research. */
  readonly verdict: Verdict | null;
  /** The periods from which letters may come. Null if the resource sets none. */
  readonly dataPeriods: readonly TimeSpan[] | null;
  /** The time from which the patient has forbidden the collection of further data. */
  readonly collectionEndsMs?: number;
};

/** The outer provision of a broad consent is always a denial, so only the inner ones count. */
function readBroadConsent(rules: readonly Rule[], nowMs: number): Provisions {
  const about = (numbers: readonly number[]) =>
    rules.filter(({ provision }) => numbers.some((last) => codesIn(provision, 'code').includes(broadConsent + last)));
  const collection = about(policies.collection);
  const retrospective = about(policies.retrospective);
  const coversEarlier = retrospective.length > 0 && retrospective.every(({ permits }) => permits);
  const periods = collection.flatMap(({ permits, period }) =>
    permits && period !== null ? { ...period, ...(coversEarlier && { fromMs: always.fromMs }) } : [],
  );
  const ends = collection.flatMap(({ permits, period }) => (permits ? [] : (period ?? always).fromMs));
  return {
    verdict:
      strictest(about(policies.scientificUse).flatMap((rule) => ownVerdict(rule, nowMs) ?? [])) ??
      undecided('no-research-policy'),
    dataPeriods: collection.length === 0 ? null : periods,
    ...(ends.length > 0 && { collectionEndsMs: Math.min(...ends) }),
  };
}

export function readProvisions(consent: object, nowMs: number): Provisions {
  const base = baseRuleOf(consent);
  const rules = withExceptions(base);
  if (rules.some(({ provision }) => codesIn(provision, 'code').some((code) => code.startsWith(broadConsent))))
    return readBroadConsent(rules, nowMs);
  const subjects = codesIn(consent, 'scope', 'category');
  const isAboutResearch = subjects.some((code) => researchCodes.has(code)) || rules.some(namesResearch);
  const verdict = verdictOf(base, nowMs, true);
  // A general objection to the use of data includes research, but a general privacy consent does not.
  const isAboutCare =
    subjects.some((code) => clinicalCodes.has(code)) ||
    (subjects.includes('patient-privacy') && base.permits && verdict?.decision !== 'refused');
  if (verdict === null || (isAboutCare && !isAboutResearch)) return { verdict: null, dataPeriods: null };
  const limits = rules.flatMap((rule) =>
    rule.permits && !isAboutOtherPurposes(rule) ? listOf(member(rule.provision, 'dataPeriod')) : [],
  );
  return {
    verdict,
    dataPeriods: limits.length === 0 ? null : limits.flatMap((limit) => periodIn(limit, always) ?? []),
  };
}
