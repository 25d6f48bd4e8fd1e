// The settings for how a model reads its input texts. Plans, terms and adapter folders all store them, so that inference always matches
// training. Without `whole` and `window`, a text is one sequence that is truncated at `maxTokens`.

import { z } from 'zod';
import { trainingOptions } from './table.ts';
import { formSchema } from '../schemas/tasks/fields/form.ts';

/** The maximum number of tokens in a text that is read in full, which is roughly a hundred pages. Longer texts are rejected. */
export const maxTextTokens = trainingOptions.maxTokens.max;

export const maxQuestionLength = 400;

/** Returns how many layers a classifier with a question computes. The last third mostly prepares the next token, which a head does not need. */
export const askedLayers = (layers: number): number => Math.ceil((2 * layers) / 3);

export const readingFields = {
  /** The maximum number of tokens in one text, including the model's special tokens. */
  maxTokens: z.int().min(1).max(maxTextTokens),
  /**
   * When labelling, a text over `maxTokens` is rejected rather than truncated. When generating, the prompt may use the tokens that the
   * response does not need.
   */
  whole: z.literal(true).optional(),
  /** Set if a prompt that is too long loses its middle. Otherwise it loses its end. */
  truncation: z.literal('middle').optional(),
  /** A text with more tokens than this is read in windows, whose logits are pooled. */
  window: z.int().min(8).max(8192).optional(),
  /** Set if a text is read as statements (../notes), each in a window of its own. With `joined-if-short`, a short text is one window. */
  statements: z.enum(['separate', 'joined-if-short']).optional(),
  /**
   * Set if an entity model has a window head, and ends each entity with its list item or paragraph (ml/tasks/spans). A model without it
   * does neither. A change to these rules or to the decoding needs a new value.
   */
  tagger: z.literal('window').optional(),
  /** True if all notes of a patient are joined into one text, which has one label. */
  patientLevel: z.boolean().optional(),
  /** The question that a generative model is asked about each window, to classify it (ml/model/asked-model.ts). */
  question: z.string().min(1).max(maxQuestionLength).optional(),
  /** The system prompt for questions, and for conversations that have none of their own. */
  system: z.string().min(1).max(20_000).optional(),
  /** True if the model writes a reasoning block before each response. Otherwise, a template's empty block is part of the prompt. */
  thinking: z.boolean().optional(),
  /** The form that structured extraction fills from each text. */
  form: formSchema.optional(),
  /** Set if a generative model fills the form, in windows of `maxTokens` tokens. Otherwise the linear extractor does. */
  extractor: z.literal('generative').optional(),
};
export type Reading = z.infer<z.ZodObject<typeof readingFields>>;

/** Returns the form if the model is the linear extractor, which takes no training steps. */
export const linearForm = ({ form, extractor }: Pick<Reading, 'form' | 'extractor'>): Reading['form'] =>
  extractor === undefined ? form : undefined;

/** Extracts only the reading settings from an object that includes them. */
export function readingOf({
  maxTokens,
  whole,
  truncation,
  window,
  statements,
  tagger,
  patientLevel,
  question,
  system,
  thinking,
  form,
  extractor,
}: Reading): Reading {
  return {
    maxTokens,
    ...(system === undefined ? {} : { system }),
    ...(thinking === true && { thinking }),
    ...(form && { form }),
    ...(extractor && { extractor }),
    ...(whole && { whole }),
    ...(truncation && { truncation }),
    ...(window === undefined ? {} : { window }),
    ...(statements && { statements }),
    ...(tagger && { tagger }),
    ...(patientLevel === true && { patientLevel }),
    ...(question === undefined ? {} : { question }),
  };
}

/** The default for an adapter or a published classifier that has no reading settings. */
export const plainReading: Reading = { maxTokens: 128 };

/** True if the texts to be labelled are read in full, in windows, so that none is truncated. */
export const isReadWhole = ({ whole, window }: Reading): boolean => whole === true && window !== undefined;
