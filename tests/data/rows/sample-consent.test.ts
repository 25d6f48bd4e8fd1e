import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import { samples } from '../../../src-enclave/common/schemas/datasets/samples.ts';
import { withSampleConsent } from '../../../src-enclave/data/rows/sample-consent.ts';
import { loadDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { loadSample, samplePath, splitBeside } from '../../../src-enclave/workflows/runs/run-data.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const path = samplePath('letters');
const { task, columns } = samples.letters;
const firstFile = await loadDataset({ task, ...columns, path, split: splitBeside(path), seed: 0 });

it('leaves out 40 patients, and keeps the rows, hospitals and hash that stored runs began with', async () => {
  const { sampleConsent, ...sample } = await loadSample('letters');
  expect(sampleConsent).toEqual({ isRecorded: true, usable: 640, patients: 680 });
  expect(sample).toEqual(firstFile);
  expect(sample.sha256).toBe('670d9848ac187463d518acba71a6b41a415731cce279ce0facb3c7abcf40c291');
});

it('follows the table of decisions for the letters of both files', async () => {
  const copy = join(temporaryFolder(), 'letters');
  const shipped = assetPath('samples', 'sample-discharge-letters');
  for (const ending of ['.csv', '.further.csv']) copyFileSync(shipped + ending, copy + ending);
  const decisions = readFileSync(`${shipped}.consent.csv`, 'utf8')
    .replace('L1001,yes', 'L1001,withdrawn')
    .replace('L1002,yes\n', '')
    .replace('L2001,no', 'L2001,ja');
  writeFileSync(`${copy}.consent.csv`, decisions);
  const { examples, partitions, sampleConsent } = await withSampleConsent(firstFile, `${copy}.csv`);
  const rows = Object.values(examples).flatMap((part) => part.map(({ row }) => row));
  expect(rows.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 639 }, (_, at) => at + 2));
  expect(examples.train.at(-1)).toMatchObject({ row: 640, label: 1 });
  expect(partitions.get('hospital')?.[0]).toContain(examples.train.length - 1);
  expect(sampleConsent).toMatchObject({ usable: 639, patients: 680 });
});
