// Screens of stored data in their states: an import at each of its pages, datasets, the door, withdrawal, the audit log.

import { recordOfFailure } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import { misreadingsOf } from '../../../src-enclave/migrations/dataset-readers.ts';
import type { DatasetCard, FindingsPage, ImportAnswers } from '../../../src-main/contract/index.ts';
import { pictureNowMs, type Scenario } from './app-double.ts';
import {
  answered,
  datasetEntry,
  decided,
  expired,
  importView,
  permitted,
  reading,
  split,
  training,
  withData,
} from './data-samples.ts';
import { auditLines, certificate, consent, studyEgress } from './governance-samples.ts';
import { labellingView } from './labelling-sample.ts';
import { quickStartScenarios } from './quick-start-scenarios.ts';
import { trainingScenarios } from './training-scenarios.ts';
import { studyView } from './study-views.ts';
import { patientCounts } from './consent-samples.ts';

const atPage = (page: string): string => `#/import/import-0123456789ab/${page}`;
const signed: ImportAnswers = {
  ...answered,
  identifiers: decided,
  permission: permitted,
  split: { split: { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1, seed: 1 }, duplicates: 'refuse' },
};

function withIdentifyingIds(override: NonNullable<ImportAnswers['identifiers']>['override']) {
  const { hospital_no: _use, ...columns } = signed.fields?.columns ?? {};
  const answers = {
    ...signed,
    fields: { columns, recordId: 'hospital_no' },
    identifiers: decided && { ...decided, override },
  };
  const recordIds = { class: 'record-number', rows: reading.rows };
  return withData({ imports: [importView(answers, { reading: { ...reading, recordIds }, split })] });
}

const finding = (row: number): FindingsPage['findings'][number] => ({
  id: `${row}.0.41-47.0123456789ab`,
  class: 'name',
  field: 'first',
  before: 'on the ward. There was no sign of ',
  found: 'Horner',
  after: ' syndrome on either side, and the pupils were equal.',
  decision: null,
  isSingle: false,
});

const sample = { of: '0123456789abcdef01234567', texts: reading.rows };

const misread = misreadingsOf({ ...datasetEntry().card, source: { ...datasetEntry().card.source, kind: 'workbook' } });

const { toLabel, progress, shown } = labellingView;
const labelled = {
  of: 1,
  sha256: '0'.repeat(64),
  by: [{ name: 'M. Okafor', rows: 212 }],
  proposed: 149,
  skipped: 3,
  without: 88,
};
const withCard = (more: Partial<DatasetCard>) => [datasetEntry({ card: { ...datasetEntry().card, ...more } })];

export const dataScenarios: readonly Scenario[] = [
  {
    name: 'labelling',
    place: '#/review/discharge-letters-2021-24',
    state: () => withData({ registered: withCard({ toLabel }) }),
  },
  {
    name: 'labelling-curve',
    place: '#/review/discharge-letters-2021-24',
    state: () => withData({ registered: withCard({ toLabel }) }),
    press: 'Learning curve…',
  },
  {
    name: 'labelling-ranked',
    place: '#/review/discharge-letters-2021-24',
    state: () => withData({ registered: withCard({ toLabel }) }),
    press: 'Ranked list…',
  },
  {
    name: 'labelling-too-little',
    place: '#/review/discharge-letters-2021-24',
    state: () => {
      const counts = { found: 1, denied: 0 };
      const search = { searched: 225, ...counts, phrases: [{ phrase: 'sundowning', ...counts }] };
      const labelling = {
        ...labellingView,
        description: 'sundowning',
        search,
        matches: labellingView.matches.slice(2, 3),
      };
      return withData({ registered: withCard({ toLabel }), labelling });
    },
  },
  {
    name: 'labelling-several',
    place: '#/review/discharge-letters-2021-24',
    state: () =>
      withData({
        registered: withCard({ labelled, task: 'multi-label' }),
        labelling: {
          ...labellingView,
          toLabel: { ...toLabel, question: '', labels: ['delirium', 'fall', 'pressure ulcer', 'pneumonia'] },
          progress: { ...progress, given: 3, skipped: 0, byLabel: [1, 0, 0, 2], isEnough: false, gain: null },
          shown: shown && { ...shown, labels: [0, 3] },
        },
      }),
  },
  {
    name: 'dataset-labelled',
    place: '#/data/discharge-letters-2021-24',
    state: () => withData({ registered: withCard({ labelled }).map((entry) => ({ ...entry, hasNewLabels: true })) }),
  },
  {
    name: 'import-to-label',
    place: atPage('fields'),
    state: () => withData({ imports: [importView({ fields: { columns: { letter_text: 'text' }, toLabel } }, {})] }),
  },
  { name: 'home-registered', place: '#/home', state: () => withData({ registered: [datasetEntry(), expired()] }) },
  {
    name: 'home-locked',
    place: '#/home',
    state: () => withData({ vault: { state: 'locked', protection: 'passphrase', isKeystoreAvailable: false } }),
  },
  {
    name: 'home-importing',
    place: '#/home',
    state: () => withData({ imports: [importView({ ...answered, identifiers: decided }, { reading })] }),
  },
  {
    name: 'dataset',
    place: '#/data/discharge-letters-2021-24',
    state: () => withData({ registered: [datasetEntry()] }),
  },
  {
    name: 'dataset-misread',
    place: '#/data/discharge-letters-2021-24',
    state: () => withData({ registered: [datasetEntry({ misread })] }),
  },
  { name: 'home-misread', place: '#/home', state: () => withData({ registered: [datasetEntry({ misread })] }) },
  {
    name: 'study-data-warnings',
    place: `#/studies/${studyView().id}`,
    state: () => {
      const study = studyView();
      const warnings = ['labels-swapped', 'test-people-known', 'delta-large'].map((code) => ({ code, atMs: 0 }));
      return { ...withData({}), studies: [{ ...study, progress: { ...study.progress, warnings } }] };
    },
  },
  {
    name: 'dataset-cautions',
    place: '#/data/discharge-letters-2021-24',
    state: () => {
      const { card: usual } = datasetEntry();
      const byFile = { kind: 'file', seed: 0, isByPerson: false, hasOverlap: true } as const;
      const card = {
        ...usual,
        split: byFile,
        toLabel,
        signatures: [],
        importedBy: 'M. Okafor',
        signByMs: usual.createdAtMs + 90 * 86_400_000,
      };
      return withData({ registered: [datasetEntry({ card, permissions: [], uses: [] })] });
    },
  },
  { name: 'dataset-missing', place: '#/data/none', state: () => withData({}) },
  { name: 'import-choose', place: '#/import', state: () => withData({}) },
  {
    name: 'import-passphrase',
    place: '#/import',
    state: () => withData({ vault: { state: 'absent', protection: null, isKeystoreAvailable: false } }),
  },
  { name: 'import-source', place: atPage('source'), state: () => withData({ imports: [importView({}, {})] }) },
  {
    name: 'import-hidden-rows',
    place: atPage('source'),
    state: () => {
      const notes = [{ code: 'hidden-rows', message: '', args: { count: 212 } }];
      return withData({ imports: [importView({}, { reading: { ...reading, notes } })] });
    },
  },
  {
    name: 'import-failed',
    place: atPage('identifiers'),
    state: () => {
      const failure = recordOfFailure(failureFor('data-invalid', 'tooManyRows', { name: 'letters.csv', limit: 5000 }));
      return withData({ imports: [importView(answered, {}, { failure })] });
    },
  },
  { name: 'import-fields', place: atPage('fields'), state: () => withData({ imports: [importView(answered, {})] }) },
  {
    name: 'import-reading',
    place: atPage('identifiers'),
    state: () =>
      withData({
        imports: [
          importView(
            answered,
            {},
            {
              state: 'working',
              progress: {
                what: 'reading',
                done: 12_400_000,
                total: 24_118_204,
                rows: 9400,
                startedAtMs: pictureNowMs - 21_000,
              },
            },
          ),
        ],
      }),
  },
  {
    name: 'import-identifiers',
    place: atPage('identifiers'),
    state: () =>
      withData({
        imports: [
          importView(
            {
              ...answered,
              identifiers: {
                sitePatterns: [{ name: 'Hospital number', pattern: 'NGH-\\d{7}', class: 'record-number' }],
                decisions: { date: 'generalise', phone: 'mask', 'record-number': 'mask', age: 'generalise' },
                findings: {},
                sample: null,
                model: null,
                override: null,
              },
            },
            { reading, sample },
          ),
        ],
      }),
  },
  {
    name: 'import-refused',
    place: atPage('identifiers'),
    state: () =>
      withData({
        imports: [importView(answered, { reading: { ...reading, languages: [{ language: 'ita', share: 0.97 }] } })],
      }),
  },
  {
    name: 'import-sample',
    place: atPage('identifiers'),
    press: 'Review redacted texts',
    state: () => withData({ imports: [importView({ ...answered, identifiers: decided }, { reading, sample })] }),
  },
  {
    name: 'import-review',
    place: atPage('identifiers'),
    press: 'Review Names individually',
    state: () =>
      withData({
        imports: [importView({ ...answered, identifiers: decided }, { reading })],
        findings: { findings: [finding(1), finding(2)], hasMore: false },
      }),
  },
  {
    name: 'import-permission',
    place: atPage('permission'),
    state: () =>
      withData({ imports: [importView({ ...answered, identifiers: decided, permission: permitted }, { reading })] }),
  },
  {
    name: 'import-split',
    place: atPage('split'),
    state: () => withData({ imports: [importView(signed, { reading, split, training })] }),
  },
  {
    name: 'import-sign-off',
    place: atPage('sign-off'),
    state: () => withData({ imports: [importView(signed, { reading, split })] }),
  },
  { name: 'import-identifying-ids', place: atPage('identifiers'), state: () => withIdentifyingIds(null) },
  {
    name: 'import-sign-off-record-id',
    place: atPage('sign-off'),
    state: () => withIdentifyingIds({ reason: 'Registry linkage', decidedBy: 'A. Steward', confirmedBy: 'B. Steward' }),
  },
  {
    name: 'import-signed',
    place: atPage('sign-off'),
    state: () =>
      withData({
        imports: [
          importView(
            signed,
            { reading, split },
            {
              state: 'signed',
              dataset: { id: 'discharge-letters-2021-24', version: 3 },
            },
          ),
        ],
      }),
  },
  {
    name: 'dataset-permission',
    place: '#/data/discharge-letters-2021-24',
    press: 'Give permission…',
    state: () => withData({ registered: [datasetEntry()] }),
  },
  ...quickStartScenarios,
  ...trainingScenarios,
  {
    name: 'new-training',
    place: '#/new-simulation/discharge-letters-2021-24',
    state: () => withData({ registered: [datasetEntry()] }),
  },
  {
    name: 'new-simulation-own',
    place: '#/new-simulation',
    state: () => withData({ registered: [datasetEntry(), expired()] }),
  },
  {
    name: 'studies-consents',
    place: '#/studies',
    state: () => {
      const state = withData({ registered: [datasetEntry()] });
      return { ...state, hospital: { ...state.hospital, records: [...state.hospital.records, consent] } };
    },
  },
  {
    name: 'withdraw',
    place: '#/withdraw/discharge-letters-2021-24',
    state: () =>
      withData({ registered: [{ ...datasetEntry(), consent: patientCounts }], certificates: [certificate()] }),
  },
  {
    name: 'withdraw-missing',
    place: '#/withdraw/discharge-letters-2021-24',
    state: () =>
      withData({
        registered: [datasetEntry()],
        missing: [{ id: 'WC-0002', kind: 'withdrawal', dataset: null, atMs: pictureNowMs }],
      }),
  },
  {
    name: 'withdraw-unconfirmed',
    place: '#/withdraw/discharge-letters-2021-24',
    state: () => {
      const open = certificate();
      open.certificate.fromNowOn.hiddenStates = [{ run: 'study-wards-ash', isDeleted: false }];
      return withData({ registered: [datasetEntry()], certificates: [open] });
    },
  },
  {
    name: 'activity-audit',
    place: '#/activity',
    state: () =>
      withData({
        audit: auditLines(),
        verdict: {
          kind: 'intact',
          chain: 'c'.repeat(32),
          entries: auditLines().length,
          lastSignedAtMs: pictureNowMs - 3_600_000,
          unsigned: 0,
        },
      }),
  },
  {
    name: 'trust-left-studies',
    place: '#/trust/left',
    state: () => {
      const studies = studyEgress();
      const state = withData({ egress: studies });
      const bytesOut = studies.reduce((sum, { relayTotal }) => sum + relayTotal, 0);
      const activations = studies.reduce((sum, { sent }) => sum + sent.activations, 0);
      return { ...state, egress: { ...state.egress, earlier: { bytesOut, activations } } };
    },
  },
  {
    name: 'activity-broken',
    place: '#/activity',
    state: () =>
      withData({
        audit: auditLines(),
        verdict: { kind: 'broken', index: 4, reason: 'changed', intactBefore: 3 },
      }),
  },
];
