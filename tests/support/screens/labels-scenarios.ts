// The states of a dataset's table page.

import type { DatasetCard } from '../../../src-main/contract/index.ts';
import type { Scenario } from './app-double.ts';
import { datasetEntry, sha, withData } from './data-samples.ts';
import { titleWithUnfinishedSample } from './labels-double.ts';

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
  place: `#/labels/${datasetEntry().card.dataset}`,
  state: () =>
    withData({ registered: [datasetEntry({ card: { ...datasetEntry().card, recordId: 'note_id', ...card } })] }),
  ...(press === undefined ? {} : { press }),
});

export const labelsScenarios: readonly Scenario[] = [
  scenario('labels', { labelled }),
  scenario('labels-imported-export', {}, 'Export…'),
  scenario('labels-mistakes', { labelled }, 'Likely mistakes'),
  scenario('labels-agreement', { labelled, task: 'multi-label' }, 'Second annotator'),
  scenario('labels-second-sample', { labelled, title: titleWithUnfinishedSample }, 'Continue'),
];
