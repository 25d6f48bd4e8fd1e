// What the terms of a round ask of a hospital's training, beside its own loss.

import { labelOffsets } from '../../aggregation/label-mix.ts';
import { isHeldBack } from '../../aggregation/lora-factors.ts';
import type { Aggregation } from '../../protocol/wire/aggregation-rule.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { RoundRules, TrainerOptions } from '../trainer.ts';
import { countLabels } from '../collapse-detection.ts';

type Round = {
  /** From 1. */
  readonly round: number;
  /** What the round begins with, in the order of the layout. */
  readonly start: Float32Array;
  readonly texts: readonly EncodedText[];
  /** Of the hospitals of the round before, by label; null where that is not known. */
  readonly allLabels: readonly number[] | null;
};

/** How many of the texts have each of so many labels; empty where the terms do not ask for it. */
export function toldLabels(
  aggregation: Aggregation,
  texts: readonly EncodedText[],
  classes: number,
): { readonly labels?: readonly number[] } {
  if (aggregation === 'fedavg' || aggregation.adjustsLosses !== true) return {};
  return { labels: countLabels(texts, classes) };
}

/** Empty where hospitals train as they would by themselves. */
export function roundRules(
  aggregation: Aggregation,
  { round, start, texts, allLabels }: Round,
  classes: number,
): Pick<TrainerOptions, 'roundRules'> {
  if (aggregation === 'fedavg' || !hasRoundRules(aggregation)) return {};
  const { proximal, factors } = aggregation;
  const { labels } = toldLabels(aggregation, texts, classes);
  const rules: RoundRules = {
    ...(proximal === undefined ? {} : { proximal: { start, strength: proximal } }),
    ...(factors === undefined ? {} : { isHeld: (name) => isHeldBack(name, factors, round) }),
    ...(labels === undefined ? {} : { labelOffsets: labelOffsets(labels, allLabels) }),
  };
  return { roundRules: rules };
}

/** Whether hospitals train otherwise in rounds than by themselves. */
function hasRoundRules(aggregation: Aggregation): boolean {
  if (aggregation === 'fedavg') return false;
  const { proximal, factors, adjustsLosses } = aggregation;
  return proximal !== undefined || factors !== undefined || adjustsLosses === true;
}
