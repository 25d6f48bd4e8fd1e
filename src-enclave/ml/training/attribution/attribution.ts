// Attributes a prediction to the tokens of a text with integrated gradients (Sundararajan, Taly and Yan 2017, arXiv 1703.01365). The
// baseline is the same text with every word blanked. The attributions add up to the change in the predicted label's logit margin.

import { expectDefined } from '../../../common/base/expect.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { ModelSession } from '../model-session.ts';

/** The number of integration points on the path from the blanked text to the real one. */
const steps = 24;

const blanks = ['[MASK]', '<mask>', '[PAD]', '<pad>', '[UNK]', '<unk>'] as const;

type Range = readonly [start: number, end: number];

function blanked(text: EncodedText, tokenizer: TextTokenizer, padTokenId: number, [start, end]: Range): EncodedText {
  const special = new Set(tokenizer.specialIds);
  const blank = blanks.map((token) => tokenizer.tokenId(token)).find((id) => id !== null) ?? padTokenId;
  return { ...text, ids: Array.from(text.ids, (id, at) => (special.has(id) || at < start || at >= end ? id : blank)) };
}

/** Returns the weights that turn logits into the top label's margin over the runner-up. */
export function contrastOf(logits: Float32Array): Float32Array {
  const order = [...logits.keys()].toSorted((a, b) => (logits[b] ?? 0) - (logits[a] ?? 0));
  return Float32Array.from(logits, (_, answer) => (answer === order[0] ? 1 : answer === order[1] ? -1 : 0));
}

/**
 * Returns each token's contribution to the logit margin that `contrast` defines. Positive values support the prediction, and negative ones
 * oppose it. Returns null for a prompt-tuning adapter, which sits between the tokens and the model.
 * @param range The tokens to blank. The others, such as those of a question, stay in the baseline.
 */
export async function tokenAttributions(
  session: ModelSession,
  tokenizer: TextTokenizer,
  text: EncodedText,
  contrast: Float32Array,
  parameters: Float32Array,
  range: Range = [0, text.ids.length],
): Promise<Float64Array | null> {
  const { adapterConfig, config } = session.definition;
  if (adapterConfig.kind === 'prompt') return null;
  const both = [text, blanked(text, tokenizer, config.padTokenId ?? 0, range)];
  const [own, blank] = await session.hiddenStates(both, both.length, 0, parameters);
  const [to, from] = [expectDefined(own, 'text'), expectDefined(blank, 'blanked text')];
  const way = Array.from({ length: steps }, (_, step) =>
    from.map((value, index) => value + ((step + 0.5) / steps) * (expectDefined(to[index], 'number') - value)),
  );
  const slopes = await session.leadGradients(
    way.map(() => text),
    way,
    contrast,
    parameters,
  );
  const { hiddenSize } = config;
  return Float64Array.from(text.ids, (_, token) => {
    let share = 0;
    for (let index = token * hiddenSize; index < (token + 1) * hiddenSize; index++) {
      const slope = slopes.reduce((sum, ofStep) => sum + (ofStep[index] ?? 0), 0) / steps;
      share += slope * ((to[index] ?? 0) - (from[index] ?? 0));
    }
    return share;
  });
}
