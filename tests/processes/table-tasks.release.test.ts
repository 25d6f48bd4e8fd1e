// A trained model fills its dataset's table for every task that has a value.

import { readFileSync, writeFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { expect, it, onTestFinished } from 'vitest';
import { hasTarget, taskNames, isGenerative } from '../../src-enclave/common/schemas/tasks/index.ts';
import { DatasetTable } from '../../src-enclave/data/registry/table/dataset-table.ts';
import { openPredictor } from '../../src-enclave/workflows/runs/predict/predictor.ts';
import { predictTexts } from '../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { exportTable } from '../../src-enclave/workflows/runs/table/export-table.ts';
import { predictTable } from '../../src-enclave/workflows/runs/table/predict-table.ts';
import { rowPredictor } from '../../src-enclave/workflows/runs/table/row-predictor.ts';
import { hospital } from '../support/any-task-hospital.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';

cacheAssertions();

it.each(taskNames.filter(hasTarget))(
  'predicts the test rows of the task %s, and marks no prediction as reliable with so few',
  async (task) => {
    const site = await hospital(task, 'north');
    const isLinear = task !== 'spans' && !isGenerative(task);
    const flags = isGenerative(task) ? ' --epochs 1 --answers 0' : task === 'fields' ? '' : ' --adapter head';
    await site.run(`train${flags}`, 'home/runs/run');
    const computer = { weights: 'stored', engine: 'auto', arithmetic: 'float32', threads: 1 } as const;
    const model = await openPredictor({
      ...computer,
      adapter: site.at('home/runs/run'),
      model: null,
      storeRoot: site.at('models'),
    });
    onTestFinished(model.dispose);
    await site.steward(async (data) => {
      const table = new DatasetTable(data, 'notes', Date.now);
      const watching = { signal: new AbortController().signal, isUnseen: () => true, onProgress: () => {} };
      await predictTable(
        table,
        rowPredictor(model, table.card.form),
        { id: 'run', from: 'run', isTestRun: false },
        watching,
      );
      const predicted = [];
      for await (const row of table.rows()) predicted.push(...(row.predicted ?? []));
      expect(predicted).toMatchObject(
        Array.from({ length: 12 }, () => ({ value: expect.any(String), isReliable: false })),
      );
      // One word decides the label, which the word features learn even beside a random model.
      expect(table.model()?.right).toBeGreaterThanOrEqual(isLinear ? 10 : 0);
      if (!isLinear || task === 'fields') return;

      const { file } = await exportTable(
        table,
        { format: 'csv', language: 'en', includesText: true },
        temporaryFolder(),
      );
      const lines = parse<Record<string, string>>(readFileSync(file), { bom: true, columns: true });
      const row = lines.findIndex(({ set }) => set === 'test');
      const { first, second } = await table.get(row);
      const [direct] = await predictTexts(model, [{ text: first, pair: second }]);
      const probabilities = direct !== undefined && 'probabilities' in direct ? direct.probabilities : [];
      expect(model.labels.map((label) => Number(lines[row]?.[`p(${label})`]))).toEqual(
        probabilities.map((probability) => expect.closeTo(probability, 3)),
      );
      expect(lines[row]?.['passage']).toBe(direct?.kind === 'label' ? direct.passage.text : undefined);
    });

    // The nightly job adds a letter without a value, which the model in use predicts. Repeating the job changes nothing.
    writeFileSync(
      site.at('next.jsonl'),
      `${JSON.stringify({ person: 'p3', text: 'right knee pain since the weekend', pair: 'which ward' })}\n`,
    );
    const add = async (...more: string[]) =>
      (await site.succeeds('dataset', 'add', 'notes', 'next.jsonl', ...more, ...site.unlock)).last;
    expect(await add('--dry-run')).toMatchObject({ added: 1, version: null });
    expect(await add()).toMatchObject({ added: 1, version: 2, model: 1 });
    expect(await add()).toMatchObject({ added: 0, unchanged: 1, version: 2 });
    await site.steward(async (data) => {
      let last;
      for await (last of new DatasetTable(data, 'notes', Date.now).rows());
      expect(last).toMatchObject({ row: 80, part: 'train', human: null, predicted: [{ isReliable: false }] });
    });
  },
);
