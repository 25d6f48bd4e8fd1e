// A trained classifier in the form in which runs evaluate and save it.

import { flatParameters } from '../../engine/parameter-layout.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { KeptModel } from '../linear/fit-linear.ts';
import type { ProgressOptions } from '../linear/site.ts';
import type { FrozenModel } from './frozen-model.ts';
import type { FineTuning } from '../../../common/schemas/results/kept-model.ts';
import { wordLogitsOf } from '../linear/site-jobs.ts';
import type { Baseline } from '../linear/fit-baseline.ts';

export type Learned = {
  readonly parameters: Float32Array;
  readonly words: WordHead | null;
  /** The calibration and thresholds, fitted on rows that the model was not trained on. */
  readonly decision: Decision | null;
  /** The TF-IDF baseline that a study fitted with the model. It is null at a single site, and if no words were counted. */
  readonly baseline: Baseline | null;
  /** True if more than the head was trained and kept. */
  readonly isTuned: boolean;
  /** Absent until it is known whether fine-tuning is kept. */
  readonly fineTuning?: FineTuning | undefined;
  /** The linear stage, if a fine-tuned model has replaced it. */
  readonly linear?: Pick<Learned, 'logits' | 'decision'> | undefined;
  /** The parameters of the fine-tuned adapter, if the linear stage was kept instead. They are tested, but never saved. */
  readonly discarded?: Float32Array | undefined;
  /** Returns the logits of texts, before calibration. */
  readonly logits: (texts: readonly EncodedText[]) => Promise<readonly Float64Array[]>;
};

/** Converts a complete model to the form in which runs evaluate and save it. */
export function asLearned(
  frozen: FrozenModel,
  { adapter, words, decision, baseline }: KeptModel['model'] & Pick<Learned, 'baseline'>,
  progress: ProgressOptions,
): Omit<Learned, 'isTuned'> {
  const parameters = flatParameters(frozen.session.definition.layout, adapter);
  const logits: Learned['logits'] = async (texts) => {
    const ofModel = await frozen.logitsAt(parameters, texts, progress);
    if (words === null) return ofModel;
    const ofWords = await wordLogitsOf(words, texts, progress);
    return ofWords.map((row, at) => row.map((logit, label) => logit + (ofModel[at]?.[label] ?? 0)));
  };
  return { parameters, words, decision, baseline, logits };
}
