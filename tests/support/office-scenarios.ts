// The page of a study office, in states that are made up.

import type { OfficeHospital, OfficeRecord } from '../../src-main/contract/index.ts';
import { refusalReason } from '../../src-enclave/protocol/words/refusal-words.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';
import { sampleTerms } from './federation/sample-terms.ts';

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
  refusals: [{ at: at(40), hospital: 'birch', round: 1, code: 'late', reason: refusalReason('late', 1) }],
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
      terms: sampleTerms(),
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

const withOffice = (change: Partial<OfficeRecord> = {}): AppState => ({
  ...emptyState(),
  offices: [officeRecord(change)],
});
const place = '#/office/0123456789abcdef';

export const officeScenarios: readonly Scenario[] = [
  { name: 'office', place, state: () => withOffice() },
  { name: 'new-study', place: '#/new-study', state: emptyState },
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
