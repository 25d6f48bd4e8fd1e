// The file of a made-up trial, as it is seen before it starts.

import { noteOf } from '../../../src-enclave/common/i18n/note-messages.ts';
import { isGenerative, type CheckedReading, type TestRunView } from '../../../src-main/contract/index.ts';

const column = { type: 'text' as const, filled: 800, distinct: 798, averageCharacters: 640, identifier: null };

export const testRunView: TestRunView = {
  source: {
    fileName: 'letters.csv',
    kind: 'csv',
    encoding: 'utf-8',
    delimiter: ',',
    hasHeader: true,
    sheets: [],
    hasAlikeSheets: false,
    sizeBytes: 620_000,
    rowsEstimate: 800,
    rowsSampled: 800,
    confidence: 'high',
    notes: [],
    columns: [
      { ...column, name: 'letter' },
      { ...column, name: 'label', distinct: 4, averageCharacters: 9 },
    ],
  },
  task: 'classification',
  columns: { letter: 'text', label: 'answer' },
  rows: {
    columns: ['letter', 'label'],
    rows: [
      ['Dear [NAME], thank you for seeing this patient with chest pain since [DATE 2024].', 'cardiology'],
      ['Sent home after an uneventful night; review in six weeks.', 'surgery'],
      ['Beta blockers were begun. [NAME] was told what to look out for.', 'cardiology'],
    ],
  },
};

/** The calls that set up a generative test run. The model `phi-4` does not fit into memory. */
export const tuningDouble = (data: { readonly generativeModels?: string[] }) => ({
  sample: () => ({ ticket: 'ticket', fileName: 'letters.csv', kind: 'file' as const, sizeBytes: 4000 }),
  generativeModels: () => data.generativeModels ?? [],
  estimate: ({ model }: { readonly model: string }) => ({
    epochs: 3,
    learningRate: 0.001,
    epochSeconds: 180,
    otherSeconds: 60,
    memoryBytes: model === 'phi-4' ? 30e9 : 1.6e9,
    availableBytes: 8e9,
    maxTokens: 2048,
  }),
});

export const numbersDoubt = noteOf('texts-numbers', { count: 800, rows: 800, evidence: 'strong' });

/** The result of checking a made-up file. It has a doubt if its first column holds numbers. */
export function checkedReadingOf({ source, rows, task }: TestRunView): CheckedReading {
  const labels = isGenerative(task) ? [] : ['cardiology', 'surgery', 'neurology', 'oncology'];
  return {
    rows: 800,
    labels: labels.map((label, place) => ({ label, rows: 320 - 80 * place })),
    others: 0,
    examples: rows.rows.map((cells, row) => ({ row: row + 1, labels: cells.slice(1) })),
    notes: source.columns[0]?.type === 'number' ? [numbersDoubt] : [],
  };
}
