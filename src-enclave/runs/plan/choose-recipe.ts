// Whether a run fits its head first, and which layers stay as they are where nobody chose: from the model and the texts.

import { Failure } from '../../base/failure.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { Reading } from '../../protocol/options/reading.ts';
import type { RunPlan } from '../../protocol/results/run-events.ts';
import type { SimulateOptions, TrainOptions } from '../../protocol/options/run-options.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { hasLinearHead } from '../../training/head-first/frozen-model.ts';
import { areLong, windowCount } from '../../training/batching/windows.ts';
import { supports, expectSupport } from '../../protocol/tasks/index.ts';

/** Of what the frozen model makes of all windows. So many rows teach a head with the adapter just as well. */
const mostVectorBytes = 4e8;

type Chosen = Pick<RunPlan['training'], 'headFirst' | 'folds' | 'cut'>;

/** @param definition With the cut that a person chose. @throws Failure option-invalid for folds where no head is fitted first. */
export function chooseRecipe(
  options: SimulateOptions | TrainOptions,
  definition: ModelDefinition,
  reading: Reading,
  train: readonly EncodedText[],
): Chosen {
  const { layers, hiddenSize } = definition.config;
  const { task, epsilon, cut, adapter, targets, spf, shielding } = options;
  const isSimulated = 'hospitals' in options;
  const folds = isSimulated ? null : options.folds;
  if (folds !== null) expectSupport(task, 'folds');
  // A fit has no noise. In a simulation with noise it is for the hospitals alone, which have none.
  const isHidden = epsilon !== null && !isSimulated;
  const fits = 4 * hiddenSize * windowCount(train) <= mostVectorBytes;
  if (!options.headFirst || !supports(task, 'head-first') || !hasLinearHead(definition) || isHidden || !fits) {
    if (folds === null) return {};
    throw new Failure(
      'option-invalid',
      fits
        ? '--folds needs labels, an encoder with a new head, and no learning rate of your own. Leave it out, or change those.'
        : '--folds is for few rows: these are enough to test on a part of them. Leave it out.',
    );
  }
  const isOpen =
    cut === null && epsilon === null && shielding === null && (!isSimulated || options.method === 'federated');
  const isAbove = adapter === 'lora' && spf === null && !targets.includes('embeddings');
  const kept = layers - Math.max(1, Math.round(layers / 3));
  return {
    // Words would be read where the rest of the text is not.
    headFirst: { words: options.words && reading.whole === true },
    ...(folds === null ? {} : { folds }),
    ...(isOpen && isAbove && kept > 0 && areLong(train) ? { cut: kept } : {}),
  };
}
