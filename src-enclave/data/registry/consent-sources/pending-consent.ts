// The decisions of an import's file wait in the encrypted draft, and enter the register when the import is signed.

import { existsSync } from 'node:fs';
import { expectDefined } from '../../../common/base/expect.ts';
import { permitsUse } from '../../../common/schemas/datasets/patient-consent.ts';
import { type Staged, readStaging } from '../../import/staging.ts';
import type { Registry } from '../affected-runs.ts';
import { planChange } from '../consent/plan-change.ts';
import type { RegisterRequest } from '../consent/register-request.ts';
import type { Draft } from '../import-draft.ts';
import { statusUnder } from './apply-reading.ts';
import type { PendingConsent } from './pending-schema.ts';
import type { ConsentPlan } from './plan-consent.ts';
import { type ConsentFile, rowsIn } from './scan-consent.ts';

export const fileOf = ({ path, answers }: Draft): ConsentFile => ({
  path,
  source: expectDefined(answers.source, 'source'),
  fields: expectDefined(answers.fields, 'fields'),
});

export function pendingOf({ confirmed, scan, toKeep }: ConsentPlan, leftOutIds: ReadonlySet<string>): PendingConsent {
  const { idKind, statements = [], requiredSource } = confirmed.request;
  const patients = Array.from(scan.patients, ([id, patient]) => {
    const isPermitted = permitsUse(confirmed.statuses.get(id) ?? 'unknown');
    return { ...patient, isPermitted, isUnstored: !isPermitted && leftOutIds.has(id) };
  });
  return {
    idKind,
    statements,
    requiredSource,
    patients,
    toKeep,
    merges: scan.merges,
    identifiers: scan.identifiers,
  };
}

/** Returns the request that signing makes. The source may have been deleted since it was read. */
export function requestOf(
  { vault }: Registry,
  draft: Draft,
  pending: PendingConsent,
  { path, key }: Staged,
): RegisterRequest {
  const { idKind, statements, requiredSource, merges, patients, identifiers } = pending;
  const rows = () => (existsSync(draft.path) ? rowsIn(vault, fileOf(draft), {}) : readStaging(path, key));
  return {
    dataset: expectDefined(draft.answers.task, 'task').dataset,
    idKind,
    statements,
    requiredSource,
    merges,
    file: { patients, identifiers, rows },
  };
}

/** True if a patient has refused or consented since the file was read, or if its decisions now raise a doubt. */
export async function isOutdated(
  registry: Registry,
  draft: Draft,
  pending: PendingConsent,
  request: RegisterRequest,
  nowMs: number,
): Promise<boolean> {
  const { statusOf, effect } = await planChange(registry, request, nowMs);
  if (effect.doubts.length > 0 && !draft.facts.consent?.areDoubtsConfirmed) return true;
  // Without the source, the staged rows are stored as they are, and the register keeps those of a refusing patient out of use.
  if (!existsSync(draft.path)) return false;
  return pending.patients.some(
    (one) => one.isPermitted !== permitsUse(statusUnder(pending.toKeep.reading, statusOf(one))),
  );
}
