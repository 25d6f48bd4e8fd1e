// Parses a Consent of FHIR R4 or R5 into its subject and a tree of rules (https://hl7.org/fhir/R4/consent.html and R5/consent.html).
// Every element is either read, known to have no effect on the decision, or listed as unread.

import { type TimeSpan, spanOf } from '../consent/consent-decisions.ts';
import {
  type ConsentWording,
  type Term,
  actionCodes,
  codesIn,
  codingsIn,
  policyCodes,
  purposeCodes,
  subjectCodes,
} from './fhir-codes.ts';
import { isObject, listOf, member, textAt } from '../tables/json-value.ts';

type Sense = 'permit' | 'deny';

export type Rule = {
  /** Null if the resource does not say whether the rule permits or denies. */
  readonly sense: Sense | null;
  /** The part of its period that lies within those of the outer rules. Null if one of them cannot be read. */
  readonly period: TimeSpan | null;
  readonly dataPeriods: readonly (TimeSpan | null)[];
  readonly purposes: readonly Term[];
  /** The last numbers of its policies of the German broad consent. */
  readonly policies: readonly number[];
  /** The wording of each element that narrows the rule in a way that Cloister cannot apply, or that it does not know. */
  readonly unread: readonly string[];
  readonly exceptions: readonly Rule[];
};

export type ParsedConsent = {
  readonly scope: readonly Term[];
  readonly categories: readonly Term[];
  readonly policies: readonly Term[];
  readonly base: Rule;
  /** True for a root rule without a type that names a purpose or a data period under an opt-in, which writers use in opposite senses. */
  readonly isAmbiguous: boolean;
  /** The wording of the elements outside the rules that were not understood. */
  readonly unread: readonly string[];
};

/** The range of a JavaScript date. Unlike infinity, it can be stored as JSON. */
export const always: TimeSpan = { fromMs: -8.64e15, toMs: 8.64e15 };

/** The Medical Informatics Initiative's OID, and the systems with which consent managers describe its broad consent. */
const broadConsent = '2.16.840.1.113883.3.1937.777.24.';
const consentManagement = /^https?:\/\/(?:fhir\.de\/ConsentManagement|ths-greifswald\.de\/fhir)\//;

const ruleElements = new Set(['id', 'type', 'period', 'dataPeriod', 'purpose', 'code', 'action', 'actor', 'provision']);
const consentElements = new Set(
  (
    'resourceType id meta language text contained identifier extension status scope category patient subject dateTime date period ' +
    'performer organization grantor manager controller consentingParty sourceAttachment sourceReference sourceIdentifier ' +
    'policy policyBasis policyText policyRule regulatoryBasis verification decision provision'
  ).split(' '),
);
const statuses = new Set(['draft', 'proposed', 'active', 'rejected', 'inactive', 'not-done', 'entered-in-error']);

const senseOf = (written: unknown): Sense | null => (written === 'permit' || written === 'deny' ? written : null);
const opposites = { permit: 'deny', deny: 'permit' } as const;

export const withExceptions = (rule: Rule): readonly Rule[] => [rule, ...rule.exceptions.flatMap(withExceptions)];

/** Returns the part of a Period that lies within `outer`, or null if it cannot be read. */
function periodIn(period: unknown, outer: TimeSpan | null): TimeSpan | null {
  if (period === undefined || period === null) return outer;
  if (!isObject(period) || Object.keys(period).some((name) => name !== 'start' && name !== 'end')) return null;
  const bound = (name: string) => (member(period, name) === undefined ? always : spanOf(textAt(period, name)));
  const start = bound('start');
  const end = bound('end');
  return (
    outer && start && end && { fromMs: Math.max(start.fromMs, outer.fromMs), toMs: Math.min(end.toMs, outer.toMs) }
  );
}

function unknownElements(holder: unknown, known: ReadonlySet<string>, wording: ConsentWording): string[] {
  if (!isObject(holder)) return holder === undefined ? [] : ['unreadable rule'];
  return Object.entries(holder)
    .filter(([name, value]) => !known.has(name) && listOf(value).length > 0)
    .map(([name, value]) => `${/^\w{1,40}$/.test(name) ? name : 'element'} ${wording.value(value)}`)
    .toSorted();
}

const policyNumberOf = (coding: unknown): number | null => {
  const code = textAt(coding, 'code');
  return code.startsWith(broadConsent) && /^5\.3\.\d{1,3}$/.test(code.slice(broadConsent.length))
    ? Number(code.split('.').at(-1))
    : null;
};

const describesBroadConsent = (coding: unknown): boolean =>
  textAt(coding, 'code').startsWith(`${broadConsent}2.`) ||
  (consentManagement.test(textAt(coding, 'system')) && /\/(?:ResultType|Policy)$/.test(textAt(coding, 'system')));

type Place = { readonly wording: ConsentWording; readonly isR5: boolean };

function ruleOf(provision: unknown, implied: Sense | null, outer: TimeSpan | null, place: Place): Rule {
  const { wording, isR5 } = place;
  const type = member(provision, 'type');
  const sense = type === undefined ? implied : senseOf(type);
  const period = periodIn(member(provision, 'period'), outer);
  const dataPeriods = listOf(member(provision, 'dataPeriod')).map((one) => periodIn(one, always));
  const codings = codingsIn(member(provision, 'code'));
  const policies = codings.flatMap((coding) => policyNumberOf(coding) ?? []);
  const otherCodes = codings.filter(
    (coding) => policyNumberOf(coding) === null && !(policies.length > 0 && describesBroadConsent(coding)),
  );
  const codes = wording.terms(otherCodes, purposeCodes);
  const actions = wording.terms(member(provision, 'action'), actionCodes);
  const coversUse = actions.some(({ topic }) => topic === 'use') && actions.every(({ topic }) => topic !== 'unknown');
  // The custodian is the hospital itself.
  const actors = listOf(member(provision, 'actor')).filter(
    (actor) => codesIn(actor, 'role').join() !== 'CST' || member(actor, 'modifierExtension') !== undefined,
  );
  // In R5, a provision has no type, and reverses the rule that contains it. R4 requires the type of a nested rule.
  const reversed = isR5 && sense !== null ? opposites[sense] : null;
  return {
    sense,
    period,
    dataPeriods,
    purposes: [
      ...wording.terms(member(provision, 'purpose'), purposeCodes),
      ...codes.filter(({ topic }) => topic === 'research'),
    ],
    policies,
    unread: [
      ...(type !== undefined && sense === null ? [`type ${wording.value(type)}`] : []),
      ...codes.filter(({ topic }) => topic !== 'research').map(({ name }) => `code ${name}`),
      ...(coversUse ? [] : actions.map(({ name }) => `action ${name}`)),
      ...(actors.length > 0 ? [`actor ${wording.value(actors)}`] : []),
      ...(period === null || dataPeriods.includes(null) ? ['unreadable period'] : []),
      ...unknownElements(provision, ruleElements, wording),
    ],
    exceptions: listOf(member(provision, 'provision')).map((inner) => ruleOf(inner, reversed, period, place)),
  };
}

function baseRuleOf(consent: object, ofPolicy: Sense | null, wording: ConsentWording): Rule {
  const provision = member(consent, 'provision');
  const decision = member(consent, 'decision');
  const isR5 = decision !== undefined || Array.isArray(provision);
  const place = { wording, isR5 };
  const period = periodIn(member(consent, 'period'), always);
  const root = ruleOf(isR5 ? { type: decision, provision } : provision, ofPolicy, period, place);
  if (ofPolicy === null || root.sense === ofPolicy) return root;
  // R4 defines the root rule as an exception to the policy. One that permits everything contradicts an opt-out.
  const isContradiction = root.sense === 'permit' && root.purposes.length === 0;
  const exception = isContradiction ? { ...root, unread: [...root.unread, 'despite the opt-out'] } : root;
  return { ...ruleOf(undefined, ofPolicy, period, place), exceptions: [exception] };
}

/** The text of a policy cannot be read, so its address only tells the kinds apart, unless it suggests an objection. */
function policyAddresses(consent: object, wording: ConsentWording): readonly Term[] {
  return [...listOf(member(consent, 'policy')), ...listOf(member(consent, 'policyBasis'))].flatMap((policy): Term[] => {
    const uri = textAt(policy, 'uri') || textAt(policy, 'url');
    const mayObject = /opt.?out|withdr|revo[ck]|refus|object|dissent|wider(?:ruf|spruch)/i.test(uri);
    const topic = policyCodes.get(uri) ?? (mayObject ? 'unknown' : 'general');
    return uri === '' ? [] : [{ name: wording.address(uri), topic }];
  });
}

function unreadElements(consent: object, wording: ConsentWording): readonly string[] {
  const status = textAt(consent, 'status');
  const extensions = listOf(member(consent, 'extension')).filter((one) => !consentManagement.test(textAt(one, 'url')));
  const isUnverified = listOf(member(consent, 'verification')).some((one) => member(one, 'verified') !== true);
  return [
    ...(statuses.has(status) ? [] : [`status ${wording.value(status)}`]),
    ...(extensions.length > 0 ? [`extension ${wording.value(extensions)}`] : []),
    ...(isUnverified ? ['not verified'] : []),
    ...unknownElements(consent, consentElements, wording),
  ];
}

export function parseConsent(consent: object, wording: ConsentWording): ParsedConsent {
  const policies = [
    ...wording.terms(member(consent, 'policyRule'), policyCodes),
    ...wording.terms(member(consent, 'regulatoryBasis'), policyCodes),
    ...policyAddresses(consent, wording),
  ];
  const has = (wanted: Term['topic']): boolean => policies.some(({ topic }) => topic === wanted);
  const base = baseRuleOf(consent, has('opt-out') ? 'deny' : has('opt-in') ? 'permit' : null, wording);
  const isUntyped = member(consent, 'provision', 'type') === undefined && base.sense === 'permit';
  const categories = codingsIn(member(consent, 'category')).filter((coding) => !describesBroadConsent(coding));
  return {
    scope: wording.terms(member(consent, 'scope'), subjectCodes),
    categories: wording.terms(categories, subjectCodes),
    policies,
    base,
    isAmbiguous: isUntyped && base.purposes.length + base.policies.length + base.dataPeriods.length > 0,
    unread: unreadElements(consent, wording),
  };
}
