// Tests whether a generative model completes its training texts word for word more than unseen texts (discoverable memorisation, Carlini
// et al. 2023, arXiv 2202.07646). Clinical texts share many set phrases, so only the difference between the two groups counts.

import { createRandom } from '../../../common/base/random.ts';
import type { Memorisation } from '../../model/adapters/memorisation-file.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { ProgressOptions } from '../generation/drafts.ts';
import type { ModelSession } from '../model-session.ts';
import { evaluationBatch, evenlySpread } from './evaluation.ts';
import { labelledCount, splitByText } from '../batching/collate.ts';
import { sumOf } from '../../../common/base/sums.ts';

/** A passage counts from this length on, because a model predicts shorter phrases without having seen them. */
const minPassageTokens = 10;
const maxTexts = 40;
/** With fewer texts, no difference could be significant. */
const minTexts = { training: 10, unseen: 3 } as const;
const significance = 0.01;
const permutations = 2000;

type Predicting = Pick<ModelSession, 'predictor' | 'definition'>;

/** Returns the losses of each text's labels, which for a generative model are the tokens that it is trained to write. */
export async function lossesByText(
  session: Predicting,
  texts: readonly EncodedText[],
  parameters: Float32Array,
  { signal, onHeartbeat }: ProgressOptions,
): Promise<readonly Float32Array[]> {
  const losses: Float32Array[] = [];
  const predict = session.predictor(parameters, signal);
  for (let start = 0; start < texts.length; start += evaluationBatch) {
    const batch = texts.slice(start, start + evaluationBatch);
    const { rowLosses } = await predict(batch, evaluationBatch);
    onHeartbeat?.();
    losses.push(...splitByText(rowLosses, batch, session.definition.head));
  }
  return losses;
}

/**
 * Returns the share of a text's tokens in passages that greedy decoding reproduces from the text before them. A token with a probability
 * above one half is certain to be chosen, so one forward pass tests all passages.
 */
export function verbatimShare(losses: Float32Array): number {
  let [verbatim, passage] = [0, 0];
  for (const loss of [...losses, Infinity]) {
    if (loss >= Math.LN2 && passage >= minPassageTokens) verbatim += passage;
    passage = loss < Math.LN2 ? passage + 1 : 0;
  }
  return verbatim / losses.length;
}

/** Compares the verbatim shares of the two groups with a one-sided permutation test. */
export function compareShares(training: readonly number[], unseen: readonly number[]): Memorisation {
  const groupOf = (shares: readonly number[]) => ({
    texts: shares.length,
    verbatim: sumOf(shares) / Math.max(1, shares.length),
  });
  const groups = { training: groupOf(training), unseen: groupOf(unseen) };
  if (training.length < minTexts.training || unseen.length < minTexts.unseen)
    return { verdict: 'too-few-texts', ...groups };
  const { shuffle } = createRandom(1, 'memorisation');
  // The tolerance keeps equal sums equal, whatever the order of their terms.
  const observed = sumOf(training) - 1e-9;
  let asLarge = 1;
  for (let count = 1; count < permutations; count++)
    if (sumOf(shuffle([...training, ...unseen]).slice(0, training.length)) >= observed) asLarge++;
  return { verdict: asLarge / permutations <= significance ? 'memorised' : 'not-detected', ...groups };
}

export type TextSets = Readonly<Record<'train' | 'validation' | 'test', readonly EncodedText[]>>;

/** Returns null for a model that does not generate text. */
export async function testMemorisation(
  session: Predicting,
  parameters: Float32Array,
  { train, validation, test }: TextSets,
  progress: ProgressOptions = {},
): Promise<Memorisation | null> {
  const { head } = session.definition;
  if (head.kind !== 'languageModel') return null;
  const sharesOf = async (texts: readonly EncodedText[]) => {
    const chosen = evenlySpread(
      texts.filter((text) => labelledCount([text], head) >= minPassageTokens),
      maxTexts,
    );
    return (await lossesByText(session, chosen, parameters, progress)).map(verbatimShare);
  };
  return compareShares(await sharesOf(train), await sharesOf([...validation, ...test]));
}
