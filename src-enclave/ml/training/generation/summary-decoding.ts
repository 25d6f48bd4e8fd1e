// Adjusts the logits of a model that summarises. With plain greedy decoding, a small model falls into loops and drifts from its input
// (Holtzman et al. 2020). The two strengths were chosen on held-out conversations of MTS-Dialog.
// Repeated phrases are not penalised, because a model then changes dates and ages in order to escape a loop.

import { meanOf } from '../../../common/base/sums.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { EncodedText } from '../batching/encode.ts';
import { minRestatedShare, restatedShare } from '../grounding/restating.ts';

export type Decoder = Pick<TextTokenizer, 'decode'>;
/** Adjusts the logits of the next token in place, given the tokens that have been written. */
type Adjustment = (logits: Float32Array, written: readonly number[]) => void;

/** The amount that is added to the logit of every token of the prompt. */
const inputBias = 1;
/** The amount that is taken from a word's logit for each time that the word is among the latest `penaltyWindow` tokens. */
const frequencyPenalty = 0.6;
const penaltyWindow = 128;

/** A list rightly repeats denials and sides, and another word in their place would reverse a statement. */
const repeatable =
  /^(?:no|nor|not|never|neg|negative|without|den|denie[sd]|left|right|kein\p{L}*|nicht|ohne|link\p{L}*|recht\p{L}*)$/iu;

/** Shorter responses are labels, between which a bias would choose unfairly. */
const minResponseTokens = 8;
/** Shorter prompts are questions, with nothing to summarise. */
export const minPromptTokens = 64;

/** JSON rightly repeats its keys. */
export const isProse = (text: string): boolean => !/[{}]|":|\["/u.test(text);

/** The share of a model's responses that may be JSON while it counts as writing prose. */
const maxJsonShare = 0.05;

/** Returns true if these texts' responses are prose, and not JSON or labels. */
export function writesProse(texts: readonly EncodedText[], tokenizer: Decoder): boolean {
  const responses = texts.map((text) => Array.from(text.ids).slice(completionStart(text)));
  const jsonShare = meanOf(responses.map((ids) => (isProse(tokenizer.decode(ids)) ? 0 : 1)));
  return jsonShare <= maxJsonShare && meanOf(responses.map(({ length }) => length)) >= 2 * minResponseTokens;
}

/** Returns a test of whether a response is prose that restates this prompt. */
export function restatingTest(prompt: readonly number[], tokenizer: Decoder): (written: readonly number[]) => boolean {
  const tokens = new Set(prompt);
  return (written) => {
    if (prompt.length < minPromptTokens || written.length < minResponseTokens) return false;
    return (
      restatedShare(tokens, written) >= minRestatedShare && isProse(tokenizer.decode(written.slice(-penaltyWindow)))
    );
  };
}

/** True for a token that begins a word. Numbers, punctuation and the later parts of a word are never penalised. */
function isPenalised(id: number, tokenizer: Decoder): boolean {
  // Some tokenizers drop the space before a text's first token, so the token is decoded twice.
  const word = /\s(\p{L}+)$/u.exec(tokenizer.decode([id, id]))?.[1];
  return word !== undefined && !repeatable.test(word);
}

/** @param spared How often each token may be written before it is penalised. */
export function summaryAdjustment(
  prompt: readonly number[],
  stopIds: ReadonlySet<number>,
  tokenizer: Decoder,
  spared: ReadonlyMap<number, number> = new Map(),
): Adjustment {
  const favoured = new Set([...prompt, ...stopIds]);
  const penalties = new Map<number, number>();
  return (logits, written) => {
    for (const id of favoured) logits[id] = (logits[id] ?? 0) + inputBias;
    // A penalty after a number could change its unit.
    if (/\d$/u.test(tokenizer.decode(written.slice(-1)))) return;
    for (const [id, count] of countsOf(written.slice(-penaltyWindow))) {
      const penalty = penalties.get(id) ?? (isPenalised(id, tokenizer) ? frequencyPenalty : 0);
      penalties.set(id, penalty);
      logits[id] = (logits[id] ?? 0) - penalty * Math.max(0, count - (spared.get(id) ?? 0));
    }
  };
}

const countsOf = (ids: readonly number[]): ReadonlyMap<number, number> =>
  new Map([...Map.groupBy(ids, (id) => id)].map(([id, all]) => [id, all.length]));

/**
 * Adjusts the logits only while the response is prose that restates a long prompt. A word is penalised only beyond its count in the
 * prompt, so that a rewritten letter can repeat what the letter repeats.
 */
export function automaticAdjustment(
  prompt: readonly number[],
  stopIds: ReadonlySet<number>,
  tokenizer: Decoder,
): Adjustment {
  const counts = countsOf(prompt);
  const adjust = summaryAdjustment(prompt, stopIds, tokenizer, counts);
  const restates = restatingTest(prompt, tokenizer);
  return (logits, written) => {
    if (restates(written)) adjust(logits, written);
  };
}
