// The vectors of an asked model all end in the same prompt, so they share one direction that is several times as long as their differences.
// It would use up the clipping norm of DP-SGD. It is therefore measured on made-up passages and mostly removed from each gradient before
// clipping, which leaves the privacy guarantee unchanged.

import { sumBy } from '../../../common/base/sums.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { ModelSession } from '../model-session.ts';
import { backgroundPassages } from '../head-first/description-texts.ts';

const passages = 8;
const decimals = 4;

/** Returns the mean vector of made-up passages, with a length of 1. @param tokenizer The result of `withQuestion`. */
export async function measureSharedDirection(
  session: ModelSession,
  tokenizer: Pick<TextTokenizer, 'encode' | 'join'>,
  initial: Float32Array,
): Promise<number[]> {
  const { hiddenSize, maxPositions } = session.definition.config;
  const texts = backgroundPassages()
    .slice(0, passages)
    .map((passage) => tokenizer.encode(passage, { addSpecialTokens: false }).ids)
    .map((ids) => ({
      ...tokenizer.join(ids, null, { maxTokens: maxPositions, cut: 'longest-first' }),
      target: classTarget(0),
    }));
  const vectors = await session.vectors(texts, initial);
  const sum = Array.from({ length: hiddenSize }, (_, at) => sumBy(vectors, (vector) => vector[at] ?? 0));
  const length = Math.hypot(...sum);
  // JSON cannot store a negative zero.
  return sum.map((value) => Number((value / length).toFixed(decimals)) || 0);
}
