// Fits the linear models by logistic regression with balanced labels and an L2 penalty, on gradients that are summed over all sites. All
// models and their cross-validation folds advance together, so that one request to the sites serves a step of each.

import { expectDefined } from '../../base/expect.ts';
import { vectorOf, type NamedTensor } from '../../base/named-tensors.ts';
import { dot } from '../../base/sums.ts';
import { findingLabel } from '../../protocol/results/decision.ts';
import { minTermPeople, type LinearPart, type Revised } from '../../protocol/wire/linear-sums.ts';
import { fitRatios, withCounting } from './fit-ratios.ts';
import { fitVocabularies, reader, type KindVocabulary } from './fit-vocabulary.ts';
import { balancedWeights } from './label-prior.ts';
import { inLockstep, minimise, type Evaluation, type Position } from './lbfgs.ts';
import { isSoftmax, outputCount, type LabelSpace, type Outputs } from './outputs.ts';
import { folds, sum, wideUnits, type Fit, type Pace } from './sums.ts';

/**
 * `penalty` multiplies half the squared norm of the weights, and is added to a loss that is summed over rows. `maxEvaluations` limits the
 * evaluations of that loss, each of which needs one request to all sites.
 */
export const settings = {
  head: { penalty: 0.3, maxEvaluations: 24 },
  words: { penalty: 0.05, maxEvaluations: 10 },
  chars: { penalty: 0.05, maxEvaluations: 10 },
  baseline: { penalty: 0.05, maxEvaluations: 24 },
};

/** The limit on evaluations if the hospitals take turns being online. With eight, the head learned nothing of the sample letters. */
const fewEvaluations = 14;

/** A finding's few terms carry the whole norm of a row, so they need a stronger penalty than the dense word models of release 0.2.0. */
const sparsePenalty = 3;

function penaltyOf(part: LinearPart, outputs: Outputs, { revision }: Revised): number {
  // A softmax spreads a difference of logits over two weights, which halves its penalty.
  if (isSoftmax(outputs)) return 2 * settings[part].penalty;
  return revision && (part === 'words' || part === 'chars') ? sparsePenalty : settings[part].penalty;
}

export type PartsOptions = LabelSpace &
  Pace & {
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
  /** The vocabulary of a word-count model, or null for the head on the encoder's vectors. */
  readonly vocabulary: KindVocabulary | null;
  /** The model fitted on all rows, with the shape [features + 1, outputs]. Its logits assume balanced labels. */
  readonly weights: Float32Array;
  /** What a site needs to score its rows out of fold. */
  readonly tensors: readonly (readonly [string, NamedTensor])[];
};

export type FittedParts = {
  readonly outputs: Outputs;
  readonly counts: RowCounts;
  readonly parts: readonly FittedPart[];
};

/**
 * Models are optimised on rescaled features. Sites receive only the equivalent weights for the raw features, so they need neither the means
 * nor the NB ratios.
 */
type Rescaling = {
  readonly toWeights: (point: Float64Array, model: number) => Float64Array;
  /** Converts a gradient with respect to the raw weights to the rescaled ones, in place. */
  readonly toGradient: (gradient: Float64Array, model: number) => Float64Array;
};

type Part = Rescaling &
  Pick<FittedPart, 'name' | 'vocabulary'> & { readonly width: number; readonly units: NamedTensor };

/** Centres the vectors and scales them to a root-mean-square norm of 1, so that one penalty suits every encoder. */
function standardised(mean: Float64Array, spread: number, count: number): Rescaling {
  const bias = mean.length * count;
  return {
    toWeights: (point) => {
      const weights = point.slice();
      for (let at = 0; at < bias; at++) {
        const weight = (weights[at] = (point[at] ?? 0) / spread);
        weights[bias + (at % count)] =
          (weights[bias + (at % count)] ?? 0) - weight * (mean[Math.floor(at / count)] ?? 0);
      }
      return weights;
    },
    toGradient: (gradient) => {
      for (let at = 0; at < bias; at++)
        gradient[at] =
          ((gradient[at] ?? 0) - (mean[Math.floor(at / count)] ?? 0) * (gradient[bias + (at % count)] ?? 0)) / spread;
      return gradient;
    },
  };
}

/**
 * Moves the bias into the weights, along the mean vector. A decoder's vectors are normalised and share a large common part, so their
 * projection on the mean is nearly constant.
 */
function withoutBias({ toWeights, toGradient }: Rescaling, mean: Float64Array, count: number): Rescaling {
  const [bias, square] = [mean.length * count, Math.max(1e-12, dot(mean, mean))];
  const along = (at: number): number => (mean[Math.floor(at / count)] ?? 0) / square;
  return {
    toWeights: (point, model) =>
      toWeights(point, model).map((weight, at, all) =>
        at < bias ? weight + along(at) * (all[bias + (at % count)] ?? 0) : 0,
      ),
    toGradient: (gradient, model) => {
      gradient.fill(0, bias);
      for (let at = 0; at < bias; at++)
        gradient[bias + (at % count)] = (gradient[bias + (at % count)] ?? 0) + along(at) * (gradient[at] ?? 0);
      return toGradient(gradient, model);
    },
  };
}

/** Scales the features by their naive Bayes log-count ratios. Without ratios, the features are unchanged. */
function weighted(ratios: readonly Float32Array[] | undefined): Rescaling {
  const scale = (values: Float64Array, model: number): Float64Array => {
    const own = ratios?.[model] ?? new Float32Array(0);
    for (let at = 0; at < own.length; at++) values[at] = (values[at] ?? 0) * (own[at] ?? 0);
    return values;
  };
  return { toWeights: (point, model) => scale(point.slice(), model), toGradient: scale };
}

function labelWeightsOf(outputs: Outputs, { rows, labels }: RowCounts): Float32Array {
  if (isSoftmax(outputs)) return Float32Array.from([...labels.map(() => 0), ...balancedWeights(labels)]);
  const cases = outputs.positive === null ? labels : [labels[outputs.positive] ?? 0];
  const shares = cases.map((count) => Math.min(rows - 0.5, Math.max(0.5, count)) / rows);
  return Float32Array.from([...shares.map((share) => 0.5 / (1 - share)), ...shares.map((share) => 0.5 / share)]);
}

function* describeParts(options: PartsOptions, models: number) {
  const { classes, isMultiLabel, width, labels: names = [], minPeople = minTermPeople } = options;
  const next = reader((yield* sum({ kind: 'counts' }, [], { wide: 5 + classes + width })).wide);
  const [rows = 0, people = 0, windows = 0, validationRows = 0, squares = 0] = next(5);
  const counts = { rows: Math.max(1, rows), windows, validationRows, labels: [...next(classes)] };
  const positive = classes === 2 && !isMultiLabel ? findingLabel(names, counts.labels) : null;
  const outputs = { classes, isMultiLabel, positive };
  const count = outputCount(outputs);

  const mean = next(width).map((total) => total / wideUnits / Math.max(1, windows));
  const meanSquare = squares / 256 / Math.max(1, windows);
  const variance = mean.reduce((rest, value) => rest - value * value, meanSquare);
  const centred = standardised(mean, Math.sqrt(Math.max(variance, 1e-6 * meanSquare, 1e-12)), count);
  const head = options.lacksBias ? withoutBias(centred, mean, count) : centred;

  const kindOf = (part: LinearPart) => (part === 'baseline' ? 'words' : part);
  const kinds = [...new Set(options.parts.map(kindOf))].filter((kind) => kind !== 'head');
  const vocabularies = yield* fitVocabularies(kinds, { people, minPeople, outputs: count });
  const asked = vocabularies.filter(({ kind }) => options.parts.includes(kind));
  const weighed = options.revision ? yield* withCounting(asked, outputs, options) : asked;
  const factors = yield* fitRatios(weighed, outputs, { ...counts, models, revision: options.revision });

  // The fixed-point scale cannot overflow: a row adds at most its weight times its norm to a gradient, and the weights add up to the number
  // of rows.
  const unitsFor = (length: number) => vectorOf(Float32Array.of(2 ** 30 / counts.rows / Math.max(1, length)));
  const parts = options.parts.map((name): Part => {
    if (name === 'head') return { name, vocabulary: null, width, units: unitsFor(Math.sqrt(meanSquare)), ...head };
    const isOwn = ({ kind }: KindVocabulary): boolean => kind === kindOf(name);
    const vocabulary = expectDefined((name === 'baseline' ? vocabularies : weighed).find(isOwn), 'vocabulary');
    const own = factors[weighed.findIndex(isOwn)]?.map((one) => (name === 'baseline' ? one.baseline : one.ratios));
    return { name, vocabulary, width: vocabulary.terms.length, units: unitsFor(1), ...weighted(own) };
  });
  return { outputs, counts, parts };
}

/**
 * Interleaves the weights of one linear model's fits (on all rows, and without each fold) into one matrix [features + 1, fits × outputs].
 */
function matrixOf(part: Part, points: readonly Float64Array[], count: number): NamedTensor {
  const columns = points.length * count;
  const values = new Float32Array((part.width + 1) * columns);
  for (const [model, point] of points.entries()) {
    const weights = part.toWeights(point, model);
    for (let feature = 0, at = 0; feature <= part.width; feature++)
      for (let output = 0; output < count; output++)
        values[feature * columns + model * count + output] = weights[at++] ?? 0;
  }
  return { shape: [part.width + 1, columns], values };
}

function gradientOf(matrix: Int32Array, part: Part, model: number, count: number): Float64Array {
  const [columns, units = 1] = [matrix.length / (part.width + 1), part.units.values[0]];
  const gradient = new Float64Array((part.width + 1) * count);
  for (let feature = 0, at = 0; feature <= part.width; feature++)
    for (let output = 0; output < count; output++)
      gradient[at++] = (matrix[feature * columns + model * count + output] ?? 0) / units;
  return part.toGradient(gradient, model);
}

function withPenalty({ value, gradient }: Evaluation, point: Float64Array, penalty: number, count: number): Evaluation {
  let squares = 0;
  for (let at = 0; at < point.length - count; at++) {
    const weight = point[at] ?? 0;
    squares += weight * weight;
    gradient[at] = (gradient[at] ?? 0) + penalty * weight;
  }
  return { value: value + (penalty / 2) * squares, gradient };
}

export function* fitParts(options: PartsOptions): Fit<FittedParts> {
  const models = options.hasFolds ? folds + 1 : 1;
  const { outputs, counts, parts } = yield* describeParts(options, models);
  const count = outputCount(outputs);
  const labelWeights = vectorOf(labelWeightsOf(outputs, counts));
  const ofPart = <Item>(all: readonly Item[], part: Part): readonly Item[] =>
    all.slice(parts.indexOf(part) * models, (parts.indexOf(part) + 1) * models);
  const tensorsOf = (part: Part, points: readonly Float64Array[]): FittedPart['tensors'] => [
    ...(part.vocabulary?.tensors ?? []),
    [`${part.name}/weights`, matrixOf(part, points, count)],
  ];

  function* evaluate(positions: readonly Position[]): Fit<readonly (Evaluation | null)[]> {
    const open = parts.filter((part) => ofPart(positions, part).some(({ isOpen }) => isOpen));
    const pointsOf = (part: Part) => ofPart(positions, part).map(({ point }) => point);
    const sizeOf = ({ width }: Part): number => (width + 1) * models * count;
    const { wide, narrow } = yield* sum(
      { kind: 'gradient', positive: outputs.positive, parts: open.map(({ name }) => name) },
      [
        ['labelWeights', labelWeights],
        ...open.flatMap((part) => [...tensorsOf(part, pointsOf(part)), [`${part.name}/units`, part.units] as const]),
      ],
      { wide: open.length * models, narrow: open.reduce((total, part) => total + sizeOf(part), 0) },
    );
    const [nextLosses, nextMatrix] = [reader(wide), reader(narrow)];
    return parts.flatMap((part) => {
      if (!open.includes(part)) return pointsOf(part).map(() => null);
      const [losses, matrix] = [nextLosses(models), nextMatrix(sizeOf(part))];
      const penalty = penaltyOf(part.name, outputs, options);
      return pointsOf(part).map((point, model) => {
        const plain = { value: (losses[model] ?? 0) / wideUnits, gradient: gradientOf(matrix, part, model, count) };
        return withPenalty(plain, point, penalty, count);
      });
    });
  }

  const searches = parts.flatMap(({ name, width }) =>
    Array.from({ length: models }, () =>
      minimise(new Float64Array((width + 1) * count), () =>
        Math.min(options.hasFewSums?.() ? fewEvaluations : Infinity, settings[name].maxEvaluations),
      ),
    ),
  );
  const points = yield* inLockstep(searches, evaluate);
  const fitted = parts.map((part): FittedPart => {
    const own = ofPart(points, part);
    const { name, vocabulary } = part;
    return {
      name,
      vocabulary,
      weights: matrixOf(part, own.slice(0, 1), count).values,
      tensors: tensorsOf(part, own),
    };
  });
  return { outputs, counts, parts: fitted };
}
