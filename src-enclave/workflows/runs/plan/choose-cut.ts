// Chooses where a simulation splits its model, if the user has not.

import { bufferBytes } from '../../../common/base/memory.ts';
import { defaultCut } from '../../../common/options/default-hyperparameters.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { RecipeOptions } from '../../../ml/recipe/facts.ts';
import { memoryShortage, simulatedSplitHolding } from './memory-need.ts';
import { defineAskedModel } from './model-facts.ts';

/** The share of the memory that the weights and the trained parameters may take. The rest is for the steps and the rows. */
const modelShare = 3 / 4;

/** Returns the options with the default cut, which is raised until the server fits into memory, at most to half of the layers. */
export function withDefaultCut<Options extends Omit<RecipeOptions, 'reading'>>(
  options: Options,
  checkpoint: Checkpoint,
  memory = bufferBytes(),
): Options {
  const { federation, task } = options;
  if (!federation?.split) return options;
  const { config } = checkpoint;
  for (let cut = defaultCut(task, config.layers); ; cut++) {
    const chosen = { ...options, federation: { ...federation, split: { ...federation.split, cut } } };
    if (cut >= Math.floor(config.layers / 2)) return chosen;
    const limits = { memory: modelShare * memory, holding: simulatedSplitHolding(config, cut) };
    if (memoryShortage(checkpoint, defineAskedModel(checkpoint, chosen), [], 'int16', limits) === null) return chosen;
  }
}
