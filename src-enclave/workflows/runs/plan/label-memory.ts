// Checks before training starts whether the arrays that grow with the number of labels fit into memory.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { bufferBytes } from '../../../common/base/memory.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import { expectOptimiserMemory } from '../../../ml/training/linear/many-labels/optimiser-memory.ts';

type Model = {
  readonly head: { readonly kind: string; readonly classes?: number };
  readonly config: { readonly hiddenSize: number };
};

/** An evaluation holds a logit, its copy and its probability as doubles. */
const bytesPerScore = 3 * Float64Array.BYTES_PER_ELEMENT;

/**
 * @param stage The linear stage if this computer runs its optimiser, which a hospital leaves to the server.
 * @throws Failure option-invalid.
 */
export function expectLabelMemory(
  { head, config }: Model,
  heldOut: readonly (readonly unknown[])[],
  stage: Recipe['headFirst'],
  memory = bufferBytes(),
): void {
  if (head.kind !== 'classification' || head.classes === undefined) return;
  const labels = head.classes;
  expectOptimiserMemory(stage, labels, config.hiddenSize, memory);
  const rows = Math.max(0, ...heldOut.map(({ length }) => length));
  const needed = bytesPerScore * rows * labels;
  if (needed > memory) throw failureFor('option-invalid', 'evaluationMemory', { rows, labels, needed, memory });
}
