// Chooses the windows of a long text that a fine-tuning step reads. The current head scores the cached vectors of the frozen model, so the
// choice needs no pass through the model and no word statistics, and a repeated step reads the same windows.
//
// Batches are not balanced by label, because that would reveal a hospital's label counts.

import { createRandom } from '../../../common/base/random.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { pooledCrossEntropy } from '../../model/heads/window-pooling.ts';
import { labelsOf } from '../../model/objectives/objective.ts';
import type { EncodedText } from '../batching/encode.ts';
import { windowsOf, withWindows } from '../batching/windows.ts';
import { windowLogits } from './dense-head.ts';
import type { FrozenModel } from './frozen-model.ts';

/** If the head's loss on a text exceeds this many nats for each of its labels, the head may have missed the passage, so all are read. */
const maxLoss = 1;

/**
 * Returns each long text with only the windows that influence its loss most (one more than it has labels) and one other window at random.
 * @throws Failure cancelled, engine-failed.
 */
export async function keyPassages(
  frozen: Pick<FrozenModel, 'read' | 'headOf' | 'vectorsOf' | 'features'>,
  texts: readonly EncodedText[],
  parameters: Float32Array,
  step: number,
  signal?: AbortSignal,
): Promise<readonly EncodedText[]> {
  const long = texts.filter(({ windows }) => windows !== undefined);
  await frozen.read(long, { signal });
  const [head, { classes, width }] = [frozen.headOf(parameters), frozen.features];
  const headNorms = Array.from({ length: classes }, (_, label) =>
    Math.hypot(...head.subarray(label * width, (label + 1) * width)),
  );
  const random = createRandom(step, 'passages');
  return texts.map((text) => {
    if (text.windows === undefined) return text;
    const logits = windowLogits(frozen.features, frozen.vectorsOf(text), head);
    const { loss, slopes } = pooledCrossEntropy(logits, { classes, target: text.target, weight: 1 });
    const influenceOf = (row: number): number =>
      sumBy(headNorms, (norm, label) => norm * Math.abs(slopes[row * classes + label] ?? 0));
    const ranked = windowsOf(text)
      .map((window, row) => ({ window, influence: influenceOf(row) }))
      .sort((a, b) => b.influence - a.influence)
      .map(({ window }) => window);
    const labels = Math.max(1, labelsOf(text).length);
    const key = ranked.splice(0, loss > maxLoss * labels ? Infinity : labels + 1);
    return withWindows({ ...text, headNorms }, [...key, ...random.shuffle(ranked).slice(0, 1)]);
  });
}
