// What a run has to compute, stage by stage, counted in rows that go forward through the whole model once. With the pace of this computer
// it gives the time before a start, and with the pace of the run itself the time that is left.

import { usualBatch } from '../../protocol/options/usual-numbers.ts';
import type { RunPlan, Task } from '../../protocol/results/run-events.ts';
import { trainingRecipe } from '../../training/recipe.ts';

/** In the order in which a run comes to them. */
export const stages = ['reading', 'folds', 'training', 'localOnly', 'centralised'] as const;
export type Stage = (typeof stages)[number];

/** They differ where a fitted head may leave the adapter nothing to learn. */
export type Work = Readonly<Record<Stage, { readonly least: number; readonly most: number }>>;

export type RunShape = {
  readonly task: Task;
  readonly train: number;
  /** Validation and test rows. */
  readonly heldOut: number;
  /** Letters rather than sentences. */
  readonly isLong: boolean;
  /** Whoever trains in one place reads all texts once and fits the head first. */
  readonly isHeadFirst: boolean;
  /** Of the layers. */
  readonly trainedShare: number;
  /** Over the training rows, in all rounds together; null: as the recipe has it. */
  readonly passes: number | null;
  readonly folds: number;
  readonly federation: { readonly hospitals: number; readonly local: boolean; readonly compare: boolean } | null;
};

/** Where the app cross-validates. */
export const usualFolds = 5;

/** Forward and backward through layers whose own weights are frozen. */
export const stepCost = 2.5;
/** The linear stage, on rows that have been read. */
const fitCost = 0.3;

const surely = (rows: number): Work[Stage] => ({ least: rows, most: rows });

function recipePasses({ task, isLong, isHeadFirst }: RunShape, rows: number): number {
  const given = { batch: usualBatch(task), epochs: 3, learningRate: 1, headLearningRate: 1 };
  return trainingRecipe(given, { rows, task, open: ['batch', 'epochs'], isLong: isLong && isHeadFirst }).epochs;
}

export function expectedWork(shape: RunShape): Work {
  const { train, heldOut, isLong, isHeadFirst, trainedShare, folds, federation } = shape;
  const all = train + heldOut;
  // The windows of a text go forward once more, to be pooled.
  const cost = trainedShare * (stepCost + (isLong ? 1 : 0));
  const passes = shape.passes ?? recipePasses(shape, train);
  const training = (rows: number, times: number): number => cost * rows * times + trainedShare * heldOut;
  const byItself = (rows: number): number =>
    training(rows, isHeadFirst ? recipePasses(shape, Math.ceil(rows)) : passes);
  const { hospitals = 1, local = false, compare = false } = federation ?? {};
  const inOnePlace = (rows: number, tuning: number): Work[Stage] =>
    isHeadFirst ? { least: fitCost * rows, most: fitCost * rows + tuning } : surely(tuning);
  const inFolds = Math.max(0, folds - 1) * all;
  return {
    reading: surely((isHeadFirst ? 1 : 1 - trainedShare) * all),
    folds: inOnePlace(inFolds, cost * inFolds * passes),
    training: federation === null ? inOnePlace(train, training(train, passes)) : surely(training(train, passes)),
    localOnly: local ? inOnePlace(train, hospitals * byItself(train / hospitals)) : surely(0),
    centralised: compare ? inOnePlace(train, byItself(train)) : surely(0),
  };
}

/** @param isLocal Each hospital is to train alone, too. */
export function shapeOfPlan({ data, training, federation }: RunPlan, isLocal: boolean): RunShape {
  const cut = training.cut ?? federation?.split?.cut;
  const passes = training.epochs * (federation?.rounds ?? 1);
  return {
    task: data.task,
    train: data.train,
    heldOut: data.validation + data.test,
    // A plan does not say how long its texts are, but the recipe gives a single pass only to long ones.
    isLong: data.window !== undefined && Math.round(passes) === 1,
    isHeadFirst: training.headFirst !== undefined,
    // A plan does not say how many layers its model has.
    trainedShare: cut === undefined ? 1 : 1 / 3,
    passes,
    folds: training.folds ?? 0,
    federation: federation && { hospitals: federation.hospitals.length, local: isLocal, compare: federation.compare },
  };
}
