// Decides from the labels how far the keywords of the descriptions can be trusted.

import { meanOf, sumBy, sumOf } from '../../../common/base/sums.ts';
import { keywordFeatures } from '../../model/heads/keyword-head.ts';
import { labelsOf, type Targeted } from '../../model/objectives/objective.ts';
import type { DescriptionStart } from '../head-first/description-start.ts';
import type { Outputs } from './outputs.ts';

/** The number of training rows, and of those with each label. */
type Counts = { readonly rows: number; readonly labels: readonly number[] };
type Fitted = { readonly outputs: Outputs; readonly counts: Counts; readonly hasUsefulKeywords: boolean };

/**
 * Counts the rows that the keywords of each described label find: those with the label, and then those without it.
 * @param keywords The features of each row.
 */
export function matchCounts(
  { labels, keywords: { descriptions } }: Pick<DescriptionStart, 'labels' | 'keywords'>,
  rows: readonly Targeted[],
  keywords: readonly (readonly number[])[],
): readonly number[] {
  const features = keywordFeatures(descriptions);
  const isFound = (row: number, description: number): boolean =>
    (keywords[row] ?? []).some((place) => features[place]?.description === description && !features[place].status);
  return [true, false].flatMap((hasLabel) =>
    labels.map(
      (label, at) => rows.filter((text, row) => labelsOf(text).includes(label) === hasLabel && isFound(row, at)).length,
    ),
  );
}

/** The first rows are often proposed because the description is unsure of them, so they say little about the other texts. */
const minRowsToJudge = 20;
/** The keywords must find this share of the positives. Otherwise the description does not say what the labels mean. */
const minRecall = 1 / 4;
/** If most of their matches are wrong, they must at least match a positive this many times as often as a negative. */
const minLikelihoodRatio = 5;

/** @param matches The totals of `matchCounts`. */
export function areKeywordsUseful(labels: readonly number[], counts: Counts, matches: Float64Array): boolean {
  const [right, wrong] = [sumOf([...matches.subarray(0, labels.length)]), sumOf([...matches.subarray(labels.length)])];
  const positives = sumBy(labels, (label) => counts.labels[label] ?? 0);
  const negatives = labels.length * counts.rows - positives;
  const isSpecific = right >= wrong || right * negatives >= minLikelihoodRatio * wrong * positives;
  return right >= minRecall * positives && (isSpecific || counts.rows < minRowsToJudge);
}

/** With fewer positives than this for each label, calibrating and choosing a threshold lose more than they gain. */
const minCasesToBlend = 20;
/** With few positives, the best of several blends wins by chance, so its held-out loss must be lower by this many nats. */
const costOfBlending = 4;

/** Returns true if the model may be used as it is fitted, without a blend or a threshold of its own. */
export function trustsDescriptions(
  { labels }: DescriptionStart,
  { outputs, counts, hasUsefulKeywords }: Fitted,
): boolean {
  const cases = meanOf(
    labels.map((label) => Math.min(counts.labels[label] ?? 0, counts.rows - (counts.labels[label] ?? 0))),
  );
  const coversLabels = !outputs.isMultiLabel || labels.length === outputs.classes;
  return hasUsefulKeywords && coversLabels && cases < minCasesToBlend;
}

/** Returns true if a blend is clearly better than a model that `trustsDescriptions` allows. */
export const isBlendBetter = ({ rows }: Counts, blendLoss: number, ownLoss: number): boolean =>
  rows >= minRowsToJudge && blendLoss + costOfBlending <= ownLoss;
