// Gives the training and evaluation commands access to registered datasets. The store and its modules are loaded only when a run first
// needs them, so other runs never ask for a passphrase. The store then stays open until the run ends, without locking out other commands.

import { datasetNameSchema } from '../../../common/schemas/datasets/dataset.ts';
import type { RunSurroundings } from '../../../common/options/run-options.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { ReadRefusals } from '../../../data/registry/known-refusals.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import type { CliContext } from '../cli-context.ts';
import { dataFolders } from '../../../common/base/data-root.ts';
import { logOverrides } from '../../../workflows/runs/log-overrides.ts';
import { hasCode } from '../../../common/base/failure.ts';
import { terminalPrompter, type Prompter } from '../prompter.ts';
import { optionalText } from '../read-flags.ts';

export type WithDatasets = {
  readonly flags: GivenFlags;
  readonly machine: Pick<CliContext, 'cores' | 'storeRoot'> & Pick<RunSurroundings, 'datasetTask'>;
  readonly open: OpenDatasets & { readonly refusals: ReadRefusals };
  readonly store: () => Promise<HospitalData>;
  /** Closes the store before the command ends, so that the process no longer holds its key. */
  readonly closeStore: () => void;
};

/** Opens the stored data at most once, for all parts of a command. */
function storeOf(asked: Invocation, terminal: Prompter | null) {
  let opening: Promise<HospitalData> | undefined;
  let opened: HospitalData | null = null;
  const open = async (prompter: Prompter | null): Promise<HospitalData> => {
    const { openHospital } = await import('../open-hospital.ts');
    return (opened = await openHospital(asked, { allowsSharedAccess: true, prompter }));
  };
  const data = async (prompter = terminal): Promise<HospitalData> =>
    await (opening ??= open(prompter).catch((error: unknown) => {
      opening = undefined;
      throw error;
    }));
  return { data, opened: () => opened, close: () => opened?.close() };
}

/** Only a plain file needs the refusals. The first call asks for the passphrase if the stored data may hold one. */
async function refusalsFor(
  { given, context: { dataRoot } }: Invocation,
  { data, opened }: ReturnType<typeof storeOf>,
  terminal: Prompter | null,
): Promise<ReadRefusals> {
  const registry = async () => await import('../../../data/registry/current-refusals.ts');
  const tryOpening = async (): Promise<void> =>
    void (await data(null).catch((error: unknown) => {
      if (!hasCode(error, 'vault-locked')) throw error;
    }));
  const begin = async (): Promise<ReadRefusals> => {
    const read = (await registry()).currentRefusals(dataRoot, { opened, tryOpening });
    if ((await read()) === 'locked' && terminal !== null) await data();
    return read;
  };
  let begun: Promise<ReadRefusals> | undefined;
  const mayReadFile = (given['data'] ?? given['resume']) !== undefined;
  // A confined process cannot reach the keystore. A failure is kept for the run that needs the refusals.
  if (mayReadFile && (await (await registry()).storedProtection(dataRoot).catch(() => null)) === 'keystore')
    await (begun = begin()).catch(() => null);
  return async () => await (await (begun ??= begin()))();
}

/** @throws Failure dataset-missing, vault-locked, passphrase-wrong, or whatever `work` throws. */
export async function withDatasets<Result>(
  asked: Invocation,
  work: (datasets: WithDatasets) => Promise<Result>,
  terminal = terminalPrompter(asked),
): Promise<Result> {
  const { given, context } = asked;
  const { passphraseFile: _passphraseFile, ...flags } = given;
  const store = storeOf(asked, terminal);
  const data = async (): Promise<HospitalData> => await store.data();
  const access = async () => await import('../../../data/registry/dataset-access.ts');
  try {
    const name = optionalText(given, 'dataset');
    const isName = name !== null && datasetNameSchema.safeParse(name).success;
    const datasetTask = isName ? (await access()).findDataset(await data(), name).task : undefined;
    await logOverrides(dataFolders(context.dataRoot).ledger, given);
    const refusals = await refusalsFor(asked, store, terminal);
    const open: OpenDatasets = async (request) =>
      await (await access()).datasetAccess(await data(), context.nowMs)(request);
    return await work({
      flags,
      store: data,
      closeStore: store.close,
      machine: { cores: context.cores, storeRoot: context.storeRoot, datasetTask },
      open: Object.assign(open, { refusals }),
    });
  } finally {
    store.close();
  }
}
