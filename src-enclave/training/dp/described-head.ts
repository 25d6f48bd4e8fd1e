// Initialises a linear head from a description of each label. Under DP-SGD a few positives cannot outweigh the noise, but a head that
// already responds to "pleural effusion" finds them. Only the descriptions and the fixed passages below are read, never a patient's text,
// so this uses none of the privacy budget. The result is an ordinary head (docs/adapter-format.md).

import { expectDefined } from '../../base/expect.ts';
import { dot } from '../../base/sums.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import { classesOf } from '../../model/model-definition.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import type { ModelSession } from '../model-session.ts';

/** Made-up clinical passages that name no finding. A description is inserted between the two sentences of each. */
const neutralPassages = [
  [
    'A 54-year-old woman was admitted to the hospital with symptoms that had begun two weeks earlier.',
    'She had no known allergies.',
  ],
  [
    'The patient is a man with a medical history of several chronic diseases.',
    'He takes his usual medication and lives with his family.',
  ],
  [
    'On physical examination the patient was in good general condition.',
    'The vital signs were stable and there were no other findings.',
  ],
  [
    'Laboratory tests were requested on admission.',
    'Most values were within the normal range, and the tests were repeated the next day.',
  ],
  [
    'An imaging study was performed and compared with the previous one.',
    'The findings were discussed with the specialist.',
  ],
  [
    'Further tests confirmed the diagnosis.',
    'Treatment was started, and the symptoms improved over the following days.',
  ],
  ['The procedure was performed without complications.', 'The patient recovered well and was transferred to the ward.'],
  [
    'The patient was discharged home after one week.',
    'At the follow-up visit six months later there were no new complaints.',
  ],
] as const;

/**
 * How much a logit rises when a vector moves one "spread" in its label's direction. A spread is the root mean square distance of the
 * neutral passages' vectors from their mean, a unit that suits every encoder's scale. A larger value withstands more noise, but training
 * then corrects a poor description more slowly.
 */
const logitsPerSpread = 30;
/** A window has a logit of zero when it lies this many spreads from the neutral mean in a label's direction. */
const thresholdInSpreads = 1 / 3;
const maxPassageTokens = 256;

const minus = (a: Float64Array, b: Float64Array): Float64Array => a.map((value, at) => value - (b[at] ?? 0));

function meanOf(vectors: readonly Float64Array[]): Float64Array {
  const first = expectDefined(vectors[0], 'a vector');
  return first.map((_, at) => vectors.reduce((sum, vector) => sum + (vector[at] ?? 0), 0) / vectors.length);
}

/**
 * Overwrites the weights and the bias of each described label in `head`. The weights point in the direction in which the description
 * moves the vector of a neutral passage.
 * @param session A session of a model whose only trained part is a linear head.
 * @param descriptions The description of each label, by the label's index.
 * @param head The weights [classes, width], followed by the biases.
 */
export async function describeHead(
  session: ModelSession,
  tokenizer: TextTokenizer,
  descriptions: ReadonlyMap<number, string>,
  head: Float32Array,
): Promise<void> {
  const { hiddenSize: width, maxPositions } = session.definition.config;
  const limits = { maxTokens: Math.min(maxPassageTokens, maxPositions), cut: 'longest-first' } as const;
  const read = async (inserted: string): Promise<readonly Float64Array[]> => {
    const texts = neutralPassages.map(([before, after]) => {
      const words = tokenizer.encode(`${before} ${inserted}${after}`, { addSpecialTokens: false });
      const { ids, typeIds } = tokenizer.join(words.ids, null, limits);
      return { ids, typeIds, target: classTarget(0) };
    });
    return (await session.vectors(texts, head)).map((vector) => Float64Array.from(vector));
  };
  const neutral = await read('');
  const centre = meanOf(neutral);
  const deviations = neutral.map((vector) => minus(vector, centre));
  const spread = Math.sqrt(deviations.reduce((sum, deviation) => sum + dot(deviation, deviation), 0) / neutral.length);
  const firstBias = classesOf(session.definition.head) * width;
  for (const [label, description] of descriptions) {
    const direction = minus(meanOf(await read(`${description}. `)), centre);
    const scale = logitsPerSpread / spread / Math.sqrt(dot(direction, direction));
    // A model with very few positions may cut the description off.
    if (!Number.isFinite(scale)) continue;
    const weights = direction.map((value) => scale * value);
    head.set(weights, label * width);
    head[firstBias + label] = -dot(weights, centre) - logitsPerSpread * thresholdInSpreads;
  }
}
