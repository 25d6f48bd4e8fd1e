// The editor of the report for a journal: at a study office, at a hospital, and when the report cannot be read.

import { emptyState, type AppState, type Scenario } from './app-double.ts';
import { officeRecord } from './office-scenarios.ts';
import { officeSource } from './paper-samples.ts';
import { finishedStudy } from './study-views.ts';

const office = '#/paper/office/0123456789abcdef';

function withOffice(): AppState {
  const [record, { terms, view }] = [officeRecord({ state: 'over' }), officeSource()];
  return { ...emptyState(), offices: [{ ...record, view, study: record.study && { ...record.study, terms } }] };
}

const locked = { 'papers.get': { code: 'vault-locked', detail: 'The stored data is locked.' } };

export const paperScenarios: readonly Scenario[] = [
  { name: 'paper-office', place: office, state: withOffice },
  {
    name: 'paper-study',
    place: `#/paper/study/${finishedStudy().id}`,
    state: () => ({ ...emptyState(), studies: [finishedStudy()] }),
  },
  { name: 'paper-locked', place: office, state: () => ({ ...withOffice(), failures: locked }) },
];
