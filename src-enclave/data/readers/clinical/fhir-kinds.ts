// Names the kind of a FHIR Consent by its scope, category, policy and rules. A person's answer is stored under this name, so the name has
// everything on which the proposed meaning depends, and no date, patient or other detail of a single resource.

import { sha256Hex } from '../../../common/base/digest.ts';
import { isBroadConsent, policyNames } from './fhir-broad-consent.ts';
import type { Term } from './fhir-codes.ts';
import type { ParsedConsent, Rule } from './fhir-rules.ts';

const maxKindLength = 300;

const listed = (label: string, names: readonly string[], separator = ' + '): string[] =>
  names.length === 0 ? [] : [`${label} ${[...new Set(names)].toSorted().join(separator)}`];

const namesOf = (terms: readonly Term[]): string[] => terms.map(({ name }) => name);

/** Most policies of a broad consent do not concern letters, and their combinations would make hundreds of kinds. */
const isBesideThePoint = ({ sense, policies, purposes, dataPeriods, unread, exceptions }: Rule): boolean =>
  sense !== null &&
  policies.length > 0 &&
  !policies.some((number) => policyNames.has(number)) &&
  purposes.length + dataPeriods.length + unread.length + exceptions.length === 0;

function ruleName(rule: Rule): string {
  const policies = rule.policies.map((number) => policyNames.get(number) ?? 'other policies');
  const exceptions = rule.exceptions.filter((one) => !isBesideThePoint(one)).map(ruleName);
  const hasOnlyOthers = exceptions.length === 0 && rule.exceptions.length > 0;
  return [
    rule.sense ?? 'no decision',
    ...[...new Set(policies)].toSorted(),
    ...listed('for', namesOf(rule.purposes)),
    ...(rule.dataPeriods.length > 0 ? ['in a data period'] : []),
    ...listed('with', rule.unread),
    ...listed('except', hasOnlyOthers ? ['other policies'] : exceptions, ' / ').map((all) => `(${all})`),
  ].join(' ');
}

/** The name has no comma or equals sign, so that it can be part of a list of answers on the command line. */
export function kindOf({ scope, categories, policies, base, isAmbiguous, unread }: ParsedConsent): string {
  const name = [
    ...(isBroadConsent(base) ? ['broad consent'] : []),
    ...listed('scope', namesOf(scope)),
    ...listed('category', namesOf(categories)),
    `${isAmbiguous ? 'implied ' : ''}${ruleName(base)}`,
    ...unread,
    ...listed('policy', namesOf(policies)),
  ]
    .join('; ')
    .replaceAll(/[\s,=\p{C}]+/gu, ' ');
  if (name.length <= maxKindLength) return name;
  const digest = sha256Hex(name).slice(0, 12);
  return `${name.slice(0, maxKindLength - digest.length - 2)}… ${digest}`;
}
