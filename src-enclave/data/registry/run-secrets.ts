// Deletes the secrets in a run's folder once they are no longer needed. Anyone with a noise key can subtract the DP-SGD noise again, so the
// key must outlive neither the run nor the permission to use its rows.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hasCode } from '../../common/base/failure.ts';
import { noiseKeyFile } from '../../security/privacy/noise-key.ts';
import { testRunStudy } from '../../common/schemas/results/test-run.ts';
import { removeRunFile } from '../../security/storage/sent-states.ts';
import type { DatasetRegistry, UsePlace } from './datasets.ts';
import { permissionFor } from './permission.ts';
import type { Records } from './records.ts';
import { foldersOfParties } from './run-traces.ts';

/** Deletes the DP noise keys in the folder of a run or of a hospital in a study, including those of virtual hospitals. */
export async function deleteNoiseKeys(folder: string): Promise<void> {
  for (const party of await foldersOfParties(folder)) {
    const path = join(party, noiseKeyFile);
    if (existsSync(path)) await removeRunFile(path);
  }
}

/**
 * Deletes the noise keys of a run whose rows were withdrawn. A study that resumes without those rows creates a new key, and its journals
 * still refuse to respond to a step or round twice. An inaccessible folder does not block the withdrawal, because `deleteDueSecrets`
 * retries it.
 */
export async function withdrawSecrets({ run }: Pick<UsePlace, 'run'>, datasets: DatasetRegistry): Promise<void> {
  if (!datasets.setSecrets(run, 'due')) return;
  const { folder, hasEnded } = datasets.placeOf(run) ?? { folder: null, hasEnded: true };
  try {
    if (folder !== null) await deleteNoiseKeys(folder);
  } catch (error) {
    if (hasCode(error, 'EACCES', 'EPERM', 'EROFS', 'EBUSY', 'no-permission')) return;
    throw error;
  }
  // A run that is still active may write a new noise key before it notices the withdrawal, so the deletion is final only once the run has
  // ended.
  if (hasEnded) datasets.setSecrets(run, 'deleted');
}

/**
 * Deletes the secrets of all runs whose dataset was erased, whose consent was withdrawn, whose study has ended, or which a withdrawal has
 * stopped. An approval that has expired can be renewed, so its runs keep their keys.
 */
export async function deleteDueSecrets(
  registry: { readonly datasets: DatasetRegistry; readonly records: Records },
  atMs: number,
): Promise<void> {
  const { datasets } = registry;
  for (const { secrets, ...use } of datasets.usesWithSecrets()) {
    const permission = permissionFor({ ...use, atMs, isTestRun: use.study === testRunStudy }, registry);
    const reason = permission.kind === 'refused' ? permission.reason : null;
    const isOver = reason === 'dataset-removed' || reason === 'consent-withdrawn' || reason === 'study-ended';
    if (secrets === 'due' || isOver || datasets.stoppedBy(use.run) !== null) await withdrawSecrets(use, datasets);
  }
}
