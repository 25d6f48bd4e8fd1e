// The table of defaults, as `study`, `simulate` and the app's forms apply it.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { simulationChoiceSchema, usualMethod } from '../../../src-enclave/common/ipc/run-calls.ts';
import { declinedSentence } from '../../../src-enclave/common/schemas/study/declined-defaults.ts';
import { withFormDefaults } from '../../../src-enclave/common/schemas/study/form-defaults.ts';
import { formOfOptions } from '../../../src-enclave/common/schemas/study/form-of-options.ts';
import { problemsOfForm, type StudyForm } from '../../../src-enclave/common/schemas/study/study-form.ts';
import { optionsOfTerms } from '../../../src-enclave/common/schemas/study/study-options.ts';
import { decodeTerms, type StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { changedFields } from '../../../src-enclave/common/schemas/study/term-differences.ts';
import { isSecure } from '../../../src-enclave/common/wire/aggregation-rule.ts';
import { createModelStore } from '../../../src-enclave/ml/model/store/model-store.ts';
import { describeFullTerms } from '../../../src-enclave/programs/cli/study/describe-terms.ts';
import { parseSimulateOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { optionsOf } from '../../../src-enclave/programs/desktop/runs/choice-options.ts';
import { planForm } from '../../../src-enclave/programs/office/plan-form.ts';
import { chosenOptions } from '../../../src-enclave/workflows/runs/plan/chosen-options.ts';
import { createStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { flagsOf } from '../../support/combinations.ts';
import { planRun } from '../../support/planned-run.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-defaults-'));
const machine = { cores: 1, storeRoot: join(folder, 'models'), runsRoot: folder };
const flower = `--flower ${join(folder, 'app.fab')}`;
const about = { title: 'Wards', office: 'Office', purpose: 'Test', hospitals: 'ash,birch,cedar' };
const tiny = { model: 'tiny', licence: 'MIT' };
const learned = '--task classification --labels no,yes';
const described = '--meanings yes=fever';

beforeAll(async () => {
  const model = await writeTinyModel(join(folder, 'tiny'));
  await createModelStore(machine.storeRoot).add(model, { name: 'tiny', addedAt: '2027-01-01T00:00:00.000Z' });
  writeFileSync(join(folder, 'app.fab'), 'PK');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const termsOfFlags = async (flags: object): Promise<StudyTerms> =>
  await createStudy(null, (await planStudy({ ...about, ...flags }, machine)).choices);
const study = async (line: string): Promise<StudyTerms> =>
  await termsOfFlags({ ...tiny, ...flagsOf(`${learned} ${line}`) });
const termsOfForm = async (form: StudyForm): Promise<StudyTerms> =>
  await createStudy(null, (await planForm(form, machine)).choices);

function protectionsOf(terms: StudyTerms): string {
  const { mode, isSecure: hasSums, counts, privacy } = decodeTerms(terms);
  return [mode, hasSums && 'secure', counts?.results, privacy && `ε=${privacy.epsilon}`].filter(Boolean).join(' ');
}

/** Makes the changes one after the other, as a user does. */
const edited = (first: StudyForm, ...changes: Partial<StudyForm>[]): StudyForm =>
  changes.reduce<StudyForm>((form, change) => ({ ...form, ...withFormDefaults(form, change, () => true) }), first);

describe('a study', () => {
  it.each([
    ['', 'steps secure pooled'],
    ['--simulated', 'steps secure pooled'],
    ['--recommended --rounds 2', 'steps secure pooled'],
    ['--batch 4', 'steps secure pooled'],
    ['--hospitals ash,birch', 'steps secure pooled'],
    ['--hospitals ash,birch --minimum 2 --epsilon 3', 'steps secure pooled ε=3'],
    ['--hospitals ash', 'steps'],
    ['--cut 1', 'split pooled'],
    ['--cut 1 --keep-model', 'split'],
    [`--unattested ${described}`, 'steps secure pooled ε=3'],
    [`--unattested ${described} --rounds 2 --channel pad`, 'steps secure pooled ε=3'],
    ['--unattested --task pair', 'steps secure pooled ε=3'],
    ['--unattested --recommended', 'steps secure pooled ε=3'],
    ['--unattested --epsilon 3 --expected-rows 20', 'steps secure pooled ε=3'],
    [`${flower} ${described}`, 'steps secure ε=3'],
    [`${flower} --simulated`, 'steps secure'],
  ])('with "%s" gets every default that is possible', async (line, protections) => {
    const terms = await study(line);
    expect(protectionsOf(terms)).toBe(protections);
    expect(terms.ownKeys === true).toBe(/secure|split pooled/.test(protections));
    expect(declinedSentence(terms)).toBeUndefined();
  });

  it.each([
    ['--no-secure-aggregation', 'steps pooled', 'secure aggregation'],
    ['--hospitals ash,birch --no-secure-aggregation', 'steps pooled', 'secure aggregation'],
    ['--together rounds', 'rounds secure pooled', 'synchronous training'],
    ['--results none', 'steps secure', 'pooled test results'],
    ['--unattested --no-differential-privacy', 'steps secure pooled', 'differential privacy'],
  ])('declines only one default with %s, says so, and keeps that when it is repeated', async (line, left, declined) => {
    const terms = await study(line);
    expect(protectionsOf(terms)).toBe(left);
    expect(describeFullTerms(terms)).toContain(`Declined  this study does without these defaults: ${declined}`);
    const repeated = await termsOfForm(edited(formOfOptions(optionsOfTerms(terms)), { purpose: 'Test' }));
    expect(changedFields(terms, repeated)).toEqual([]);
  });

  it('names several declined defaults in German', async () => {
    const declined = declinedSentence(await study(`${flower} --no-secure-aggregation --no-differential-privacy`));
    expect(declined && renderMessage(declined, 'de')).toMatch(
      /Aggregation, synchrones Training und Differential Privacy$/,
    );
  });

  it.each([
    '--secure-aggregation',
    '--aggregate secure',
    '--epsilon 3',
    '--channel pad',
    '--shielded',
    '--deadline 60',
  ])('keeps its mode with %s', async (flag) => {
    expect(decodeTerms(await study(`--simulated ${flag}`)).mode).toBe('steps');
    expect(decodeTerms(await study(`--simulated --rounds 2 ${flag}`)).mode).toBe('rounds');
  });

  it('says why it trains in rounds where synchronous training is impossible', async () => {
    const flags = { ...about, ...tiny, ...flagsOf(`${learned} --batch 8 --epsilon 3`) };
    expect((await planStudy(flags, machine)).whyInRounds).toContain('samples a fixed fraction');
  });

  it.each([
    ['--unattested', /--meanings.*--epsilon 3.*--no-differential-privacy/],
    [`--unattested --labels a,b,c --meanings a=fever`, /--meanings/],
    [`${flower} --task multi-label ${described}`, /--meanings/],
    [`--unattested ${described} --expected-rows 50`, /needs about \d+ patients.*--no-differential-privacy/],
    ['--unattested --recommended --task spans', /--task spans.*--no-differential-privacy/],
    [`--unattested ${described} --batch 32`, /Do without --batch, or pass --no-differential-privacy/],
    [`--unattested ${described} --compare-alone`, /Do without --compare-alone/],
    [`${flower} ${described} --together rounds`, /pass --no-secure-aggregation/],
    [`${flower} ${described} --hospitals ash,birch`, /pass --no-secure-aggregation/],
    ['--minimum 2', /pass --no-secure-aggregation/],
    ['--minimum 2 --secure-aggregation', /at least 3 hospitals in every step/],
    ['--hospitals ash,birch --minimum 1 --simulated --secure-aggregation', /at least 2 hospitals in every step/],
    ['--epsilon 3 --no-differential-privacy', /contradicts/],
    ['--aggregate secure --no-secure-aggregation', /contradicts/],
    ['--results none --validators elm', /contradicts/],
  ])('with "%s" stops and says what to choose', async (line, message) => {
    await expect(study(line)).rejects.toThrow(message);
  });

  it('needs its task and labels, unless it is simulated', async () => {
    for (const flags of [{}, { labels: 'no,yes' }, { unattested: true }])
      await expect(termsOfFlags({ ...tiny, ...flags })).rejects.toThrow('needs --task');
    await expect(termsOfFlags({ ...tiny, task: 'pair' })).rejects.toThrow('--labels is required');
    expect((await termsOfFlags({ ...tiny, simulated: true })).recipe.labels).toEqual(['false', 'true']);
  });

  it.each([
    ['', 1e-5],
    ['--expected-rows 200000', 1e-7],
    ['--expected-rows 200000 --delta 0.00001', 1e-5],
  ])('derives δ from the expected rows: "%s"', async (line, delta) => {
    const terms = await study(`--epsilon 3 ${line}`);
    expect(terms.recipe.privacy?.delta).toBeCloseTo(delta, 12);
    expect(changedFields(terms, await termsOfForm(formOfOptions(optionsOfTerms(terms))))).toEqual([]);
  });

  it.each([
    ['', '', 'steps secure pooled'],
    ['--hospitals 2', '', 'steps secure pooled'],
    ['', '--hospitals ash,birch', 'steps secure pooled'],
    ['--no-secure-aggregation', '', 'steps pooled'],
    ['--together rounds', '', 'rounds secure pooled'],
    ['', '--unattested', 'steps secure pooled ε=3'],
    ['--epsilon 8', '--unattested', 'steps secure pooled ε=8'],
    ['--epsilon 8', '--unattested --no-differential-privacy', 'steps secure pooled'],
  ])('keeps what the simulation "%s" declined, with --like and "%s"', async (simulated, line, protections) => {
    const like = join(temporaryFolder(), 'run');
    await planRun(
      'simulate',
      { ...flagsOf(`--model tiny --max-tokens 16 ${simulated}`), out: like },
      machine.storeRoot,
    );
    expect(protectionsOf(await termsOfFlags({ like, licence: 'MIT', ...flagsOf(line) }))).toBe(protections);
  });
});

describe('the form of a new study', () => {
  const labels = [
    { name: 'no', meaning: '' },
    { name: 'yes', meaning: 'fever' },
  ];
  const empty = formOfOptions({ ...about, ...tiny });
  const answered = edited(empty, { labels, server: 'ws://study.example.org:7443' });
  const unattested = edited(answered, { serving: 'unattested' });
  const codesOf = (form: StudyForm) => problemsOfForm(form).map(({ code }) => code);

  it('presets ε and a head for an unattested server, and takes both back with it', () => {
    expect([unattested.epsilon, unattested.adapter, codesOf(unattested)]).toEqual([3, 'head', []]);
    expect(edited(unattested, { serving: 'attested' })).toMatchObject({ epsilon: null, adapter: 'lora' });
    const chosen = edited(
      answered,
      { adapter: 'prefix' },
      { epsilon: 8 },
      { serving: 'unattested' },
      { serving: 'here' },
    );
    expect(chosen).toMatchObject({ epsilon: 8, adapter: 'prefix' });
  });

  it.each<[Partial<StudyForm>, string]>([
    [{ labels: labels.map(({ name }) => ({ name, meaning: '' })) }, 'epsilonUndescribed'],
    [{ expectedRows: 50 }, 'epsilonFewPatients'],
    [{ task: 'spans' }, 'epsilonTask'],
  ])('asks for a choice if ε = 3 cannot work with %j', (change, code) => {
    expect(codesOf(edited(unattested, change))).toEqual([code]);
    for (const epsilon of [3, null]) expect(codesOf(edited(unattested, change, { epsilon }))).toEqual([]);
  });

  it('does not keep the head when differential privacy is turned off in a repeat', async () => {
    const repeated = formOfOptions(optionsOfTerms(await termsOfForm(unattested)));
    expect((await termsOfForm(edited(repeated, { epsilon: null }))).recipe.adapter).toBe('lora');
    expect(edited(answered, { adapter: 'head' }, { epsilon: 3 }, { epsilon: null }).adapter).toBe('head');
  });
});

describe('a simulation', () => {
  const simulation = (line: string) => parseSimulateOptions(flagsOf(line), machine);

  it.each([
    ['', null, true],
    ['--epsilon 3', null, true],
    ['--aggregate secure', null, true],
    ['--rounds 2', 'rounds', true],
    ['--no-secure-aggregation', null, false],
    ['--hospitals 1', null, false],
    ['--hospitals 2', null, true],
    ['--hospitals 2 --epsilon 3', null, true],
    ['--aggregate median', 'rounds', false],
  ])('applies the defaults to "%s"', (line, together, hasSums) => {
    const options = simulation(line);
    expect([options.together, isSecure(options.aggregate)]).toEqual([together, hasSums]);
  });

  it('has the same aggregation in the app', () => {
    const inApp = (method: object) =>
      optionsOf(simulationChoiceSchema.parse({ method }), 'no-such-run', { cores: 1, modelsFolder: '' });
    expect(inApp(usualMethod)).toHaveProperty('aggregate', simulation('').aggregate);
    const declined = simulation('--no-secure-aggregation').aggregate;
    expect(inApp({ ...usualMethod, isMasked: false })).toHaveProperty('aggregate', declined);
  });

  it.each([
    ['--epsilon 3', '--epsilon 3 --together rounds --no-secure-aggregation'],
    ['--aggregate fedadam', '--aggregate fedadam --no-secure-aggregation'],
    ['--aggregate fedadam', '--aggregate fedadam'],
    ['--hospitals 2', '--hospitals 2 --no-secure-aggregation'],
    ['--hospitals 2 --epsilon 3', '--hospitals 2 --epsilon 3 --together rounds --no-secure-aggregation'],
  ])('resumes with "%s" under the settings "%s" that it began with', async (line, began) => {
    const resume = temporaryFolder();
    const { declinesSecureAggregation: _declines, ...saved } = simulation(began);
    writeFileSync(join(resume, 'options.json'), JSON.stringify(saved));
    const { options } = await chosenOptions(parseSimulateOptions({ ...flagsOf(line), resume }, machine));
    expect([options.together, options.aggregate]).toEqual([saved.together, saved.aggregate]);
  });

  it('resumes a run of two hospitals in the app without the secure aggregation that it could not have', async () => {
    const run = temporaryFolder();
    const { declinesSecureAggregation: _declines, ...saved } = simulation('--hospitals 2 --no-secure-aggregation');
    writeFileSync(join(run, 'options.json'), JSON.stringify(saved));
    const choice = simulationChoiceSchema.parse({ method: usualMethod, hospitals: 2 });
    const asked = optionsOf(choice, run, { cores: 1, modelsFolder: '' });
    const { options } = await chosenOptions({ ...asked, resume: { kind: 'folder', path: run } });
    expect(options).toMatchObject({ together: null, aggregate: saved.aggregate, secureAggregation: false });
  });
});
