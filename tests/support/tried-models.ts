// What the double says of a tried model: made-up cases and counts.

import type { AppContract, Handlers, PredictionState } from '../../src-main/contract/index.ts';
import { formReviewDouble } from './screens/forms-double.ts';

const pair = {
  text: 'My father takes warfarin for his heart. Can he have an aspirin when his head hurts?',
  pair: 'Does warfarin interact with aspirin?',
};

/** The id of a run whose dataset has unlabelled rows. */
export const labelledRun = '2026-11-27-0931-7c1e';

export const triedModels: Pick<
  Handlers<AppContract>['models'],
  | 'chat'
  | 'decidingWords'
  | 'mistakes'
  | 'moveThreshold'
  | 'stopTrying'
  | 'fileColumns'
  | 'predict'
  | 'predictOn'
  | 'rest'
  | 'predictRest'
  | 'keepTestRun'
  | keyof typeof formReviewDouble
> = {
  ...formReviewDouble,
  decidingWords: ({ text, pair: second }) => ({
    answer: 'true',
    against: 'false',
    texts: [text, ...(second === null ? [] : [second])].map((written) =>
      written
        .split(/\s+/)
        .filter((word) => word !== '')
        .map((word, index) => ({ text: word, share: index === 1 ? 1 : index === 2 ? -0.4 : 0.1 })),
    ),
  }),
  moveThreshold: () => ({ threshold: 0.12 }),
  mistakes: () => ({
    examples: 600,
    wrong: 17,
    rows: [
      { truth: 'false', said: 'true', sure: 0.991, ...pair, isCut: false },
      { truth: 'true', said: 'false', sure: 0.942, ...pair, isCut: true },
    ],
    written: [
      {
        input: 'user\nWe started metformin, 100 mg.\nassistant',
        wanted: '{"drug":"metformin","dose":"100 mg"}',
        written: '{"drug":"metformin","dose":"500 mg"}',
        unsupported: [{ kind: 'dose', start: 28, end: 34 }],
        statements: [{ start: 0, end: 36, source: 'We started metformin, 100 mg.' }],
      },
    ],
  }),
  chat: () => ({
    response: 'Right effusion.',
    isCut: false,
    read: 'Small left effusion.',
    checked: {
      statements: [{ start: 0, end: 15, source: 'Small left effusion.' }],
      unsupported: [{ kind: 'side', start: 0, end: 5 }],
    },
  }),
  stopTrying: () => {},
  fileColumns: () => ({
    names: ['Patient ID', 'Ward', 'Letter', 'Known question'],
    labelled: [],
    suggested: { text: 'Letter', pair: 'Known question', id: 'Patient ID', label: null },
    sheets: ['Letters'],
  }),
  predict: () => true,
  predictOn: () => {},
  rest: ({ id }) =>
    id === labelledRun ? { dataset: 'discharge-letters', title: 'Discharge letters', isActivelySampled: true } : null,
  predictRest: () => {},
  keepTestRun: () => ({ kind: 'refused', reason: 'consent-missing', record: null, untilMs: null }),
};

export const predicted = {
  summary: {
    rows: 5000,
    withoutText: 2,
    tooLong: 0,
    truncated: 0,
    unsure: 61,
    labels: [
      { label: 'false', predicted: 4512, truly: 4490, right: 4461 },
      { label: 'true', predicted: 486, truly: 508, right: 457 },
    ],
    unknownLabels: 0,
    mostTokens: 65_536,
    isMasked: true,
    shift: { similarity: 0.62, tokens: 540, trainedTokens: 608, hasOtherWords: true, hasOtherLength: false },
    notes: [],
  },
  saved: { folderName: 'Documents', fileName: 'answers-new-letters.xlsx', checkedAccuracy: null, download: 'ticket' },
};

function prediction(id: string, state: PredictionState['state']): PredictionState {
  return {
    tried: { id, from: 'run' },
    fileName: 'new-letters.xlsx',
    state,
    progress: { done: 1840, of: 5000, secondsLeft: 410 },
    failure: null,
    result: state === 'done' ? predicted : null,
  };
}

const question: PredictionState['question'] = { kind: 'id-kind', idKinds: ['hospital'] };
const period: PredictionState['question'] = { kind: 'period' };

export const tryScenarios = <State>(id: string, empty: () => State, withRun: () => State) => [
  { name: 'try', place: `#/try/${id}`, state: withRun },
  { name: 'try-none', place: '#/try', state: empty },
  ...(['working', 'stopped', 'done'] as const).map((state) => ({
    name: `try-file-${state}`,
    place: `#/try/${id}`,
    state: () => ({ ...withRun(), prediction: prediction(id, state) }),
  })),
  {
    name: 'try-file-question',
    place: `#/try/${id}`,
    state: () => ({ ...withRun(), prediction: { ...prediction(id, 'stopped'), progress: null, question } }),
  },
  {
    name: 'try-file-period',
    place: `#/try/${id}`,
    state: () => ({ ...withRun(), prediction: { ...prediction(id, 'stopped'), progress: null, question: period } }),
  },
];
