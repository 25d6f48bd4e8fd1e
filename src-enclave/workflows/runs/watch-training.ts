// Runs after each step of `cloister train`. It restarts a training that has collapsed, validates after each epoch, keeps the best
// checkpoint and applies early stopping.

import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';
import { epochScore, initialSelection, selectCheckpoint } from '../../ml/training/checkpoint-selection.ts';
import { Trainer } from '../../ml/training/trainer.ts';
import {
  beginsAgain,
  countLabels,
  initialWatch,
  isStuck,
  learnedNothing,
  priorOnlyStats,
  withNorm,
} from '../../ml/training/collapse-detection.ts';
import type { AfterStep, RunContext } from './run-context.ts';
import { tuningConstants } from '../../common/options/tuning-policy.ts';
import type { TuningPlan } from '../../ml/training/linear/tuning-plan.ts';

/** Resets the run's state after a collapse and emits a warning. The caller then restarts from the first step with lower learning rates. */
export async function* restartTraining(context: RunContext, what: string): AsyncGenerator<RunEvent, void, void> {
  const { state } = context;
  state.watch = { ...initialWatch, restarts: state.watch.restarts + 1 };
  state.best = null;
  state.earlyStopping = initialSelection;
  yield* context.emit({ kind: 'warning', code: 'begun-again', message: `${what} ${beginsAgain}` });
}

export function watchTraining(
  context: RunContext,
  plan: TuningPlan,
  options: Pick<TrainOptions, 'batch' | 'patience'>,
): AfterStep {
  const { state, prepared } = context;
  const { texts } = prepared;
  const { stepsBetweenChecks } = tuningConstants.collapse;
  const mix = priorOnlyStats(countLabels(texts.train, prepared.labels.length), options.batch);
  const stepsPerEpoch = Trainer.stepsPerEpoch(texts.train.length, options.batch);
  return async function* (trainer, step) {
    state.watch = { ...state.watch, ...withNorm(state.watch, step.gradientNorm, step.step) };
    if (plan.maxRestarts > 0 && step.step % stepsBetweenChecks === 0) {
      const { lossSum } = trainer.snapshot();
      const meanLoss = (lossSum - state.watch.lossSum) / stepsBetweenChecks;
      const learnsNothing = isStuck(meanLoss, state.watch, step.step, mix);
      state.watch = { ...state.watch, lossSum };
      if (learnsNothing && state.watch.restarts < plan.maxRestarts) {
        yield* restartTraining(context, learnedNothing(step.step));
        return 'stop';
      }
    }
    if (step.step % stepsPerEpoch !== 0 || texts.validation.length === 0) return 'continue';
    const evaluation = await context.evaluate(trainer.parameters, 'validation');
    yield* context.emit({
      kind: 'evaluation',
      setting: 'train',
      hospital: null,
      round: null,
      split: 'validation',
      ...evaluation,
    });
    const { metrics } = evaluation;
    if (step.step === stepsPerEpoch && step.step < step.steps)
      yield* context.evaluateEarly(metrics, trainer.parameters);
    const { patience } = options;
    if (patience === 0 && !plan.keepsBest) return 'journal';
    const epoch = step.step / stepsPerEpoch;
    await scoreUnrecordedCheckpoint(context, epoch);
    state.earlyStopping = selectCheckpoint(state.earlyStopping, metrics, {
      epoch,
      isLast: step.step === step.steps,
      patience,
    });
    if (state.earlyStopping.evaluationsSinceBest === 0) state.best = trainer.parameters.slice();
    if (!state.earlyStopping.shouldStop) return 'journal';
    const message = `Training stopped after epoch ${epoch}, because the validation score no longer improved.`;
    yield* context.emit({ kind: 'status', message });
    return 'stop';
  };
}

/** Journals of earlier releases hold the best parameters without their score by the task's metric, so they are validated again. */
async function scoreUnrecordedCheckpoint(context: RunContext, currentEpoch: number): Promise<void> {
  const { state } = context;
  if (state.best === null || state.earlyStopping.kept !== null) return;
  const { metrics } = await context.evaluate(state.best, 'validation');
  const epoch = currentEpoch - 1 - state.earlyStopping.evaluationsSinceBest;
  state.earlyStopping = { ...state.earlyStopping, kept: epochScore(epoch, metrics) };
}
