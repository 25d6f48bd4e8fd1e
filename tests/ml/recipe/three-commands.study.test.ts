// `train`, `simulate` and `study` agree on the recipe for equal data, and `study --like` reports whatever differs from its run.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import type { GivenFlags } from '../../../src-enclave/programs/cli/invocation.ts';
import { parseSimulateOptions, parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { planSchema, type RunPlan } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { steppingOf } from '../../../src-enclave/ml/recipe/schedule.ts';
import { passesOf, type Recipe } from '../../../src-enclave/common/schemas/recipe.ts';
import { prepareRun } from '../../../src-enclave/workflows/runs/prepare-run.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { createStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { differencesFrom } from '../../../src-enclave/workflows/studies/like-run.ts';
import { cliHere } from '../../support/cli-here.ts';
import { planRun } from '../../support/planned-run.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

let [root, model, runs] = ['', '', 0];
const machine = () => ({ cores: 1, storeRoot: join(root, 'store') });
const rowsIn = (file: string) => ({
  model,
  data: join(root, file),
  task: 'classification',
  text: 'text',
  label: 'label',
});
const office = { title: 'T', office: 'O', purpose: 'P', hospitals: 'ash,birch,cedar', licence: 'none' };
const virtual = { hospitals: '3', partition: 'iid' };

function writeRows(file: string, repeats: number): void {
  const rows = Array.from({ length: 60 }, (_, row) => `${`case ${row} `.repeat(repeats)},${row % 2 ? 'yes' : 'no'}`);
  writeFileSync(join(root, file), ['text,label', ...rows].join('\n'));
}

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'cloister-three-commands-'));
  model = await writeTinyModel(join(root, 'tiny'));
  writeRows('short.csv', 1);
  writeRows('long.csv', 300);
});
afterAll(() => rmSync(root, { recursive: true }));

async function runFolder(command: RunPlan['command'], file: string, flags: GivenFlags = {}): Promise<string> {
  const out = join(root, `run-${++runs}`);
  await planRun(
    command,
    { ...rowsIn(file), ...(command === 'simulate' && virtual), ...flags, out },
    machine().storeRoot,
  );
  return out;
}

async function studyLike(folder: string, flags: GivenFlags = {}) {
  const { choices, like } = await planStudy({ ...office, like: folder, ...flags }, machine());
  const terms = await createStudy(null, choices);
  return { terms, recipe: choices.recipe, differences: differencesFrom(expectDefined(like, 'run'), terms) };
}

async function recipeOf(options: Parameters<typeof prepareRun>[0]): Promise<Recipe> {
  const prepared = await prepareRun({ ...options, engine: 'onnx', arithmetic: 'float32' }, null);
  await prepared.dispose();
  return prepared.recipe;
}

/** Leaves out how hospitals cooperate, and the flag that a study omits for models where it has no effect. */
function training(recipe: Recipe) {
  const {
    federation: _federation,
    epochs: _epochs,
    readsMean: _readsMean,
    isCompressed: _isCompressed,
    headFirst,
    ...rest
  } = recipe;
  return { ...rest, words: headFirst?.words, passes: passesOf(recipe) };
}

it.each(['long.csv', 'short.csv'])('the three commands have the same recipe for %s', async (file) => {
  // Without this flag, the smallest batch is 4 at one site and 4 for each of two hospitals.
  const flags = { batch: '8' };
  const trained = await recipeOf(parseTrainOptions({ ...rowsIn(file), ...flags }, machine()));
  const simulated = await recipeOf(parseSimulateOptions({ ...rowsIn(file), ...virtual, ...flags }, machine()));
  const study = await studyLike(await runFolder('simulate', file, { ...flags, secureAggregation: false }));
  expect(training(simulated)).toEqual(training(trained));
  expect(training(study.recipe)).toEqual(training(trained));
  expect(study.recipe.federation?.steps?.head).toEqual(simulated.federation?.steps?.head);
  expect(study.recipe.federation?.linear).toEqual(expectDefined(simulated.federation?.linear, 'stage'));
});

it.each([
  ['long.csv', 2, 2],
  ['long.csv', 6, 6],
  ['short.csv', undefined, 16],
])(
  'a study that does not know the rows of %s (at most %s passes) ends up with the same recipe',
  async (file, maxEpochs, passes) => {
    const simulated = await recipeOf(parseSimulateOptions({ ...rowsIn(file), ...virtual }, machine()));
    const asked = { ...office, model, task: 'classification', labels: 'no,yes' };
    const { recipe } = (await planStudy(asked, machine())).choices;
    // The server learns these from the first sum of the linear stage.
    const [rows, known] = [48, { rounds: 2, isLong: file === 'long.csv', maxEpochs }];
    const [own, expected] = [recipe, simulated].map((one) => {
      const { rateShare, ...length } = expectDefined(
        steppingOf(one, () => 1),
        'plan',
      ).lengthFor(rows, known);
      const rates = { learningRate: rateShare * one.learningRate, headLearningRate: rateShare * one.headLearningRate };
      return { ...training(one), ...length, ...rates, hasSmallerBatches: null, linear: one.federation?.linear };
    });
    expect(own).toEqual(expected);
    expect(own?.passes).toBe(passes);
  },
);

it('train takes the extended passes over long texts that the linear stage leaves unsolved', async () => {
  // The labels have nothing to do with the texts, and each text has two windows.
  const random = createRandom(1, 'labels');
  const rows = Array.from({ length: 260 }, (_, row) => `${`case ${row} `.repeat(100)},${random.integer(2)}`);
  writeFileSync(join(root, 'unsolved.csv'), ['text,label', ...rows].join('\n'));
  const flags = { ...rowsIn('unsolved.csv'), out: join(root, 'unsolved'), batch: '16', split: '80/10/10' };
  const options = { ...parseTrainOptions(flags, machine()), engine: 'onnx', arithmetic: 'float32' } as const;
  let steps = 0;
  for await (const event of train(options, new AbortController().signal)) {
    if (event.kind === 'step') ({ steps } = event);
    if (steps > 0) break;
  }
  expect(steps).toBe(6 * (208 / 16));
});

it('plans the head’s steps of the built-in model as a study does, also in 8-bit arithmetic', async () => {
  const flags = { maxTokens: '16', together: 'steps' };
  const plan = await planRun(
    'simulate',
    { ...flags, arithmetic: 'int8', out: join(root, 'int8') },
    machine().storeRoot,
  );
  const { recipe } = (await planStudy({ ...office, simulated: true, ...flags }, machine())).choices;
  expect(plan.recipe.federation?.steps?.head).toEqual(expectDefined(recipe.federation?.steps?.head, 'head steps'));
});

describe('study --like', () => {
  it.each<GivenFlags>([
    {},
    { aggregate: 'secure', together: 'steps', rounds: '2' },
    { aggregate: 'fedprox', epochs: '2', rank: '2', dora: true, seed: '5', warmup: '0.1' },
    { learningRate: '0.001', maxTokens: '32', frozenLayers: '1' },
    { method: 'split', states: 'int8' },
    { epsilon: '8', together: 'steps' },
    { epsilon: '8', adapter: 'lora', batch: '8' },
  ])('takes everything from a simulation with %j', async (flags) => {
    const folder = await runFolder('simulate', 'short.csv', flags);
    const { terms, differences } = await studyLike(folder);
    const { recipe: planned } = planSchema.parse(JSON.parse(readFileSync(join(folder, 'plan.json'), 'utf8')));
    expect(differences).toEqual([]);
    expect(terms.recipe).toMatchObject({
      labels: ['no', 'yes'],
      batch: planned.batch,
      learningRate: planned.learningRate,
    });
    expect(terms.recipe.frozenLayers).toBe(planned.frozenLayers);
  });

  it('lets flags override the run, and reports each difference', async () => {
    const folder = await runFolder('simulate', 'long.csv', { frozenLayers: '1', secureAggregation: false });
    const differencesWith = async (flags: GivenFlags) => (await studyLike(folder, flags)).differences;
    expect(await differencesWith({ frozenLayers: '0', rank: '2' })).toEqual(['adapter', 'frozenLayers']);
    expect(await differencesWith({ rounds: '5' })).toEqual(['rounds']);
    expect(await differencesWith({ secureAggregation: true })).toEqual(['aggregation', 'batch']);
    expect(await differencesWith({ adapter: 'prefix' })).toEqual(
      expect.arrayContaining(['adapter', 'frozenLayers', 'learningRates']),
    );
    expect(await differencesWith({ cut: '1' })).toContain('mode');
    expect((await studyLike(folder, { epsilon: '3', secureAggregation: true })).terms.recipe.adapter).toBe('head');
  });

  it('reports what a study cannot take from a run of train', async () => {
    const folder = await runFolder('train', 'long.csv', { patience: '2', weights: 'int8', words: false });
    expect((await studyLike(folder)).differences).toEqual(['mode', 'batch', 'patience', 'weights']);
  });

  it('refuses a folder without a run, and a model that has changed', async () => {
    await expect(studyLike(root)).rejects.toThrow('No run found in');
    const folder = await runFolder('simulate', 'short.csv');
    const file = join(folder, 'plan.json');
    const plan = planSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
    writeFileSync(file, JSON.stringify({ ...plan, model: { ...plan.model, sha256: '0'.repeat(64) } }));
    await expect(studyLike(folder)).rejects.toThrow('differs from the model that the run used');
    expect((await studyLike(folder, { model })).differences).toContain('model');
  });

  it('is a flag of the command', async () => {
    const folder = await runFolder('simulate', 'long.csv', { frozenLayers: '1' });
    const flags = Object.entries({ ...office, like: folder, seed: '2' }).flatMap(([name, value]) => [
      `--${name}`,
      value,
    ]);
    const { lines } = await cliHere(['study', 'study', ...flags], root, join(root, 'home'));
    expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({
      terms: { recipe: { frozenLayers: 1 } },
      differences: ['other'],
    });
  });
});

describe('--frozen-layers', () => {
  const studyWith = async (flags: GivenFlags) =>
    (await planStudy({ ...office, simulated: true, model, ...flags }, machine())).choices.recipe;

  it.each([0, 1])('freezes %i layers in all three commands', async (layers) => {
    const flags = { ...rowsIn('long.csv'), frozenLayers: String(layers) };
    const recipes = [
      await recipeOf(parseTrainOptions(flags, machine())),
      await recipeOf(parseSimulateOptions(flags, machine())),
      await studyWith({ frozenLayers: flags.frozenLayers }),
    ];
    for (const { frozenLayers, split } of recipes) expect([frozenLayers, split]).toEqual([layers, undefined]);
  });

  it('is refused with a reason if it cannot apply', async () => {
    const flags = { frozenLayers: '1' };
    expect(() => parseTrainOptions({ ...flags, cut: '1' }, machine())).toThrow('both set the number of frozen layers');
    expect(() => parseTrainOptions({ ...flags, adapter: 'prompt' }, machine())).toThrow('lie below');
    expect(() => parseTrainOptions({ ...flags, targets: 'embeddings' }, machine())).toThrow('lie below');
    await expect(studyWith({ ...flags, cut: '1' })).rejects.toThrow('A split model already freezes');
    await expect(studyWith({ frozenLayers: '2' })).rejects.toThrow('--frozen-layers must be at most 1');
  });
});
