// The rules that protect a hospital in secure aggregation: how many hospitals must contribute to a sum, which ones may, and how much DP-SGD
// noise each adds. They follow from the terms that the hospital approved, and nothing that the server says can weaken them.

import { minHospitalsInSum, minSecureSum, isSecure, type Aggregation } from '../../wire/aggregation-rule.ts';
import { namedFor, type CountTopic } from './count-terms.ts';
import type { StudyTerms } from './study.ts';
import { isUnattested } from './unattested.ts';

export type SumTerms = Pick<
  StudyTerms,
  'hospitals' | 'mayAddHospitals' | 'minimumHospitals' | 'counts' | 'unattested' | 'flower'
> & {
  readonly recipe: { readonly federation: { readonly aggregation: Aggregation } };
  readonly isSimulated?: boolean;
};

const hasSecureSums = ({ recipe }: SumTerms): boolean => isSecure(recipe.federation.aggregation);

/** The kind of sum. `training` covers the sums of synchronous steps, of rounds and of the linear stage. */
type SumKind = 'training' | CountTopic;

/** Returns the minimum number of hospitals that must contribute before the server may learn their sum. */
export function minContributors(terms: SumTerms, sum: SumKind): number {
  // Counts have no noise, so an unattested server could subtract a total without one hospital from another total with it.
  if (sum !== 'training')
    return Math.min(isUnattested(terms) ? Infinity : minHospitalsInSum, namedFor(terms, sum).length);
  return Math.max(terms.minimumHospitals, hasSecureSums(terms) ? minSecureSum(terms.hospitals.length, terms) : 1);
}

export type SumRule = {
  /** The minimum number of contributors. The hospital does not take part in a smaller sum. */
  readonly fewest: number;
  /** The only hospitals that may be in the sum. Absent if the terms let the study office invite others. */
  readonly only?: readonly string[] | undefined;
};

export function sumRule(terms: SumTerms, sum: SumKind): SumRule {
  const fewest = minContributors(terms, sum);
  // A validator that is invited later is never part of a sum.
  if (terms.mayAddHospitals && sum !== 'validation') return { fewest };
  return { fewest, only: sum === 'training' ? terms.hospitals : namedFor(terms, sum) };
}

/** True if a sum can leave out none of the hospitals that may be in it, and no other hospital can be invited in their place. */
export const needsAllMembers = ({ fewest, only }: SumRule): boolean => fewest > 0 && fewest === only?.length;

/** True if this kind of sum cannot be completed while a hospital is missing, whether or not the server is attested. */
export const needsAllHospitals = (terms: SumTerms, sum: SumKind = 'training'): boolean =>
  needsAllMembers(sumRule(terms, sum));

export const isUnattestedAndNeedsAll = (terms: SumTerms, sum?: SumKind): boolean =>
  isUnattested(terms) && hasSecureSums(terms) && needsAllHospitals(terms, sum);

/**
 * Returns what an unattested study cannot do without one of its hospitals, or null if the office may continue without it. An attested study
 * accepts that order, and then reports that too few hospitals remain.
 */
export function neededFor(terms: SumTerms, validates: boolean, hasTrained: boolean): 'training' | 'results' | null {
  const sum = validates ? 'validation' : hasTrained ? 'results' : 'training';
  if (!isUnattestedAndNeedsAll(terms, sum)) return null;
  return sum === 'training' ? sum : 'results';
}

function among(names: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return names.filter((name) => known.has(name));
}

/** Returns true if the terms allow all these hospitals in the sum. */
export function allowsMembers({ only }: SumRule, members: readonly string[]): boolean {
  return only === undefined || among(members, only).length === members.length;
}

/**
 * Returns true if the two sets differ by at least one hospital but fewer than `fewest`, so that subtracting their totals would expose that
 * small group.
 */
export function isolatesBySubtraction(left: readonly string[], right: readonly string[], fewest: number): boolean {
  const difference = left.length + right.length - 2 * among(left, right).length;
  return difference > 0 && difference < fewest;
}

/**
 * Returns the share of the noise's variance that `hospital` adds to a sum of `members`. Only the members that the terms name are relied on:
 * their shares add up to the full noise even if any one of them is missing, so a hospital that was invited later cannot dilute it.
 */
export function noiseShare(
  terms: { readonly hospitals: readonly string[] },
  hospital: string,
  members: readonly string[],
): number {
  const named = among(members, terms.hospitals);
  if (named.length < 2) return 1;
  return 1 / ((named.includes(hospital) ? named : members).length - 1);
}
