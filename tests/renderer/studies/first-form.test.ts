import { expect, it } from 'vitest';
import { firstForm, repeatedForm } from '../../../src-renderer/features/new-study/first-form.ts';
import { fittingModel, misfitOf } from '../../../src-renderer/features/new-simulation/model-fit.ts';
import { withFormDefaults } from '../../../src-enclave/common/schemas/study/form-defaults.ts';
import { problemsOfForm, type StudyForm } from '../../../src-enclave/common/schemas/study/study-form.ts';
import { changedFields } from '../../../src-enclave/common/schemas/study/term-differences.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { planForm } from '../../../src-enclave/programs/office/plan-form.ts';
import { createStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { emptyState } from '../../support/screens/app-double.ts';
import { datasetEntry } from '../../support/screens/data-samples.ts';
import { rolesOfHospital } from '../../../src-renderer/app/study-roles.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { officeRecord } from '../../support/screens/office-scenarios.ts';
import { studyView } from '../../support/screens/study-views.ts';
import { consent } from '../../support/screens/governance-samples.ts';

it('prefills the finding that the user searched for, and the hospital from another dataset’s consent record', () => {
  const card = { ...datasetEntry().card, dataset: 'unsigned', labels: ['no', 'yes'] };
  const finding = { description: 'pleural effusion', purpose: 'To find it.' };
  expect(
    firstForm({ run: null, plan: null, card, finding, records: [consent], offices: [], models: [] }),
  ).toMatchObject({
    title: 'Pleural effusion',
    purpose: 'To find it.',
    office: consent.hospital,
    hospitals: `${consent.hospital}\n`,
    labels: [
      { name: 'no', meaning: '' },
      { name: 'yes', meaning: 'pleural effusion' },
    ],
  });
});

it('prefers the form that the schema declares to the one inferred from the rows', () => {
  const formWith = (decimals: number) => ({ fields: [{ name: 'weight', type: 'number' as const, decimals }] });
  const card = { ...datasetEntry().card, form: formWith(1) };
  const known = { run: null, plan: null, finding: null, records: [], offices: [], models: [] };
  expect(firstForm({ ...known, card }).extracted).toEqual({ form: formWith(1) });
  expect(firstForm({ ...known, card: { ...card, declaredForm: formWith(2) } }).extracted).toEqual({
    form: formWith(2),
  });
});

const blank = { run: null, plan: null, card: null, finding: null, records: [], offices: [], models: [] };

it('proposes a simulated server for a blank study, but not for the user’s own dataset', () => {
  expect(firstForm(blank).serving).toBe('here');
  expect(firstForm({ ...blank, card: datasetEntry().card })).toMatchObject({ serving: 'attested', server: '' });
});

it('preselects a generative model for a chat dataset, and asks for its licence', () => {
  const { models: encoders } = emptyState();
  const models = [...encoders, ...encoders.map((one) => ({ ...one, name: 'writer', isGenerative: true as const }))];
  const card = { ...datasetEntry().card, task: 'chat' as const };
  expect(firstForm({ ...blank, card, models })).toMatchObject({ model: 'writer', licence: '' });
  expect(fittingModel('spans', 'writer', models)).toBe('minilm-med');
  expect(fittingModel('classification', 'writer', models)).toBe('writer');
  expect(encoders.map((model) => misfitOf('fields', model))).toEqual([undefined, 'needsGenerative']);
});

const terms = sampleTerms({
  office: 'Birch research office',
  hospitals: ['ash', 'birch', 'cedar-clinic'],
  names: { 'cedar-clinic': 'Cedar Clinic' },
});
const atCedar = rolesOfHospital({ ...studyView(), terms, hospital: 'cedar-clinic' }, []);
const repetition = { offices: [], models: [], studies: [], today: '2027-03-01' };

it('names the hospital that repeats a study as its office, unless this computer was the office before', () => {
  expect(repeatedForm(terms, atCedar, repetition).office).toBe('Cedar Clinic');
  expect(repeatedForm(terms, { ...atCedar, office: officeRecord() }, repetition).office).toBe('Birch research office');
});

it('offers secure aggregation when it repeats a study of two hospitals, which may have had no choice', () => {
  const repeated = (hospitals: string[]) => repeatedForm(sampleTerms({ hospitals }), atCedar, repetition);
  expect(repeated(['ash', 'birch']).secureAggregation).toBe(true);
  expect(repeated(['ash', 'birch', 'cedar']).secureAggregation).toBe(false);
});

const longTitle = 'Delirium in the discharge letters of patients after a hip replacement';

it.each([
  ['Delirium', 'Delirium (2027-03-01)'],
  ['Delirium (2027-01-02)', 'Delirium (2027-03-01)'],
  ['Delirium (2027-03-01)', 'Delirium (2027-03-01, 2)'],
  [longTitle, `(2027-03-01) ${longTitle}`],
])('repeats the study “%s” under a title that gives its files new names', (title, expected) => {
  expect(repeatedForm({ ...terms, title }, atCedar, { ...repetition, studies: [{ title }] }).title).toBe(expected);
});

it('finds the model of a repeated study by its hash', () => {
  const models = emptyState().models.map((model) => ({ ...model, name: 'our-copy', sha256: terms.model.sha256 }));
  expect(repeatedForm(terms, atCedar, { ...repetition, models }).model).toBe('our-copy');
});

it.each([
  ['attested', {}],
  ['simulated', { simulated: true }],
  ['unattested', { unattested: true }],
] as const)(
  'gives the terms of the command line to a study with only the required answers: %s',
  async (serving, flags) => {
    const machine = { cores: 1, storeRoot: temporaryFolder(), runsRoot: '' };
    const about = { title: 'Clots', office: 'Office', purpose: 'To find clots.' };
    const first = firstForm({ run: null, plan: null, card: null, finding: null, records: [], offices: [], models: [] });
    // Only differential privacy needs a description.
    const meaning = serving === 'unattested' ? 'thrombosis' : '';
    const labels = [
      { name: 'no', meaning: '' },
      { name: 'yes', meaning },
    ];
    const answers = {
      ...about,
      labels,
      hospitals: 'ash\nbirch\ncedar',
      serving,
      server: 'wss://example.org',
      policy: '{}',
    };
    const form: StudyForm = { ...first, ...withFormDefaults(first, answers, () => true) };
    expect(problemsOfForm(form)).toEqual([]);
    const learned = { task: 'classification', labels: 'no,yes', ...(meaning && { meanings: `yes=${meaning}` }) };
    const typed = await planStudy({ ...about, ...learned, hospitals: 'ash,birch,cedar', ...flags }, machine);
    const inApp = await createStudy(null, (await planForm(form, machine)).choices);
    const inTerminal = await createStudy(null, typed.choices);
    expect(changedFields(inApp, inTerminal)).toEqual([]);
    expect([inApp.id, inApp.initialAdapter]).toEqual([inTerminal.id, inTerminal.initialAdapter]);
  },
);
