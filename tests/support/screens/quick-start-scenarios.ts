// The screens between choosing a file and labelling it, and the sign-off that they postpone.

import { labellingSplit, type ImportAnswers, type TestRunView } from '../../../src-main/contract/index.ts';
import type { Scenario } from './app-double.ts';
import type { DataState } from './data-double.ts';
import { answered, datasetEntry, importView, reading, split, withData } from './data-samples.ts';
import { maskAll } from '../steward.ts';
import { numbersDoubt, testRunView } from './test-run-sample.ts';

const column = { type: 'text', filled: 800, averageCharacters: 9, identifier: null } as const;
const unlabelledFile: TestRunView = {
  ...testRunView,
  source: {
    ...testRunView.source,
    columns: [
      { ...column, name: 'patient_id', distinct: 512 },
      { ...column, name: 'letter', distinct: 798, averageCharacters: 640 },
      { ...column, name: 'thrombosis', type: 'boolean', distinct: 2 },
    ],
  },
  columns: { patient_id: 'person', letter: 'text' },
};

const numberedFile: TestRunView = {
  ...testRunView,
  source: {
    ...testRunView.source,
    columns: testRunView.source.columns.with(0, { ...column, name: 'letter', type: 'number', distinct: 800 }),
  },
  rows: { ...testRunView.rows, rows: testRunView.rows.rows.map((cells, row) => cells.with(0, String(101 + row))) },
};
const doubted = { reading: { ...reading, rowErrors: 0, notes: [numbersDoubt] } };

/** Chooses the file through the double's file dialog, which only the Electron shell uses. */
const afterChoosing = (name: string, data: Partial<DataState>): Scenario => ({
  name,
  place: '#/trial',
  press: 'Use my own file…',
  state: () => {
    const state = withData(data);
    return { ...state, info: { ...state.info, shell: 'electron' } };
  },
});

const responsesFile: TestRunView = {
  ...testRunView,
  task: 'generation',
  columns: { question: 'text', answer: 'answer' },
  rows: { columns: ['question', 'answer'], rows: [['When may I shower?', 'Two days after the operation.']] },
};
export const tooLittleMemory = afterChoosing('generate-memory', {
  chosenFile: responsesFile,
  generativeModels: ['phi-4'],
});

const toLabel = { question: '', description: 'pleural effusion', labels: ['yes', 'no'], proposes: true };
const quick: ImportAnswers = {
  ...answered,
  fields: { columns: { letter_text: 'text' }, toLabel },
  identifiers: maskAll,
  permission: { when: 'later', unsigned: { importedBy: 'M. Okafor' } },
  split: { split: labellingSplit, duplicates: 'one-side' },
};
const preparing = (name: string, view: ReturnType<typeof importView>): Scenario => ({
  name,
  place: `#/import/${view.id}`,
  state: () => withData({ imports: [view] }),
});

export const quickStartScenarios: readonly Scenario[] = [
  afterChoosing('quick-start', {
    chosenFile: unlabelledFile,
    vault: { state: 'absent', protection: null, isKeystoreAvailable: false },
  }),
  afterChoosing('test-run-setup', {}),
  afterChoosing('generate-download', { chosenFile: responsesFile }),
  afterChoosing('generate-setup', { chosenFile: responsesFile, generativeModels: ['SmolLM2-135M-Instruct'] }),
  tooLittleMemory,
  afterChoosing('test-run-doubt', { chosenFile: numberedFile }),
  preparing('import-doubt', importView(answered, doubted)),
  preparing('quick-start-doubt', importView(quick, { reading: { ...doubted.reading, labels: [] } })),
  preparing('quick-start-reading', importView(quick, {}, { state: 'working' })),
  preparing('quick-start-skipped-rows', importView(quick, { reading: { ...reading, rowErrors: 1 }, split })),
  preparing('quick-start-refused', importView(quick, { reading: { ...reading, people: 4 } })),
  {
    name: 'dataset-sign-off',
    place: '#/data/discharge-letters-2021-24',
    press: 'Give permission…',
    state: () => {
      const card = { ...datasetEntry().card, toLabel, signatures: [], importedBy: 'M. Okafor' };
      return withData({ registered: [datasetEntry({ card, permissions: [], uses: [] })] });
    },
  },
];
