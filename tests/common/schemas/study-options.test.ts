// Sends the terms of a study through the app's form, and compares the terms that come out.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { studySchema } from '../../../src-enclave/common/options/run-options.ts';
import { formOfOptions } from '../../../src-enclave/common/schemas/study/form-of-options.ts';
import { withHiddenOptions } from '../../../src-enclave/common/schemas/study/hidden-options.ts';
import {
  optionsOfFields,
  problemsOfForm,
  studyFormSchema,
  type StudyForm,
} from '../../../src-enclave/common/schemas/study/study-form.ts';
import { optionsOfTerms, uncopiedFiles } from '../../../src-enclave/common/schemas/study/study-options.ts';
import { decodeTerms, type StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { changedFields, changedTopics } from '../../../src-enclave/common/schemas/study/term-differences.ts';
import { createModelStore } from '../../../src-enclave/ml/model/store/model-store.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { planForm } from '../../../src-enclave/programs/office/plan-form.ts';
import { readTerms } from '../../../src-enclave/security/channel/invitation.ts';
import { createStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { surgeryDictionary } from '../../support/filled-forms.ts';
import { planRun } from '../../support/planned-run.ts';
import { studyForm } from '../../support/study-form.ts';
import { chat, studyFlagGenerators, type Flags } from '../../support/study-flags.ts';
import { writeChats } from '../../support/tiny-chats.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-options-'));
const machine = { cores: 1, storeRoot: join(folder, 'models'), runsRoot: folder };
const schemaFile = join(folder, 'hips.csv');

beforeAll(async () => {
  await writeChats(folder);
  const store = createModelStore(machine.storeRoot);
  const addedAt = '2027-01-01T00:00:00.000Z';
  await store.add(join(folder, 'tiny'), { name: 'writer', addedAt });
  await store.add(await writeTinyModel(join(folder, 'encoder')), { name: 'tiny', addedAt });
  writeFileSync(schemaFile, surgeryDictionary);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const usual = {
  title: 'Wards',
  office: 'Office',
  purpose: 'To sort letters.',
  hospitals: 'ash,birch,cedar,elm,oak',
  task: 'classification',
  labels: 'no,yes',
  model: 'tiny',
  licence: 'MIT',
  simulated: true,
};

async function termsOfFlags(flags: Flags): Promise<StudyTerms> {
  const given = Object.entries<unknown>({ ...usual, ...flags }).filter(([, value]) => value !== undefined);
  return await createStudy(null, (await planStudy(Object.fromEntries(given), machine)).choices);
}

const formOf = (terms: StudyTerms, change: Partial<StudyForm> = {}): StudyForm =>
  studyFormSchema.parse({
    ...formOfOptions(optionsOfTerms(terms)),
    server: 'ws://127.0.0.1:7443',
    policy: '{}',
    ...change,
  });

async function repeat(terms: StudyTerms, change: Partial<StudyForm> = {}): Promise<StudyTerms> {
  const form = formOf(terms, change);
  expect(problemsOfForm(form)).toEqual([]);
  return await createStudy(null, (await planForm(form, machine)).choices);
}

/** Returns null if the settings cannot be combined. */
const unlessRefused = async (terms: Promise<StudyTerms>): Promise<StudyTerms | null> =>
  await terms.catch((error: unknown) => {
    if (error instanceof Failure && ['option-invalid', 'model-unsupported'].includes(error.code)) return null;
    throw error;
  });

describe('a repeated study', () => {
  it('sends no word statistics after --no-words', async () => {
    expect(decodeTerms(await repeat(await termsOfFlags({ words: false }))).linear?.words).toBe(false);
    expect(decodeTerms(await repeat(await termsOfFlags({}))).linear?.words).toBe(true);
  });

  it('stays closed and keeps its minimum', async () => {
    const terms = await repeat(await termsOfFlags({ secureAggregation: true, closed: true, minimum: '4' }));
    expect(terms.mayAddHospitals).toBeUndefined();
    expect(terms.minimumHospitals).toBe(4);
  });

  it('keeps δ', async () => {
    const terms = await repeat(await termsOfFlags({ epsilon: '3', delta: '0.0000001' }));
    expect(decodeTerms(terms).privacy).toEqual({ epsilon: 3, delta: 1e-7 });
  });

  it('shows and keeps the token limit and the expected rows, and sends no word statistics', async () => {
    const earlier = await termsOfFlags({ maxTokens: '64', expectedRows: '9000' });
    expect(formOf(earlier)).toMatchObject({ maxTokens: 64, expectedRows: 9000 });
    expect(decodeTerms(await repeat(earlier))).toMatchObject({
      recipe: { maxTokens: 64 },
      expected: { rows: 9000 },
      linear: { words: false },
    });
  });

  it('has no hidden options if the earlier one had the defaults', async () => {
    expect(formOf(await termsOfFlags({ recommended: true })).hidden?.options).toEqual([]);
  });

  it('uses the default of a declined option, and names the difference', async () => {
    const earlier = await termsOfFlags({ seed: '7' });
    const { hidden } = formOf(earlier);
    const terms = await repeat(earlier, {
      hidden: hidden && { ...hidden, options: [{ name: 'seed', value: 7, isWanted: false }] },
    });
    expect(changedFields(earlier, terms)).toEqual(['recipe.seed']);
    expect(changedTopics(earlier, terms, 'en')).toEqual([
      { topic: 'training', earlier: [expect.stringContaining('Seed 7')], now: [expect.stringContaining('Seed 1')] },
    ]);
  });

  it.each<[string, (terms: StudyTerms) => StudyTerms, string]>([
    ['from', (terms) => ({ ...terms, recipe: { ...terms.recipe, from: 'earlier 0a1b' } }), 'recipe.from'],
    ['validate', (terms) => ({ ...terms, counts: { ...terms.counts, given: { name: 'earlier' } } }), 'counts.given'],
    ['flower', (terms) => ({ ...terms, flower: { app: 'a'.repeat(64) } }), 'flower'],
  ])('reports that the file of --%s is not copied', async (name, withFile, field) => {
    const earlier = withFile(await termsOfFlags({ results: 'pooled' }));
    expect(uncopiedFiles(earlier)).toEqual([name]);
    expect(changedFields(earlier, await repeat(earlier))).toEqual([field]);
  });

  it('says how far to lower a token limit that no longer fits', async () => {
    await expect(repeat(await termsOfFlags(chat), { adapter: 'prefix' })).rejects.toThrow('at most 240 tokens');
  });

  it('cannot name a file in a hidden option', async () => {
    const hidden = { context: {}, options: [{ name: 'from', value: folder, isWanted: true }] };
    expect(studyFormSchema.safeParse({ ...formOf(await termsOfFlags({})), hidden }).success).toBe(false);
  });

  it.each([
    ['stored/study/study', 'limits', {}],
    ['terms-0.3.0/rounds', 'recipe.federation.linear.revision', {}],
    ['terms-0.3.0/steps', 'recipe.federation.linear.revision', {}],
    ['terms-0.3.0/private', 'recipe.tuningPolicy', {}],
    ['terms-0.3.0/split', 'queriesPerDay', { queryLimit: 1000 }],
    ['terms-0.3.0/form', 'recipe.federation.linear.readsStatements', {}],
  ])('keeps the options of the released terms %s, and reports that %s changes', async (file, field, added) => {
    const earlier = readTerms(readFileSync(join(import.meta.dirname, `../../fixtures/released/${file}.json`)));
    const terms = await repeat(earlier);
    expect(optionsOfTerms(terms)).toEqual({ ...optionsOfTerms(earlier), ...added });
    expect(changedFields(earlier, terms)).toContain(field);
  });
});

describe('a study that is based on a simulation', () => {
  const out = join(folder, 'simulation');
  beforeAll(async () => {
    await planRun('simulate', { model: 'tiny', together: 'steps', dora: true, seed: '5', out }, machine.storeRoot);
  });

  it('keeps its linear stage when it is repeated, and reports that the learning rates are fitted again', async () => {
    const earlier = await termsOfFlags({ like: out, task: undefined, labels: undefined });
    const terms = await repeat(earlier);
    expect(decodeTerms(terms)).toMatchObject({
      linear: { words: true },
      recipe: { dora: true, seed: 5, batch: earlier.recipe.batch },
    });
    expect(changedFields(earlier, terms)).toContain('recipe.federation.steps.fitted');
  });

  it('sends no word statistics with --no-words', async () => {
    const terms = await termsOfFlags({ like: out, task: undefined, labels: undefined, words: false });
    expect(decodeTerms(terms).linear?.words).toBe(false);
  });

  it('drops the options of the run that the fields rule out', async () => {
    const form = studyForm({ like: 'simulation', model: 'tiny', licence: 'MIT', adapter: 'lora' });
    expect((await planForm(form, machine)).choices.recipe.dora).toBe(true);
    const { recipe } = (await planForm({ ...form, adapter: 'prefix' }, machine)).choices;
    expect(recipe).toMatchObject({ adapter: 'prefix', seed: 5 });
    expect(recipe.dora).toBeUndefined();
  });
});

const generators = studyFlagGenerators(schemaFile);
const generated = Object.entries(generators).flatMap(([name, generator]) =>
  generator === 'ownTest'
    ? []
    : [{ name, flags: generator.value.map((value): Flags => ({ ...generator.needs, [name]: value })) }],
);
const modes = [
  {},
  { together: 'rounds' },
  { cut: '1' },
  { epsilon: '3' },
  { epsilon: '3', together: 'steps' },
  { adapter: 'head' },
];
const otherFlags = fc
  .tuple(fc.constantFrom<Flags>(...modes), fc.array(fc.oneof(...generated.map(({ flags }) => flags)), { maxLength: 5 }))
  .map(([mode, more]): Flags => Object.fromEntries([mode, ...more].flatMap((flags) => Object.entries(flags))));

describe('the round trip through the form', () => {
  it('has a generator for every option of cloister study', () => {
    expect(Object.keys(generators).toSorted()).toEqual(Object.keys(studySchema.shape).toSorted());
  });

  it.each(generated.map((option, seed) => ({ ...option, seed })))(
    'keeps the terms with $name',
    async ({ flags, seed }) => {
      const property = fc.asyncProperty(flags, otherFlags, async (own, others) => {
        const earlier = await unlessRefused(termsOfFlags({ ...others, ...own }));
        fc.pre(earlier !== null);
        const terms = await repeat(earlier);
        expect(changedFields(earlier, terms)).toEqual([]);
        expect(terms).toMatchObject({ title: earlier.title, initialAdapter: earlier.initialAdapter });
      });
      await fc.assert(property, { seed, numRuns: 2 });
    },
  );
});

describe('a hidden option', () => {
  const split = { kind: 'split', cut: null, spf: null } as const;
  const conflicts: [Flags, Partial<StudyForm>, string[]][] = [
    [{ epsilon: '3', delta: '0.001', together: 'steps' }, { epsilon: null }, ['delta']],
    [{ minimum: '5', closed: true }, { hospitals: 'ash\nbirch\ncedar' }, ['minimum']],
    [{ minimum: '4', words: false }, { serving: 'unattested' }, ['minimum']],
    [{ minimum: '1' }, { serving: 'attested' }, ['minimum']],
    [{ dora: true, seed: '2' }, { adapter: 'prefix' }, ['dora']],
    [{ dora: true, rank: '2', batch: '4' }, { epsilon: 3, secureAggregation: true }, ['dora', 'batch']],
    [{ aggregate: 'median', minimum: '3' }, { secureAggregation: true }, ['aggregate']],
    [{ aggregate: 'fedadam', deadline: '60' }, { together: 'steps' }, ['aggregate', 'deadline']],
    [{ frozenLayers: '1' }, { method: split }, ['frozenLayers']],
    [{ cut: '1', noise: '0.5', states: 'int8' }, { method: { kind: 'shielded' } }, ['noise', 'states']],
    [{ simulated: undefined, attestedHospitals: true }, { serving: 'here' }, ['attestedHospitals']],
    [{ learningRate: '0.1' }, { targetSensitivity: 90 }, ['learningRate', 'headLearningRate']],
    [{ ...chat, system: 'Be brief.' }, { task: 'pretraining' }, ['system']],
    [{ targets: 'query' }, { model: 'writer' }, ['targets']],
  ];

  it.each(conflicts)('from %j is overridden by the change %j', async (flags, change, unfit) => {
    const earlier = await termsOfFlags(flags);
    const form = formOf(earlier, change);
    expect(withHiddenOptions(optionsOfFields(form), form.hidden).unfit).toEqual(unfit);
    expect(changedTopics(earlier, await repeat(earlier, change), 'en')).not.toEqual([]);
  });

  it('never blocks a form whose fields are valid', async () => {
    const changes = fc.constantFrom<Partial<StudyForm>>(
      ...conflicts.map(([, change]) => change),
      { adapter: 'head' },
      { together: 'rounds' },
      { task: 'spans' },
      { channel: 'pad' },
    );
    const property = fc.asyncProperty(otherFlags, changes, async (flags, change) => {
      const earlier = await unlessRefused(termsOfFlags(flags));
      fc.pre(earlier !== null && problemsOfForm(formOf(earlier, change)).length === 0);
      fc.pre((await repeat(earlier, { ...change, hidden: undefined }).catch(() => null)) !== null);
      await expect(repeat(earlier, change)).resolves.toMatchObject({ title: earlier.title });
    });
    await fc.assert(property, { seed: 1, numRuns: 15 });
  });
});
