// Rescales the features of the linear models, so that one penalty suits every encoder and label.

import { dot } from '../../../common/base/sums.ts';

/**
 * Models are optimised on rescaled features. Sites receive only the equivalent weights for the raw features, so they need neither the means
 * nor the NB ratios.
 */
export type Rescaling = {
  readonly toWeights: (point: Float64Array, model: number) => Float64Array;
  /** Converts a gradient with respect to the raw weights to the rescaled ones, in place. */
  readonly toGradient: (gradient: Float64Array, model: number) => Float64Array;
};

/** Centres the vectors and scales them to a root-mean-square norm of 1, so that one penalty suits every encoder. */
export function standardised(mean: Float64Array, spread: number, count: number): Rescaling {
  const bias = mean.length * count;
  return {
    toWeights: (point) => {
      const weights = point.slice();
      for (let at = 0; at < bias; at++) {
        const weight = (weights[at] = (point[at] ?? 0) / spread);
        weights[bias + (at % count)] =
          (weights[bias + (at % count)] ?? 0) - weight * (mean[Math.floor(at / count)] ?? 0);
      }
      return weights;
    },
    toGradient: (gradient) => {
      for (let at = 0; at < bias; at++)
        gradient[at] =
          ((gradient[at] ?? 0) - (mean[Math.floor(at / count)] ?? 0) * (gradient[bias + (at % count)] ?? 0)) / spread;
      return gradient;
    },
  };
}

/**
 * Moves the bias into the weights, along the mean vector. A decoder's vectors are normalised and share a large common part, so their
 * projection on the mean is nearly constant.
 */
export function withoutBias({ toWeights, toGradient }: Rescaling, mean: Float64Array, count: number): Rescaling {
  const [bias, square] = [mean.length * count, Math.max(1e-12, dot(mean, mean))];
  const along = (at: number): number => (mean[Math.floor(at / count)] ?? 0) / square;
  return {
    toWeights: (point, model) =>
      toWeights(point, model).map((weight, at, all) =>
        at < bias ? weight + along(at) * (all[bias + (at % count)] ?? 0) : 0,
      ),
    toGradient: (gradient, model) => {
      gradient.fill(0, bias);
      for (let at = 0; at < bias; at++)
        gradient[bias + (at % count)] = (gradient[bias + (at % count)] ?? 0) + along(at) * (gradient[at] ?? 0);
      return toGradient(gradient, model);
    },
  };
}

/** Scales the features by their naive Bayes log-count ratios. Without ratios, the features are unchanged. */
export function weighted(ratios: readonly Float32Array[] | undefined): Rescaling {
  const scale = (values: Float64Array, model: number): Float64Array => {
    const own = ratios?.[model] ?? new Float32Array(0);
    for (let at = 0; at < own.length; at++) values[at] = (values[at] ?? 0) * (own[at] ?? 0);
    return values;
  };
  return { toWeights: (point, model) => scale(point.slice(), model), toGradient: scale };
}
