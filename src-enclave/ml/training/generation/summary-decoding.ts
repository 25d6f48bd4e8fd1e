// Adjusts the logits of a model that summarises. With plain greedy decoding, a small model falls into loops and drifts from its input
// (Holtzman et al. 2020). The two strengths were chosen on held-out conversations (docs/reference/note-study.md).

import { meanOf } from '../../../common/base/sums.ts';
import type { Decoding } from '../../../common/schemas/results/generation-metrics.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { EncodedText } from '../batching/encode.ts';
import { evenlySpread } from '../evaluation/evaluation.ts';
import { jsonIn } from '../evaluation/text-metrics.ts';
import { restatesInput } from '../grounding/restating.ts';

type Decoder = Pick<TextTokenizer, 'decode'>;
type DecodingModel = { readonly isPrivate: boolean; readonly fillsForm: boolean };

/** The amount that is added to the logit of every token of the prompt. */
const inputBias = 1;
/** The amount that is taken from a word's logit for each time that the word is among the latest `penaltyWindow` tokens. */
const frequencyPenalty = 0.6;
const penaltyWindow = 128;

/** A list rightly repeats denials and sides, and another word in their place would reverse a statement. */
const repeatable =
  /^(?:no|nor|not|never|neg|negative|without|den|denie[sd]|left|right|kein\p{L}*|nicht|ohne|link\p{L}*|recht\p{L}*)$/iu;

/** Fewer texts would let single patients decide how a model decodes. */
const examined = { min: 50, max: 500 };
/** Shorter responses are labels, between which a bias would choose unfairly. */
const minResponseTokens = 8;
/** Longer responses rewrite their input, and must be free to depart from it and to repeat what it repeats. */
const maxShareOfPrompt = 0.5;

/** Returns `summary` if the responses of the training texts are prose that shortens the input. */
export function decodingFor(texts: readonly EncodedText[], tokenizer: Decoder, model: DecodingModel): Decoding {
  // Under differential privacy, the training rows must not decide anything else about the model.
  if (model.isPrivate || model.fillsForm) return 'plain';
  const sample = evenlySpread(texts, examined.max);
  if (sample.length < examined.min || !restatesInput(sample)) return 'plain';
  const responses = sample.map((text) => Array.from(text.ids).slice(completionStart(text)));
  const length = meanOf(responses.map((ids) => ids.length));
  const isShortened = length >= minResponseTokens && length <= maxShareOfPrompt * meanOf(sample.map(completionStart));
  const isProse = responses.filter((ids) => jsonIn(tokenizer.decode(ids)) !== null).length < responses.length / 2;
  return isShortened && isProse ? 'summary' : 'plain';
}

/** True for a token that begins a word. Numbers, punctuation and the later parts of a word are never penalised. */
function isPenalised(id: number, tokenizer: Decoder): boolean {
  // Some tokenizers drop the space before a text's first token, so the token is decoded twice.
  const word = /\s(\p{L}+)$/u.exec(tokenizer.decode([id, id]))?.[1];
  return word !== undefined && !repeatable.test(word);
}

/** Returns a function that adjusts the logits of the next token in place, given the tokens that have been written. */
export function summaryAdjustment(
  prompt: readonly number[],
  stopIds: ReadonlySet<number>,
  tokenizer: Decoder,
): (logits: Float32Array, written: readonly number[]) => void {
  const favoured = new Set([...prompt, ...stopIds]);
  const penalties = new Map<number, number>();
  return (logits, written) => {
    for (const id of favoured) logits[id] = (logits[id] ?? 0) + inputBias;
    // A penalty after a number could change its unit.
    if (/\d$/u.test(tokenizer.decode(written.slice(-1)))) return;
    for (const id of written.slice(-penaltyWindow)) {
      const penalty = penalties.get(id) ?? (isPenalised(id, tokenizer) ? frequencyPenalty : 0);
      penalties.set(id, penalty);
      logits[id] = (logits[id] ?? 0) - penalty;
    }
  };
}
