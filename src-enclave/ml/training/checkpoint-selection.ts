// Chooses which epoch's parameters a training keeps, and when early stopping ends it. Checkpoints are compared by the metric that the
// task is reported by, because the validation loss often rises while F1 still improves. The state is small and is journalled, so a
// resumed run makes the same choice.

import { assertNever } from '../../common/base/expect.ts';
import { measureOf, scoreBy } from '../../common/schemas/results/case-figures.ts';
import type { EpochScore, Measure, Metrics } from '../../common/schemas/results/metrics.ts';
import { tuningConstants } from '../../common/options/tuning-policy.ts';

export type SelectionState = {
  /** The checkpoint to keep. It is null before the first validation, and in journals of releases that did not record it. */
  readonly kept: EpochScore | null;
  readonly evaluationsSinceBest: number;
  readonly shouldStop: boolean;
};
export const initialSelection: SelectionState = { kept: null, evaluationsSinceBest: 0, shouldStop: false };

type Epoch = {
  /** The epoch, counted from 1. */
  readonly epoch: number;
  readonly isLast: boolean;
  /** Training stops after this many epochs without improvement. 0 turns early stopping off. */
  readonly patience: number;
};

/** A generative model has no other metric during training, so it is scored by its loss. */
export function epochScore(epoch: number, metrics: Metrics): EpochScore {
  const measure = measureOf(metrics);
  const score = scoreBy(measure, metrics);
  const { loss } = metrics;
  return score === null ? { epoch, measure: 'loss', score: loss, loss } : { epoch, measure, score, loss };
}

/** The loss breaks ties, so that early stopping does not end a training whose F1 is still 0 while its loss falls. */
function isImprovement(current: EpochScore, kept: EpochScore | null): boolean {
  if (!Number.isFinite(current.loss)) return false;
  if (kept === null) return true;
  return current.measure === 'loss' || current.score === kept.score
    ? current.loss < kept.loss
    : current.score > kept.score;
}

/** Approximates the standard error of a score on the validation set. Scores of rare labels rest on few rows. */
function standardError(measure: Measure, score: number, metrics: Metrics): number {
  const { examples, finding, commonest = 0, microF1Interval: interval } = metrics;
  const binomial = (rows: number): number => Math.sqrt((score * (1 - score)) / Math.max(1, rows));
  switch (measure) {
    case 'accuracy':
      return binomial(examples);
    case 'f1':
      return binomial(finding?.cases ?? examples);
    case 'macroF1':
      return binomial(examples * (1 - commonest));
    case 'microF1':
      return interval === undefined ? binomial(examples) : (interval.high - interval.low) / (2 * 1.96);
    default:
      return assertNever(measure);
  }
}

/** Returns true if an earlier checkpoint beats the last one by more than one standard error, or by 1% of the loss. */
function isClearlyBetter(earlier: EpochScore, last: EpochScore, metrics: Metrics): boolean {
  const { measure } = last;
  if (!Number.isFinite(last.loss)) return true;
  if (measure === 'loss') return earlier.loss < 0.99 * last.loss;
  if (measure === 'f1' && (metrics.finding?.cases ?? 0) < tuningConstants.selection.minPositives) return false;
  const errors = [earlier, last].map(({ score }) => standardError(measure, score, metrics));
  return earlier.score - last.score > Math.max(...errors);
}

/**
 * Returns the state after one more validation. With early stopping, the best checkpoint is kept. Without it the learning rate decays
 * to nearly 0, so the last checkpoint is kept unless an earlier one is clearly better.
 */
export function selectCheckpoint(
  { kept, evaluationsSinceBest }: SelectionState,
  metrics: Metrics,
  { epoch, isLast, patience }: Epoch,
): SelectionState {
  const current = epochScore(epoch, metrics);
  const prefersLast = isLast && patience === 0 && kept !== null && !isClearlyBetter(kept, current, metrics);
  if (prefersLast || isImprovement(current, kept)) return { kept: current, evaluationsSinceBest: 0, shouldStop: false };
  return {
    kept,
    evaluationsSinceBest: evaluationsSinceBest + 1,
    shouldStop: patience > 0 && evaluationsSinceBest + 1 >= patience,
  };
}
