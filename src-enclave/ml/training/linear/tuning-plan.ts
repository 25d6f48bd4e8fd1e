// Decides how an adapter is fine-tuned, from the training mode, the recipe and what the linear stage has found. Trainers, coordinators and
// cost estimates only carry out this plan. The function is pure, so a resumed run or study makes the same plan again.

import { tuningConstants, type TuningMode } from '../../../common/options/tuning-policy.ts';
import type { LinearTerms, Revised } from '../../../common/wire/linear-sums.ts';
import { hasManyWindows } from '../batching/windows.ts';
import type { DivergenceCheck } from '../divergence.ts';
import type { KeptFacts } from './fit-linear.ts';

/** What is known before the linear stage. */
export type TuningSettings = Revised &
  Pick<LinearTerms, 'tuningFactor' | 'maxServerRate'> & {
    readonly mode: TuningMode;
    readonly isMultiLabel?: boolean;
    readonly divergence?: DivergenceCheck | undefined;
    /** The recipe's limit on restarts. With null, as under differential privacy, `train` also keeps its last checkpoint. */
    readonly restarts?: number | null | undefined;
    /** True if the user configured fine-tuning, so it runs even if the linear stage leaves nothing to gain. */
    readonly isTuningAsked?: boolean;
    /** True if the recipe's number of epochs must not change. */
    readonly hasFixedEpochs?: boolean;
    /** For split training: the number of all layers divided by the number of trained layers. */
    readonly layerSaving?: number;
  };

/** What the linear stage has found. A cost estimate gives only the counts, and so assumes that the stage fits well. */
type TuningFacts = Partial<Pick<KeptFacts, 'isUnsolved' | 'hasRandomHead'>> & {
  readonly counts: Pick<KeptFacts['counts'], 'rows' | 'windows'>;
};

export type TuningPlan = {
  /** True if fine-tuning is skipped when the validation set shows nothing to gain. */
  readonly skipsIfSolved: boolean;
  /** True if the linear stage was fitted on long texts. */
  readonly isLong: boolean;
  /** The maximum number of epochs over long texts. If it is undefined, the recipe's epochs apply. */
  readonly maxEpochs: number | undefined;
  /** No further epoch begins after this many steps. It is undefined if there is no such limit. */
  readonly ampleSteps: number | undefined;
  /** True if steps read only the key passages of a text (../head-first/key-passages.ts). */
  readonly readsKeyPassages: boolean;
  /** The adapter's learning rate is divided by this. The head's stays as it is. */
  readonly rateDivisor: number;
  /** The largest factor by which the server extends a round's mean update. */
  readonly maxServerRate: number;
  readonly maxRestarts: number;
  /** If false, only a loss that is not finite causes a restart. */
  readonly detectsCollapse: boolean;
  /** This check causes a restart even from learning rates that the user has set. */
  readonly divergence: DivergenceCheck | undefined;
  /** True if an earlier epoch or round is kept when it was clearly better on the validation set. */
  readonly keepsBest: boolean;
  /** True if rounds are shortened or extended according to the training loss. */
  readonly adaptsLength: boolean;
};

/**
 * Undoes the higher learning rate of a fitted head if the head is random, because large steps could keep it from learning at all. A hospital
 * that trains in rounds calls this itself, since the server announces only `hasRandomHead`.
 */
export function rateDivisorFor(
  { tuningFactor = 1 }: Pick<LinearTerms, 'tuningFactor'>,
  hasRandomHead: boolean,
): number {
  return hasRandomHead ? tuningFactor : 1;
}

function epochsOverLongTexts({ layerSaving = 1 }: TuningSettings, facts: TuningFacts): number {
  const { minEpochs, maxEpochs, windowsPerText } = tuningConstants.longTexts;
  if (facts.isUnsolved) return maxEpochs;
  const affordable = Math.floor((windowsPerText * facts.counts.rows) / facts.counts.windows);
  const epochs = Math.max(facts.hasRandomHead ? 1 : minEpochs, affordable);
  // Fewer trained layers make a step cheaper, and need more steps to learn as much.
  return Math.min(maxEpochs, Math.ceil(epochs * layerSaving));
}

/** @param facts Null if there is no linear stage, or if it was abandoned. */
export function planTuning(settings: TuningSettings, facts: TuningFacts | null): TuningPlan {
  const { mode, restarts, divergence, maxServerRate = 1 } = settings;
  const isLong = facts !== null && hasManyWindows(facts.counts);
  const hasRandomHead = facts?.hasRandomHead === true;
  // In rounds, every hospital trains the epochs that the terms state.
  const areEpochsOpen = !settings.hasFixedEpochs && mode !== 'rounds';
  // These modes store no limit of their own. After a linear stage their learning rates are the defaults, which may be lowered.
  const hasDefaultLimit = facts !== null && (mode === 'local-only' || mode === 'split');
  const maxRestarts = hasDefaultLimit || divergence ? tuningConstants.collapse.maxRestarts : (restarts ?? 0);
  return {
    // A study's terms state its rounds, so only the study office may end it sooner. The validation set still rejects a worse adapter.
    skipsIfSolved: (mode === 'train' || mode === 'local-only') && facts !== null && !settings.isTuningAsked,
    isLong,
    maxEpochs: isLong && areEpochsOpen ? epochsOverLongTexts(settings, facts) : undefined,
    ampleSteps: facts === null ? undefined : tuningConstants.linearStage.ampleSteps,
    // A head that fits poorly, as it does when the label depends on word order, cannot point to the key passages.
    readsKeyPassages: isLong && !facts.isUnsolved && !hasRandomHead,
    rateDivisor: rateDivisorFor(settings, hasRandomHead),
    maxServerRate: hasRandomHead ? 1 : maxServerRate,
    // In rounds, the server sees neither the losses nor the gradients of single steps, and one hospital cannot restart the shared adapter.
    maxRestarts: mode === 'rounds' ? 0 : maxRestarts,
    // The thresholds of a collapse assume one label for each text.
    detectsCollapse: !settings.isMultiLabel,
    divergence,
    keepsBest: mode !== 'train' || restarts !== null,
    // Only in synchronous training does every step cost a network exchange.
    adaptsLength: mode === 'synchronous' && areEpochsOpen && !isLong,
  };
}
