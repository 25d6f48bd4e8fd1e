// Fills a dataset's table with given predictions, as if the model `run` had made them.

import type { HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { DatasetTable } from '../../src-enclave/data/registry/table/dataset-table.ts';
import type { PredictionDetails } from '../../src-enclave/data/registry/table/stored-predictions.ts';
import { predictTable } from '../../src-enclave/workflows/runs/table/predict-table.ts';
import type { Guess, RowPredictor } from '../../src-enclave/workflows/runs/table/row-predictor.ts';

export type Predicted = Partial<PredictionDetails> & { readonly values: readonly Omit<Guess, 'isConfident'>[] };

export async function predictEach(
  data: HospitalData,
  predictionOf: (text: string) => Predicted,
  dataset = 'letters',
): Promise<void> {
  const table = new DatasetTable(data, dataset, Date.now);
  const predict: RowPredictor['predict'] = async (rows, _signal, onDetails) =>
    rows.map(({ text }) => {
      const { values, ...details } = predictionOf(text);
      onDetails?.({ notes: [], ...details });
      return values.map((value) => ({ ...value, isConfident: false }));
    });
  await predictTable(
    table,
    { identity: 1, chunkRows: 500, labels: table.names, predict },
    { id: 'run', from: 'run', isTestRun: false },
    { signal: new AbortController().signal, onProgress: () => {}, isUnseen: () => true },
  );
}

/** Gives every row of the dataset `letters` the same prediction. */
export async function predictAll(data: HospitalData, value: string, spans?: PredictionDetails['spans']): Promise<void> {
  await predictEach(data, () => ({ values: [{ value }], spans }));
}
