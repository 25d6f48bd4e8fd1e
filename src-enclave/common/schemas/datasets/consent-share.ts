// Schemas for the share of patients whose letters may be used, as in "Consent: 128 of 140 patients".

import { z } from 'zod';
import type { ConsentCounts } from './patient-consent.ts';
import type { ConsentFindings } from './consent-reading.ts';
import { sumOf } from '../../base/sums.ts';
import type { RunRecord } from '../results/run-record.ts';

const count = z.int().nonnegative();

export const consentShareSchema = z.object({
  isRecorded: z.boolean(),
  /** The patients who have consented, or whom an opt-out list does not name. */
  usable: count,
  patients: count,
});
export type ConsentShare = z.infer<typeof consentShareSchema>;

export const consentShareOf = (counts: ConsentCounts | null | undefined): ConsentShare | undefined =>
  counts
    ? { isRecorded: counts.isRecorded, usable: counts.consented + counts.notRecorded, patients: counts.patients }
    : undefined;

/** Returns the share in a file that is being imported, or undefined unless a confirmed source gives its patients' decisions. */
export function consentShareOfFile(findings: ConsentFindings | undefined): ConsentShare | undefined {
  if (findings?.state !== 'confirmed' || findings.idKind === null) return undefined;
  const { reading, lists, patients } = findings;
  return {
    isRecorded: Boolean(reading.fhir) || [...(reading.columns ?? []), ...lists].length > 0,
    usable: patients.consented + patients['not-recorded'],
    patients: sumOf(Object.values(patients)),
  };
}

type Sample = { readonly id: string; readonly sha256: string; readonly consent?: ConsentShare | undefined };

/** Returns the consent of the sample that a run was trained on. A test run reads a copy of one file, without the decisions. */
export const sampleConsentOf = ({ plan, summary }: RunRecord, samples: readonly Sample[]): ConsentShare | undefined =>
  summary.trial === null
    ? samples.find(({ id, sha256 }) => id === plan?.data.name && sha256 === plan.data.sha256)?.consent
    : undefined;

/** The consent with which a run began to train. These counts are exact, so they are kept only in the encrypted data. */
export const runConsentSchema = consentShareSchema.extend({
  /** The stored rows that were excluded from the run's version, and from all rows, including those that were never labelled. */
  excludedRows: z.object({ used: count, imported: count }),
});
export type RunConsent = z.infer<typeof runConsentSchema>;
