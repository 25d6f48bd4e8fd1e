// The states of the pages that show a structured extraction.

import type { Metrics, StudyView } from '../../../src-main/contract/index.ts';
import type { AppState, Scenario } from './app-double.ts';
import { answered, datasetEntry, importView, withData } from './data-samples.ts';
import { surgeryDictionary, surgeryForm as form } from '../filled-forms.ts';
import { finishedStudy, invitedStudy, studyRound } from './study-views.ts';
import { changedTerms } from '../federation/changed-terms.ts';

const labels = form.fields.map(({ name }) => name);
const task = { task: 'fields' as const, labels, form };

const test: Metrics = {
  examples: 300,
  loss: 0.12,
  form: {
    right: 246,
    baselineRight: 90,
    toReview: 104,
    wrongUnmarked: 18,
    fields: labels.map((name) => ({ name, stated: 280, right: 288, missed: 4, invented: 2, baselineRight: 220 })),
  },
};

function withForms(study?: StudyView): AppState {
  const { card } = datasetEntry();
  const statistics = { ...card.statistics, labels: labels.map((label) => ({ label, rows: 280 })) };
  const filled = { rows: { train: 240, validation: 30, test: 30 }, trainingPeople: 212, unfilled: 17_689 };
  const state = withData({ registered: [datasetEntry({ card: { ...card, ...task, statistics }, filled })] });
  if (study === undefined) return state;
  const linear = { words: true, isFinal: true as const, maxBytes: 4_000_000 };
  const steps = { leastRows: 4, passes: 1, fitted: [], rates: {}, linear };
  const terms = changedTerms(study.terms, { rounds: 1, steps, recipe: { ...task, adapter: 'head' } });
  const progress = {
    ...study.progress,
    ...(study.progress.test && { test, confusion: null, rounds: [studyRound(1)] }),
  };
  return { ...state, studies: [{ ...study, terms, progress }] };
}

const [dataset, { id }] = [datasetEntry().card.dataset, finishedStudy()];
const finished = (): AppState => withForms(finishedStudy());

function importing(): AppState {
  const answers = {
    ...answered,
    ...(answered.task && { task: { ...answered.task, task: task.task } }),
    fields: {
      columns: Object.fromEntries(Object.entries(answered.fields?.columns ?? {}).filter(([, use]) => use !== 'answer')),
      schema: { name: 'HipRegistry_DataDictionary.csv', text: surgeryDictionary },
    },
  };
  return withData({ imports: [importView(answers, {})] });
}

export const formScenarios: readonly Scenario[] = [
  { name: 'forms-import', place: '#/import/import-0123456789ab/fields', state: importing },
  { name: 'forms-editor', place: '#/import/import-0123456789ab/fields', state: importing, press: 'Define fields…' },
  { name: 'forms-filling', place: `#/review/${dataset}`, state: withForms },
  { name: 'forms-dataset', place: `#/data/${dataset}`, state: withForms },
  { name: 'forms-training', place: `#/new-simulation/${dataset}`, state: withForms },
  { name: 'forms-new-study', place: `#/new-study/dataset/${dataset}`, state: withForms },
  { name: 'forms-invitation', place: `#/studies/${id}/terms`, state: () => withForms(invitedStudy()) },
  { name: 'forms-study', place: `#/studies/${id}`, state: finished },
  { name: 'forms-use', place: `#/try/${id}/study`, state: finished },
  { name: 'forms-review', place: `#/try/${id}/study`, state: finished, press: 'Start review' },
];
