// The inputs of `resolveRecipe`: what the user chose, and what is known about the model and the data.

import type { Reading } from '../../common/options/reading.ts';
import type { Together } from '../../common/schemas/results/run-events.ts';
import type { HeadSteps, Split } from '../../common/schemas/recipe.ts';
import type { Aggregation } from '../../common/wire/aggregation-rule.ts';
import type { EncodedText } from '../training/batching/encode.ts';
import { areLong, windowCount } from '../training/batching/windows.ts';
import { textsByPerson } from '../training/dp/dp-sgd.ts';
import type { SharedOptions } from './recipe.ts';
import type { Savings } from '../../common/wire/step-compression.ts';

export type FederationOptions = {
  readonly rounds: number;
  readonly aggregation: Aggregation;
  /** The choice between synchronous training and training in rounds, or null if the user did not choose. */
  readonly together: Together | null;
  /** The speed of the slowest hospital's connection in Mbit/s. */
  readonly line: number;
  /** The training rows of all hospitals together, if the study office states them. */
  readonly expectedRows?: number;
  readonly split: Split | null;
  /** True if Cloister's coordinator aggregates no rounds, because a Flower strategy does or the study only validates a model. */
  readonly lacksCoordinator?: boolean;
  /** True if a head is trained for all rounds although the linear stage would suffice. Scripts rely on the rounds of studies with pads. */
  readonly keepsRounds?: boolean;
};

export type RecipeOptions = SharedOptions & {
  readonly classes: readonly string[];
  readonly reading: Reading;
  /** The options of federated training, or null for centralised training. */
  readonly federation: FederationOptions | null;
};

export type ModelFacts = {
  readonly hiddenSize: number;
  /** True if the head is a new linear layer on one vector for each text. */
  readonly hasLinearHead: boolean;
  /** The names of the head's tensors. */
  readonly headTensors: readonly string[];
  /** True if training continues from the classifier that the model was published with. */
  readonly hasPublishedHead: boolean;
  /**
   * The plan for the head-only training steps, with a learning rate and L2 penalty that suit the scale of the encoder's vectors. Null if
   * that scale was not measured.
   */
  readonly headSteps: HeadSteps | null;
  /** It is measured only for an asked model whose head is trained with DP-SGD (training/dp/shared-direction.ts). */
  readonly sharedDirection?: number[];
  /** Returns the size of the trained tensors in float32. */
  readonly adapterBytes: (frozenLayers: number) => number;
  readonly savings?: (frozenLayers: number) => Savings;
};

type HospitalFacts = { readonly rows: number; readonly people: number; readonly labelCounts: readonly number[] };

/** Facts about the training rows. They are unknown when a study is created, because the rows are at the hospitals. */
export type DataFacts = {
  readonly rows: number;
  readonly people: number;
  /** The number of sequences that the model reads for all rows. */
  readonly windows: number;
  /** True for documents rather than sentences. */
  readonly isLong: boolean;
  /** The facts about each hospital. The list is empty for centralised training. */
  readonly hospitals: readonly HospitalFacts[];
};

export function dataFactsOf(
  train: readonly EncodedText[],
  hospitals: readonly { readonly texts: readonly EncodedText[]; readonly labelCounts: readonly number[] }[],
): DataFacts {
  const sizeOf = (texts: readonly EncodedText[]) => ({ rows: texts.length, people: textsByPerson(texts).length });
  return {
    ...sizeOf(train),
    windows: windowCount(train),
    isLong: areLong(train),
    hospitals: hospitals.map(({ texts, labelCounts }) => ({ ...sizeOf(texts), labelCounts })),
  };
}
