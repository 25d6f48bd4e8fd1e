// The part of a recipe (common/schemas/recipe.ts) that the options state directly. resolve.ts decides the rest.

import type { SparseConfig } from '../model/adapters/sparse.ts';
import { recipeOptions } from '../../common/options/recorded.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';
import type { Method } from '../../common/schemas/results/run-events.ts';

/** The options that `train` and `simulate` have in common. */
export type SharedOptions = Omit<TrainOptions, 'command' | 'patience' | 'shielded' | 'newHead' | 'folds'>;

/** Returns the configuration for training selected weight rows of the base model (SPF), if the user chose it. */
export function sparseOf({ spf, spfRanking }: Pick<SharedOptions, 'spf' | 'spfRanking'>): {
  readonly sparse?: SparseConfig;
} {
  return spf === null ? {} : { sparse: { ratio: spf, ranking: spfRanking } };
}

/** Returns the part of a recipe that the options state directly. */
export function statedSettings(options: SharedOptions) {
  return {
    task: options.task,
    ...recipeOptions(options),
    ...(options.readsMean && { readsMean: true as const }),
    ...(options.pooling !== null && options.pooling !== 'auto' && { pooling: options.pooling }),
    ...sparseOf(options),
    ...(options.dpSgd && { dpSgd: options.dpSgd }),
  };
}

/** Returns the number of frozen layers that the user asked for, or null. For a split model, `--cut` is where the server begins. */
export function askedFrozenLayers(options: SharedOptions & { readonly method?: Method }): number | null {
  return options.method === 'split' ? null : (options.frozenLayers ?? options.cut);
}
