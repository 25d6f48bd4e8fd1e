// Reads the German broad consent. The sources are the Medical Informatics Initiative's policy code system, whose module 1 contains the
// policies 6 to 8 and whose module 44 contains 45 and 46, and the description in the TORCH extraction tool.

import type { Coverage } from './fhir-coverage.ts';
import type { Reading } from './fhir-reading.ts';
import { type Rule, always, withExceptions } from './fhir-rules.ts';

/** The modules and policies that concern letters, by the last number of their code. */
export const policyNames: ReadonlyMap<number, string> = new Map([
  [1, 'patient data .1'],
  [6, 'collection .6'],
  [7, 'storage .7'],
  [8, 'research use .8'],
  [44, 'earlier data .44'],
  [45, 'earlier data .45'],
  [46, 'earlier data .46'],
]);

export const isBroadConsent = (base: Rule): boolean => withExceptions(base).some(({ policies }) => policies.length > 0);

/** The outer provision of a broad consent only frames the policies, so its own type does not count. */
export function readBroadConsent(base: Rule, isUnderstood: boolean): Reading {
  const rules = withExceptions(base);
  const about = (wanted: Rule['sense'], ...numbers: readonly number[]) =>
    rules.filter(({ sense, policies }) => sense === wanted && policies.some((number) => numbers.includes(number)));
  const denials = about('deny', 1, 7, 8);
  const permissions = about('permit', 1, 8);
  const isPlain =
    isUnderstood &&
    rules.every(
      (rule) =>
        (rule === base || rule.policies.length > 0) &&
        rule.purposes.length + rule.dataPeriods.length === 0 &&
        // A module's permission does not tell the short period of collection from the long period of use.
        !(rule.sense === 'permit' && rule.policies.includes(1) && about('permit', 8).length === 0),
    );
  const ends = about('deny', 1, 6).map(({ period }) => (period ?? always).fromMs);
  const collection = about('permit', 6).length > 0 ? about('permit', 6) : about('permit', 1);
  const deniesEarlier = about('deny', 44, 45, 46).length > 0;
  const coverage: Coverage = {
    periods: collection.length === 0 ? null : collection.flatMap(({ period }) => period ?? []),
    ...(permissions.length > 0 && { otherwise: 'none' }),
    ...(ends.length > 0 && { collectionEndsMs: Math.min(...ends) }),
    ...((deniesEarlier || about('permit', 45, 46).length > 0) && { coversEarlier: !deniesEarlier }),
  };
  const otherwise = permissions.length > 0 ? 'consented' : 'none';
  return {
    proposed: denials.length > 0 ? 'refused' : isPlain ? otherwise : null,
    permissions,
    denials,
    coverage,
    omitsResearch: denials.length + permissions.length === 0,
  };
}
