// What happens beside the steps of `cloister train`: whether it learns is looked at early, validation rows say which parameters are
// kept, and a patience ends it.

import type { Metrics, RunEvent } from '../protocol/results/run-events.ts';
import type { TrainOptions } from '../protocol/options/run-options.ts';
import { initialEarlyStopping, updateEarlyStopping } from '../training/optimizer/early-stopping.ts';
import { Trainer } from '../training/trainer.ts';
import {
  beginsAgain,
  countLabels,
  initialWatch,
  isClearlyBetter,
  isStuck,
  learnedNothing,
  mixOnly,
  scoreOf,
  stepsBetweenLooks,
  withNorm,
} from '../training/collapse-detection.ts';
import type { AfterStep, RunContext } from './run-context.ts';
import type { RunState } from './folder/run-state.ts';

/** It learns nothing: whoever trains begins again from the first step, with lower rates. */
export async function* beginAgain(context: RunContext, what: string): AsyncGenerator<RunEvent, void, void> {
  const { state } = context;
  state.watch = { ...initialWatch, restarts: state.watch.restarts + 1 };
  state.best = null;
  state.earlyStopping = initialEarlyStopping;
  yield* context.emit({ kind: 'warning', code: 'begun-again', message: `${what} ${beginsAgain}` });
}

/**
 * Looks whether it learns, and evaluates on validation rows after each epoch: the best parameters are kept. A patience says when to
 * stop.
 */
export function watchTraining(context: RunContext, options: TrainOptions): AfterStep {
  const { state, prepared } = context;
  const { texts, plan } = prepared;
  // Null: a run of an older version, which goes on as it began.
  const restarts = plan.training.restarts ?? null;
  const mix = restarts === null ? null : mixOnly(countLabels(texts.train, prepared.labels.length), options.batch);
  const stepsPerEpoch = Trainer.stepsPerEpoch(texts.train.length, options.batch);
  return async function* (trainer, step) {
    state.watch = { ...state.watch, ...withNorm(state.watch, step.gradientNorm, step.step) };
    if (restarts !== null && step.step % stepsBetweenLooks === 0) {
      const { lossSum } = trainer.snapshot();
      const meanLoss = (lossSum - state.watch.lossSum) / stepsBetweenLooks;
      const learnsNothing = isStuck(meanLoss, state.watch, step.step, mix);
      state.watch = { ...state.watch, lossSum };
      if (learnsNothing && state.watch.restarts < restarts) {
        yield* beginAgain(context, learnedNothing(step.step));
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
    if (step.step === stepsPerEpoch && step.step < step.steps) yield* context.judgeEarly(metrics, trainer.parameters);
    if (options.patience > 0) return yield* stopInTime(context, trainer, options.patience, metrics.loss);
    if (restarts !== null) keepBest(state, trainer, metrics, step.step === step.steps);
    return 'journal';
  };
}

/** The last parameters, unless earlier ones were better by more than chance. */
function keepBest(state: RunState, trainer: Trainer, metrics: Metrics, isLast: boolean): void {
  const rule = { better: 'larger', patience: Infinity, minimumImprovement: 0 } as const;
  state.earlyStopping = updateEarlyStopping(state.earlyStopping, scoreOf(metrics), rule);
  const { best, evaluationsSinceBest } = state.earlyStopping;
  if (evaluationsSinceBest === 0) state.best = trainer.parameters.slice();
  else if (isLast && !isClearlyBetter(best ?? -Infinity, metrics)) state.best = null;
}

async function* stopInTime(
  context: RunContext,
  trainer: Trainer,
  patience: number,
  loss: number,
): AsyncGenerator<RunEvent, 'journal' | 'stop', void> {
  const { state } = context;
  const rule = { better: 'smaller', patience: patience - 1, minimumImprovement: 0 } as const;
  state.earlyStopping = updateEarlyStopping(state.earlyStopping, loss, rule);
  if (state.earlyStopping.evaluationsSinceBest === 0) state.best = trainer.parameters.slice();
  if (!state.earlyStopping.shouldStop) return 'journal';
  const epoch = Math.round(trainer.snapshot().step / (trainer.steps / context.options.epochs));
  const message = `Stopped after epoch ${epoch}: the validation loss did not improve any more. The best epoch is kept.`;
  yield* context.emit({ kind: 'status', message });
  return 'stop';
}
