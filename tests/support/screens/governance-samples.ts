// What the made-up screens show of consents, withdrawals and the audit log.

import type { AuditLine, GovernanceRecord, SignedCertificate, StudyEgress } from '../../../src-main/contract/index.ts';
import { pictureNowMs } from './app-double.ts';
import { dayMs, permitted, sha } from './data-samples.ts';

/** A log as an import, a run and a withdrawal leave it. */
export function auditLines(): AuditLine[] {
  const done = { outcome: 'done' } as const;
  const dataset = { object: { kind: 'dataset', id: 'discharge-letters-2021-24' } };
  const study = 'discharge-note-triage';
  const events: readonly NonNullable<AuditLine['event']>[] = [
    {
      action: 'settings.changed',
      role: 'it',
      ...done,
      object: { kind: 'setting', id: 'hubMirror' },
      ids: { before: 'huggingface.co', after: 'models.northfield.example' },
    },
    { action: 'study.recorded', role: 'steward', ...done, object: { kind: 'study', id: study } },
    { action: 'approval.recorded', role: 'steward', ...done, object: { kind: 'approval', id: 'nrec-26-0417' } },
    { action: 'dataset.imported', role: 'steward', ...done, counts: { rows: 18_149, rowErrors: 3 } },
    { action: 'identifiers.checked', role: 'steward', ...done, ...dataset, counts: { findings: 4720, texts: 18_149 } },
    { action: 'dataset.signed', role: 'steward', ...done, ...dataset, counts: { version: 3, signatures: 2 } },
    { action: 'run.started', role: 'researcher', ...done, study, object: { kind: 'run', id: '2026-11-26-1610-b07c' } },
    { action: 'run.started', role: 'researcher', outcome: 'refused', study, ids: { dataset: 'clinic-notes' } },
    { action: 'records.withdrawn', role: 'steward', ...done, ...dataset, ids: { certificate: 'WC-0001' } },
  ];
  return events.map((event, index) => ({
    index: index + 1,
    atMs: pictureNowMs - (events.length - index) * 3_600_000,
    hash: sha('c'),
    kind: 'event',
    event,
  }));
}

export function studyEgress(): StudyEgress[] {
  const sent = { handshake: 24_310, adapters: 13_402_112, activations: 0, counts: 48_200, heartbeats: 91_004 };
  const split = { ...sent, activations: 21_400_512 };
  const totalOf = (kinds: typeof sent): number => Object.values(kinds).reduce((sum, bytes) => sum + bytes, 0);
  const times = { firstAt: '2026-11-12T14:02:00.000Z', lastAt: '2026-11-27T09:30:00.000Z' };
  return [
    {
      study: 'cedar-letters',
      sent,
      enclaveTotal: totalOf(sent),
      relayTotal: totalOf(sent),
      received: 9_000_000,
      mismatches: 0,
      ...times,
    },
    {
      study: 'pilot',
      sent: split,
      enclaveTotal: totalOf(split),
      relayTotal: totalOf(split) + 4096,
      received: null,
      mismatches: 1,
      ...times,
    },
  ];
}

export function certificate(): SignedCertificate {
  return {
    certificate: {
      schema: 1,
      id: 'WC-0001',
      hospital: 'Northfield General',
      scope: 'person',
      dataset: 'discharge-letters-2021-24',
      people: 1,
      rows: 3,
      atMs: pictureNowMs - dayMs,
      fromNowOn: { leftOutOfLoads: true, contentErased: false, runsStopped: [] },
      notUndone: [],
      retrained: [],
      audit: { chain: sha('c').slice(0, 32), index: 8, hash: sha('c') },
    },
    signature: { key: sha('d'), value: 'signature' },
  };
}

export const consent: Extract<GovernanceRecord, { kind: 'consent' }> = {
  kind: 'consent',
  id: 'discharge-letters-v3',
  dataset: 'discharge-letters-2021-24',
  version: 3,
  ...permittedNow(),
  validFrom: '2026-11-12',
  statements: { noOtherIdentifiers: true, mayWithdraw: true },
  signatures: [
    { name: 'M. Okafor', role: 'steward', atMs: pictureNowMs - 15 * dayMs },
    { name: 'J. Lindqvist', role: 'second-steward', atMs: pictureNowMs - 15 * dayMs },
  ],
  needsSecondSignature: true,
  withdrawnAtMs: null,
};

function permittedNow() {
  if (permitted?.when !== 'now') throw new TypeError('the sample is permitted');
  const { when: _when, ...rest } = permitted;
  return rest;
}
