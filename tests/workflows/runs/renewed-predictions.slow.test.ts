// A table notices a moved threshold, and says how many of its predictions changed under the same model.

import { mkdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { writeDecision } from '../../../src-enclave/ml/model/adapters/decision-file.ts';
import { predictTable } from '../../../src-enclave/workflows/runs/table/predict-table.ts';
import type { RowPredictor } from '../../../src-enclave/workflows/runs/table/row-predictor.ts';
import { folderOfModel, pendingThreshold } from '../../../src-enclave/workflows/runs/table/table-models.ts';
import { growingDataset, letters } from '../../support/growing-dataset.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const origin = { id: 'run', from: 'run', isTestRun: false } as const;

/** Gives a letter that begins with "left" a probability of 0.6 for "north", and any other one of 0.2. */
const predictorAt = (threshold: number): RowPredictor => ({
  identity: threshold,
  threshold,
  chunkRows: 500,
  predict: async (rows) =>
    rows.map(({ text }) => [
      { value: (text.startsWith('left') ? 0.6 : 0.2) >= threshold ? 'north' : 'south', isConfident: false },
    ]),
});

it('counts the predictions that a new threshold changes, and keeps that notice until the model is replaced', async () => {
  const site = await growingDataset();
  await site.add(letters(30, 50), { columns: ['note_id', 'patient', 'note'] });
  const table = new DatasetTable(site.data, 'letters', () => 1234);
  const watching = { signal: new AbortController().signal, onProgress: () => {}, isUnseen: () => true };
  const predict = async (threshold: number, id = 'run') =>
    (await predictTable(table, predictorAt(threshold), { ...origin, id }, watching)).changed;
  const north = async () => (await site.rows()).filter(({ predicted }) => predicted?.[0]?.value === 'north').length;

  expect(await predict(0.5)).toBe(0);
  expect(table.model()?.renewal).toBeUndefined();
  const changed = await north();
  expect(changed).toBeGreaterThanOrEqual(10);
  expect(await predict(0.7)).toBe(changed);
  expect(await north()).toBe(0);
  expect(await predict(0.7)).toBe(0);
  expect(table.model()).toMatchObject({ threshold: 0.7, renewal: { atMs: 1234, changed } });
  await predict(0.5, 'other');
  expect(table.model()?.renewal).toBeUndefined();
});

it.each([
  ['the saved threshold', 0.7, 0.7, undefined],
  ['another threshold', 0.5, 0.7, 0.7],
  ['a threshold that was reset since', 0.7, 0.5, 0.5],
  ['release 0.5.0, whose threshold was moved', undefined, 0.7, 0.7],
  ['release 0.5.0, whose threshold was not moved', undefined, 0.5, undefined],
])('tells whether a table is outdated that was predicted with %s', async (_, threshold, saved, pending) => {
  const home = temporaryFolder();
  const folder = folderOfModel(home, origin);
  mkdirSync(folder, { recursive: true });
  const finding = { label: 1, shift: 0, threshold: saved, fitted: 0.5, cases: 5, points: [] };
  await writeDecision(folder, { schema: 1, rows: 20, scale: 1, finding });
  expect(pendingThreshold(home, { ...origin, tested: 0, right: 0, hasReliable: false, threshold })).toBe(pending);
});
