// What the made-up screens of stored data hold: an import and its facts, a dataset, records, an audit log. Counts are invented;
// problems and steps are worked out by the product's own rules.

import {
  currentStep,
  importProblems,
  noFacts,
  type DatasetEntry,
  type GovernanceRecord,
  type ImportAnswers,
  type ImportFacts,
  type ImportView,
  type StudyEntry,
} from '../../../src-main/contract/index.ts';
import { emptyState, pictureNowMs, type AppState } from './app-double.ts';
import { emptyData, type DataState } from './data-double.ts';

const columns: ImportFacts['source'] = {
  fileName: 'discharge_letters.csv',
  kind: 'csv',
  encoding: 'utf-8',
  delimiter: ',',
  hasHeader: true,
  sheets: [],
  hasAlikeSheets: false,
  sizeBytes: 24_118_204,
  rowsEstimate: 18_204,
  rowsSampled: 800,
  confidence: 'high',
  notes: [],
  columns: (
    [
      ['letter_text', 'text', 800, 800, 1840, 'date'],
      ['discharge_group', 'text', 797, 12, 11, null],
      ['hospital_no', 'number', 800, 640, 7, 'record-number'],
      ['discharge_date', 'date', 800, 610, 10, 'date'],
      ['age', 'number', 800, 84, 2, null],
      ['surname', 'text', 800, 702, 7, 'name'],
      ['postcode', 'text', 791, 312, 7, 'place'],
      ['ward', 'text', 800, 31, 5, null],
      ['consultant_code', 'text', 800, 212, 6, null],
      ['length_of_stay', 'number', 800, 61, 2, null],
      ['phone', 'text', 144, 143, 13, 'phone'],
    ] as const
  ).map(([name, type, filled, distinct, averageCharacters, found]) => ({
    name,
    type,
    filled,
    distinct,
    averageCharacters,
    identifier: found === null ? null : { class: found, share: 0.98 },
  })),
};

const found: readonly (readonly [string, string, number, number])[] = [
  ['name', 'A', 31, 19],
  ['place', 'B', 0, 0],
  ['date', 'C', 4406, 3871],
  ['age', 'C', 58, 57],
  ['phone', 'D', 12, 12],
  ['fax', 'E', 0, 0],
  ['email', 'F', 0, 0],
  ['national-id', 'G', 0, 0],
  ['record-number', 'H', 207, 188],
  ['plan-number', 'I', 0, 0],
  ['account-number', 'J', 0, 0],
  ['licence-number', 'K', 0, 0],
  ['vehicle-id', 'L', 0, 0],
  ['device-id', 'M', 0, 0],
  ['url', 'N', 0, 0],
  ['ip-address', 'O', 0, 0],
  ['biometric-id', 'P', 0, 0],
  ['face-photo', 'Q', 0, 0],
  ['other-code', 'R', 6, 6],
];

const labels = [
  'cardiology',
  'surgery',
  'respiratory',
  'neurology',
  'oncology',
  'maternity',
  'renal',
  'trauma',
  'other',
];

export const reading: NonNullable<ImportFacts['reading']> = {
  rows: 18_149,
  rowErrors: 3,
  firstRowErrors: [
    {
      file: 'discharge_letters.csv',
      line: 4118,
      kind: 'ragged',
      message:
        'the number of fields differs from the header. Look for a delimiter or line break in a text without quotes.',
    },
  ],
  notes: [{ code: 'formula-cells', message: '', args: { count: 212 } }],
  withoutText: 12,
  withoutLabel: 40,
  outsideWindow: 0,
  identifiers: found.map(([name, letter, findings, texts]) => ({ class: name, letter, findings, texts })),
  detectors: {},
  textsWithFindings: 3990,
  languages: [{ language: 'eng', share: 1 }],
  labels: [...labels.map((label, index) => ({ label, rows: 4200 - 460 * index })), { label: 'hand', rows: 7 }],
  people: 14_200,
  years: { from: 2021, to: 2024 },
  lengths: { median: 1720, p95: 3900, longest: 9120 },
};

export const split: NonNullable<ImportFacts['split']> = {
  rows: { train: 14_420, validation: 1810, test: 1802 },
  people: { train: 11_360, validation: 1420, test: 1420 },
  isByPerson: true,
  repeated: 117,
  dropped: 0,
  exactPairsAcross: 0,
  nearPairsAcross: 0,
  groupsKeptTogether: 14,
  singly: { mask: 3, generalise: 0, drop: 0, keep: 28 },
  contentBytes: 29_400_000,
};

export const training: NonNullable<ImportFacts['training']> = {
  model: 'minilm-med',
  adapter: 'lora',
  steps: 6,
  batch: 16,
  secondsPerStep: 0.61,
  maxTokens: 128,
  cutShare: 0.62,
  memoryBytes: 940_000_000,
  adapterBytes: 1_130_000,
};

export const answered: ImportAnswers = {
  source: { kind: null, encoding: null, delimiter: null, sheet: null, hasHeader: null, onRowError: 'skip' },
  task: {
    task: 'classification',
    dataset: 'discharge-letters-2021-24',
    title: 'Discharge letters 2021–24',
    noun: 'letters',
    description: '',
    licence: '',
  },
  fields: {
    columns: { letter_text: 'text', discharge_group: 'answer', hospital_no: 'person', discharge_date: 'date' },
  },
  minimise: { mostRows: null, years: null, longestText: null },
};

export const decided: ImportAnswers['identifiers'] = {
  sitePatterns: [],
  decisions: {
    name: 'keep',
    date: 'generalise',
    age: 'generalise',
    phone: 'mask',
    'record-number': 'mask',
    'other-code': 'mask',
  },
  findings: {},
  sample: null,
  model: null,
  override: {
    reason: 'Names of eponymous syndromes, read one by one.',
    decidedBy: 'M. Okafor',
    confirmedBy: 'J. Lindqvist',
  },
};

export const permitted: ImportAnswers['permission'] = {
  when: 'now',
  hospital: 'Northfield General',
  study: 'discharge-note-triage',
  approval: 'nrec-26-0417',
  agreement: null,
  lawfulBasis: 'gdpr-public-interest',
  validUntil: '2027-09-30',
  permittedUse: [
    { code: 'DUO:0000006', value: null },
    { code: 'DUO:0000018', value: null },
    { code: 'DUO:0000021', value: null },
  ],
};

export const triageStudy: StudyEntry = {
  kind: 'study',
  id: 'discharge-note-triage',
  title: 'Discharge-note triage',
  sponsor: 'Northfield University',
  purpose: 'To see whether discharge notes can be sorted by specialty.',
  uses: {
    research: ['health'],
    disease: null,
    isCommercial: false,
    isForProfit: false,
    country: null,
    institution: null,
  },
  startsOn: '2026-01-14',
  endsOn: '2027-12-31',
  termsHash: null,
  onWithdrawal: 'continue',
};

const records: GovernanceRecord[] = [
  triageStudy,
  {
    kind: 'approval',
    id: 'nrec-26-0417',
    number: 'NREC 26/0417',
    committee: 'Northfield Research Ethics Committee',
    validFrom: '2026-01-14',
    validUntil: '2027-09-30',
    studies: ['discharge-note-triage'],
    document: null,
  },
];

export function importView(
  answers: ImportAnswers,
  facts: Partial<ImportFacts>,
  change: Partial<ImportView> = {},
): ImportView {
  const state = { answers, facts: { ...noFacts, source: columns, ...facts } };
  const step = currentStep(state);
  return {
    id: 'import-0123456789ab',
    revision: 1,
    fileName: 'discharge_letters.csv',
    createdAtMs: pictureNowMs - 600_000,
    state: step === null ? 'ready-to-sign' : 'waiting',
    step,
    ...state,
    suggestions: answered,
    problems: [...importProblems(state)],
    progress: null,
    failure: null,
    trial: null,
    dataset: null,
    ...change,
  };
}

export function withData(data: Partial<DataState>): AppState {
  return { ...emptyState(), hospital: { ...emptyData(), records: [...records], ...data } };
}

export const dayMs = 24 * 3_600_000;
export const sha = (letter: string): string => letter.repeat(64);

export function datasetEntry(change: Partial<DatasetEntry> = {}): DatasetEntry {
  return {
    card: {
      schema: 1,
      dataset: 'discharge-letters-2021-24',
      version: 3,
      title: 'Discharge letters 2021–24',
      noun: 'letters',
      description: '',
      licence: '',
      task: 'classification',
      labels,
      contentSha256: sha('5'),
      contentBytes: 29_400_000,
      createdAtMs: pictureNowMs - 15 * dayMs,
      source: {
        fileName: 'discharge_letters.csv',
        kind: 'csv',
        encoding: 'utf-8',
        sizeBytes: 24_118_204,
        rows: 18_201,
        rowErrors: 3,
      },
      columns: (columns?.columns ?? []).map(({ name }) => ({
        name,
        use: answered.fields?.columns[name] ?? 'leave-out',
      })),
      rows: { ...split.rows },
      leftOut: { withoutText: 12, withoutLabel: 40, identifiers: 0, duplicates: 117, outsideWindow: 0 },
      split: { kind: 'ratio', seed: 1, isByPerson: true },
      statistics: {
        labels: labels.map((label, index) => ({ label, rows: index === 8 ? null : 4200 - 460 * index })),
        groups: [],
        people: 14_200,
        years: { from: 2021, to: 2024 },
        lengths: { median: 1720, p95: 3900, longest: 9120 },
      },
      identifiers: {
        version: '1.0.0',
        texts: 18_149,
        textsWithFindings: 3990,
        findings: 4720,
        classes: reading.identifiers.map((row) => ({ ...row, decision: row.class === 'name' ? 'keep' : 'mask' })),
        detectors: {},
        singly: split.singly,
        sample: { read: 60, textsLeft: 1, maskedAgain: 14 },
        verdict: { kind: 'mask' },
        summary: 'identifiers check: 4,720 findings, version 1.0.0',
      },
      permittedUse: [{ code: 'DUO:0000006', value: null }],
      signatures: [
        { name: 'M. Okafor', role: 'steward', atMs: pictureNowMs - 15 * dayMs },
        { name: 'J. Lindqvist', role: 'second-steward', atMs: pictureNowMs - 15 * dayMs },
      ],
    },
    state: 'ready',
    misread: [],
    withdrawn: 37,
    rowsLeft: { train: 14_383, validation: 1803, test: 1803 },
    uses: [
      {
        run: '2026-11-26-1610-b07c',
        kind: 'simulate',
        study: 'discharge-note-triage',
        version: 3,
        startedAtMs: pictureNowMs - dayMs,
        firstRound: 1,
        lastRound: 6,
        models: [
          { round: 5, sha256: sha('7') },
          { round: 6, sha256: sha('9') },
        ],
        rowsUsed: 14_420,
      },
    ],
    permissions: [
      {
        study: 'discharge-note-triage',
        title: 'Discharge-note triage',
        consent: 'discharge-letters-v3',
        permission: {
          kind: 'permitted',
          consent: 'discharge-letters-v3',
          approval: 'nrec-26-0417',
          untilMs: pictureNowMs + 300 * dayMs,
          endsSoon: false,
        },
      },
    ],
    versions: [
      { version: 2, state: 'removed', createdAtMs: pictureNowMs - 90 * dayMs, rows: 16_010 },
      { version: 3, state: 'ready', createdAtMs: pictureNowMs - 15 * dayMs, rows: 18_032 },
    ],
    ...change,
  };
}

export function expired(): DatasetEntry {
  const { card, ...rest } = datasetEntry();
  return {
    ...rest,
    card: { ...card, dataset: 'clinic-notes', title: 'Clinic notes', version: 1 },
    withdrawn: 0,
    uses: [],
    permissions: [
      {
        study: 'discharge-note-triage',
        title: 'Discharge-note triage',
        consent: 'clinic-notes-v1',
        permission: {
          kind: 'refused',
          reason: 'approval-expired',
          record: 'NREC 25/0012',
          untilMs: pictureNowMs - dayMs,
        },
      },
    ],
  };
}
