// Initialises a linear head from a description of each label. A few positives cannot teach a head, least of all under DP-SGD, but a head
// that already responds to "pleural effusion" finds them. Only the descriptions and fixed, made-up texts are read, never a patient's text,
// so this uses none of the privacy budget. The result is an ordinary head (docs/output-formats.md).

import { expectDefined } from '../../../common/base/expect.ts';
import { dot } from '../../../common/base/sums.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import { classesOf } from '../../model/model-definition.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import type { ModelSession } from '../model-session.ts';
import {
  affirmingSentences,
  backgroundPassages,
  listsAndSingleStatements,
  nonAffirmingSentences,
} from './description-texts.ts';

/** A window's logit is zero at this distance from the background passages' mean, in a label's direction. */
const thresholdInSpreads = 0.22;
/** The weight of what separates an affirmed finding from a mere mention, relative to what separates it from other findings. */
const affirmationWeight = 0.5;
/** The weight of what separates a list of conditions from other statements, on the same scale. */
const listWeight = 0.5;
const maxPassageTokens = 256;

const minus = (a: Float64Array, b: Float64Array): Float64Array => a.map((value, at) => value - (b[at] ?? 0));

function unit(vector: Float64Array): Float64Array {
  const norm = Math.sqrt(dot(vector, vector));
  return vector.map((value) => value / norm);
}

function meanOf(vectors: readonly Float64Array[]): Float64Array {
  const first = expectDefined(vectors[0], 'a vector');
  return first.map((_, at) => vectors.reduce((sum, vector) => sum + (vector[at] ?? 0), 0) / vectors.length);
}

/**
 * Overwrites the weights and the bias of each described label in `parameters`. The weights point in the direction of sentences that affirm the
 * description, and away from both other clinical text and sentences that only mention it.
 * @param session A session of an encoder with a linear head.
 * @param descriptions The description of each label, by the label's index.
 * @param parameters They end with the head: the weights [classes, width], followed by the biases.
 * @param logitsPerSpread The head's scale (./description-start.ts).
 * @param favoursLists True to give a higher score to a list of past conditions. If it is one window, each is faint in its vector, and
 * DP-SGD cannot learn to make up for that.
 */
export async function describeHead(
  session: ModelSession,
  tokenizer: TextTokenizer,
  descriptions: ReadonlyMap<number, string>,
  parameters: Float32Array,
  logitsPerSpread: number,
  favoursLists: boolean,
): Promise<void> {
  const { hiddenSize: width, maxPositions } = session.definition.config;
  const limits = { maxTokens: Math.min(maxPassageTokens, maxPositions), cut: 'longest-first' } as const;
  const read = async (passages: readonly string[]): Promise<readonly Float64Array[]> => {
    const texts = passages.map((passage) => {
      const words = tokenizer.encode(passage, { addSpecialTokens: false });
      const { ids, typeIds } = tokenizer.join(words.ids, null, limits);
      return { ids, typeIds, target: classTarget(0) };
    });
    return (await session.vectors(texts, parameters)).map((vector) => Float64Array.from(vector));
  };
  const neutral = await read(backgroundPassages());
  const centre = meanOf(neutral);
  const deviations = neutral.map((vector) => minus(vector, centre));
  const spread = Math.sqrt(deviations.reduce((sum, deviation) => sum + dot(deviation, deviation), 0) / neutral.length);
  const { lists, singles } = listsAndSingleStatements();
  const listing = favoursLists ? unit(minus(meanOf(await read(lists)), meanOf(await read(singles)))) : [];
  const directionOf = async (description: string): Promise<Float64Array> => {
    const affirmed = meanOf(await read(affirmingSentences(description)));
    const affirmation = unit(minus(affirmed, meanOf(await read(nonAffirmingSentences(description)))));
    return unit(minus(affirmed, centre)).map(
      (value, at) => value + affirmationWeight * (affirmation[at] ?? 0) + listWeight * (listing[at] ?? 0),
    );
  };
  const classes = classesOf(session.definition.head);
  const head = parameters.subarray(-classes * (width + 1));
  const firstBias = classes * width;
  for (const [label, description] of descriptions) {
    const direction = await directionOf(description);
    const scale = logitsPerSpread / spread / Math.sqrt(dot(direction, direction));
    // A model with very few positions may cut the description off.
    if (!Number.isFinite(scale)) continue;
    const weights = direction.map((value) => scale * value);
    head.set(weights, label * width);
    head[firstBias + label] = -dot(weights, centre) - logitsPerSpread * thresholdInSpreads;
  }
}
