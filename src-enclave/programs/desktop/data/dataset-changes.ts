// Handles the app's calls that change which rows and values a dataset has: adding and removing files, erasing letters and restoring values.

import type { createSerialQueue } from '../../../common/base/serial-queue.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { DataVault } from './data-vault.ts';
import { earlierValues, restoreValues } from '../../../data/registry/versions/restore-values.ts';
import { namesListPath } from '../../../common/schemas/datasets/consent-reading.ts';
import { type AdditionPlan, planAddition } from '../../../data/registry/additions/plan-addition.ts';
import type { Detectors } from '../../../workflows/runs/word-detectors.ts';
import { valueColumnsOf } from '../../../data/registry/questions/column-values.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { listFiles } from '../../../data/registry/additions/dataset-files.ts';
import { planFileRemoval, removeFile } from '../../../data/registry/additions/remove-file.ts';
import { eraseLetters } from '../../../data/registry/erasure/erase-letters.ts';
import { planErasure } from '../../../data/registry/erasure/plan-erasure.ts';
import { commitAddition } from '../../../data/registry/additions/store-addition.ts';

type ChangeOptions = {
  readonly vault: DataVault;
  readonly detectors: Pick<Detectors, 'open'> | undefined;
  readonly nowMs: () => number;
  /** The queue of the calls on the dataset's table, which must not run during a change. */
  readonly inTurn: ReturnType<typeof createSerialQueue>;
  /** Ends the labelling session, whose copy of the rows a change would outdate. */
  readonly endLabelling: () => Promise<void>;
  readonly endReviewing: () => Promise<void>;
  readonly onChanged: () => void;
};

export function createDatasetChanges(options: ChangeOptions) {
  const { vault, detectors, nowMs, inTurn, endLabelling, endReviewing, onChanged } = options;
  let addition: AdditionPlan | null = null;
  const handlers = {
    valueColumns: async ({ dataset, path }) => await valueColumnsOf(vault.expectOpen(), dataset, path, nowMs()),
    planAddition: ({ dataset, path, tablePath, ...choices }) =>
      inTurn(async () => {
        addition = null;
        if (namesListPath(choices.consent)) throw failureFor('option-invalid', 'consentListPath');
        addition = await planAddition(vault.expectOpen(), dataset, path, nowMs(), {
          ...choices,
          join: { fileTable: tablePath },
          openDetector: detectors?.open,
        });
        return addition.summary;
      }),
    add: ({ dataset, replacesTexts }) =>
      inTurn(async () => {
        if (addition?.card.dataset !== dataset) throw failureFor('import-missing', 'importMissing');
        await endLabelling();
        const { signed } = await commitAddition(vault.expectOpen(), addition, nowMs(), replacesTexts);
        addition = null;
        onChanged();
        return signed?.certificate.id ?? null;
      }),
    files: ({ dataset }) => listFiles(vault.expectOpen(), dataset),
    planFileRemoval: ({ dataset, file }) =>
      inTurn(async () => (await planFileRemoval(vault.expectOpen(), dataset, file, nowMs())).summary),
    removeFile: ({ dataset, file, dropsRefusals }) =>
      inTurn(async () => {
        await endLabelling();
        const data = vault.expectOpen();
        const signed = await removeFile(
          data,
          await planFileRemoval(data, dataset, file, nowMs(), dropsRefusals),
          nowMs(),
        );
        onChanged();
        return signed?.certificate.id ?? null;
      }),
    planErasure: (asked) => inTurn(async () => (await planErasure(vault.expectOpen(), asked, nowMs())).summary),
    erase: (asked) =>
      inTurn(async () => {
        // The texts are dropped from memory too.
        await endLabelling();
        await endReviewing();
        const data = vault.expectOpen();
        const plan = await planErasure(data, asked, nowMs());
        return (await eraseLetters(data, plan, nowMs()).finally(onChanged))?.certificate.id ?? null;
      }),
    earlier: ({ dataset }) => inTurn(async () => await earlierValues(vault.expectOpen(), dataset, nowMs())),
    restore: ({ dataset }) =>
      inTurn(async () => {
        await endLabelling();
        return await restoreValues(vault.expectOpen(), dataset, nowMs()).finally(onChanged);
      }),
  } satisfies Partial<Handlers<EnclaveContract>['labels']>;
  const forgetAddition = (): void => {
    addition = null;
  };
  return { handlers, forgetAddition };
}
