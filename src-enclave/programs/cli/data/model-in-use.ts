// Predicts a dataset's table with its model in use, and implements `cloister dataset use-model`, which chooses that model.

import { existsSync } from 'node:fs';
import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure } from '../../../common/base/failure.ts';
import { usualThreads } from '../../../common/options/threads.ts';
import type { TableModel } from '../../../common/schemas/datasets/dataset-table.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { runFolders } from '../../../data/registry/run-traces.ts';
import { DatasetTable } from '../../../data/registry/table/dataset-table.ts';
import { modelUse } from '../../../data/registry/table/model-in-use.ts';
import { formatCount } from '../../../reports/format.ts';
import { readLineage } from '../../../workflows/runs/provenance/read-lineage.ts';
import { predictTable } from '../../../workflows/runs/table/predict-table.ts';
import { rowPredictor } from '../../../workflows/runs/table/row-predictor.ts';
import { folderOfModel, modelsOfDataset, scoringOf } from '../../../workflows/runs/table/table-models.ts';
import { watchInterrupts } from '../interrupts.ts';
import type { Invocation } from '../invocation.ts';
import { withHospital } from '../open-hospital.ts';

/** Makes `chosen` the model in use, and returns its number. */
async function predictWith(
  chosen: Pick<TableModel, 'id' | 'from' | 'isTestRun'>,
  table: DatasetTable,
  { context }: Invocation,
  signal: AbortSignal,
): Promise<number> {
  const { dataRoot, storeRoot, cores } = context;
  const { number, isUnseen } = await scoringOf(table.data, dataRoot, table.card.dataset, chosen);
  const { openPredictor } = await import('../../../workflows/runs/predict/predictor.ts');
  const model = await openPredictor({
    adapter: folderOfModel(dataRoot, chosen),
    model: null,
    storeRoot,
    threads: usualThreads(cores),
    engine: 'auto',
    arithmetic: 'auto',
    weights: 'stored',
  });
  try {
    const { changed, otherLanguage } = await predictTable(
      table,
      rowPredictor(model, table.card.form),
      { ...chosen, number },
      { signal, isUnseen, onProgress: () => {} },
    );
    if (changed > 0)
      context.stderr.write(`Earlier predictions of model ${number} that have changed: ${formatCount(changed)}.\n`);
    if (otherLanguage > 0)
      context.stderr.write(
        `warning: Texts in another language than model ${number} was trained on: ${formatCount(otherLanguage)}. They are marked for review.\n`,
      );
    return number;
  } finally {
    await model.dispose();
  }
}

/** Returns the number of the model in use, or null if there is none. */
export async function predictAdded(
  data: HospitalData,
  dataset: string,
  asked: Invocation,
  signal: AbortSignal,
): Promise<number | null> {
  const { dataRoot, nowMs, stderr } = asked.context;
  const inUse = modelUse(data, data.datasets.version(dataset, null).card).modelInUse;
  if (inUse === undefined) return null;
  if (existsSync(folderOfModel(dataRoot, inUse)))
    return await predictWith(inUse, new DatasetTable(data, dataset, nowMs), asked, signal);
  stderr.write(`warning: The model in use for ${dataset} was deleted, so no row was predicted.\n`);
  return null;
}

export const sayPredictedBy = (model: number | null, dataset: string): string =>
  model === null
    ? `No model is in use, so no row was predicted. To choose one, run: cloister dataset use-model ${dataset}`
    : `Model ${model} has predicted the rows without a value.`;

/** Lists the dataset's models, or puts the one with this number or name in use. @throws Failure option-invalid, vault-locked. */
export async function runUseModelCommand(
  dataset: string,
  wanted: string | undefined,
  asked: Invocation,
): Promise<void> {
  const { context, print } = asked;
  const { dataRoot, nowMs } = context;
  const watch = watchInterrupts(context, () => context.stderr.write('Stopping. Run the same command to continue.\n'));
  await withHospital(asked, {}, async (data) => {
    await context.confine?.({ named: asked.given, own: runFolders(data.datasets) });
    const table = new DatasetTable(data, dataset, nowMs);
    const { modelInUse } = modelUse(data, table.card);
    const models = modelsOfDataset(data, dataRoot, dataset)
      .filter(({ canBeScored }) => canBeScored)
      .map(({ number, id, from }) => ({
        number,
        id,
        from,
        isInUse: id === modelInUse?.id && from === modelInUse.from,
      }));
    // Backups and the app find a model only in the data folder.
    const place = `A model must be trained on this dataset, in the app or with --out set to a new folder in ${dataFolders(dataRoot).runs}.`;
    if (wanted === undefined) {
      const lines = models.map(({ number, id, isInUse }) => `${number}  ${id}${isInUse ? '  (in use)' : ''}`);
      const next = `To choose one, run: cloister dataset use-model ${dataset} NUMBER`;
      return print({ dataset, models }, lines.length === 0 ? `${dataset} has no model. ${place}` : [...lines, next]);
    }
    const found = models.find(({ number }) => String(number) === wanted) ?? models.find(({ id }) => id === wanted);
    if (found === undefined)
      throw new Failure(
        'option-invalid',
        `${dataset} has no model ${wanted}. ${place} To list its models, run: cloister dataset use-model ${dataset}`,
      );
    const [{ isTestRun }] = readLineage(folderOfModel(dataRoot, found));
    const model = await predictWith({ ...found, isTestRun }, table, asked, watch.signal);
    print({ dataset, model }, [`Model ${model} is now in use.`, sayPredictedBy(model, dataset)]);
  }).finally(() => watch.stop());
}
