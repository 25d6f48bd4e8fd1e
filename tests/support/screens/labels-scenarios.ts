// The states of a dataset's table page, and of the review view.

import type { DatasetCard } from '../../../src-main/contract/index.ts';
import { surgeryForm } from '../filled-forms.ts';
import type { Scenario } from './app-double.ts';
import { datasetEntry, sha, withData } from './data-samples.ts';
import { titleWithUnfinishedSample } from './labels-double.ts';
import { scenarioRun } from './scenario-run.ts';

const labelled = {
  of: 1,
  sha256: sha('0'),
  by: [{ name: 'M. Okafor', rows: 212 }],
  proposed: 149,
  skipped: 3,
  without: 88,
};

const scenario = (name: string, card: Partial<DatasetCard>, press?: string): Scenario => ({
  name,
  place: `#/data/${datasetEntry().card.dataset}/letters`,
  state: () =>
    withData({ registered: [datasetEntry({ card: { ...datasetEntry().card, recordId: 'note_id', ...card } })] }),
  ...(press === undefined ? {} : { press }),
});

const inReview = (name: string, card: Partial<DatasetCard>): Scenario => ({
  ...scenario(name, card),
  place: `#/review/${datasetEntry().card.dataset}/table`,
});

const runs = ['2026-11-26-1610-b07c', '2026-10-22-0930-41aa'].map((id) => scenarioRun({ id, state: 'finished' }));
const models = runs.map(({ summary: { id } }, at) => ({
  id,
  from: 'run' as const,
  number: 2 - at,
  version: 2 - at,
  startedAtMs: Date.parse(id.slice(0, 10)),
  rowsUsed: 240 - 60 * at,
  canBeScored: true,
}));
const modelInUse = {
  id: models[1]?.id ?? '',
  from: 'run',
  number: 1,
  isTestRun: false,
  tested: 60,
  right: 56,
  hasReliable: true,
} as const;

const withModels = (name: string, place: string, press?: string): Scenario => ({
  name,
  place,
  state: () => ({
    ...withData({
      registered: [
        datasetEntry({ card: { ...datasetEntry().card, recordId: 'note_id', labelled }, models, modelInUse }),
      ],
    }),
    runs,
  }),
  ...(press === undefined ? {} : { press }),
});
const question = `#/data/${datasetEntry().card.dataset}`;

export const labelsScenarios: readonly Scenario[] = [
  scenario('labels', { labelled }),
  withModels('question', `${question}/letters`),
  withModels('question-new', `${question}/letters`, 'New question…'),
  inReview('review', {}),
  inReview('review-several', { task: 'multi-label' }),
  inReview('review-entities', { task: 'spans' }),
  inReview('review-response', { task: 'generation' }),
  inReview('review-form', { task: 'fields', form: surgeryForm }),
  withModels('question-models', `${question}/models`),
  withModels('question-comparison', `${question}/letters`, 'Compare model 2'),
  withModels('home-questions', '#/home'),
  scenario('labels-imported-export', {}, 'Export…'),
  scenario('labels-mistakes', { labelled }, 'Likely mistakes'),
  scenario('labels-agreement', { labelled, task: 'multi-label' }, 'Second annotator'),
  scenario('labels-second-sample', { labelled, title: titleWithUnfinishedSample }, 'Continue'),
];
