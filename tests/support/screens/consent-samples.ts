// What the made-up screens show of patients' decisions.

import type { ConsentCounts, PatientLookup } from '../../../src-enclave/common/schemas/datasets/patient-consent.ts';

export const patientCounts: ConsentCounts = {
  isRecorded: true,
  patients: 9240,
  consented: 8712,
  notRecorded: 0,
  refused: 491,
  expired: 0,
  unknown: 37,
  awaitingLetters: 0,
  idKind: 'hospital',
  sources: [{ kind: 'column', column: 'research_consent' }],
};

const everywhere = {
  scope: { kind: 'id-kind', idKind: 'hospital', dataset: null },
  untilMs: null,
  recordedAtMs: Date.UTC(2026, 10, 27, 12),
} as const;

export const withdrawnPatient: PatientLookup = {
  decisions: [
    {
      ...everywhere,
      decision: 'consented',
      source: { kind: 'column', column: 'research_consent' },
      decidedAtMs: Date.UTC(2023, 2, 14, 12),
      certificate: null,
    },
    { ...everywhere, decision: 'refused', source: { kind: 'withdrawal' }, decidedAtMs: null, certificate: 'WC-0001' },
  ],
  datasets: [
    {
      dataset: 'discharge-letters-2021-24',
      title: 'Discharge letters 2021–24',
      idKind: 'hospital',
      status: 'refused',
      rowsStored: 3,
      rowsInUse: 0,
      runs: [{ run: '2026-11-26-1610-b07c', study: 'discharge-note-triage', models: [] }],
    },
  ],
  historyUnknownSinceMs: null,
};
