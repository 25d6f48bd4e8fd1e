// Checks before training starts whether the arrays that grow with the number of labels fit into memory.

import { failureFor, quantity } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { bufferBytes } from '../../../common/base/memory.ts';
import { isForManyLabels } from '../../../common/wire/linear-sums.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import { formatBytes } from '../../../reports/format.ts';
import { optimiserBytes } from '../../../ml/training/linear/many-labels/sizes.ts';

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
  const rows = Math.max(0, ...heldOut.map(({ length }) => length));
  const ofScores = bytesPerScore * rows * head.classes;
  const shape = { outputs: head.classes, width: config.hiddenSize, words: stage?.words === true };
  const ofFit = stage && isForManyLabels(stage) ? optimiserBytes(shape) : 0;
  if (Math.max(ofScores, ofFit) <= memory) return;
  const [work, advice] =
    ofScores > ofFit
      ? [sentence('failures.evaluating', { rows }), sentence('failures.smallerSets')]
      : [sentence('failures.linearStage'), sentence('failures.smallerModel')];
  throw failureFor('option-invalid', 'labelMemory', {
    work,
    labels: head.classes,
    needed: quantity(formatBytes(Math.max(ofScores, ofFit))),
    memory: quantity(formatBytes(memory)),
    advice,
  });
}
