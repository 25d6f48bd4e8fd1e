// Made-up states of a study's page and of Home, for a study office and for an office that is also a hospital.

import { feasibilityOf } from '../../../src-enclave/federation/counts/row-counts.ts';
import type {
  CountView,
  OfficeHospital,
  OfficeRecord,
  OfficeView,
  StudyView,
} from '../../../src-main/contract/index.ts';
import { renderMessage, sentence } from '../../../src-enclave/common/i18n/sentence.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';
import { sampleTerms } from '../federation/sample-terms.ts';
import { datasetEntry, importView, withData } from './data-samples.ts';
import { finishedStudy, invitedStudy, studyProgress, studyView } from './study-views.ts';

const at = (minutesAgo: number): string => new Date(pictureNowMs - minutesAgo * 60_000).toISOString();

const hospital = (name: string, state: OfficeHospital['state'], change: Partial<OfficeHospital> = {}) => ({
  hospital: name,
  state,
  isAwaited: false,
  lastHeard: state === 'invited' ? null : at(1),
  progress: null,
  ...change,
});

const view: NonNullable<OfficeRecord['view']> = {
  study: 'question-pairs',
  state: 'running',
  sentence: 'Round 2 of 3: waiting for cedar.',
  round: 2,
  rounds: 3,
  waitingSince: at(42),
  deadline: at(-1398),
  minimum: 2,
  policy: { version: 1, validUntil: '2027-11-27T00:00:00.000Z' },
  trouble: null,
  hospitals: [
    hospital('ash', 'connected'),
    hospital('birch', 'away'),
    hospital('cedar', 'invited', { isAwaited: true }),
  ],
  completed: [
    {
      round: 1,
      adapterHash: 'a'.repeat(64),
      hospitals: 2,
      examples: 1120,
      loss: 0.512,
      completedAt: at(43),
      hasAdapter: true,
      contributions: [
        { hospital: 'ash', examples: 640, loss: 0.5 },
        { hospital: 'birch', examples: 480, loss: 0.53 },
      ],
    },
  ],
  record: { hospitals: ['ash', 'birch'], entries: [{ stage: 'rounds', round: 1, sums: 1, byHospital: [1, 1] }] },
  refusals: [
    {
      at: at(40),
      hospital: 'birch',
      round: 1,
      code: 'late',
      reason: renderMessage(sentence('refusals.late', { round: '1' })),
    },
  ],
};

export function officeRecord(change: Partial<OfficeRecord> = {}): OfficeRecord {
  return {
    id: '0123456789abcdef',
    folderName: 'pilot',
    study: {
      study: 'question-pairs',
      title: 'Question pairs',
      office: 'Study office',
      isSimulated: false,
      hospitals: ['ash', 'birch', 'cedar'],
      mayAddHospitals: true,
      terms: sampleTerms({ mayAddHospitals: true }),
      server: 'wss://study.example.org:7443',
      canServe: false,
      officeKey: 'b8abc35a'.repeat(8),
    },
    view,
    state: 'connected',
    sinceMs: pictureNowMs - 60_000,
    failure: null,
    files: ['ash', 'birch', 'cedar'].map((name) => `${name}.cloister-study`).concat('question-pairs.cloister-server'),
    serving: null,
    ...change,
  };
}

/** Returns the office of the study in which `study` is a hospital. */
export function officeOf(
  study: StudyView,
  shown: Partial<OfficeView> = {},
  change: Partial<OfficeRecord> = {},
): OfficeRecord {
  const { study: known } = officeRecord();
  const { terms, officeKey } = study;
  const hospitals = terms.hospitals.map((name) => hospital(name, 'connected'));
  return officeRecord({
    study: known && { ...known, study: terms.id, title: terms.title, isSimulated: terms.isSimulated, terms, officeKey },
    names: terms.names,
    view: { ...view, rounds: terms.recipe.federation.rounds, hospitals, refusals: [], ...shown },
    ...change,
  });
}

/** Feasibility counts that are waiting for the study office's decision. */
export const heldCount: CountView = {
  topic: 'feasibility',
  state: 'done',
  training: 'held',
  fewest: 3,
  awaited: [],
  deadline: null,
  hospitals: ['ash', 'birch', 'cedar', 'elm'],
  byHospital: [],
  feasibility: feasibilityOf(Uint32Array.of(1680, 1890, 1342, 548, 210, 149, 61)),
};

function named(study: StudyView): StudyView {
  return { ...study, terms: { ...study.terms, names: { ash: 'St. Mary’s Hospital', birch: 'North Clinic' } } };
}

function withBothRoles(study: StudyView, shown: Partial<OfficeView> = {}): AppState {
  return { ...emptyState(), studies: [named(study)], offices: [officeOf(named(study), shown)] };
}

function heldByOwnOffice(): AppState {
  const counts = [heldCount];
  const progress = studyProgress({ link: studyView().progress.link, phase: 'waiting-round', counts });
  return withBothRoles(studyView({ progress }), { state: 'waiting', completed: [], counts });
}

function validator(study: StudyView): AppState {
  const progress = { ...study.progress, rounds: [], round: 0, step: 0, steps: 0 };
  return { ...emptyState(), studies: [{ ...study, hospital: 'dahlia', validates: true, progress }] };
}

const studyPlace = `#/studies/${studyView().id}`;

const withOffice = (change: Partial<OfficeRecord> = {}): AppState => ({
  ...emptyState(),
  offices: [officeRecord(change)],
});
const place = '#/studies/0123456789abcdef';

export const officeScenarios: readonly Scenario[] = [
  { name: 'office', place, state: () => withOffice() },
  { name: 'office-hospitals', place: '#/studies/0123456789abcdef/hospitals', state: () => withOffice() },
  { name: 'own-study-held', place, state: heldByOwnOffice },
  { name: 'own-study-running', place: studyPlace, state: () => withBothRoles(studyView()) },
  { name: 'own-study-hospitals', place: `${studyPlace}/hospitals`, state: () => withBothRoles(studyView()) },
  { name: 'own-study-list', place: '#/studies', state: heldByOwnOffice },
  { name: 'home-own-study', place: '#/home', state: heldByOwnOffice },
  {
    name: 'home-waiting',
    place: '#/home',
    state: () => ({
      ...withData({ registered: [datasetEntry({ hasNewLabels: true })], imports: [importView({}, {})] }),
      studies: [invitedStudy()],
      offices: [officeRecord({ view: { ...view, state: 'paused' } })],
    }),
  },
  { name: 'study-validating', place: studyPlace, state: () => validator(studyView()) },
  { name: 'study-validated', place: studyPlace, state: () => validator(finishedStudy()) },
  { name: 'new-study', place: '#/new-study', state: emptyState },
  { name: 'repeated-study', place: '#/new-study/study/0123456789abcdef', state: () => withOffice() },
  {
    name: 'office-new',
    place,
    state: () => {
      const { study } = officeRecord();
      const hospitals = view.hospitals.map((one) => hospital(one.hospital, 'invited', { isAwaited: true }));
      return withOffice({
        study: study && { ...study, isSimulated: true, canServe: true, server: 'ws://127.0.0.1:7443' },
        view: { ...view, state: 'waiting', round: 1, hospitals, completed: [], refusals: [] },
        serving: { state: 'listening', failure: null },
      });
    },
  },
  {
    name: 'office-pads',
    place,
    state: () => {
      const { study } = officeRecord();
      return withOffice({ study: study && { ...study, padSizes: [{ rows: 1000, bytes: 133e6 }] }, view: null });
    },
  },
  {
    name: 'office-locked',
    place,
    state: () => withOffice({ state: 'failed', failure: { code: 'office-locked', detail: '' }, view: null }),
  },
  {
    name: 'office-late',
    place,
    state: () => {
      const hospitals = [
        hospital('ash', 'connected', { isAwaited: true }),
        hospital('birch', 'connected', { late: { missed: 1, state: 'back' } }),
        hospital('cedar', 'connected', { late: { missed: 2, state: 'slow' } }),
      ];
      return withOffice({ view: { ...view, hospitals } });
    },
  },
  {
    name: 'office-too-few',
    place,
    state: () => {
      const hospitals = [
        hospital('ash', 'connected'),
        hospital('birch', 'away', { isAwaited: true }),
        hospital('cedar', 'left'),
      ];
      const shortage = { minimum: 2, available: 1, left: ['cedar'], away: ['birch'] };
      return withOffice({ view: { ...view, deadline: null, hospitals, shortage } });
    },
  },
  { name: 'office-trust', place: '#/trust/server', state: () => withOffice() },
  { name: 'office-list', place: '#/studies', state: () => withOffice() },
  {
    name: 'office-offline',
    place,
    state: () =>
      withOffice({ state: 'offline', view: null, failure: { code: 'server-unreachable', detail: 'No answer.' } }),
  },
  {
    name: 'office-ended',
    place,
    state: () =>
      withOffice({
        state: 'over',
        view: {
          ...view,
          state: 'finished',
          hospitals: [hospital('ash', 'connected'), hospital('birch', 'away'), hospital('cedar', 'invited')],
        },
      }),
  },
];
