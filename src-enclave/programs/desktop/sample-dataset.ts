// Describes the sample datasets that the app offers, based on their files. The descriptions contain counts and names, never rows.

import { readFileSync, statSync } from 'node:fs';
import type { Dataset } from '../../common/ipc/app-records.ts';
import { samples, type SampleName } from '../../common/schemas/datasets/samples.ts';
import { loadSample, samplePath } from '../../workflows/runs/run-data.ts';

let known: readonly Dataset[] | null = null;

/** Returns the samples, with the letters first. The files are read only on the first call. */
export async function sampleDatasets(): Promise<Dataset[]> {
  known ??= [await describe('letters'), await describe('pairs')];
  return [...known];
}

async function describe(sample: SampleName): Promise<Dataset> {
  const { name, sha256, task, labels, examples, sampleConsent } = await loadSample(sample);
  const [train, validation, test] = [examples.train.length, examples.validation.length, examples.test.length];
  const [header = ''] = readFileSync(samplePath(sample), 'utf8').split('\n', 1);
  return {
    id: name,
    isSample: true,
    ...(sampleConsent && { consent: sampleConsent }),
    task,
    rows: train + validation + test,
    train,
    validation,
    test,
    columns: header.split(','),
    columnsUsed: Object.values(samples[sample].columns),
    labels: [...labels],
    sizeBytes: statSync(samplePath(sample)).size,
    sha256,
    licence: 'Apache-2.0',
    origin: 'Cloister',
  };
}
