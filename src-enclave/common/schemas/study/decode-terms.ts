// Derives the facts that many readers of a study's terms need, as a union tagged by training mode. The decoded value is never stored,
// hashed or sent.

import type { ModelOwner } from '../../options/model-owner.ts';
import { expectDefined } from '../../base/expect.ts';
import { isSecure, type Aggregation } from '../../wire/aggregation-rule.ts';
import type { LinearTerms } from '../../wire/linear-sums.ts';
import type { WantedPrivacy } from '../dp/dp-plan.ts';
import {
  fittedNumbersOf,
  passesOf,
  type FederationRecipe,
  type Split,
  type SplitLinear,
  type TrainingNumber,
} from '../recipe.ts';
import type { StudyTerms } from './stored-terms.ts';

type Steps = NonNullable<StudyTerms['stepping']> & NonNullable<FederationRecipe['steps']>;

/** Training in rounds (FedAvg), synchronous training (FedSGD) or split training. `linear` is the linear stage, if there is one. */
type ByMode = Readonly<
  | { mode: 'rounds'; linear: LinearTerms | undefined; steps?: never; split?: never }
  | { mode: 'steps'; linear: LinearTerms | undefined; steps: Steps; split?: never }
  | { mode: 'split'; linear: SplitLinear | undefined; steps?: never; split: Split }
>;

type Schedule = {
  readonly rounds: number;
  /** The planned epochs of all rounds together. */
  readonly totalEpochs: number;
  /** The hyperparameters that the server adapts to the hospitals' rows. */
  readonly fitted: readonly TrainingNumber[];
  readonly restarts: number;
  /** True if the head is fitted on the frozen model before the adapter is trained. */
  readonly fitsHeadFirst: boolean;
  /** True if no fine-tuning follows the linear stage. */
  readonly isLinearOnly: boolean;
  /** True if secure sums choose the kept round without a linear stage. In split training, the server chooses it alone. */
  readonly hasValidationSums: boolean;
};

type Protections = {
  readonly aggregation: Aggregation;
  /** True if model updates are sent with secure aggregation. */
  readonly isSecure: boolean;
  /** The differential privacy that the terms require. In rounds, a hospital may choose a stricter setting. */
  readonly privacy: WantedPrivacy | undefined;
  /** True if the trained model never leaves the server. */
  readonly keepsModel: boolean;
  readonly modelFor: ModelOwner;
};

/** The part of the stored terms that determines the training. */
type TrainingTerms = Pick<StudyTerms, 'recipe' | 'stepping' | 'modelForOffice'> & { schema?: 2 };

/** Decoded terms have no `schema`, so the compiler refuses them wherever terms are hashed or signed. */
export type DecodedTerms<Terms = StudyTerms> = Omit<Terms, 'schema'> & ByMode & Schedule & Protections;
export type TermsIn<Mode extends ByMode['mode']> = Extract<DecodedTerms, { mode: Mode }>;

export function decodeTerms<Terms extends TrainingTerms>(terms: Terms): DecodedTerms<Terms> {
  const { schema: _schema, ...unchanged } = terms;
  const { recipe, stepping } = terms;
  const { split, privacy, headFirst, federation } = recipe;
  const { rounds, aggregation, steps, linear } = federation;
  const modelFor: ModelOwner = split?.keepsModel ? 'server' : terms.modelForOffice ? 'office' : 'everyone';
  const common = {
    ...unchanged,
    rounds,
    totalEpochs: passesOf(recipe),
    fitted: fittedNumbersOf(recipe),
    restarts: recipe.restarts ?? 0,
    fitsHeadFirst: Boolean(split ? headFirst && !privacy : steps ? steps.head : linear),
    isLinearOnly: linear?.isFinal === true,
    hasValidationSums: recipe.keepsBestRound === true && !split,
    aggregation,
    isSecure: isSecure(aggregation),
    privacy,
    keepsModel: modelFor === 'server',
    modelFor,
  };
  if (split) return { ...common, mode: 'split', split, linear: split.linear };
  if (steps) return { ...common, mode: 'steps', steps: { ...steps, ...expectDefined(stepping, 'stepping') }, linear };
  return { ...common, mode: 'rounds', linear };
}

/** Returns the linear stage if it is fitted from the hospitals' secure sums. In split training, the server fits it alone. */
export const summedStageOf = ({ recipe }: StudyTerms): LinearTerms | undefined => recipe.federation.linear;
