// Records which model a training kept. Nothing is claimed about a result or an adapter that has no such record.

import { z } from 'zod';

/**
 * The outcome of fine-tuning.
 * - `kept`: the model has a fine-tuned adapter.
 * - `discarded`: an adapter was fine-tuned, but the validation set favoured the linear stage.
 * - `not-needed`: the linear stage left nothing to gain on the validation set.
 * - `few-labels`: the linear stage started from descriptions, and there were too few positives to show that an adapter is better.
 * - `not-judged`: too few positives were left after holding rows out, but the linear stage on all rows is not the corrected description.
 * - `not-reached`: the model is the linear stage, saved before fine-tuning had a result.
 * - `head-only`: the recipe trains only the head, and the model is the linear stage.
 * - `head-steps`: the recipe trains only the head, and the model comes from gradient steps.
 */
export const fineTuningSchema = z.enum([
  'kept',
  'discarded',
  'not-needed',
  'few-labels',
  'not-judged',
  'not-reached',
  'head-only',
  'head-steps',
]);
export type FineTuning = z.infer<typeof fineTuningSchema>;

/** The round that a federation without a linear stage kept. It is absent if no validation set made that choice. */
export const keptRoundSchema = z.int().positive().optional();

export const keptModelSchema = z.enum(['fine-tuned', 'linear-stage', 'head']);

export const keptModelOf = (fineTuning: FineTuning): z.infer<typeof keptModelSchema> =>
  fineTuning === 'kept' ? 'fine-tuned' : fineTuning === 'head-steps' ? 'head' : 'linear-stage';

/** Returns the keys with which metrics name their model, or none if the outcome is unknown. */
export const keptFacts = (fineTuning: FineTuning | undefined) =>
  fineTuning === undefined ? {} : { keptModel: keptModelOf(fineTuning), fineTuning };

/** Corrects the outcome for a recipe that trains only the head, whose gradient steps do not fine-tune the language model. */
export function outcomeFor(isHeadOnly: boolean, outcome: FineTuning | undefined): FineTuning | undefined {
  if (!isHeadOnly || outcome === undefined) return outcome;
  return keptModelOf(outcome) === 'linear-stage' ? 'head-only' : 'head-steps';
}
