// Carries out the safeguards of a fine-tuning plan around one trainer: it restarts after a collapse, keeps the best checkpoint and stops
// early. `train`, local-only training and split training share it. The caller journals the state together with each of the trainer's
// snapshots, so a resumed training makes the same decisions.

import { z } from 'zod';
import { tuningConstants } from '../../common/options/tuning-policy.ts';
import { epochScoreSchema, type Metrics } from '../../common/schemas/results/metrics.ts';
import { migrateEarlyStopping, migrateWatch } from '../../migrations/checkpoint.ts';
import { initialSelection, selectCheckpoint, type SelectionState } from './checkpoint-selection.ts';
import {
  beginsAgain,
  initialWatch,
  isStuck,
  notLearning,
  priorOnlyStats,
  rateAfterRestarts,
  withNorm,
  type WatchState,
} from './collapse-detection.ts';
import { lossTrendSchema, withLoss, type DivergenceSign } from './divergence.ts';
import type { TuningPlan } from './linear/tuning-plan.ts';
import type { Next } from './resumable-training.ts';
import { Diverged, type Trainer, type TrainerOptions, type TrainingStep } from './trainer.ts';

export type SafeguardState = {
  watch: WatchState;
  earlyStopping: SelectionState;
  /** The parameters of the kept checkpoint, or null before the first validation. */
  best: Float32Array | null;
};

export const initialSafeguards = (): SafeguardState => ({
  watch: initialWatch,
  earlyStopping: initialSelection,
  best: null,
});

const watchSchema = z.object({
  restarts: z.int().nonnegative(),
  lossSum: z.number(),
  firstNorm: z.number(),
  normSum: z.number(),
  trend: lossTrendSchema.optional(),
});
const selectionSchema = z.object({
  kept: epochScoreSchema.nullable(),
  evaluationsSinceBest: z.int(),
  shouldStop: z.boolean(),
});

/** The state's fields in a journal's header. A training without safeguards, such as a hospital's round, omits them. */
export const safeguardFields = {
  watch: z.preprocess(migrateWatch, watchSchema).default(initialWatch),
  earlyStopping: z.preprocess(migrateEarlyStopping, selectionSchema).default(initialSelection),
};

/** Work that follows a step and is journalled with it. It returns whether to continue, to journal first, or to stop. */
export type AfterStep<Event> = (trainer: Trainer, step: TrainingStep) => AsyncGenerator<Event, Next, void>;

type Report<Event> = (message: string) => AsyncIterable<Event> | Iterable<Event>;

export type SafeguardedTraining<Event> = {
  readonly plan: Pick<TuningPlan, 'maxRestarts' | 'detectsCollapse' | 'divergence' | 'keepsBest'>;
  readonly options: TrainerOptions;
  readonly labelCounts: readonly number[];
  /** This object is updated in place. */
  readonly state: SafeguardState;
  /** Runs one attempt. It may resume only from a snapshot that was journalled with the current number of restarts. */
  readonly attempt: (options: TrainerOptions, afterStep: AfterStep<Event>) => AsyncGenerator<Event, Trainer, void>;
  /** Scores the parameters after each epoch, and returns the events that report it. Null without a validation set. */
  readonly validate: ((parameters: Float32Array, epoch: number) => Promise<Validated<Event>>) | null;
  readonly onRestart?: (message: string, sign: DivergenceSign) => ReturnType<Report<Event>>;
  readonly earlyStopping?: { readonly patience: number; readonly onStop: Report<Event> };
};

type Validated<Event> = { readonly metrics: Metrics; readonly events?: AsyncIterable<Event> };

/** Ends an attempt before its last step is journalled. */
class Collapsed extends Error {
  readonly sign: DivergenceSign;

  constructor(step: number, sign: DivergenceSign) {
    super(notLearning(step));
    this.sign = sign;
  }
}

function checkForCollapse<Event>(
  { plan, options, labelCounts, state }: SafeguardedTraining<Event>,
  trainer: Trainer,
  { step, gradientNorm }: TrainingStep,
): void {
  const { stepsBetweenChecks } = tuningConstants.collapse;
  if (!plan.detectsCollapse || state.watch.restarts >= plan.maxRestarts) return;
  state.watch = { ...state.watch, ...withNorm(state.watch, gradientNorm, step) };
  if (step % stepsBetweenChecks !== 0) return;
  const { lossSum } = trainer.snapshot();
  const meanLoss = (lossSum - state.watch.lossSum) / stepsBetweenChecks;
  state.watch = { ...state.watch, lossSum };
  if (isStuck(meanLoss, state.watch, step, priorOnlyStats(labelCounts, options.batchSize)))
    throw new Collapsed(step, 'plateau');
}

function checkForDivergence<Event>({ plan, state }: SafeguardedTraining<Event>, { step, loss }: TrainingStep): void {
  if (!plan.divergence || state.watch.restarts >= plan.maxRestarts) return;
  const trend = withLoss(state.watch.trend, loss, plan.divergence);
  if (typeof trend === 'string') throw new Collapsed(step, trend);
  state.watch = { ...state.watch, trend };
}

async function* afterEpoch<Event>(
  { plan, options, state, validate, earlyStopping }: SafeguardedTraining<Event>,
  parameters: Float32Array,
  epoch: number,
): AsyncGenerator<Event, Next, void> {
  if (validate === null) return 'continue';
  const { metrics, events = [] } = await validate(parameters, epoch);
  yield* events;
  const patience = earlyStopping?.patience ?? 0;
  if (patience === 0 && !plan.keepsBest) return 'journal';
  const isLast = epoch === options.epochs;
  state.earlyStopping = selectCheckpoint(state.earlyStopping, metrics, { epoch, isLast, patience });
  if (state.earlyStopping.evaluationsSinceBest === 0) state.best = parameters.slice();
  if (!earlyStopping || !state.earlyStopping.shouldStop) return 'journal';
  yield* earlyStopping.onStop(
    `Training stopped after epoch ${epoch}, because the validation score no longer improved.`,
  );
  return 'stop';
}

/** Returns why training should restart, or null if a lower learning rate cannot help. */
function reasonToRestart(error: unknown): string | null {
  if (error instanceof Collapsed) return error.message;
  if (!(error instanceof Diverged) || error.step === 1) return null;
  return `Training diverged at step ${error.step}: the loss was not a finite number.`;
}

/** Returns the parameters to keep, and the trainer of the last attempt. @throws Diverged if no restart is left, and what `attempt` throws. */
export async function* trainWithSafeguards<Event>(
  training: SafeguardedTraining<Event>,
): AsyncGenerator<Event, { readonly parameters: Float32Array; readonly trainer: Trainer }, void> {
  const { plan, options, state, attempt, onRestart } = training;
  const afterStep: AfterStep<Event> = async function* (trainer, step) {
    checkForCollapse(training, trainer, step);
    checkForDivergence(training, step);
    const epoch = step.step / trainer.stepsPerEpoch;
    return Number.isInteger(epoch) ? yield* afterEpoch(training, trainer.parameters, epoch) : 'continue';
  };
  for (;;) {
    const { restarts } = state.watch;
    const learningRate = rateAfterRestarts(options.learningRate, restarts);
    const headLearningRate = rateAfterRestarts(options.headLearningRate, restarts);
    try {
      const trainer = yield* attempt({ ...options, learningRate, headLearningRate }, afterStep);
      return { parameters: state.best ?? trainer.parameters, trainer };
    } catch (error) {
      const reason = reasonToRestart(error);
      if (reason === null || restarts >= plan.maxRestarts) throw error;
      Object.assign(state, initialSafeguards(), { watch: { ...initialWatch, restarts: restarts + 1 } });
      if (onRestart) yield* onRestart(`${reason} ${beginsAgain}`, error instanceof Collapsed ? error.sign : 'rise');
    }
  }
}
