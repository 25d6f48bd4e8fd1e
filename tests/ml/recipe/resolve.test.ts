// The decisions of resolveRecipe for made-up facts, and the round trip of a recipe through the terms of a study.

import { describe, expect, it } from 'vitest';
import { sumOf } from '../../../src-enclave/common/base/sums.ts';
import type { GivenFlags } from '../../../src-enclave/programs/cli/invocation.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import type { DataFacts, FederationOptions, ModelFacts } from '../../../src-enclave/ml/recipe/facts.ts';
import { resolveRecipe } from '../../../src-enclave/ml/recipe/resolve.ts';
import { steppingOf } from '../../../src-enclave/ml/recipe/schedule.ts';
import { termsOfRecipe } from '../../../src-enclave/ml/recipe/stored.ts';
import { planTuning } from '../../../src-enclave/ml/training/linear/tuning-plan.ts';
import { lora, meanHead, tinySession } from '../training/tiny-models.ts';
import { passesOf } from '../../../src-enclave/common/schemas/recipe.ts';
import { scheduledNumbers } from '../../../src-enclave/ml/recipe/split.ts';
import { withModelTargets } from '../../../src-enclave/ml/recipe/model-targets.ts';
import { studyRecipeSchema } from '../../../src-enclave/common/schemas/study/stored-terms.ts';

const headSteps = { steps: 60, rate: 1 / 32, penalty: 1, tensors: ['classifier.weight'] };
const model: ModelFacts = {
  hiddenSize: 384,
  hasLinearHead: true,
  headTensors: ['classifier.weight', 'classifier.bias'],
  hasPublishedHead: false,
  headSteps,
  adapterBytes: () => 300_000,
};

function dataOf(rowsOfEach: readonly number[], isLong = false): DataFacts {
  const rows = sumOf(rowsOfEach);
  const hospitals = rowsOfEach.map((count) => ({ rows: count, people: count, labelCounts: [count, 0] }));
  return { rows, people: rows, windows: isLong ? 3 * rows : rows, isLong, hospitals };
}

function resolve(
  data: DataFacts | null,
  federated: Partial<FederationOptions> | null,
  flags: GivenFlags = {},
  facts = model,
) {
  const options = parseTrainOptions(flags, { cores: 1, storeRoot: 'models' });
  const usual = { rounds: 3, aggregation: 'fedavg', together: null, line: 10, split: null } as const;
  const federation = federated && { ...usual, ...federated };
  const epochs = federation === null ? options.epochs : 1;
  const reading = { maxTokens: 65_536, whole: true, window: 256 } as const;
  return resolveRecipe({ ...options, epochs, classes: ['no', 'yes'], reading, federation }, facts, data);
}

describe('the batch size in rounds', () => {
  const batchFor = (rows: readonly number[], federation: Partial<FederationOptions> = {}, flags: GivenFlags = {}) =>
    resolve(dataOf(rows), { together: 'rounds', ...federation }, flags).recipe.batch;

  it('is smaller the fewer rows the hospitals have', () => {
    expect([400, 200, 100, 3].map((rows) => batchFor([rows, rows]))).toEqual([16, 8, 4, 4]);
  });

  it('depends on the hospitals that hold most rows', () => {
    expect(batchFor([10, 560, 10, 10])).toBe(16);
  });

  it('depends on all rows if the server trains on them', () => {
    const split = { cut: 3, format: 'fp16', noise: 0 } as const;
    expect(batchFor([200, 200], { split }, { learningRate: '0.001' })).toBe(16);
    // After a linear stage, the server aims at as many steps as synchronous training.
    expect(batchFor([200, 200], { split })).toBe(8);
  });

  it('is kept if the user chose it or a run started with it', () => {
    expect(batchFor([50, 50], {}, { batch: '32' })).toBe(32);
    expect(batchFor([50, 50], {}, { resume: 'runs/one' })).toBe(16);
  });
});

it('is left open if the row counts are unknown, and the server then fits it as a simulation does', () => {
  const unknown = resolve(null, { together: 'steps' }).recipe;
  const known = resolve(dataOf([100, 100]), { together: 'steps' }).recipe;
  expect(unknown.federation?.steps?.fitted).toEqual(['batch', 'epochs', 'learningRate', 'headLearningRate']);
  expect(known.federation?.steps?.fitted).toEqual(['epochs']);
  const [later, now] = [unknown, known].map((recipe) => steppingOf(recipe, () => 1)?.lengthFor(200));
  expect(later).toEqual({ ...now, rateShare: known.learningRate / unknown.learningRate });
});

describe('the epochs over many short texts', () => {
  const split = { cut: 3, format: 'fp16', noise: 0 } as const;
  const sizes = [15_000, 16_000, 32_000, 500_000];

  it.each([
    ['train', null],
    ['synchronous training', { together: 'steps' }],
    ['split training', { together: 'rounds', split }],
  ] as const)('fall to one in %s', (_, federation) => {
    const epochs = sizes.map((rows) => resolve(dataOf([rows / 2, rows / 2]), federation).recipe.epochs);
    expect(epochs.map((each) => each * (federation ? 3 : 1))).toEqual([3, 2, 1, 1]);
  });

  it('fall once a server has counted the rows', () => {
    const { recipe } = resolve(null, { together: 'steps' });
    const epochs = sizes.map((rows) => {
      const plan = planTuning({ mode: 'synchronous' }, { counts: { rows, windows: rows } });
      return steppingOf(recipe, () => 1)?.lengthFor(rows, { ...plan, rounds: 2 }).passes;
    });
    expect(epochs).toEqual([3, 2, 1, 1]);
  });

  it('stay if the user set them, or if there is no linear stage', () => {
    expect(resolve(dataOf([500_000]), null, { epochs: '4' }).recipe.epochs).toBe(4);
    expect(resolve(dataOf([500_000]), null, { learningRate: '0.001' }).recipe.epochs).toBe(3);
  });
});

it('chooses rounds on a slow connection, unless the user chose steps', () => {
  const slow = resolve(dataOf([500, 500]), { line: 0.01 });
  expect([slow.recipe.federation?.mode, slow.proposal?.reason]).toEqual(['rounds', 'slow-line']);
  const chosen = resolve(dataOf([500, 500]), { line: 0.01, together: 'steps' });
  expect([chosen.recipe.federation?.steps?.head, chosen.proposal]).toEqual([headSteps, null]);
});

it('trains only the head under differential privacy, unless the user chose an adapter', () => {
  const { recipe } = resolve(dataOf([500]), null, { epsilon: '3' });
  expect(recipe).toMatchObject({ adapter: 'head', headLearningRate: 1 / 16, restarts: null, headFirst: null });
  expect(resolve(dataOf([500]), null, { epsilon: '3', rank: '2' }).recipe.adapter).toBe('lora');
});

it.each(['steps', 'rounds'] as const)('terms store a recipe for %s as it is', (together) => {
  const { definition } = tinySession('bert', meanHead(), lora);
  const { recipe } = resolve(dataOf([100, 100], true), { together }, { frozenLayers: '4' });
  const stored: unknown = JSON.parse(JSON.stringify(termsOfRecipe(recipe, definition).recipe));
  expect(studyRecipeSchema.parse(stored)).toStrictEqual({ ...recipe, frozenLayers: 4 });
});

describe('the linear stage', () => {
  const stageOf = (federation: Partial<FederationOptions>, flags: GivenFlags = {}) =>
    resolve(null, { together: 'steps', ...federation }, flags).recipe.federation;

  it('counts words by default, and is followed by steps', () => {
    expect(stageOf({})).toMatchObject({ rounds: 3, mode: 'steps', linear: { words: true } });
    expect(stageOf({})?.linear).not.toHaveProperty('isFinal');
    expect(stageOf({}, { words: false })?.linear?.words).toBe(false);
  });

  it('is the whole study if only the head is trained, unless the user asks for passes', () => {
    expect(stageOf({}, { adapter: 'head' })).toMatchObject({ rounds: 1, linear: { isFinal: true } });
    expect(stageOf({}, { adapter: 'head', epochs: '2' })?.linear).not.toHaveProperty('isFinal');
  });

  it('is not counted among the estimated steps, which include the epochs over key passages', () => {
    const letters = { ...dataOf([200, 200], true), windows: 8000 };
    expect(resolve(letters, {}).proposal).toMatchObject({ steps: 100, bytesEachWay: 15e6 });
    const aggregation = { rule: 'mean', secure: true } as const;
    expect(resolve(letters, { aggregation }).proposal).toMatchObject({ steps: 50, bytesEachWay: 15e6 });
  });

  it('uses all rows of 500,000 letters', () => {
    const letters = { ...dataOf([250_000, 250_000], true), windows: 1e7 };
    expect(resolve(letters, null).recipe.headFirst).toEqual(resolve(dataOf([500], true), null).recipe.headFirst);
    expect(resolve(letters, { together: 'steps' }).recipe.federation?.linear?.usesAllRows).toBe(true);
    expect(resolve(letters, { together: 'rounds' }).recipe.federation?.linear?.usesAllRows).toBe(true);
  });

  it('is left out with differential privacy or a chosen learning rate', () => {
    const others = [stageOf({}, { epsilon: '3' }), stageOf({}, { learningRate: '0.01' })];
    expect(others.map((federation) => federation?.linear)).toEqual([undefined, undefined]);
  });
});

describe('entity recognition', () => {
  const flags = { task: 'spans', data: 'rows.jsonl', text: 'text', label: 'spans' };
  const inSteps = { together: 'steps' } as const;
  const asSplit = { together: 'rounds', split: { cut: 3, format: 'fp16', noise: 0 } } as const;
  const data = dataOf([200, 200]);

  it('gets the same warm-up in every mode, and twice the epochs if it is split', () => {
    const recipes = [null, inSteps, asSplit, { together: 'rounds' } as const].map(
      (mode) => resolve(data, mode, flags).recipe,
    );
    expect(recipes.map(passesOf)).toEqual([8, 8, 16, 6]);
    expect(recipes.map(({ warmupFraction }) => warmupFraction)).toEqual([0.06, 0.06, 0.06, 0.06]);
  });

  it('is planned by the server of a split study as in a simulation', () => {
    const { recipe } = resolve(null, asSplit, flags);
    expect(scheduledNumbers(recipe, recipe.split?.schedule?.fitted ?? [], 400)).toMatchObject({ batch: 8, epochs: 16 });
  });

  it.each([
    [{ adapter: 'prefix' }, 32],
    [{ adapter: 'prefix', virtualTokens: '16' }, 16],
    [{ adapter: 'prompt' }, 16],
  ])('with %j has %i virtual tokens', (chosen, tokens) => {
    expect(resolve(null, inSteps, { ...flags, ...chosen }).recipe.virtualTokens).toBe(tokens);
  });

  it.each([
    [{ labels: ['a'] }, { batch: 8, passes: 8, steps: 134, rateShare: 1 }],
    [{ adapter: 'prefix' as const }, { batch: 8, passes: 16, steps: 267, rateShare: 1 }],
  ])('with %j takes synchronous steps of %j', (changed, length) => {
    const { recipe } = resolve(null, inSteps, flags);
    expect(steppingOf({ ...recipe, ...changed }, () => 1)?.lengthFor(400)).toMatchObject(length);
  });

  describe('on a wide model', () => {
    const wide = { ...model, hiddenSize: 768 };

    /** Returns the adapter's and the head's learning rate, as fractions of those on a narrow model. */
    function rateShares(...given: [DataFacts | null, Partial<FederationOptions> | null, GivenFlags]) {
      const [usual, { recipe }] = [resolve(...given).recipe, resolve(...given, wide)];
      return [recipe.learningRate / usual.learningRate, recipe.headLearningRate / usual.headLearningRate];
    }

    it.each([
      ['train', null],
      ['synchronous training', inSteps],
      ['split training', asSplit],
      ['training in rounds', { together: 'rounds' }],
    ] as const)('gets a quarter of the learning rates in %s, whether or not the rows are known', (_, mode) => {
      expect(rateShares(data, mode, flags)).toEqual([0.25, 0.25]);
      expect(rateShares(null, mode, flags)).toEqual([0.25, 0.25]);
    });

    it.each([
      [{ learningRate: '0.003' }, [1, 1]],
      [{ adapter: 'prefix' }, [1, 1]],
      [{ epsilon: '8', rank: '4' }, [1, 1]],
      [{ resume: 'runs/one' }, [1, 1]],
      [{ task: 'classification' }, [1, 1]],
    ])('with %j gets these shares of the learning rates: %j', (chosen, shares) => {
      expect(rateShares(data, null, { ...flags, ...chosen })).toEqual(shares);
    });

    it('records the factor beside the resulting rates', () => {
      expect(resolve(null, inSteps, flags, wide).recipe).toMatchObject({ rateFactor: 0.25, learningRate: 0.003 / 4 });
    });
  });

  describe('under secure aggregation', () => {
    const secure = { ...inSteps, aggregation: { rule: 'mean', secure: true } } as const;
    const lengthOf = (rows: number, chosen = {}) =>
      steppingOf(resolve(null, secure, { ...flags, ...chosen }).recipe, () => 1)?.lengthFor(rows);

    it.each([
      [1200, { batch: 16, passes: 6, steps: 150, rateShare: 1 }],
      [2000, { batch: 24, passes: 6, steps: 167, rateShare: Math.cbrt(1.5) }],
      [20_000, { batch: 64, passes: 6, steps: 625, rateShare: Math.cbrt(4) }],
    ])('plans %i rows as %j', (rows, length) => {
      expect(lengthOf(rows)).toEqual(length);
    });

    it.each([
      ['P-tuning v2', { adapter: 'prefix' }],
      ['a chosen batch size', { batch: '16' }],
    ])('keeps 16 rows in a step with %s', (_, chosen) => {
      expect(lengthOf(20_000, chosen)).toMatchObject({ batch: 16, rateShare: 1 });
    });
  });
});

describe('a generative model', () => {
  const flags = { task: 'generation', data: 'rows.jsonl', text: 'text', answer: 'answer' };
  const inSteps = { together: 'steps' } as const;
  const modes = [
    null,
    inSteps,
    { ...inSteps, aggregation: { rule: 'mean', secure: true } },
    { together: 'rounds' },
    { together: 'rounds', split: { cut: 3, format: 'fp16', noise: 0 } },
  ] as const;

  it.each([
    [40, 6],
    [80, 3],
    [2000, 3],
  ])('reads %i rows %i times in every mode, with warm-up', (rows, epochs) => {
    const recipes = modes.map((mode) => resolve(dataOf([rows / 2, rows / 2]), mode, flags).recipe);
    expect(recipes.map(passesOf)).toEqual(modes.map(() => epochs));
    expect(recipes.map(({ warmupFraction }) => warmupFraction)).toEqual(modes.map(() => 0.06));
  });

  it('in a synchronous study reads 80 rows three times', () => {
    const { recipe } = resolve(null, inSteps, flags);
    expect(steppingOf(recipe, () => 1)?.lengthFor(80)).toMatchObject({ passes: 3 });
  });

  it.each([
    [896, {}, 'all'],
    [1536, {}, ['q', 'v']],
    [896, { targets: 'q,v' }, ['q', 'v']],
    [896, { epsilon: '8' }, ['q', 'v']],
    [896, { resume: 'runs/one' }, ['q', 'v']],
    [896, { spf: '0.5' }, ['o']],
  ])('of width %i with %j has the targets %j', (width, more, targets) => {
    const options = parseTrainOptions({ ...flags, ...more }, { cores: 1, storeRoot: 'models' });
    expect(withModelTargets(options, width).targets).toEqual(targets);
  });
});
