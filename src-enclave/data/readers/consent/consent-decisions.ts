// Dates the decisions that a file records, and chooses among those of one patient. Whatever is uncertain is resolved against using the
// letters: a consent gets its earliest possible time, and any other decision its latest.

import type { ConsentRemark } from '../../../common/schemas/datasets/consent-reading.ts';
import type { Decision } from '../../../common/schemas/datasets/patient-consent.ts';
import { findDates } from '../../../common/schemas/tasks/fields/dates.ts';

export type TimeSpan = { readonly fromMs: number; readonly toMs: number };

export type FileDecision = {
  readonly decision: Decision;
  readonly atMs: number | null;
  readonly untilMs?: number | undefined;
  /** Why nothing could be decided. */
  readonly remark?: ConsentRemark | undefined;
};

export type PatientDecision = FileDecision & { readonly patientId: string };

/** Returns the times that a written date can mean, in this computer's time zone unless it names one. FHIR also allows 2026 and 2026-02. */
export function spanOf(written: string): TimeSpan | null {
  const text = written.trim().replace(/^((?:19|20)\d\d)(\d\d)(\d\d)$/, '$1-$2-$3');
  // Databases export a date without a time as midnight.
  const hasTime = /^\d{4}-\d\d-\d\d[T ](?!00:00(?::00(?:\.0+)?)?Z?$)\d\d:\d\d/.test(text);
  const exactMs = hasTime ? Date.parse(text.replace(' ', 'T')) : Number.NaN;
  if (!Number.isNaN(exactMs)) return { fromMs: exactMs, toMs: exactMs };
  const [, year, month] = /^((?:19|20)\d\d)(?:-(0[1-9]|1[0-2]))?$/.exec(text) ?? [];
  if (year !== undefined)
    return {
      fromMs: new Date(Number(year), Number(month ?? 1) - 1).getTime(),
      toMs: new Date(Number(year), Number(month ?? 12)).getTime() - 1,
    };
  const days = /^\d{4}-\d\d-\d\d$/.test(text) ? [text] : findDates(text, null).map(({ value }) => value);
  const fromMs = Math.min(...days.map((day) => Date.parse(`${day}T00:00:00`)));
  const toMs = Math.max(...days.map((day) => Date.parse(`${day}T23:59:59.999`)));
  return Number.isFinite(fromMs) ? { fromMs, toMs } : null;
}

/** True if a written date can lie within one of the periods. */
export function isWithin(date: string, periods: readonly TimeSpan[]): boolean {
  const span = spanOf(date);
  return span !== null && periods.some(({ fromMs, toMs }) => fromMs <= span.toMs && span.fromMs <= toMs);
}

/** Returns null for a date that is missing, unreadable or in the future. */
export function decidedAt(written: string, decision: Decision, nowMs: number): number | null {
  const span = written === '' ? null : spanOf(written);
  if (span === null || span.fromMs > nowMs) return null;
  return decision === 'consented' ? span.fromMs : Math.min(span.toMs, nowMs);
}

export const isValidConsent = ({ decision, untilMs = Infinity }: FileDecision, nowMs: number): boolean =>
  decision === 'consented' && untilMs > nowMs;

const strictness: Readonly<Record<Decision, number>> = { consented: 0, undecided: 1, refused: 2 };

const rankOf = ({ decision, atMs }: FileDecision): number => atMs ?? (decision === 'consented' ? -Infinity : Infinity);

/** Returns the later decision, or the stricter one if their order is unknown. Only a consent can follow a refusal. */
export function prevailing<One extends FileDecision>(known: One | undefined, other: One): One {
  if (known === undefined) return other;
  const stricter = strictness[other.decision] - strictness[known.decision];
  const isByDate = stricter === 0 || known.decision === 'consented' || other.decision === 'consented';
  if (isByDate && rankOf(known) !== rankOf(other)) return rankOf(other) > rankOf(known) ? other : known;
  if (stricter === 0) return (other.untilMs ?? Infinity) > (known.untilMs ?? Infinity) ? other : known;
  return stricter > 0 ? other : known;
}

/** Returns the prevailing one of any number of decisions. Undecided ones are compared last, so that their order does not matter. */
export const prevailingOf = <One extends FileDecision>(all: readonly One[]): One | undefined =>
  all
    .toSorted((a, b) => Number(a.decision === 'undecided') - Number(b.decision === 'undecided'))
    .reduce<One | undefined>(prevailing, undefined);
