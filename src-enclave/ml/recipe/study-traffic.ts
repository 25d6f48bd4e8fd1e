// Derives a hospital's traffic from a study's terms. The estimate of the cost passes the expected extent of the study, and the size of a
// pad book (pad-need.ts) passes the largest one.

import { sumBy } from '../../common/base/sums.ts';
import { overlapWidth, termKinds } from '../model/heads/word-head.ts';
import { padUseOf, stepBytesOf } from '../../common/schemas/study/pad-use.ts';
import { decodeTerms, summedStageOf, type StudyTerms } from '../../common/schemas/study/study.ts';
import { hasLabelSets } from '../../common/schemas/tasks/index.ts';
import { isForManyLabels, linearParts, type LinearTerms } from '../../common/wire/linear-sums.ts';
import { extractorWeightBytes } from '../training/fields/fit-extractor.ts';
import { settings } from '../training/linear/parts.ts';
import { sparseStageBytes } from '../training/linear/many-labels/sizes.ts';
import { maxTerms } from '../training/linear/fit-vocabulary.ts';
import { binCount, bucketCount, folds, termsInBucket } from '../training/linear/sums.ts';
import { maxTermsOfLabel } from '../training/linear/fit-ratios.ts';
import { keywordWidth } from '../model/heads/keyword-head.ts';

export type Traffic = { readonly up: number; readonly down: number; readonly roundTrips: number };

type Extent = {
  /** The synchronous steps in which the hospital takes part. */
  readonly steps: number;
  /** The training rows of all hospitals. */
  readonly rows: number;
  /** The training tokens of all hospitals, which determine the vocabulary. Infinity gives the most that the terms allow. */
  readonly tokens: number;
  /** The length of the model's vectors. */
  readonly width: number;
};

const valueBytes = 4;
/** The linear stage, the linear extractor and the choice of a round's model each need fewer sums than this. */
const maxSums = 50;

/** Heaps' law for the terms that occur in at least five texts, fitted to English CodiEsp cases and to medical abstracts. */
const termsIn = { words: (tokens: number) => 0.24 * tokens ** 0.76, chars: (tokens: number) => 40 * Math.sqrt(tokens) };

/** Returns the size of a message without its tensors. A request for a secure sum lists every hospital's key and certificate. */
const messageBytes = ({ hospitals }: StudyTerms): number => 1500 + 600 * hospitals.length;

/** Includes the choice and publication of a complete model after each round. */
function linearTraffic(
  terms: StudyTerms,
  { words: hasWords, maxBytes, revision, hasCharBaseline }: LinearTerms,
  { rows, tokens, width }: Extent,
): Traffic {
  const { recipe, rounds, adapterBytes } = decodeTerms(terms);
  const isBound = tokens === Infinity;
  if (recipe.form !== undefined) {
    const each = isBound ? maxBytes : extractorWeightBytes(recipe.form, termsIn.words(tokens));
    return { up: (maxSums - 1) * each + maxBytes, down: maxSums * each, roundTrips: maxSums };
  }
  const classes = recipe.labels.length;
  const outputs = classes === 2 && !hasLabelSets(recipe.task) ? 1 : classes;
  const [words = 0, chars = 0] = termKinds.map((kind) =>
    hasWords ? Math.min(termsIn[kind](tokens), maxTerms(kind, outputs)) : 0,
  );
  const head = Math.min(width, adapterBytes / valueBytes / classes);
  const described = recipe.describedLabels ? head + keywordWidth(recipe.keywords ?? []) : 0;
  // A bound must also hold for more rows than were stated, so it does not count on packed counts.
  const countShare = recipe.isCompressed && !isBound ? Math.log2(termsInBucket * (rows + 1)) / 32 : 1;
  const weighted = (count: number): number => (recipe.isCompressed ? Math.min(count, maxTermsOfLabel) : count);
  const features = {
    head,
    described,
    // It takes the place of `described`, whose size includes it.
    keywords: 0,
    words: weighted(words),
    chars: weighted(chars),
    overlap: overlapWidth,
    baseline: words,
    baselineChars: hasCharBaseline ? chars : 0,
  };
  if (isForManyLabels({ revision })) {
    // This is an upper bound, because the number of terms that each label selects is not known in advance.
    const shape = { outputs, width: features.head, words: hasWords };
    const bytes = sparseStageBytes(shape, { rows, rounds, adapterBytes, messageBytes: messageBytes(terms) });
    return { up: bytes, down: bytes, roundTrips: maxSums };
  }
  const weights = sumBy(
    linearParts,
    (part) => (settings[part].maxEvaluations + Number(isBound)) * (features[part] + 1),
  );
  // The search for the vocabulary usually examines one bucket for every term, and at most two full requests of 1.5.
  const search = hasWords
    ? termKinds.length * bucketCount + (words + chars) * ((isBound ? 3 : 1) * termsInBucket + 2)
    : 0;
  // Words are counted by label three times, because two ways of counting are compared first.
  const ratios = (3 * words + chars) * (2 * folds * (outputs + 1) + 2);
  // A round sends the kept word models for the choice, and may publish them with those of the linear stage and the baseline.
  const wordModels = (isBound ? 4 : 2) * (words + chars) * (classes + 2);
  const smallSums = maxSums * (messageBytes(terms) + 100 * outputs) + 4 * valueBytes * binCount * outputs;
  const eachWay = valueBytes * weights * (folds + 1) * outputs + (rounds + 1) * smallSums;
  return {
    up: eachWay + valueBytes * countShare * (search + ratios),
    down: eachWay + (rounds + 1) * (valueBytes * wordModels + (isBound ? 5 : 1) * adapterBytes),
    roundTrips: maxSums,
  };
}

/** Each round's adapter is sent for the sums that choose the kept round. */
function validationTraffic(terms: StudyTerms): Traffic {
  const sums = decodeTerms(terms).hasValidationSums ? terms.recipe.federation.rounds : 0;
  return { up: 0, down: sums * terms.adapterBytes, roundTrips: sums };
}

/** The hidden states of a split study and the final counts are not included. */
export function studyTraffic(terms: StudyTerms, extent: Extent): Traffic {
  const decoded = decodeTerms(terms);
  const { mode, rounds, adapterBytes, deltaBytes = 0, keepsModel } = decoded;
  const stage = summedStageOf(terms);
  const linear = stage ? linearTraffic(terms, stage, extent) : validationTraffic(terms);
  const [{ steps }, message] = [extent, messageBytes(terms)];
  const sent = padUseOf(terms).bytes;
  const { up, down } = stepBytesOf(decoded);
  const received = sent - up + down;
  // A round's secure aggregation takes several messages.
  const messages = (steps + 10 * (rounds + 1)) * message;
  return {
    up: linear.up + messages + { steps, rounds, split: 0 }[mode] * sent,
    down: linear.down + messages + steps * received + (keepsModel ? 0 : (rounds + 1) * adapterBytes + deltaBytes),
    roundTrips: linear.roundTrips + steps + rounds,
  };
}
