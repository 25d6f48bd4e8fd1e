// The model that descriptions give before any label is seen. A keyword that is not denied decides, and the head of described-head.ts ranks
// the texts on either side of that decision. The figures were chosen on CodiEsp (docs/accuracy.md).

import type { MentionStatus } from '../../../common/notes/mention-status.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import { keywordFeatures, type KeywordHead } from '../../model/heads/keyword-head.ts';
import { noTerms, type WordHead } from '../../model/heads/word-head.ts';

/**
 * The scales of a described head. They are in "spreads", the root mean square distance of the background passages' vectors from their mean,
 * a unit that suits every encoder. A larger one withstands more noise, but training then corrects a poor description more slowly.
 */
export const logitsPerSpread = {
  /** Only one label's weights are trained, so they get the whole signal. */
  oneLabel: 22,
  allLabels: 44,
  /** Without differential privacy, the head is as small as a random one, and the linear stage scales it. */
  unprotected: 2,
} as const;
export type HeadScale = keyof typeof logitsPerSpread;

export const headScaleOf = ({ privacy, dpSgd }: Pick<Recipe, 'privacy' | 'dpSgd'>): HeadScale =>
  privacy === undefined ? 'unprotected' : dpSgd?.fixedLabel === undefined ? 'allLabels' : 'oneLabel';

const start = { logitsPerSpread: 4, bias: -4.5 };
const logitOfStatus: Readonly<Record<MentionStatus, number>> = { affirmed: 6, past: 6, uncertain: 5.5, denied: 1.5 };

/**
 * DP-SGD trains only the head, so the keywords' logits are fixed. These are the logits of an affirmed keyword and of the bias, in spreads.
 * The head of a single label learns enough to be harmed by misleading keywords, so they count less there.
 */
const privateScales = { oneLabel: { keyword: 0.05, bias: 0 }, allLabels: { keyword: 0.3, bias: -0.12 } };

/** The F1 of a calibrated model is highest at half that F1 (Lipton et al. 2014, arXiv 1402.1892), and descriptions reach about two thirds. */
export const startThreshold = 1 / 3;

export type DescriptionStart = {
  /** The described labels, by their index. */
  readonly labels: readonly number[];
  readonly keywords: KeywordHead;
  /** The initial head's weights and bias of a described label are multiplied by `factor`, and `bias` is then added. */
  readonly factor: number;
  readonly bias: number;
};

export type Described = Partial<Pick<Recipe, 'labels' | 'describedLabels' | 'keywords' | 'privacy' | 'dpSgd'>>;

const placesOf = ({ labels = [], describedLabels = [] }: Described): number[] =>
  describedLabels.map((label) => labels.indexOf(label));

function keywordHead(recipe: Described, logitOf: (status: MentionStatus) => number): KeywordHead {
  const [{ labels = [], keywords: descriptions = [] }, places] = [recipe, placesOf(recipe)];
  const features = keywordFeatures(descriptions);
  const weight = new Float32Array(features.length * labels.length);
  for (const [feature, { description, status }] of features.entries())
    if (status !== null) weight[feature * labels.length + (places[description] ?? 0)] = logitOf(status);
  return { descriptions, weight };
}

/** Returns what the linear stage starts from, or undefined if the recipe has no keywords. */
export const descriptionStartOf = (recipe: Described): DescriptionStart | undefined =>
  recipe.keywords && {
    labels: placesOf(recipe),
    keywords: keywordHead(recipe, (status) => logitOfStatus[status]),
    factor: start.logitsPerSpread / logitsPerSpread[headScaleOf(recipe)],
    bias: start.bias,
  };

/** Returns a word head that has no terms of any patient's text. */
export const onlyKeywords = (keywords: KeywordHead, classes: number): WordHead => ({
  ...noTerms,
  chars: noTerms,
  bias: new Float32Array(classes),
  keywords,
});

/** Returns the fixed keywords of a model that is trained with differential privacy, or null for any other. */
export function privateKeywords(recipe: Described): WordHead | null {
  const kind = headScaleOf(recipe);
  if (recipe.keywords === undefined || kind === 'unprotected') return null;
  const [scale, { keyword, bias }] = [logitsPerSpread[kind], privateScales[kind]];
  const keywords = keywordHead(recipe, (status) => (scale * keyword * logitOfStatus[status]) / logitOfStatus.affirmed);
  const head = onlyKeywords(keywords, recipe.labels?.length ?? 0);
  for (const label of placesOf(recipe)) head.bias[label] = scale * bias;
  return head;
}
