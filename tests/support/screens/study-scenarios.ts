// The screens of studies, and those of Trust and Home that show one, each in a state that is made up.

import { changedTerms } from '../federation/changed-terms.ts';
import { nextOpeningMs, outsideHoursCode } from '../../../src-enclave/common/schemas/study/training-hours.ts';
import { padWantedCode, type DatasetEntry, type Permission, type StudyView } from '../../../src-main/contract/index.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';
import { countScenarios } from './count-scenarios.ts';
import { findingScenarios } from './finding-scenarios.ts';
import { joiningScenarios } from './joining-scenarios.ts';
import { unattestedScenarios } from './unattested-scenarios.ts';
import { consent } from './governance-samples.ts';
import { datasetEntry, dayMs, triageStudy, withData } from './data-samples.ts';
import {
  comparedStudy,
  finishedStudy,
  hardwareStudy,
  invitedStudy,
  keptStudy,
  noisyStudy,
  offlineStudy,
  refusedStudy,
  sendingStudy,
  studyProgress,
  studyView,
  wordCountingStudy,
} from './study-views.ts';

const withStudies = (...studies: StudyView[]): AppState => {
  const state = emptyState();
  const [first] = studies;
  if (first === undefined || first.bytesOut === 0) return { ...state, studies };
  const sent = { connections: 0, bytesOut: first.bytesOut, bytesIn: first.bytesIn ?? 0 };
  return {
    ...state,
    studies,
    egress: {
      ...state.egress,
      sinceLaunch: state.egress.sinceLaunch.map((row) => (row.kind === 'adapters' ? { ...row, ...sent } : row)),
      destinations: [new URL(first.server).host],
    },
  };
};

const { terms, termsHash, id } = studyView();

/** The study among the records of the hospital, and datasets that it may and may not learn from. */
function withDatasets(change: Partial<StudyView>): AppState {
  const ownData = withData({});
  const record = { ...triageStudy, id: 'question-pairs', title: terms.title, termsHash };
  const { card, permissions } = datasetEntry();
  const pairs = (dataset: string, title: string, permission: Permission | null): DatasetEntry =>
    datasetEntry({
      card: { ...card, dataset, title, task: 'pair', labels: [...terms.recipe.labels] },
      permissions: permission === null ? [] : [{ study: record.id, title: record.title, consent: dataset, permission }],
    });
  const registered = [
    pairs('questions-2024', 'Questions 2024', permissions[0]?.permission ?? null),
    pairs('questions-2023', 'Questions 2023', {
      kind: 'refused',
      reason: 'approval-expired',
      record: 'NREC 25/0012',
      untilMs: pictureNowMs - dayMs,
    }),
    pairs('questions-2022', 'Questions 2022', null),
    datasetEntry(),
  ];
  const consents = ['questions-2024', 'questions-2023'].map((dataset) => ({
    ...consent,
    id: dataset,
    dataset,
    study: record.id,
  }));
  const hospital = { ...ownData.hospital, registered, records: [...ownData.hospital.records, record, ...consents] };
  return { ...withStudies({ ...hardwareStudy(), ...change }), hospital };
}

const stopped = { state: 'failed', isRunning: false, processId: null, progress: studyProgress() } as const;
const agreement = {
  atMs: pictureNowMs - dayMs,
  registered: { dataset: 'questions-2023@3', study: 'question-pairs' },
  fileName: null,
  trainRows: 640,
  testRows: 80,
  padBook: null,
  accelerator: null,
  epsilon: null,
  isPaused: false,
};

export const studyScenarios: readonly Scenario[] = [
  {
    name: 'studies-list',
    place: '#/studies',
    state: () => withStudies(studyView(), { ...invitedStudy(), id: 'other' }),
  },
  {
    name: 'studies-damaged',
    place: '#/studies',
    state: () => ({ ...withStudies(studyView()), damagedStudies: ['triage-ash-1a2b3c4d'] }),
  },
  { name: 'study-invited', place: `#/studies/${studyView().id}`, state: () => withStudies(invitedStudy()) },
  {
    name: 'study-invited-pads',
    place: `#/studies/${id}`,
    state: () => withStudies({ ...invitedStudy(), terms: { ...terms, channel: 'pad' } }),
  },
  {
    name: 'study-needs-pads',
    place: `#/studies/${id}`,
    state: () => {
      const failure = { code: padWantedCode, detail: '' };
      const pad = { kind: 'empty', neededBytes: 56e6 } as const;
      const link = { state: 'offline', sinceMs: pictureNowMs, failure, retryAtMs: pictureNowMs + 5000, pad } as const;
      const warnings = [{ code: 'pad-book-small', atMs: pictureNowMs }];
      const progress = { ...studyView().progress, link, warnings };
      return withStudies(studyView({ terms: { ...terms, channel: 'pad' }, progress }));
    },
  },
  {
    name: 'study-invited-datasets',
    place: `#/studies/${id}`,
    state: () =>
      withDatasets({ ...invitedStudy(), terms: { ...terms, isSimulated: false }, policy: hardwareStudy().policy }),
  },
  {
    name: 'study-invited-signed',
    place: `#/studies/${id}`,
    state: () => {
      const entry = datasetEntry();
      const { task, labels } = terms.recipe;
      const state = withData({ registered: [{ ...entry, card: { ...entry.card, task, labels } }] });
      const signed = { ...consent, signatures: consent.signatures.slice(0, 1), needsSecondSignature: false };
      const meanings = { no: 'Can wait for the next visit', yes: 'A physician should read it today' };
      const study = wordCountingStudy();
      const recommended = {
        aggregation: { rule: 'mean', secure: true },
        counts: { results: 'pooled', hidesSmallCounts: true },
        minimumHospitals: terms.hospitals.length,
      } as const;
      const studies = [{ ...study, terms: changedTerms(study.terms, { ...recommended, meanings }) }];
      return { ...state, studies, hospital: { ...state.hospital, records: [...state.hospital.records, signed] } };
    },
  },
  ...Object.entries({ 'study-outside-hours': '', 'study-hours': '/terms' }).map(([name, tab]) => ({
    name,
    place: `#/studies/${id}${tab}`,
    state: () => {
      const hours = { from: '19:00', until: '07:00', hasWeekends: true, timeZone: 'UTC' };
      const failure = { code: outsideHoursCode, detail: '' };
      const link = {
        state: 'offline',
        sinceMs: pictureNowMs,
        failure,
        retryAtMs: nextOpeningMs(hours, pictureNowMs),
      } as const;
      return withDatasets({ agreement: { ...agreement, hours }, progress: { ...studyView().progress, link } });
    },
  })),
  {
    name: 'study-in-command-line',
    place: `#/studies/${id}`,
    state: () =>
      withDatasets({ ...stopped, state: 'paused', agreement: { ...agreement, isPaused: true }, isElsewhere: true }),
  },
  {
    name: 'study-not-permitted',
    place: `#/studies/${id}`,
    state: () => withDatasets({ ...stopped, agreement, failure: { code: 'not-permitted', detail: 'Not usable.' } }),
  },
  {
    name: 'study-other-software',
    place: `#/studies/${id}`,
    state: () => {
      const releases = [{ version: '0.2.0', digest: '5c'.repeat(32), isOwn: false }];
      const software = {
        releases,
        hasUnnamed: false,
        server: 'tpm' as const,
        isSimulated: false,
        digest: 'e1'.repeat(32),
        isApproved: false,
      };
      return withDatasets({
        ...stopped,
        agreement,
        software,
        failure: { code: 'software-not-approved', detail: 'Stopped.' },
      });
    },
  },
  {
    name: 'study-withdrawn',
    place: `#/studies/${id}`,
    state: () => withDatasets({ ...stopped, agreement, failure: { code: 'people-withdrawn', detail: 'Stopped.' } }),
  },
  {
    name: 'study-locked',
    place: `#/studies/${id}`,
    state: () => {
      const state = withDatasets({ ...stopped, agreement, failure: { code: 'vault-locked', detail: 'Locked.' } });
      const vault = { state: 'locked', protection: 'passphrase', isKeystoreAvailable: false } as const;
      return { ...state, hospital: { ...state.hospital, vault, registered: [], records: [] } };
    },
  },
  { name: 'study-running', place: `#/studies/${studyView().id}`, state: () => withStudies(studyView()) },
  {
    name: 'study-waiting',
    place: `#/studies/${id}`,
    state: () => {
      const waiting = {
        hospitals: ['cedar'],
        others: 0,
        sinceMs: pictureNowMs - 130_000,
        deadlineMs: pictureNowMs + 470_000,
      };
      return withStudies(studyView({ progress: { ...studyView().progress, waiting } }));
    },
  },
  {
    name: 'study-computing',
    place: `#/studies/${id}`,
    state: () => {
      const work = { activity: 'testing', done: 129, total: 412, sinceMs: pictureNowMs - 130_000 } as const;
      return withStudies(studyView({ progress: { ...studyView().progress, phase: 'waiting-result', work } }));
    },
  },
  {
    name: 'study-too-slow',
    place: `#/studies/${id}`,
    state: () => {
      const late = { missed: 2, state: 'slow', tookMs: 1_260_000, limitMs: 900_000 } as const;
      return withStudies(studyView({ progress: { ...studyView().progress, late } }));
    },
  },
  {
    name: 'study-too-few',
    place: `#/studies/${id}`,
    state: () => {
      const { progress } = studyView();
      const shortage = { minimum: 3, available: 2, left: ['cedar'], away: ['dahlia'] };
      const waiting = { hospitals: ['dahlia'], others: 0, sinceMs: pictureNowMs - 130_000, deadlineMs: null, shortage };
      return withStudies(
        studyView({
          terms: { ...terms, counts: { results: 'pooled', hidesSmallCounts: true } },
          agreement: { ...agreement, testRows: 3, epsilon: 3 },
          progress: { ...progress, waiting },
        }),
      );
    },
  },
  { name: 'study-terms', place: `#/studies/${studyView().id}/terms`, state: () => withStudies(studyView()) },
  { name: 'study-hospitals', place: `#/studies/${studyView().id}/hospitals`, state: () => withStudies(studyView()) },
  { name: 'study-leave', place: `#/studies/${studyView().id}/leave`, state: () => withStudies(studyView()) },
  { name: 'study-refused', place: `#/studies/${studyView().id}`, state: () => withStudies(refusedStudy()) },
  { name: 'study-finished', place: `#/studies/${studyView().id}`, state: () => withStudies(finishedStudy()) },
  ...findingScenarios,
  ...countScenarios,
  ...joiningScenarios,
  ...unattestedScenarios,
  { name: 'study-compared', place: `#/studies/${id}`, state: () => withStudies(comparedStudy()) },
  {
    name: 'study-invited-again',
    place: `#/studies/${id}`,
    state: () => {
      const study = wordCountingStudy();
      const earlier = changedTerms(study.terms, {
        title: 'Pilot',
        channel: 'pad',
        hospitals: [...terms.hospitals.slice(0, -1), 'maple'],
        recipe: { seed: 7 },
      });
      return withStudies({ ...study, previous: { terms: earlier } });
    },
  },
  { name: 'study-invited-noise', place: `#/studies/${id}`, state: () => withStudies(noisyStudy()) },
  { name: 'study-invited-words', place: `#/studies/${id}`, state: () => withStudies(wordCountingStudy()) },
  { name: 'study-sending', place: `#/studies/${id}`, state: () => withStudies(sendingStudy()) },
  { name: 'study-kept', place: `#/studies/${id}`, state: () => withStudies(keptStudy()) },
  { name: 'study-ask', place: `#/studies/${id}/ask`, state: () => withStudies(keptStudy()) },
  {
    name: 'study-ask-early',
    place: `#/studies/${id}/ask`,
    state: () => withStudies({ ...keptStudy(), state: 'running' }),
  },
  { name: 'home-study', place: '#/home', state: () => withStudies(studyView()) },
  { name: 'home-study-offline', place: '#/home', state: () => withStudies(offlineStudy()) },
  { name: 'trust-server-simulated', place: '#/trust/server', state: () => withStudies(studyView()) },
  { name: 'trust-server-hardware', place: '#/trust/server', state: () => withStudies(hardwareStudy()) },
  { name: 'trust-server-refused', place: '#/trust/server', state: () => withStudies(refusedStudy()) },
];
