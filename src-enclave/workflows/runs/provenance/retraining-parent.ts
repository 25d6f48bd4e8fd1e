// Chooses the adapter that a run starts from when it is trained again after a withdrawal. A parent that has learned from withdrawn data
// would bring that data back, so its retrained version takes its place.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { weightsFileName } from '../../../ml/model/adapters/revealing-files.ts';
import { parentHashOf, type Training } from '../../../common/schemas/results/provenance.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { listCertificates } from '../../../data/registry/withdrawal.ts';
import { certificatesConcerning } from '../release/withdrawals.ts';
import { readLineage, storedRunOptions } from './read-lineage.ts';

type Registry = Pick<HospitalData, 'vault' | 'datasets'>;

const hasAdapter = (path: string): boolean => existsSync(join(adapterFolder(path), weightsFileName));

/** Returns the folders of all runs that replace a run, including those that replace a replacement. */
function replacementsOf(parent: Training | undefined, from: string | undefined, registry: Registry): readonly string[] {
  const certificates = listCertificates(registry.vault).map(({ certificate }) => certificate);
  const hash = parentHashOf(from);
  // A parent without a provenance record is recognised by its hash.
  const byHash = certificates
    .flatMap(({ notUndone }) => notUndone)
    .find(({ models }) => hash !== null && models.some((model) => model.startsWith(hash)));
  const runs = new Set([parent?.run ?? byHash?.run]);
  const retrained = certificates.flatMap((certificate) => certificate.retrained);
  for (const run of runs) for (const one of retrained) if (one.run === run) runs.add(one.by);
  return [...runs].slice(1).flatMap((run) => registry.datasets.placeOf(run ?? '')?.folder ?? []);
}

/**
 * @param folder The folder of the run that is trained again.
 * @returns The path for `--from`, or null if the run has no parent.
 * @throws Failure not-permitted if no version of the parent is free of withdrawn data; adapter-invalid.
 */
export function parentForRetraining(folder: string, registry: Registry): string | null {
  const original = storedRunOptions(folder)?.from ?? null;
  if (original === null) return null;
  const [own, parent] = readLineage(folder);
  const certificates = listCertificates(registry.vault);
  const isClean = (path: string): boolean =>
    hasAdapter(path) &&
    certificatesConcerning(adapterFolder(resolve(path)), readLineage(path), certificates).length === 0;
  const chosen = [...replacementsOf(parent, own.from, registry), original].find(isClean);
  if (chosen !== undefined) return chosen;
  const name = own.from ?? original;
  throw new Failure(
    'not-permitted',
    hasAdapter(original)
      ? `The run in ${folder} was not retrained: it started from the adapter ${name}, which was trained on withdrawn data and has no retrained version on this computer. Retrain that adapter, then start a new run from it.`
      : `The run in ${folder} was not retrained: it started from the adapter ${name}, which is no longer at ${original}. Restore that adapter, or start a new run.`,
  );
}
