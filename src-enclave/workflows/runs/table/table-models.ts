// Finds the models of the app that were trained on a dataset, here or in a study. They are numbered in the order in which their training
// began, and keep that number.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { DatasetModel, TableModel } from '../../../common/schemas/datasets/dataset-table.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { canCompareRows, unseenBy, versionsTrainedBy } from '../../../data/registry/table/unseen-rows.ts';
import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure } from '../../../common/base/failure.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { readDecision } from '../../../ml/model/adapters/decision-file.ts';
import { readSidecar } from '../../../ml/model/adapters/adapter-files.ts';
import { asksSameQuestion, modelIdOf } from '../../../data/registry/table/model-in-use.ts';

type Trained = Pick<TableModel, 'id' | 'from'>;

export const folderOfModel = (dataRoot: string, { id, from }: Trained): string =>
  join(dataFolders(dataRoot)[from === 'run' ? 'runs' : 'studies'], id);

/**
 * Returns the saved threshold of a model in use if its table was predicted with another one. A table that does not record its threshold is
 * outdated if the threshold has ever been moved.
 */
export function pendingThreshold(dataRoot: string, inUse: TableModel): number | undefined {
  try {
    const finding = readDecision(adapterFolder(folderOfModel(dataRoot, inUse)))?.finding;
    return finding && finding.threshold !== (inUse.threshold ?? finding.fitted) ? finding.threshold : undefined;
  } catch (error) {
    // A damaged model is reported when it is used, and must not keep the table from opening.
    if (error instanceof Failure) return undefined;
    throw error;
  }
}

/** Returns the models whose folders exist, newest first. */
export function modelsOfDataset(
  data: Pick<HospitalData, 'datasets'>,
  dataRoot: string,
  dataset: string,
): (DatasetModel & { readonly run: string })[] {
  const newest = data.datasets.version(dataset, null).card;
  return [...Map.groupBy(data.datasets.usesOf(dataset), ({ run }) => run)]
    .flatMap(([run, uses], place) => {
      const { kind, version, startedAtMs, rowsUsed } = expectDefined(uses.at(-1), 'use');
      const model = {
        id: modelIdOf(data, run),
        from: kind === 'join' ? 'study' : 'run',
      } as const;
      const canBeScored =
        asksSameQuestion(data, newest, version) &&
        uses.every((use) => canCompareRows(newest, data.datasets.version(dataset, use.version).card));
      return existsSync(folderOfModel(dataRoot, model))
        ? { ...model, run, number: place + 1, version, startedAtMs, rowsUsed, canBeScored }
        : [];
    })
    .toReversed();
}

/** Returns undefined unless the model was trained on the dataset and the rows that it has seen can be identified. */
export const scorableModel = (data: HospitalData, dataRoot: string, dataset: string, { id, from }: Trained) =>
  modelsOfDataset(data, dataRoot, dataset).find((one) => one.id === id && one.from === from && one.canBeScored);

/** Returns a model's number, and the test for the rows that it has not seen. @throws Failure option-invalid if they cannot be identified. */
export async function scoringOf(data: HospitalData, dataRoot: string, dataset: string, trained: Trained) {
  const model = scorableModel(data, dataRoot, dataset, trained);
  if (!model) throw failureFor('option-invalid', 'otherTexts');
  return { number: model.number, isUnseen: await unseenByModel(data, dataRoot, model) };
}

/** Returns the test for the rows that neither a scorable model nor its parents have seen. */
export async function unseenByModel(data: HospitalData, dataRoot: string, model: Trained & { readonly run: string }) {
  const parents =
    readSidecar(adapterFolder(folderOfModel(dataRoot, model)))?.provenance?.lineage.flatMap(({ run }) => run ?? []) ??
    [];
  return await unseenBy(data, versionsTrainedBy(data, [model.run, ...parents]));
}
