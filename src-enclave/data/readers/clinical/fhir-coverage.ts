// Works out from which periods a patient's letters may come, according to the patient's FHIR Consent resources and to earlier exports.

import type { TimeSpan } from '../consent/consent-decisions.ts';
import { always } from './fhir-rules.ts';

export type Coverage = {
  /** Null if the resource names no period. */
  readonly periods: readonly TimeSpan[] | null;
  /** What a permission without a period covers: the letters of any date, or none until another resource names a period. */
  readonly otherwise?: 'all' | 'none';
  /** The time from which the patient has forbidden the collection of further data. */
  readonly collectionEndsMs?: number;
  /** Whether the letters from before the period may be used, if the resource says so. */
  readonly coversEarlier?: boolean;
};

export type DatedCoverage = Coverage & { readonly atMs: number | null };

/** The time before a period is a span of its own, so that a later export can remove it. */
const withEarlier = (span: TimeSpan): readonly TimeSpan[] =>
  span.fromMs === always.fromMs
    ? [span]
    : [{ fromMs: always.fromMs, toMs: Math.min(span.fromMs - 1, span.toMs) }, span];

/**
 * True if a letter that the earlier periods covered may lie outside the later ones. No stored letter is from the future.
 * @param earlier Undefined if the letters of any date were covered.
 */
export function isNarrowed(
  earlier: readonly TimeSpan[] | undefined,
  later: readonly TimeSpan[],
  nowMs: number,
): boolean {
  if (earlier === undefined) return true;
  const sorted = later.toSorted((a, b) => a.fromMs - b.fromMs);
  const firstGapFrom = (startMs: number): number =>
    sorted.reduce((atMs, { fromMs, toMs }) => (fromMs <= atMs ? Math.max(atMs, toMs + 1) : atMs), startMs);
  return earlier.some(({ fromMs, toMs }) => firstGapFrom(fromMs) <= Math.min(toMs, nowMs));
}

/**
 * Unites the periods of a patient's resources. A denial narrows those that were signed before it.
 * @param earlier The periods of earlier exports, which apply if these resources name none.
 * @returns Null if the letters of any date are covered.
 */
export function coveredPeriods(
  resources: readonly DatedCoverage[],
  earlier: readonly TimeSpan[] | null,
): readonly TimeSpan[] | null {
  const limits = resources.filter((one) => one.collectionEndsMs !== undefined || one.coversEarlier !== undefined);
  const limitsSince = (atMs: number | null) => limits.filter((one) => (one.atMs ?? Infinity) >= (atMs ?? 0));
  const shortened = (spans: readonly TimeSpan[], atMs: number | null) => {
    const endMs = limitsSince(atMs).reduce((end, one) => Math.min(end, one.collectionEndsMs ?? end), Infinity);
    return spans.map(({ fromMs, toMs }) => ({ fromMs, toMs: Math.min(toMs, endMs - 1) }));
  };
  const deniesEarlier = (atMs: number | null) => limitsSince(atMs).some(({ coversEarlier }) => coversEarlier === false);
  const coversEarlier = limits.some((one) => one.coversEarlier === true && !deniesEarlier(one.atMs));
  if (resources.some(({ periods }) => periods !== null))
    return resources.flatMap(({ periods, atMs }) => {
      const spans = shortened(periods ?? [], atMs);
      return coversEarlier ? spans.flatMap(withEarlier) : spans;
    });
  const coversAll = resources.some(({ otherwise }) => otherwise === 'all');
  if (!coversAll && earlier === null && resources.some(({ otherwise }) => otherwise === 'none')) return [];
  if (coversAll || earlier === null)
    return limits.some((one) => one.collectionEndsMs !== undefined) ? shortened([always], null) : null;
  return shortened(deniesEarlier(null) ? earlier.filter(({ fromMs }) => fromMs > always.fromMs) : earlier, null);
}
