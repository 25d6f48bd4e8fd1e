// The settings that a model is trained with, in one shape for `train`, `simulate` and `study`.
// resolve.ts decides them, stored.ts converts them to and from plan.json and study.json, and schedule.ts derives the options of
// the optimisers from them.

import type { SparseConfig } from '../model/adapters/sparse.ts';
import { recipeOptions } from '../../common/options/recorded.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';
import type {
  HeadSteps,
  RunPlan,
  Split,
  SplitLinear,
  TrainingNumber,
  Method,
} from '../../common/schemas/results/run-events.ts';
import type { WantedPrivacy } from '../../common/schemas/dp/dp-plan.ts';
import type { StudyRecipe } from '../../common/schemas/study/study.ts';
import type { LinearTerms } from '../../common/wire/linear-sums.ts';
import type { minOtherRowsInSum } from '../../common/wire/masked-steps.ts';
import type { Aggregation } from '../../common/wire/aggregation-rule.ts';

/** The settings of synchronous training (FedSGD). */
export type StepsRecipe = {
  /**
   * The hyperparameters that the server adapts once it learns the hospitals' total row count. The list is empty if that count was known in
   * advance.
   */
  readonly fitted: readonly TrainingNumber[];
  /** True if training may run longer or end sooner, depending on the loss. */
  readonly isLengthOpen: boolean;
  /** The steps that fit the head before the adapter is trained, or null if both are trained from the first step. */
  readonly head: HeadSteps | null;
  /** The minimum number of a secure sum's rows outside any one hospital. */
  readonly minOtherRows?: typeof minOtherRowsInSum;
};

/** `linear` is the linear stage, which fits linear models before fine-tuning. It replaces `steps.head`, which remains as its fallback. */
export type FederationRecipe = { readonly rounds: number; readonly aggregation: Aggregation } & Readonly<
  | { mode: 'rounds'; linear: LinearTerms | undefined; steps?: never }
  | { mode: 'steps'; linear: LinearTerms | undefined; steps: StepsRecipe }
  | { mode: 'split'; linear: SplitLinear | undefined; steps?: never }
>;

/** `epochs` counts the passes of one round. In synchronous training it can be a fraction. */
export type Recipe = Readonly<Omit<StudyRecipe, 'from' | 'keptLayers' | 'headFirst' | 'split' | 'privacy'>> & {
  readonly split?: Split | undefined;
  readonly privacy?: WantedPrivacy | undefined;
  /** The number of lower layers that get no adapter. Their output is computed once for each text. */
  readonly frozenLayers: number;
  /** The warm-up that a stored run began with. `warmup` is set only if the user chose one. */
  readonly plannedWarmup?: number;
  /** The factor by which the default learning rates were lowered for this model. The rates above already include it. */
  readonly rateFactor?: number;
  /** Set if the head is fitted on the frozen model before the adapter is trained. */
  readonly headFirst: NonNullable<RunPlan['training']['headFirst']> | null;
  /** How often training may restart with lower learning rates, or null if it is not monitored for a collapse. */
  readonly restarts: number | null;
  /** The settings of federated training, or null for centralised training. */
  readonly federation: FederationRecipe | null;
};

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

/** Returns the number of passes over the rows in all rounds together. */
export const passesOf = ({ epochs, federation }: Recipe): number => Math.round((federation?.rounds ?? 1) * epochs);

/** Returns the number of frozen layers that the user asked for, or null. For a split model, `--cut` is where the server begins. */
export function askedFrozenLayers(options: SharedOptions & { readonly method?: Method }): number | null {
  return options.method === 'split' ? null : (options.frozenLayers ?? options.cut);
}
