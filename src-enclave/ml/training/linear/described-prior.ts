// Lets a head start from the descriptions of its labels (../head-first/described-head.ts). The L2 penalty pulls its weights toward the
// descriptions instead of toward zero, so few rows change little and many rows decide for themselves.
//
// An ordinary head is fitted beside this one. Pooling over windows is not convex, so a head that starts from an unrelated description can
// stay at the wrong statements.

import type { NamedTensor } from '../../../common/base/named-tensors.ts';
import { dot } from '../../../common/base/sums.ts';
import { outputCount, type Outputs } from './outputs.ts';
import type { Rescaling } from './rescaling.ts';

/** The norm of a description's weights on standardised vectors, and the distance from their mean at which a window's logit is zero. */
const [priorNorm, priorThreshold] = [6, 0.22];

/** Returns the weights [classes, width] of an initial head, with zeros for the labels that have no description. */
export function describedWeights(
  { shape: [, width = 1], values }: NamedTensor,
  isDescribed: readonly boolean[],
): Float32Array {
  return values.map((value, at) => (isDescribed[Math.floor(at / width)] ? value : 0));
}

/** Moves the origin of a head's search to the descriptions. @param described The result of `describedWeights`. */
export function aroundDescriptions(
  { toWeights, toGradient }: Rescaling,
  described: Float32Array,
  outputs: Outputs,
): Rescaling {
  const { classes, positive } = outputs;
  const [width, count] = [described.length / classes, outputCount(outputs)];
  const rowOf = (label: number) => Float64Array.from(described.subarray(label * width, (label + 1) * width));
  const origin = new Float64Array((width + 1) * count);
  for (let output = 0; output < count; output++) {
    const other = positive === null ? [] : rowOf(1 - positive);
    const direction = rowOf(positive ?? output).map((value, at) => value - (other[at] ?? 0));
    const norm = Math.sqrt(dot(direction, direction));
    if (norm === 0) continue;
    for (const [feature, value] of direction.entries()) origin[feature * count + output] = (priorNorm * value) / norm;
    origin[width * count + output] = -priorNorm * priorThreshold;
  }
  return {
    toWeights: (point, model) =>
      toWeights(
        point.map((value, at) => value + (origin[at] ?? 0)),
        model,
      ),
    toGradient,
  };
}
