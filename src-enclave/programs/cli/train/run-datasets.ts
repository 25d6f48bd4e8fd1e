// Gives the training and evaluation commands access to registered datasets. The store and its modules are loaded only when a run first
// needs them, so other runs never ask for a passphrase. The store then stays open until the run ends, without locking out other commands.

import { datasetNameSchema } from '../../../common/schemas/datasets/dataset.ts';
import type { RunSurroundings } from '../../../common/options/run-options.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { ReadRefusals, StoredRefusals } from '../../../data/registry/known-refusals.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import type { CliContext } from '../cli-context.ts';
import { dataFolders } from '../../../common/base/data-root.ts';
import { logOverrides } from '../../../workflows/runs/log-overrides.ts';
import { optionalText } from '../read-flags.ts';

export type WithDatasets = {
  readonly flags: GivenFlags;
  readonly machine: Pick<CliContext, 'cores' | 'storeRoot'> & Pick<RunSurroundings, 'datasetTask'>;
  readonly open: OpenDatasets;
  readonly store: () => Promise<HospitalData>;
};

/** Returns a function that reads this computer's refusals once. Only a plain file needs them. */
export async function refusalsFor(asked: Invocation): Promise<ReadRefusals> {
  const { given, context } = asked;
  const protection = async () => {
    const { protectionOf } = await import('../../../security/storage/vault-key.ts');
    const { pathsIn, vaultFolder } = await import('../../../security/storage/vault-paths.ts');
    return await protectionOf(pathsIn(vaultFolder(context.dataRoot)).key);
  };
  const read: ReadRefusals = async () =>
    (await protection()) === null ? null : await (await import('./stored-refusals.ts')).storedRefusals(asked);
  let refusals: Promise<StoredRefusals> | undefined;
  // A confined process cannot reach the keystore. A failure is kept for the run that needs the refusals.
  if ((given['data'] ?? given['resume']) !== undefined && (await protection().catch(() => null)) === 'keystore')
    await (refusals = read()).catch(() => null);
  return async () => await (refusals ??= read());
}

/** @throws Failure dataset-missing, vault-locked, passphrase-wrong, or whatever `work` throws. */
export async function withDatasets<Result>(
  asked: Invocation,
  work: (datasets: WithDatasets) => Promise<Result>,
): Promise<Result> {
  const { given, context } = asked;
  const { passphraseFile: _passphraseFile, ...flags } = given;
  const opened: { data?: Promise<HospitalData> } = {};
  const opening = async (): Promise<HospitalData> => {
    const { openHospital } = await import('../open-hospital.ts');
    return await openHospital(asked, { allowsSharedAccess: true });
  };
  const data = async (): Promise<HospitalData> => await (opened.data ??= opening());
  const access = async () => await import('../../../data/registry/dataset-access.ts');
  try {
    const name = optionalText(given, 'dataset');
    const isName = name !== null && datasetNameSchema.safeParse(name).success;
    const datasetTask = isName ? (await access()).findDataset(await data(), name).task : undefined;
    await logOverrides(dataFolders(context.dataRoot).ledger, given);
    const refusals = await refusalsFor(asked);
    const open: OpenDatasets = async (request) =>
      await (await access()).datasetAccess(await data(), context.nowMs)(request);
    return await work({
      flags,
      store: data,
      machine: { cores: context.cores, storeRoot: context.storeRoot, datasetTask },
      open: Object.assign(open, { refusals }),
    });
  } finally {
    (await opened.data?.catch(() => null))?.close();
  }
}
