import { expect, it } from 'vitest';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { flagsOfForm, problemsOfForm, type StudyForm } from '../../../src-enclave/common/schemas/study/study-form.ts';
import { fakeContext } from '../../programs/cli/support/fake-context.ts';
import { surgeryDictionary, surgeryForm } from '../../support/filled-forms.ts';
import { studyForm } from '../../support/study-form.ts';

const named = (...names: string[]) => names.map((name) => ({ name, meaning: '' }));
const split = { kind: 'split', cut: 2, spf: 0.5 } as const;

it.each<[Partial<StudyForm>, string]>([
  [{ title: ' ' }, 'title missing '],
  [{ labels: named('yes', '') }, 'labels fewLabels '],
  [{ labels: named('yes', 'no', 'Yes') }, 'labels labelTwice Yes'],
  [{ labels: [...named('yes', 'no'), { name: '', meaning: 'unsure' }] }, 'labels meaningAlone unsure'],
  [{ task: 'spans', labels: [] }, 'labels noLabel '],
  [{ targetSensitivity: 90, epsilon: 3 }, 'targetSensitivity combination dpThreshold'],
  [{ task: 'generation' }, 'adapter combination noHead'],
  [{ method: split, serving: 'unattested' }, 'method combination unattestedStates'],
  [{ method: split, epsilon: 3 }, 'epsilon combination dpGradients'],
  [{ channel: 'pad', task: 'fields', extracted: { form: surgeryForm } }, 'channel combination linearNeedsSums'],
  [{ licence: '' }, 'licence missing '],
  [{ hospitals: 'ash\nbirch\n???' }, 'hospitals badName ???'],
  [{ hospitals: 'ash\nbirch\na\u202Eb' }, 'hospitals hiddenCharacter a<U+202E>b'],
  [{ hospitals: 'St Anna\nSt. Anna\nash' }, 'hospitals namesAlike St. Anna'],
  [{ hospitals: 'ash' }, 'hospitals fewHospitals '],
  [{ validators: 'Köln', results: 'pooled' }, 'validators nameTwice Köln'],
  [{ validators: 'elm' }, 'results needsResults '],
  [{ compareAlone: true, results: 'pooled', epsilon: 8 }, 'results combination dpLocalOnly'],
  [{ secureAggregation: false, epsilon: 8 }, 'epsilon combination dpSharesNoise'],
  [{ server: 'study.example.org' }, 'server badAddress '],
  [{ server: 'ws://here:99999' }, 'server badAddress '],
  [{ server: 'wss://here:7443' }, 'server plainAddress '],
  [{ serving: 'attested' }, 'policy noPolicy '],
  [
    { serving: 'unattested', secureAggregation: false, hospitals: 'ash\nbirch' },
    'hospitals combination unattestedHospitals',
  ],
  [{ serving: 'unattested', validators: 'elm', results: 'pooled' }, 'validators combination unattestedValidators'],
  [{ serving: 'unattested', results: 'by-hospital' }, 'results combination unattestedResults'],
])('reports what to change in a form with %j', (change, said) => {
  expect(problemsOfForm(studyForm(change)).map((problem) => Object.values(problem).join(' '))).toEqual([said]);
});

it('plans the same study as the equivalent command', async () => {
  const form = studyForm();
  const flags = {
    title: 'Wards',
    office: 'Office',
    purpose: 'To sort letters.',
    task: 'classification',
    adapter: 'head',
    model: form.model,
  };
  const more = { hospitals: 'St. Anna,Weißensee,Köln', together: 'steps', results: 'none', simulated: true };
  expect(problemsOfForm(form)).toEqual([]);
  expect(await planStudy(flagsOfForm(form), fakeContext(), ['a', 'b'])).toEqual(
    await planStudy({ ...flags, ...more, labels: 'a,b' }, fakeContext()),
  );
});

it('keeps a name with a comma whole, in the form and on the command line', async () => {
  const form = studyForm({ hospitals: 'St. Mary’s Hospital, Leeds\nBirch\nCedar', validators: 'Elm, York' });
  const flags = flagsOfForm({ ...form, results: 'pooled' });
  const planned = async (typed: object) => await planStudy({ ...flags, ...typed }, fakeContext(), ['a', 'b']);
  const { choices } = await planned({});
  expect(choices).toMatchObject({
    hospitals: ['st-marys-hospital-leeds', 'birch', 'cedar'],
    names: { 'st-marys-hospital-leeds': 'St. Mary’s Hospital, Leeds', 'elm-york': 'Elm, York' },
  });
  const withSemicolons = { hospitals: 'St. Mary’s Hospital, Leeds; Birch; Cedar', validators: 'Elm, York;' };
  expect((await planned(withSemicolons)).choices).toEqual(choices);
  await expect(planned({ hospitals: 'St. Mary’s Hospital, Leeds,Birch,Cedar' })).rejects.toThrow(/with semicolons/);
});

it('leaves the hidden settings of federated training out of a split study', async () => {
  const form = studyForm({ method: split, adapter: 'lora', channel: 'pad', hospitals: 'ash\nbirch' });
  expect(problemsOfForm(form)).toEqual([]);
  const { choices } = await planStudy(flagsOfForm(form), fakeContext(), ['a', 'b']);
  expect(choices).toMatchObject({ channel: 'pad', recipe: { split: { cut: 2 }, sparse: { ratio: 0.5 } } });
});

it('lists JSON fields only if the study pools results on generated text', () => {
  const changes: Partial<StudyForm>[] = [{}, { task: 'classification' }, { results: 'none' }, { jsonFields: ' ' }];
  const forms = changes.map((change) =>
    studyForm({ task: 'chat', results: 'pooled', jsonFields: 'drug, mg', ...change }),
  );
  expect(forms.map((form) => flagsOfForm(form)['jsonFields'])).toEqual(['drug, mg', undefined, undefined, undefined]);
});

it('a structured extraction takes its fields from a schema or a given form, and ignores typed labels', async () => {
  const form = studyForm({ task: 'fields' });
  expect(problemsOfForm(form)).toEqual([{ field: 'extracted', code: 'missing', what: '' }]);
  for (const extracted of [{ form: surgeryForm }, { schema: { name: 'hips.csv', text: surgeryDictionary } }]) {
    expect(problemsOfForm({ ...form, extracted })).toEqual([]);
    const { choices } = await planStudy(flagsOfForm(form), fakeContext(), [], extracted);
    expect(choices.recipe.labels).toEqual(['weight_kg', 'surgery', 'side', 'fever', 'drug']);
    expect(choices.recipe.form?.fields[0]).toMatchObject({ type: 'number', unit: 'kg', decimals: 1 });
  }
});

it('passes on a target sensitivity and subgroups only for two labels', async () => {
  const form = studyForm({ targetSensitivity: 90, subgroups: 'female|F, male', results: 'pooled' });
  const { choices } = await planStudy(flagsOfForm(form), fakeContext(), ['no', 'yes']);
  expect(choices).toMatchObject({
    recipe: { targetSensitivity: 90 },
    counts: { subgroups: [['female', 'F'], ['male']] },
  });
  const labels = named('a', 'b', 'c');
  expect(flagsOfForm({ ...form, labels })).toEqual(flagsOfForm(studyForm({ labels, results: 'pooled' })));
});
