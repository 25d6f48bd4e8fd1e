// Invitations of hospitals with real names, and the screens of a hospital that only validates.

import type { DatasetEntry, StudyView } from '../../../src-main/contract/index.ts';
import type { Scenario } from './app-double.ts';
import { datasetEntry, withData } from './data-samples.ts';
import { consent } from './governance-samples.ts';
import { invitedStudy, studyView } from './study-views.ts';

const { id, terms: usual } = studyView();
const terms: StudyView['terms'] = {
  ...usual,
  isSimulated: false,
  hospitals: ['ash', 'birch', 'cedar'],
  names: {
    ash: 'St. Mary’s Hospital',
    birch: 'Universitätsklinikum Köln',
    cedar: '北京协和医院',
    elm: 'Lakeside Clinic',
  },
  counts: { results: 'pooled', validators: ['elm'], hidesSmallCounts: true },
};
const validator = { hospital: 'elm', validates: true } as const;

function unlabelled(): DatasetEntry {
  const { card } = datasetEntry();
  const toLabel = { question: '', labels: terms.recipe.labels, proposes: true };
  return datasetEntry({ card: { ...card, task: terms.recipe.task, toLabel }, toLabel, permissions: [] });
}

const scenario = (name: string, tab: string, study: StudyView, registered: DatasetEntry[] = []): Scenario => ({
  name,
  place: `#/studies/${id}/${tab}`,
  state: () => ({ ...withData({ registered }), studies: [{ ...study, terms }] }),
});

/** A hospital with a permitted dataset, which has joined an earlier study of the same office. */
const furtherStudy = (name: string, uses: StudyView['terms']['uses']): Scenario => ({
  name,
  place: `#/studies/${id}/terms`,
  state: () => {
    const entry = datasetEntry();
    const { task, labels } = terms.recipe;
    const state = withData({ registered: [{ ...entry, card: { ...entry.card, task, labels } }] });
    const signed = { ...consent, signatures: consent.signatures.slice(0, 1), needsSecondSignature: false };
    const earlier = studyView({ id: 'earlier', terms, termsHash: 'e'.repeat(64) });
    const further = { terms: { ...terms, title: 'Readmissions', uses }, termsHash: 'f'.repeat(64) };
    const studies = [{ ...invitedStudy(), ...further }, earlier];
    return { ...state, studies, hospital: { ...state.hospital, records: [...state.hospital.records, signed] } };
  },
});

export const joiningScenarios: readonly Scenario[] = [
  furtherStudy('study-invited-further', { research: 'health', isCommercial: false }),
  furtherStudy('study-invited-further-unstated', undefined),
  scenario('study-invited-no-dataset', 'terms', invitedStudy()),
  scenario('study-invited-unlabelled', 'terms', invitedStudy(), [unlabelled()]),
  scenario('study-validator-invited', 'terms', { ...invitedStudy(), ...validator }, [
    { ...unlabelled(), hasNewLabels: true },
  ]),
  scenario('study-validator-leave', 'leave', studyView(validator)),
];
