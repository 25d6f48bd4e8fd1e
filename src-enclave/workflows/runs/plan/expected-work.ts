// Estimates the work of each stage of a run, in forward passes of one row through the whole model. Combined with this computer's speed it
// predicts the duration before a run starts, and with the run's own speed it predicts the remaining time.

import { defaultHyperparameters } from '../../../common/options/default-hyperparameters.ts';
import type { AdapterKind, Task } from '../../../common/schemas/results/run-events.ts';
import { modeOf, areEpochsOpen, type RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { planTuning } from '../../../ml/training/linear/tuning-plan.ts';
import { trainingRecipe, withTuningPlan } from '../../../ml/training/scale-to-dataset.ts';
import { currentTuningPolicy } from '../../../common/options/tuning-policy.ts';
import { passesOf } from '../../../common/schemas/recipe.ts';

/** The stages in the order in which a run reaches them. */
export const stages = ['reading', 'folds', 'training', 'localOnly', 'centralised'] as const;
export type Stage = (typeof stages)[number];

/** The minimum and maximum work of each stage. They differ if the linear stage may make fine-tuning unnecessary. */
export type Work = Readonly<Record<Stage, { readonly least: number; readonly most: number }>>;

export type RunShape = {
  readonly task: Task;
  readonly adapter?: AdapterKind;
  readonly train: number;
  /** The number of validation and test rows. */
  readonly heldOut: number;
  /** True if the texts are long documents, such as letters, rather than sentences. */
  readonly isLong: boolean;
  /** The mean number of windows in a text, if it is known. */
  readonly windows?: number;
  /** True if centralised and local-only training first run all texts through the frozen model and fit the head. */
  readonly isHeadFirst: boolean;
  /** The fraction of the model's layers that are trained. */
  readonly trainedShare: number;
  /** The total number of epochs over all rounds. Null to use the recipe's default. */
  readonly passes: number | null;
  readonly folds: number;
  readonly federation: { readonly hospitals: number; readonly local: boolean; readonly compare: boolean } | null;
};

/** The number of folds that the app uses for cross-validation. */
export const defaultFolds = 5;

/** The cost of a forward and backward pass through layers with frozen base weights, in forward passes. */
export const stepCost = 2.5;
/** The cost per row of the linear stage, once the rows have gone through the frozen model. */
const fitCost = 0.3;
/** The assumed cost of generating one test response token by token, in forward passes over its row. */
export const responseCost = 4;
/** How many times longer a shielded step takes than a plain one (docs/speed.md). */
export const shieldedFactor = 5;
const exactWork = (rows: number): Work[Stage] => ({ least: rows, most: rows });

/** The windows that a step usually reads of a text. */
export const keyWindows = 3;
/** The windows assumed for a text of unknown length. */
const letterWindows = 12;

/** Returns the recipe's default length of training, in passes over whole texts. It assumes that the linear stage finds the key passages. */
function recipePasses({ task, adapter, isLong, isHeadFirst, windows = letterWindows }: RunShape, rows: number): number {
  const given = defaultHyperparameters({ adapter: 'lora', task });
  const facts = isHeadFirst ? { counts: { rows, windows: rows * windows } } : null;
  const plan = planTuning({ mode: 'train' }, facts);
  const numbers = trainingRecipe(given, {
    ...plan,
    rows,
    task,
    adapter,
    tuningPolicy: currentTuningPolicy,
    open: ['batch', 'epochs'],
    isLong: isLong && isHeadFirst,
  });
  if (!isLong || !isHeadFirst) return numbers.epochs;
  return withTuningPlan(numbers, task, rows, plan).epochs * Math.min(1, keyWindows / windows);
}

export function expectedWork(shape: RunShape): Work {
  const { train, heldOut, isLong, isHeadFirst, trainedShare, folds, federation } = shape;
  const all = train + heldOut;
  // The windows of a long text need an extra forward pass for pooling.
  const cost = trainedShare * (stepCost + (isLong ? 1 : 0));
  const passes = shape.passes ?? recipePasses(shape, train);
  const training = (rows: number, times: number): number => cost * rows * times + trainedShare * heldOut;
  const byItself = (rows: number): number =>
    training(rows, isHeadFirst ? recipePasses(shape, Math.ceil(rows)) : passes);
  const { hospitals = 1, local = false, compare = false } = federation ?? {};
  const inOnePlace = (rows: number, tuning: number): Work[Stage] =>
    isHeadFirst ? { least: fitCost * rows, most: fitCost * rows + tuning } : exactWork(tuning);
  const inFolds = Math.max(0, folds - 1) * all;
  return {
    reading: exactWork((isHeadFirst ? 1 : 1 - trainedShare) * all),
    folds: inOnePlace(inFolds, cost * inFolds * passes),
    training: federation === null ? inOnePlace(train, training(train, passes)) : exactWork(training(train, passes)),
    localOnly: local ? inOnePlace(train, hospitals * byItself(train / hospitals)) : exactWork(0),
    centralised: compare ? inOnePlace(train, byItself(train)) : exactWork(0),
  };
}

/** Derives the shape of a run from its plan. @param isLocal True if each hospital also trains a local-only model. */
export function shapeOfPlan(plan: RunPlan, isLocal: boolean): RunShape {
  const { data, recipe, federation } = plan;
  const [mode, passes, { frozenLayers }] = [modeOf(plan), passesOf(recipe), recipe];
  return {
    task: recipe.task,
    adapter: recipe.adapter,
    train: data.train,
    heldOut: data.validation + data.test,
    // A plan does not say how long its texts are, but only long ones are planned with a single pass.
    isLong: recipe.window !== undefined && passes === 1,
    isHeadFirst: recipe.headFirst !== null,
    // A plan does not record the model's number of layers, so a split model is assumed to train a third of them.
    trainedShare: mode === 'split' || frozenLayers > 0 ? 1 / 3 : 1,
    passes: areEpochsOpen(plan) ? null : passes,
    folds: plan.folds ?? 0,
    federation: federation && { hospitals: federation.hospitals.length, local: isLocal, compare: federation.compare },
  };
}
