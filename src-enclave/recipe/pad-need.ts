// Derives from a study's terms how large a hospital's pad book must be. It assumes the largest vocabulary and the longest training that
// the terms allow, so most studies use much less (docs/channel.md).

import { sumBy } from '../base/sums.ts';
import { termKinds } from '../model/heads/word-head.ts';
import { padUseOf } from '../protocol/study/pad-use.ts';
import type { StudyTerms } from '../protocol/study/study.ts';
import { hasLabelSets } from '../protocol/tasks/index.ts';
import { isForManyLabels, linearParts, linearStageIn, type LinearTerms } from '../protocol/wire/linear-sums.ts';
import { settings } from '../training/linear/parts.ts';
import { maxTerms } from '../training/linear/fit-vocabulary.ts';
import { sparseStageBytes } from '../training/linear/many-labels/sizes.ts';
import { binCount, bucketCount, folds, termsInBucket } from '../training/linear/sums.ts';
import { maxSteps } from './response-limits.ts';

/** The numbers of training rows at each hospital for which the size of a pad book is stated. */
export const statedRows = [1000, 10_000] as const;

const valueBytes = 4;
/** An allowance for the counts of a study's results, and for three connections, each of which discards up to 4 MiB. */
const reserveBytes = 15e6;
/** An allowance for twenty more short connections, which the linear stage needs if hospitals take turns being online. */
const turnsBytes = 30e6;
/** The terms do not state the length of the model's vectors, which is assumed to be at most this. */
const maxWidth = 8192;
/** The linear stage, the linear extractor and the choice of a round's model each need fewer sums than this. */
const maxSums = 50;

/** Returns the size of a message without its tensors. A request for a secure sum lists every hospital's key and certificate. */
const messageBytes = ({ hospitals }: StudyTerms): number => 1500 + 600 * hospitals.length;

/** Returns the bytes of the linear stage, including the choice and publication of a complete model after each round. */
function linearBytes(terms: StudyTerms, { words: hasWords, maxBytes, revision }: LinearTerms, rows: number): number {
  const { recipe, rounds, adapterBytes } = terms;
  if (recipe.form !== undefined) return maxSums * maxBytes;
  const classes = recipe.labels.length;
  const outputs = classes === 2 && !hasLabelSets(recipe.task) ? 1 : classes;
  const [words = 0, chars = 0] = termKinds.map((kind) => (hasWords ? maxTerms(kind, outputs) : 0));
  const features = { head: Math.min(maxWidth, adapterBytes / valueBytes / classes), words, chars, baseline: words };
  if (isForManyLabels({ revision })) {
    const shape = { outputs, width: features.head, words: hasWords };
    return sparseStageBytes(shape, { rows, rounds, adapterBytes, messageBytes: messageBytes(terms) });
  }
  const weights = sumBy(linearParts, (part) => (settings[part].maxEvaluations + 1) * (features[part] + 1));
  // The search for the vocabulary gets two full requests, each of 1.5 buckets for every term.
  const search = hasWords ? termKinds.length * bucketCount + (words + chars) * (3 * termsInBucket + 2) : 0;
  // Words are counted by label three times, because two ways of counting are compared first.
  const ratios = (3 * words + chars) * (2 * folds * (outputs + 1) + 2);
  // A round sends the kept word models for the choice, and publishes them with those of the linear stage and the baseline.
  const wordModels = 4 * (words + chars) * (classes + 2);
  const sent = valueBytes * (search + ratios);
  const received = (rounds + 1) * (valueBytes * wordModels + 5 * adapterBytes);
  const smallSums = maxSums * (messageBytes(terms) + 100 * outputs) + 4 * valueBytes * binCount * outputs;
  return valueBytes * weights * (folds + 1) * outputs + Math.max(sent, received) + (rounds + 1) * smallSums;
}

/**
 * Returns the size for `cloister pad create --size`, in bytes for each direction and rounded up to whole megabytes. The hidden states of a
 * split study are not included, because they depend on the length of the texts.
 * @param rowsPerHospital The maximum mean number of training rows of a hospital. It matters only in synchronous training and with many labels.
 */
export function padBytesNeeded(terms: StudyTerms, rowsPerHospital: number): number {
  const linear = linearStageIn(terms);
  const steps = maxSteps(terms, rowsPerHospital * terms.hospitals.length);
  const ofSteps = steps * (padUseOf(terms).bytes + messageBytes(terms));
  // A round's adapter is announced and published, and its secure aggregation takes several messages.
  const ofRounds = (terms.rounds + 1) * (2 * terms.adapterBytes + 10 * messageBytes(terms));
  const ofLinear = linear
    ? linearBytes(terms, linear, rowsPerHospital * terms.hospitals.length) + (terms.steps ? 0 : turnsBytes)
    : 0;
  return 1e6 * Math.ceil((reserveBytes + ofSteps + ofRounds + ofLinear) / 1e6);
}
