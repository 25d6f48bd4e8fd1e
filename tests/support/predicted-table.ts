// Fills the table of the dataset `letters` with one fixed prediction, as if the model `run` had made it.

import type { HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { DatasetTable } from '../../src-enclave/data/registry/table/dataset-table.ts';
import type { PredictionDetails } from '../../src-enclave/data/registry/table/stored-predictions.ts';
import { predictTable } from '../../src-enclave/workflows/runs/table/predict-table.ts';
import type { RowPredictor } from '../../src-enclave/workflows/runs/table/row-predictor.ts';

export async function predictAll(data: HospitalData, value: string, spans?: PredictionDetails['spans']): Promise<void> {
  const predict: RowPredictor['predict'] = async (rows, _signal, onDetails) =>
    rows.map(() => {
      onDetails?.({ notes: [], spans });
      return [{ value, isConfident: false }];
    });
  await predictTable(
    new DatasetTable(data, 'letters', Date.now),
    { identity: 1, chunkRows: 50, predict },
    { id: 'run', from: 'run', isTestRun: false },
    { signal: new AbortController().signal, onProgress: () => {}, isUnseen: () => true },
  );
}
