// The test double's calls for reviewing labels. They return fixed, made-up labels that suit the first registered dataset.

import {
  hasLabelSets,
  type AppContract,
  type DatasetEntry,
  type Handlers,
  type ListedLabel,
  type TableRow,
} from '../../../src-main/contract/index.ts';
import { cohensKappa } from '../../../src-enclave/common/schemas/results/kappa.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { sampleLetter as text, samplePrediction } from './review-samples.ts';

const addedFile = {
  number: 2,
  fileName: 'november.csv',
  atMs: Date.UTC(2026, 10, 2),
  version: 2,
  added: 30,
  changed: 1,
  retracted: 0,
  state: 'in-use',
} as const;
export const sampleFiles = [
  { ...addedFile, number: 1, fileName: 'october.csv', version: 1, added: 120, changed: 0 },
  addedFile,
];

const [first, second] = ['M. Okafor', 'J. Lindqvist'];

/** The scenario of a dataset with this title has an unfinished sample. */
export const titleWithUnfinishedSample = 'Ward notes';

export function labelsDouble(data: { readonly registered: readonly DatasetEntry[] }): Handlers<AppContract>['labels'] {
  const card = () => data.registered[0]?.card;
  const isSeveral = (): boolean => hasLabelSets(card()?.task ?? 'classification');
  const isImported = (): boolean => card()?.labelled === undefined;
  const names = (): string[] =>
    isSeveral()
      ? ['delirium', 'fall', 'pressure ulcer']
      : card()?.task === 'spans'
        ? ['disease', 'drug']
        : ['yes', 'no'];
  const labelsOf = (row: number): number[] =>
    isSeveral() ? [0, 1].filter((label) => (row >> label) & 1) : [Number(row % 3 > 0)];
  const otherLabels = (row: number): number[] => (isSeveral() ? labelsOf(row + 1) : [Number(row % 3 === 0)]);
  const listed = (row: number): ListedLabel => {
    const isSkipped = row === 4 && !isImported();
    return {
      row,
      sourceRow: row + 1,
      part: row % 4 === 3 ? 'test' : 'train',
      isSkipped,
      labels: isSkipped ? [] : labelsOf(row),
      by: isImported() ? null : row === 2 ? second : first,
      correctedFrom: row === 2 ? first : null,
    };
  };
  const inTable = (row: number): TableRow => {
    const own = listed(row);
    const value = labelsOf(row)
      .map((label) => names()[label])
      .join('; ');
    const common = {
      ...own,
      id: `N-${2041 + row}`,
      excerpt: text.first,
      human: null,
      predicted: null,
      probability: null,
      notes: [],
    };
    if (isImported()) return { ...common, human: [value], status: 'imported' };
    if (row < 3) return { ...common, human: [value], status: row === 2 ? 'corrected' : 'labelled' };
    const predicted = [{ value, confidence: null, isReliable: false }];
    return {
      ...common,
      labels: [],
      by: null,
      predicted,
      probability: 0.99 - (row % 7) / 20,
      notes: row === 5 ? ['wording'] : [],
      status: own.isSkipped ? 'skipped' : 'review',
    };
  };
  const disputed = [9, 20, 33];
  const pairs = () =>
    Array.from(
      { length: 50 },
      (_, row) => [labelsOf(row), (disputed.includes(row) ? otherLabels : labelsOf)(row)] as const,
    );
  const progress = { by: second, done: 12, rows: 50 };
  const sample = () => ({ ...progress, canUndo: true, shown: { ...text, row: 17, labels: [] } });
  return {
    summary: () => ({
      question: 'Did the patient have a delirium?',
      names: names(),
      annotators: [second, first],
      by: first,
    }),
    page: ({ page }) => ({
      rows: Array.from({ length: 25 }, (_, at) => inTable(25 * page + at)),
      page,
      matches: 300,
      total: 300,
      toReview: isImported() ? 0 : 88,
      ofPatient: 0,
      hidden: isImported() ? 0 : 8,
      sample: isImported() ? { open: 0, checked: 0, right: 0 } : { open: 8, checked: 12, right: 11 },
      version: 1,
      model: isImported()
        ? null
        : { id: 'run', from: 'run', isTestRun: true, tested: 53, right: 44, hasReliable: false },
    }),
    queue: () => Array.from({ length: 88 }, (_, at) => 5 + at),
    text: ({ row }) => ({
      ...inTable(row),
      ...text,
      ...samplePrediction(expectDefined(card(), 'card')),
      human: null,
      status: 'review',
      history: [],
    }),
    draft: () => undefined,
    undo: () => true,
    planRedaction: () => ({ questions: [{ title: card()?.title ?? '', rows: 2 }], runs: [], runsStopped: [] }),
    redact: () => undefined,
    valueColumns: () => [{ name: 'smoker', task: 'classification', labels: 2 }],
    ask: () => ({ dataset: card()?.dataset ?? '', rows: 300, withValue: 0, notStored: 0 }),
    correct: () => undefined,
    planAddition: () => ({
      fileName: 'november.csv',
      matchedBy: 'note_id',
      added: 30,
      changed: 1,
      unchanged: 119,
      changedTexts: 1,
      keptValues: 1,
      leftOut: { withdrawn: 1, repeated: 0, identifiers: 0, unreadable: 0, withoutText: 0, outsideLimits: 0 },
      newColumns: [],
      absentColumns: [],
      needsConfirmation: false,
      lacksManualRedaction: false,
      notes: [],
    }),
    add: () => null,
    files: () => sampleFiles,
    planFileRemoval: () => ({
      file: addedFile,
      leaving: 30,
      leavingValues: 2,
      reverted: 1,
      shared: 0,
      returning: 0,
      decisions: { consents: 3, refusals: 2, dropsRefusals: false },
      keptTexts: 0,
      unrecordedFiles: [],
      lacksManualRedaction: false,
      runs: ['2026-11-03-0912-4c1d'],
      runsStopped: [],
      isHistoryUnknown: false,
    }),
    removeFile: () => 'WC-0002',
    planErasure: () => ({
      erased: [{ dataset: 'letters', title: 'Discharge letters', rows: 1 }],
      kept: [],
      runs: [],
      runsStopped: [],
    }),
    erase: () => 'WC-0002',
    decide: () => undefined,
    mistakes: () => ({
      state: 'done',
      checked: 159,
      batches: 1,
      rows: [141, 12, 77, 190].map((row) => ({ ...listed(row), suggested: otherLabels(row) })),
    }),
    agreement: () =>
      card()?.title === titleWithUnfinishedSample
        ? { unfinished: progress, overall: null, byLabel: [], skipped: 0, disagreements: [] }
        : {
            unfinished: null,
            overall: cohensKappa(pairs().map(([a, b]) => [a.join(), b.join()])),
            byLabel: (isSeveral() ? names() : []).flatMap(
              (_, label) => cohensKappa(pairs().map(([a, b]) => [a.includes(label), b.includes(label)])) ?? [],
            ),
            skipped: 1,
            disagreements: disputed.map((row, at) => ({
              ...listed(row),
              first: { labels: labelsOf(row), by: first },
              second: { labels: otherLabels(row), by: second },
              resolvedBy: at === 0 ? first : null,
            })),
          },
    drawSample: () => undefined,
    showSample: sample,
    answerSample: sample,
    undoSample: sample,
    ofVersion: () => ({
      card: expectDefined(card(), 'card'),
      summary: { names: names(), annotators: [first], by: first },
    }),
    earlier: () => ({ copied: 0, moved: 0, left: [] }),
    restore: () => ({ copied: 0, moved: 0, left: [] }),
    finishSample: () => undefined,
    export: ({ dataset, format }) => ({
      folderName: 'Documents',
      fileName: `${dataset}-table.${format}`,
      checkedAccuracy: null,
    }),
    close: () => undefined,
  };
}
