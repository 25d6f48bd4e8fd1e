// Derives what the aggregation rule changes in a hospital's local training: the FedProx term, frozen LoRA factors and logit offsets.

import { labelOffsets } from '../../aggregation/label-mix.ts';
import { isFrozenInRound } from '../../aggregation/lora-factors.ts';
import type { Aggregation } from '../../../common/wire/aggregation-rule.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { RoundRules, TrainerOptions } from '../trainer.ts';
import { countLabels } from '../collapse-detection.ts';

type Round = {
  /** The round, counted from 1. */
  readonly round: number;
  /** The parameters that the round starts from, in the order of the layout. */
  readonly start: Float32Array;
  readonly texts: readonly EncodedText[];
  /** The total label counts of the hospitals in the previous round, or null if they are unknown. */
  readonly allLabels: readonly number[] | null;
};

/** Returns the label counts to send with a contribution, or an empty object if the terms do not use logit-adjusted losses. */
export function reportedLabelCounts(
  aggregation: Aggregation,
  texts: readonly EncodedText[],
  classes: number,
): { readonly labels?: readonly number[] } {
  if (aggregation === 'fedavg' || aggregation.adjustsLosses !== true) return {};
  return { labels: countLabels(texts, classes) };
}

/** Returns the trainer's `roundRules` option, or an empty object if the aggregation rule does not change local training. */
export function roundRules(
  aggregation: Aggregation,
  { round, start, texts, allLabels }: Round,
  classes: number,
): Pick<TrainerOptions, 'roundRules'> {
  if (aggregation === 'fedavg' || !hasRoundRules(aggregation)) return {};
  const { proximal, factors } = aggregation;
  const { labels } = reportedLabelCounts(aggregation, texts, classes);
  const rules: RoundRules = {
    ...(proximal === undefined ? {} : { proximal: { start, strength: proximal } }),
    ...(factors === undefined ? {} : { isHeld: (name) => isFrozenInRound(name, factors, round) }),
    ...(labels === undefined ? {} : { labelOffsets: labelOffsets(labels, allLabels) }),
  };
  return { roundRules: rules };
}

/** Returns true if the aggregation rule changes local training. */
function hasRoundRules(aggregation: Aggregation): boolean {
  if (aggregation === 'fedavg') return false;
  const { proximal, factors, adjustsLosses } = aggregation;
  return proximal !== undefined || factors !== undefined || adjustsLosses === true;
}
