// The samples, as the test double lists them.

import type { Dataset } from '../../src-main/contract/index.ts';

export const sampleDatasets = (): Dataset[] => [
  {
    id: 'sample-discharge-letters.csv',
    isSample: true,
    task: 'classification',
    rows: 640,
    train: 400,
    validation: 64,
    test: 176,
    columns: ['id', 'hospital', 'letter', 'thrombosis'],
    columnsUsed: ['letter', 'thrombosis'],
    labels: ['no', 'yes'],
    sizeBytes: 622_000,
    sha256: 'b'.repeat(64),
    licence: 'Apache-2.0',
    origin: 'Cloister',
  },
  {
    id: 'sample-pairs.csv',
    isSample: true,
    task: 'pair',
    rows: 1600,
    train: 800,
    validation: 200,
    test: 600,
    columns: ['pid', 'chq', 'faq', 'entails'],
    columnsUsed: ['chq', 'faq', 'entails'],
    labels: ['false', 'true'],
    sizeBytes: 412_000,
    sha256: 'a'.repeat(64),
    licence: 'Apache-2.0',
    origin: 'Cloister',
  },
];
