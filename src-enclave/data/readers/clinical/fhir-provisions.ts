// Proposes what a kind of FHIR Consent means for research. A permission is proposed only if a known code names research and every part of
// the resource was read. Whatever is neither such a permission, a clear refusal nor clearly about something else is left to a person.

import type { CellMeaning } from '../../../common/schemas/datasets/consent-reading.ts';
import { isBroadConsent, readBroadConsent } from './fhir-broad-consent.ts';
import type { Term, Topic } from './fhir-codes.ts';
import type { Reading } from './fhir-reading.ts';
import { type ParsedConsent, type Rule, withExceptions } from './fhir-rules.ts';

const has = (terms: readonly Term[], wanted: Topic): boolean => terms.some(({ topic }) => topic === wanted);

const namesResearch = ({ purposes }: Rule): boolean => has(purposes, 'research');

const isAboutOtherPurposes = (rule: Rule): boolean =>
  rule.purposes.length > 0 &&
  rule.purposes.every(({ topic }) => topic === 'other') &&
  !withExceptions(rule).some(namesResearch);

const isRead = ({ sense, purposes, unread }: Rule): boolean =>
  sense !== null && unread.length === 0 && !has(purposes, 'unknown');

/** An innermost rule that can concern research, with all the rules that lead to it. */
type Branch = { readonly last: Rule; readonly path: readonly Rule[] };

function branchesOf(rule: Rule): readonly Branch[] {
  if (isAboutOtherPurposes(rule)) return [];
  const inner = rule.exceptions.flatMap(branchesOf);
  return inner.length === 0
    ? [{ last: rule, path: [rule] }]
    : inner.map(({ last, path }) => ({ last, path: [rule, ...path] }));
}

const isUnconditional = ({ path }: Branch): boolean =>
  path.every((rule) => isRead(rule) && (rule.sense === 'permit' || rule.dataPeriods.length === 0));

function propose(consent: ParsedConsent, subjects: readonly Term[], isUnderstood: boolean): CellMeaning | null {
  const { base, isAmbiguous, unread } = consent;
  const rules = withExceptions(base);
  const branches = branchesOf(base);
  const denials = branches.filter(({ last }) => last.sense === 'deny');
  const isAboutResearch = has(subjects, 'research');
  if (denials.some(({ last }) => namesResearch(last) || (isAboutResearch && last === base))) return 'refused';
  if (isAmbiguous && (isAboutResearch || namesResearch(base))) return 'undecided';
  if (has(subjects, 'unknown') || unread.length > 0 || rules.some(({ purposes }) => has(purposes, 'unknown')))
    return null;
  const mentionsResearch = isAboutResearch || rules.some(namesResearch);
  if (has(subjects, 'care')) return mentionsResearch ? null : 'none';
  if (isAmbiguous) return null;
  // A general objection to the use of data includes research, but a general privacy consent does not.
  if (denials.some(isUnconditional)) return 'refused';
  if (has(subjects, 'privacy') && !mentionsResearch && rules.every(({ sense }) => sense === 'permit')) return 'none';
  if (!isUnderstood || denials.length > 0 || !branches.every(isUnconditional)) return null;
  if (branches.length === 0) return has(consent.policies, 'opt-out') ? null : 'none';
  if (isAboutResearch || branches.every(({ path }) => path.some(namesResearch))) return 'consented';
  return has(subjects, 'privacy') && !mentionsResearch ? 'none' : null;
}

export function readProvisions(consent: ParsedConsent): Reading {
  const { scope, categories, policies, base, isAmbiguous, unread } = consent;
  const subjects = [...scope, ...categories, ...policies];
  const rules = withExceptions(base);
  const isUnderstood = !has(subjects, 'unknown') && unread.length === 0 && rules.every(isRead);
  if (isBroadConsent(base)) return readBroadConsent(base, isUnderstood && !isAmbiguous && !has(subjects, 'care'));
  const branches = branchesOf(base);
  const ending = (sense: Rule['sense']) => branches.flatMap(({ last }) => (last.sense === sense ? [last] : []));
  const limits = branches
    .flatMap(({ path }) => path)
    .flatMap(({ sense, dataPeriods }) => (sense === 'deny' ? [] : dataPeriods));
  return {
    proposed: propose(consent, subjects, isUnderstood),
    permissions: ending('permit'),
    denials: ending('deny'),
    coverage: { periods: limits.length === 0 ? null : limits.flatMap((limit) => limit ?? []), otherwise: 'all' },
  };
}
