// The settings of the linear models, and the totals over all rows that their fit begins with.

import { vectorOf, type NamedTensor } from '../../../common/base/named-tensors.ts';
import type { TermWeights } from '../../model/heads/word-head.ts';
import { findingLabel } from '../../../common/schemas/results/decision.ts';
import {
  hasOptionalParts,
  isForManyLabels,
  isHead,
  minTermPeople,
  saltsTerms,
  type LinearPart,
  type Revised,
} from '../../../common/wire/linear-sums.ts';
import { fitVocabularies, reader, type KindVocabulary } from './fit-vocabulary.ts';
import { balancedWeights } from './label-prior.ts';
import { isSoftmax, outputCount, type LabelSpace, type Outputs } from './outputs.ts';
import { standardised, withoutBias, type Rescaling } from './rescaling.ts';
import { folds, sum, wideUnits, type Fit, type Pace } from './sums.ts';
import type { WithIntercepts } from './site-intercepts.ts';
import type { KeywordStart } from './keyword-part.ts';
import { areKeywordsUseful } from './keyword-trust.ts';

/**
 * `penalty` multiplies half the squared norm of the weights, and is added to a loss that is summed over rows. `maxEvaluations` limits the
 * evaluations of that loss, each of which needs one request to all sites.
 */
export const settings = {
  head: { penalty: 0.3, maxEvaluations: 24 },
  described: { penalty: 0.3, maxEvaluations: 24 },
  keywords: { penalty: 0.3, maxEvaluations: 24 },
  words: { penalty: 0.05, maxEvaluations: 10 },
  chars: { penalty: 0.05, maxEvaluations: 10 },
  overlap: { penalty: 0.01, maxEvaluations: 24 },
  baseline: { penalty: 0.05, maxEvaluations: 24 },
  baselineChars: { penalty: 0.3, maxEvaluations: 10 },
};

/** The limit on evaluations if the hospitals take turns being online. With eight, the head learned nothing of the sample letters. */
const fewEvaluations = 14;

export const evaluationLimit =
  (part: LinearPart, { hasFewSums }: Pace) =>
  (): number =>
    Math.min(hasFewSums?.() ? fewEvaluations : Infinity, settings[part].maxEvaluations);

/** A finding's few terms carry the whole norm of a row, so they need a stronger penalty than those of a softmax. */
const sparsePenalty = 3;

/** More classes than this leave each with so few rows that the full penalty would keep the head from learning. */
const maxFullyPenalised = 5;

export function penaltyOf(part: LinearPart, outputs: Outputs, { revision }: Revised): number {
  const share = isHead(part) && hasOptionalParts({ revision }) ? Math.min(1, maxFullyPenalised / outputs.classes) : 1;
  // A softmax spreads a difference of logits over two weights, which halves its penalty.
  if (isSoftmax(outputs)) return 2 * share * settings[part].penalty;
  return part === 'words' || part === 'chars' ? sparsePenalty : settings[part].penalty;
}

export type PartsOptions = LabelSpace &
  Pace &
  WithIntercepts & {
    readonly parts: readonly LinearPart[];
    /** The length of the encoder's vectors, or 0 without a head. */
    readonly width: number;
    /** The names of the classes. With two classes they help to decide which one is the finding. */
    readonly labels?: readonly string[];
    /**
     * The minimum number of people whose texts must contain a term for it to enter the vocabulary. The default suits a model that is saved.
     */
    readonly minPeople?: number;
    readonly hasFolds: boolean;
    /** True for a decoder's head, which has no bias in transformers. */
    readonly lacksBias?: boolean;
    readonly revision?: Revised['revision'];
    /** For the part `described`: the weights [classes, width] of the described labels, and zeros for the others. */
    readonly described?: Float32Array | undefined;
    /** For the part `keywords`. If the labels contradict the keywords, `described` takes its place. */
    readonly keywordStart?: KeywordStart | undefined;
  };

/** Totals over the training rows of all sites. `labels` has the rows of each class. */
export type RowCounts = {
  readonly rows: number;
  readonly windows: number;
  readonly validationRows: number;
  readonly labels: readonly number[];
};

export type FittedPart = {
  readonly name: LinearPart;
  /** The vocabulary of a word-count model, or null for the head and the overlap. */
  readonly vocabulary: KindVocabulary | null;
  /** The model fitted on all rows, with the shape [features + 1, outputs]. Its logits assume balanced labels. */
  readonly weights: Float32Array;
  /** If set, `weights` holds only these entries, followed by the bias. */
  readonly sparse?: TermWeights['sparse'];
  /** What a site needs to score its rows out of fold. */
  readonly tensors: readonly (readonly [string, NamedTensor])[];
};

export type FittedParts = {
  readonly outputs: Outputs;
  readonly counts: RowCounts;
  readonly parts: readonly FittedPart[];
  /** True if there are keywords, and the labels agree with them. */
  readonly hasUsefulKeywords: boolean;
};

function labelWeightsOf(outputs: Outputs, { rows, labels }: RowCounts): Float32Array {
  if (isSoftmax(outputs)) return Float32Array.from([...labels.map(() => 0), ...balancedWeights(labels)]);
  const cases = outputs.positive === null ? labels : [labels[outputs.positive] ?? 0];
  const shares = cases.map((count) => Math.min(rows - 0.5, Math.max(0.5, count)) / rows);
  return Float32Array.from([...shares.map((share) => 0.5 / (1 - share)), ...shares.map((share) => 0.5 / share)]);
}

export type RowFacts = Pick<FittedParts, 'outputs' | 'counts' | 'hasUsefulKeywords'> & {
  readonly people: number;
  /** The limit of any count of rows or people, if sites may pack their counts. */
  readonly maxCount: number | undefined;
  /** The number of fits of each linear model: one on all rows, and one without each fold. */
  readonly models: number;
  readonly vocabularies: readonly KindVocabulary[];
  readonly labelWeights: NamedTensor;
  /** The fixed-point scales of the gradients. */
  readonly units: Readonly<Record<'head' | 'terms', NamedTensor>>;
  /** Returns the rescaling of a head with this many outputs. */
  readonly headRescaling: (count: number) => Rescaling;
};

export const kindOf = (part: LinearPart): 'head' | 'words' | 'chars' | 'overlap' =>
  part === 'baseline' ? 'words' : part === 'baselineChars' ? 'chars' : isHead(part) ? 'head' : part;

export function* describeRows(options: PartsOptions): Fit<RowFacts> {
  const { classes, isMultiLabel, width, labels: names = [], minPeople = minTermPeople } = options;
  const described = options.keywordStart?.labels ?? [];
  const next = reader((yield* sum({ kind: 'counts' }, [], { wide: 5 + classes + width + 2 * described.length })).wide);
  const [rows = 0, people = 0, windows = 0, validationRows = 0, squares = 0] = next(5);
  const counts = { rows: Math.max(1, rows), windows, validationRows, labels: [...next(classes)] };
  const mean = next(width).map((total) => total / wideUnits / Math.max(1, windows));
  const hasUsefulKeywords = described.length > 0 && areKeywordsUseful(described, counts, next(2 * described.length));
  // Proposed rows can be mostly positive, but one statement is still evidence only for the described label.
  const finding = described.length === 1 && (hasUsefulKeywords || !options.described) ? described[0] : undefined;
  const positive = classes === 2 && !isMultiLabel ? (finding ?? findingLabel(names, counts.labels)) : null;
  const outputs = { classes, isMultiLabel, positive };

  const meanSquare = squares / 256 / Math.max(1, windows);
  const variance = mean.reduce((rest, value) => rest - value * value, meanSquare);
  const headRescaling = (count: number): Rescaling => {
    const centred = standardised(mean, Math.sqrt(Math.max(variance, 1e-6 * meanSquare, 1e-12)), count);
    return options.lacksBias ? withoutBias(centred, mean, count) : centred;
  };

  const kinds = [...new Set(options.parts.map(kindOf))].filter((kind) => kind === 'words' || kind === 'chars');
  // Sparse weights leave room for the vocabulary of a single label.
  const count = isForManyLabels(options) ? 1 : outputCount(outputs);
  const maxCount = options.isCompressed ? counts.rows : undefined;
  const found = yield* fitVocabularies(kinds, { people, minPeople, outputs: count, maxCount });
  const vocabularies = found.map((one): KindVocabulary => (saltsTerms(options) ? { ...one, isSalted: true } : one));

  // The fixed-point scale cannot overflow: a row adds at most its weight times its norm to a gradient, and the weights add up to the number
  // of rows.
  const unitsFor = (length: number) => vectorOf(Float32Array.of(2 ** 30 / counts.rows / Math.max(1, length)));
  const units = { head: unitsFor(Math.sqrt(meanSquare)), terms: unitsFor(1) };
  const [models, labelWeights] = [options.hasFolds ? folds + 1 : 1, vectorOf(labelWeightsOf(outputs, counts))];
  return {
    outputs,
    counts,
    hasUsefulKeywords,
    people,
    maxCount,
    models,
    vocabularies,
    labelWeights,
    units,
    headRescaling,
  };
}
