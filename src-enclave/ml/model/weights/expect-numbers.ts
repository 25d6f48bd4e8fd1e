// Rejects weights that contain NaN or infinity, as in a model saved after its training diverged. Checking when the model is added avoids a
// failure at the first training step.

import { setImmediate } from 'node:timers/promises';

import { throwIfCancelled } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Checkpoint } from '../checkpoint.ts';
import { expectedTensors } from '../family-tensors.ts';
import { readInPieces } from './row-ranges.ts';
import type { WeightFormat } from './weight-store.ts';

/** Only floating-point formats are checked. Block and integer formats can have non-finite values only in their scales. */
const floats: ReadonlySet<WeightFormat> = new Set(['F32', 'F16', 'BF16', 'F64']);

/** @throws Failure model-corrupt, cancelled. */
export async function expectFiniteWeights(
  { config, weights, name: model }: Pick<Checkpoint, 'config' | 'weights' | 'name'>,
  signal?: AbortSignal,
): Promise<void> {
  for (const { name } of expectedTensors(config)) {
    const info = weights.tensors.get(name);
    if (info === undefined || !floats.has(info.format)) continue;
    for (const piece of readInPieces(weights, name)) {
      if (!areFinite(piece)) throw failureFor('model-corrupt', 'weightsNotFinite', { model, tensor: name });
      await setImmediate();
      throwIfCancelled(signal);
    }
  }
}

function areFinite(values: Float32Array): boolean {
  // A finite value times 0 is 0. NaN or infinity times 0 is NaN, which then stays in the sum.
  let sum = 0;
  for (let at = 0; at < values.length; at += 1) sum += (values[at] ?? 0) * 0;
  return sum === 0;
}
