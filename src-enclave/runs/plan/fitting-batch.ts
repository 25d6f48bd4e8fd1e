// How many steps a run takes, and the size of its batches where a person left that open.

import type { RunPlan } from '../../protocol/results/run-events.ts';
import type { SimulateOptions, TrainOptions } from '../../protocol/options/run-options.ts';
import { fittingBatch } from '../../training/batching/fitting-batch.ts';
import { trainingRecipe } from '../../training/recipe.ts';
import { Trainer } from '../../training/trainer.ts';
import { areLong } from '../../training/batching/windows.ts';
import type { PreparedRun } from '../prepare-run.ts';

/** Those that train by themselves; null where all rows are trained on together. */
export function trainingHospitals({ federation }: RunPlan): NonNullable<RunPlan['federation']>['hospitals'] | null {
  const isTogether = federation === null || federation.split !== undefined || federation.together === 'steps';
  return isTogether ? null : federation.hospitals;
}

/** Steps of the whole run that an average row has a part in, at its own hospital or where all rows are trained on together. */
export function stepsOf(plan: RunPlan, batch = plan.training.batchSize): number {
  const { data, federation, training } = plan;
  const rounds = federation?.rounds ?? 1;
  const rowsOfEach = trainingHospitals(plan)?.map(({ examples }) => examples) ?? [data.train];
  const all = rowsOfEach.reduce((sum, rows) => sum + rows, 0);
  const steps = rowsOfEach.reduce((sum, rows) => sum + (rows / all) * Trainer.stepsPerEpoch(rows, batch), 0);
  return rounds * training.epochs * steps;
}

/** The run with smaller batches where it would take few steps, unless a person chose their size. */
export function withFittingBatch<
  Prepared extends Pick<PreparedRun, 'plan'>,
  Options extends SimulateOptions | TrainOptions,
>(prepared: Prepared, options: Options): { readonly prepared: Prepared; readonly options: Options } {
  // A run that goes on, or is done again, keeps what it began with.
  if (!options.open.includes('batch') || options.resume.kind !== 'no') return { prepared, options };
  const { plan } = prepared;
  const batch = fittingBatch(options.batch, (size) => stepsOf(plan, size));
  return {
    prepared: { ...prepared, plan: { ...plan, training: { ...plan.training, batchSize: batch } } },
    options: { ...options, batch },
  };
}

/** What was trained for long is changed gently: a rate that suits a new classifier would undo it. */
const publishedHeadRate = 1e-4;

/** The run with the numbers of the recipe, for one optimiser that all rows are trained on with; what a person chose stays. */
export function withRecipe<Prepared extends Pick<PreparedRun, 'plan' | 'texts'>>(
  prepared: Prepared,
  options: TrainOptions,
): { readonly prepared: Prepared; readonly options: TrainOptions } {
  // A run that goes on, or is done again, keeps what it began with.
  if (options.resume.kind !== 'no') return { prepared, options };
  const { plan } = prepared;
  const { train: rows, task } = plan.data;
  const isPublished = plan.adapter.classifier === 'published' && options.open.includes('headLearningRate');
  const given = isPublished ? { ...options, headLearningRate: publishedHeadRate } : options;
  const isLong = plan.training.headFirst !== undefined && areLong(prepared.texts.train);
  const { batch, ...rest } = trainingRecipe(given, { rows, task, open: options.open, isLong });
  return {
    prepared: { ...prepared, plan: { ...plan, training: { ...plan.training, ...rest, batchSize: batch } } },
    options: { ...options, ...rest, batch },
  };
}
