// Compares a generative model's perplexity with its perplexity before training. The value says little on its own, but the comparison shows
// whether the model has learned.

import type { Metrics } from '../../../common/schemas/results/run-events.ts';
import { quickCheckRows } from './evaluated-rows.ts';

type Trained = {
  readonly parameters: Float32Array;
  readonly initial: Float32Array | (() => Promise<Float32Array>);
  /** Evaluates the parameters on at most `limit` of the rows on which `metrics` were measured. */
  readonly evaluate: (parameters: Float32Array, limit: number) => Promise<{ readonly metrics: Metrics }>;
};

/** Adds the trained and untrained perplexity, measured on the same subset of rows. A classifier's metrics are returned unchanged. */
export async function withUntrainedPerplexity(
  metrics: Metrics,
  { parameters, initial, evaluate }: Trained,
): Promise<Metrics> {
  if (metrics.perplexity === undefined) return metrics;
  const perplexityOf = async (values: Float32Array): Promise<number> =>
    (await evaluate(values, quickCheckRows)).metrics.perplexity ?? Number.NaN;
  const trained = metrics.examples <= quickCheckRows ? metrics.perplexity : await perplexityOf(parameters);
  const untrained = await perplexityOf(typeof initial === 'function' ? await initial() : initial);
  return { ...metrics, besideUntrained: { trained, untrained } };
}
