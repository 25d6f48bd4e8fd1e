// Fits the number of rounds to a time budget. It times a few real steps and evaluations on the run's own texts and extrapolates from them.
// The timing does not change the run's initial state, so it has no effect on the results of a round.

import { expectDefined } from '../../../common/base/expect.ts';
import { createRandom } from '../../../common/base/random.ts';
import type { SimulateOptions } from '../../../common/options/run-options.ts';
import { planEpoch, planEvaluation } from '../../../ml/training/batching/batches.ts';
import { labelledCount } from '../../../ml/training/batching/collate.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { Trainer } from '../../../ml/training/trainer.ts';
import type { PreparedRun } from '../prepare/prepared-run.ts';
import type { RunWarning } from './run-warnings.ts';
import { timeStep } from '../../../federation/local/time-step.ts';
import { sumOf } from '../../../common/base/sums.ts';

/** The minimum number of rounds. Fewer would not give a learning curve. */
const minRounds = 2;
/** The number of training batches, and of evaluation batches, to time. They range from short texts to long ones. */
const samples = 3;
/** A safety factor for what is not timed: compiling programs for new lengths, the journal and the report. */
const margin = 1.1;

export type RunCost = {
  /** The mean seconds for one optimiser step (`step`) and for one evaluation batch (`batch`). */
  readonly step: number;
  readonly batch: number;
  /** The seconds already spent on this measurement. */
  readonly spent: number;
};

/** The steps and evaluation batches in each round, and the evaluation batches outside the rounds (`steadyBatches`). */
export type RunWork = {
  readonly roundSteps: number;
  readonly roundBatches: number;
  readonly steadyBatches: number;
};

/** The numbers of rows in an evaluation batch, in the check of a hospital's model after a round, and in the test of a local-only model. */
type BatchRows = { readonly evaluation: number; readonly glance: number; readonly alone: number };

export function estimateSeconds(work: RunWork, cost: RunCost, rounds: number): number {
  const steps = rounds * work.roundSteps;
  const batches = rounds * work.roundBatches + work.steadyBatches;
  return cost.spent + margin * (steps * cost.step + batches * cost.batch);
}

/** Returns the largest number of rounds, up to `asked`, that fits the budget. It never reduces the number below two. */
export function fittingRounds(work: RunWork, cost: RunCost, asked: number, budgetSeconds: number): number {
  let rounds = asked;
  while (rounds > minRounds && estimateSeconds(work, cost, rounds) > budgetSeconds) rounds--;
  return rounds;
}

function workOf(
  { hospitals, texts }: Pick<PreparedRun, 'hospitals' | 'texts'>,
  options: Pick<SimulateOptions, 'epochs' | 'batch' | 'local' | 'compare' | 'together'>,
  batchRows: BatchRows,
): RunWork {
  const textsOfEach = [...expectDefined(hospitals, 'hospitals').values()];
  const { epochs, batch, local, compare, together } = options;
  const aloneSteps = textsOfEach.reduce((sum, rows) => sum + Trainer.stepsPerEpoch(rows.length, batch), 0);
  const batchesOf = (rows: number): number => Math.ceil(rows / batchRows.evaluation);
  const followed = texts.validation.length > 0 ? texts.validation.length : texts.test.length;
  const glances = textsOfEach.length * batchesOf(Math.min(batchRows.glance, texts.validation.length));
  const centralSteps = Trainer.stepsPerEpoch(texts.train.length, batch);
  const comparedSteps = compare ? centralSteps : 0;
  const glanced = together === 'steps' ? 0 : glances;
  const { length: testRows } = texts.test;
  const aloneBatches = local ? textsOfEach.length * batchesOf(Math.min(batchRows.alone, testRows)) : 0;
  return {
    roundSteps:
      epochs * ((together === 'steps' ? centralSteps : aloneSteps) + (local ? aloneSteps : 0) + comparedSteps),
    roundBatches: batchesOf(followed) + glanced,
    steadyBatches: batchesOf(followed) + (compare ? 2 : 1) * batchesOf(testRows) + aloneBatches,
  };
}

/** Returns up to `count` evenly spaced items. */
function spread<T>(items: readonly T[], count: number): readonly T[] {
  return Array.from({ length: Math.min(count, items.length) }, (_, index) =>
    expectDefined(items[Math.floor(((index + 0.5) * items.length) / Math.min(count, items.length))], 'item'),
  );
}

function chosen(texts: readonly EncodedText[], batches: readonly (readonly number[])[]): readonly EncodedText[][] {
  return batches.map((indices) => indices.map((index) => expectDefined(texts[index], 'text')));
}

const longest = (texts: readonly EncodedText[]): number => Math.max(...texts.map(({ ids }) => ids.length));

/** Returns the mean seconds that `work` takes per batch, after a warm-up that compiles the programs. */
async function timed(
  batches: readonly EncodedText[][],
  work: (texts: EncodedText[]) => Promise<unknown>,
): Promise<number> {
  let seconds = 0;
  for (const texts of batches) seconds += sumOf(await timeStep(() => work(texts), { warmUps: 1, timed: 1 }));
  return seconds / Math.max(1, batches.length);
}

/** Returns the mean seconds of a training step, over a few batches that range from short texts to long ones. @throws Failure cancelled. */
export async function timeSteps(
  { session, texts, initial }: Pick<PreparedRun, 'session' | 'initial'> & { readonly texts: readonly EncodedText[] },
  { batch, steps, seed }: { readonly batch: number; readonly steps: number; readonly seed: number },
  signal?: AbortSignal,
): Promise<number> {
  const lengths = texts.map(({ ids }) => ids.length);
  const batches = chosen(texts, planEpoch(lengths, batch, createRandom(seed, 'budget')));
  const byLength = batches.toSorted((left, right) => longest(left) - longest(right));
  return await timed(spread(byLength, steps), async (part) => {
    const divisor = Math.max(1, labelledCount(part, session.definition.head));
    await session.step(part, batch, divisor, initial, { seed: 0, step: 0 }, signal);
  });
}

/** Times a few steps and evaluations. @throws Failure cancelled. */
async function measureCost(
  { session, texts, initial, plan }: PreparedRun,
  batch: number,
  evaluationBatch: number,
  signal: AbortSignal,
): Promise<RunCost> {
  const since = performance.now();
  const { train, test } = texts;
  const steps = { batch, steps: samples, seed: plan.recipe.seed };
  const step = await timeSteps({ session, texts: train, initial }, steps, signal);
  const testLengths = test.map(({ ids }) => ids.length);
  const evaluated = spread(chosen(test, planEvaluation(testLengths, evaluationBatch)), samples);
  const seconds = await timed(evaluated, async (part) => {
    session.forgetResults();
    await session.predict(part, evaluationBatch, initial, signal);
  });
  return { step, batch: seconds, spent: (performance.now() - since) / 1000 };
}

type Budgeted = {
  readonly prepared: PreparedRun;
  readonly options: SimulateOptions;
  readonly warnings: readonly RunWarning[];
};

/** Reduces the run's rounds to fit its time budget, if it has one. Disposes of `prepared` if it throws. */
export async function withinBudget(
  { prepared, options }: Pick<Budgeted, 'prepared' | 'options'>,
  batchRows: BatchRows,
  signal: AbortSignal,
): Promise<Budgeted> {
  const { budget, rounds: asked, batch } = options;
  const { federation } = prepared.plan;
  if (budget === null || federation === null) return { prepared, options, warnings: [] };
  if (prepared.plan.privacy !== undefined) {
    const message =
      'The time budget is ignored, because the noise for differential privacy is calibrated to the full number of steps.';
    return { prepared, options, warnings: [{ code: 'budget-ignored', message }] };
  }
  try {
    const work = workOf(prepared, options, batchRows);
    const cost = await measureCost(prepared, batch, batchRows.evaluation, signal);
    const rounds = fittingRounds(work, cost, asked, budget);
    if (rounds === asked) return { prepared, options, warnings: [] };
    const seconds = Math.round(estimateSeconds(work, cost, asked));
    const message = `${asked} rounds would take about ${seconds} seconds on this computer, which exceeds the time budget of ${budget} seconds. The run was shortened to ${rounds} rounds.`;
    const recipe = {
      ...prepared.recipe,
      federation: { ...expectDefined(prepared.recipe.federation, 'federation'), rounds },
    };
    return {
      prepared: { ...prepared, recipe, plan: { ...prepared.plan, recipe } },
      options: { ...options, rounds },
      warnings: [
        { code: 'rounds-shortened', message, note: { code: 'rounds-shortened', args: { rounds, planned: asked } } },
      ],
    };
  } catch (error) {
    await prepared.dispose();
    throw error;
  }
}
