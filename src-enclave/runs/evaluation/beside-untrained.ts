// Whether a model that writes answers learned to: a perplexity says little by itself, and much beside that of the model which training
// began with.

import type { Metrics } from '../../protocol/results/run-events.ts';
import { glanceRows } from './evaluated-rows.ts';

type Trained = {
  readonly parameters: Float32Array;
  readonly initial: Float32Array | (() => Promise<Float32Array>);
  /** On at most so many of the rows that `metrics` are of. */
  readonly evaluate: (parameters: Float32Array, limit: number) => Promise<{ readonly metrics: Metrics }>;
};

/** The metrics with what the untrained model has on some of the same rows. As they are where answers are labels. */
export async function besideUntrained(metrics: Metrics, { parameters, initial, evaluate }: Trained): Promise<Metrics> {
  if (metrics.perplexity === undefined) return metrics;
  const perplexityOf = async (values: Float32Array): Promise<number> =>
    (await evaluate(values, glanceRows)).metrics.perplexity ?? Number.NaN;
  const trained = metrics.examples <= glanceRows ? metrics.perplexity : await perplexityOf(parameters);
  const untrained = await perplexityOf(typeof initial === 'function' ? await initial() : initial);
  return { ...metrics, besideUntrained: { trained, untrained } };
}
