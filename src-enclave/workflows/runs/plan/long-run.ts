// Estimates the duration of a long run before training starts.

import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { formatCount } from '../../../reports/format.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { measurePace, tokenProducts, type Computer } from '../compute/measure-pace.ts';

const longSeconds = 1800;
/** The number of multiplications that a slow core does in `longSeconds`. For less work than this, the speed is not measured. */
const fewProducts = 5e9 * longSeconds;

/**
 * Returns a message with the estimated duration if training takes half an hour or more, and null otherwise.
 * @param passes The number of forward passes over these texts, with backward passes counted by their relative cost.
 */
export async function longRunMessage(
  { config, head }: Pick<ModelDefinition, 'config' | 'head'>,
  texts: readonly EncodedText[],
  passes: number,
  computer: Computer,
  paceOf = measurePace,
): Promise<string | null> {
  const tokens = texts.reduce((sum, { ids }) => sum + ids.length, 0);
  const logits = head.kind === 'languageModel' ? (config.vocabSize * config.hiddenSize) / 2 : 0;
  const productsOf = (length: number): number => length * (tokenProducts(config, length) + logits);
  const products = passes * sumBy(texts, (text) => sumBy(text.windows ?? [text.ids.length], productsOf));
  if (products < fewProducts) return null;
  const seconds = products * (await paceOf(computer));
  if (seconds < longSeconds) return null;
  const duration =
    seconds < 3600
      ? `${Math.round(seconds / 600) * 10} minutes`
      : `${(seconds / 3600).toFixed(seconds < 36_000 ? 1 : 0)} hours`;
  return `Training on ${formatCount(tokens)} tokens takes roughly ${duration} on this computer's CPU. You can stop the run and resume it later.`;
}
