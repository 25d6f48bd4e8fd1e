// Blends the held-out logits of several models (stacking: Wolpert 1992), and fits calibration and thresholds on histograms of the blend.

import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensor } from '../../../common/base/named-tensors.ts';
import { sumBy } from '../../../common/base/sums.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import type { LinearPart } from '../../../common/wire/linear-sums.ts';
import type { Evaluator } from '../evaluation/evaluation.ts';
import { reader } from './fit-vocabulary.ts';
import { histogramOf } from './histograms.ts';
import { inLockstep, minimise, type Evaluation, type Position } from './lbfgs.ts';
import { isSoftmax, outputCount, type Outputs } from './outputs.ts';
import { binCount, sum, wideUnits, type Fit, type Pace } from './sums.ts';

/** Describes rows that the blended models were not trained on, and the tensors that sites need to score them. */
export type HeldOut = {
  readonly outputs: Outputs;
  /** The label prior of each output. */
  readonly prior: Float64Array;
  /** The linear models that score the training rows out of fold. Null if the held-out rows are the validation set. */
  readonly scoredBy: readonly LinearPart[] | null;
  readonly tensors: readonly (readonly [string, NamedTensor])[];
};

/** Coefficients of the shape [models + 1, outputs]: the weight of each blended model's logit, followed by an offset. */
export type Blend = Float64Array;

/**
 * The mean and precision of the Gaussian prior on a blend's coefficients. A model whose weights are zero in `centre` stays out of the
 * blend. If `precision` is null, the blend is the centre, and only its loss is computed.
 */
export type BlendPrior = { readonly centre: Blend; readonly precision: number | null };

export const maxBlendSums = 14;
/**
 * The largest step of a weight's logarithm. The loss is almost linear in it while the weight is too small, so L-BFGS can propose a step whose
 * loss would overflow the fixed-point sums.
 */
const maxBlendMove = 5;
/** The precision of the prior on how far one label's coefficients depart from those that all labels share. */
const labelPrecision = 1;

function* ask(kind: 'blend' | 'histogram', heldOut: HeldOut, blends: readonly Blend[]) {
  const { outputs, scoredBy, tensors } = heldOut;
  const size = blends[0]?.length ?? 0;
  const coefficients = { shape: [blends.length, size], values: Float32Array.from(blends.flatMap((one) => [...one])) };
  return yield* sum(
    { kind, positive: outputs.positive, scoredBy: scoredBy && [...scoredBy] },
    [...tensors, ['coefficients', coefficients]],
    kind === 'blend'
      ? { wide: blends.length * (1 + size) }
      : { narrow: blends.length * outputCount(outputs) * 2 * binCount },
  );
}

/** Returns the summed cross-entropy of each blend, and its gradient with respect to the coefficients. */
export function* evaluateBlends(heldOut: HeldOut, blends: readonly Blend[]): Fit<readonly Evaluation[]> {
  const next = reader((yield* ask('blend', heldOut, blends)).wide.map((total) => total / wideUnits));
  return blends.map(({ length }) => ({ value: next(1)[0] ?? 0, gradient: next(length) }));
}

/**
 * Sets up the optimisation of a blend. Its variables are one weight for each blended model and one for the label prior, shared by all
 * labels, followed by a deviation for each coefficient. Weights are optimised as logarithms, so they cannot become negative. With a
 * softmax, the deviations stay zero.
 */
function blendSearch({ outputs, prior }: HeldOut, { centre, precision }: BlendPrior) {
  const count = prior.length;
  const [shared, offsets] = [centre.length / count, centre.length - count];
  const departs = (at: number): boolean => outputs.isMultiLabel || (at >= offsets && !isSoftmax(outputs));
  const blendAt = (point: Float64Array): Blend =>
    centre.map((value, at) => {
      if (precision === null) return value;
      const [common = 0, own = 0] = [point[Math.floor(at / count)], point[shared + at]];
      return at < offsets ? value * Math.exp(common + own) : value + common * (prior[at % count] ?? 0) + own;
    });
  const evaluationAt = (point: Float64Array, { value, gradient: byBlend }: Evaluation): Evaluation => {
    if (precision === null) return { value, gradient: point.map(() => 0) };
    const gradient = point.map((number, at) => (at < shared ? precision : labelPrecision) * number);
    const penalty = point.reduce((total, number, at) => total + (number * (gradient[at] ?? 0)) / 2, 0);
    for (const [at, coefficient] of blendAt(point).entries()) {
      const [part, slope] = [Math.floor(at / count), (byBlend[at] ?? 0) * (at < offsets ? coefficient : 1)];
      gradient[part] = (gradient[part] ?? 0) + slope * (at < offsets ? 1 : (prior[at % count] ?? 0));
      if (departs(at)) gradient[shared + at] = (gradient[shared + at] ?? 0) + slope;
    }
    return { value: value + penalty, gradient };
  };
  return {
    search: minimise(new Float64Array(shared + centre.length), maxBlendSums, maxBlendMove),
    blendAt,
    evaluationAt,
  };
}

/** `loss` is summed over the held-out rows and includes the prior's penalty. */
export type FittedBlend = { readonly blend: Blend; readonly loss: number };

/** The logarithms of the factors that a grid tries for the language model's weight and for that of the word models. */
const gridWeights = [0, -0.5, 0.5, -1, 1, -2];
/** The shares of the label prior that a grid adds to the offsets. */
const gridOffsets = [0, -0.5, 0.5];

/** Fits the blends with one sum, by trying a grid of the variables that all labels share. */
function* bestOnGrid(heldOut: HeldOut, priors: readonly BlendPrior[]): Fit<readonly FittedBlend[]> {
  const count = heldOut.prior.length;
  const grids = priors.map((prior) => {
    const [search, { centre }] = [blendSearch(heldOut, prior), prior];
    const shared = centre.length / count;
    const hasWords = centre.subarray(count, -count).some((weight) => weight !== 0);
    return gridWeights.flatMap((ofModel) =>
      (hasWords ? gridWeights : [0]).flatMap((ofWords) =>
        gridOffsets.map((offset) => {
          const point = new Float64Array(shared + centre.length).fill(ofWords, 1, shared - 1);
          [point[0], point[shared - 1]] = [ofModel, offset];
          return {
            blend: search.blendAt(point),
            lossOf: (total: Evaluation) => search.evaluationAt(point, total).value,
          };
        }),
      ),
    );
  });
  const totals = [
    ...(yield* evaluateBlends(
      heldOut,
      grids.flat().map(({ blend }) => blend),
    )),
  ];
  return grids.map((grid) =>
    grid
      .map(({ blend, lossOf }) => ({ blend, loss: lossOf(expectDefined(totals.shift(), 'total')) }))
      .reduce((best, one) => (one.loss < best.loss ? one : best)),
  );
}

export function* fitBlends(
  heldOut: HeldOut,
  priors: readonly BlendPrior[],
  { hasFewSums }: Pace,
): Fit<readonly FittedBlend[]> {
  if (hasFewSums?.()) return yield* bestOnGrid(heldOut, priors);
  const searches = priors.map((prior) => ({ ...blendSearch(heldOut, prior), losses: new Map<Float64Array, number>() }));
  function* evaluate(positions: readonly Position[]): Fit<readonly (Evaluation | null)[]> {
    const blends = searches.flatMap(({ blendAt }, at) => (positions[at] ? [blendAt(positions[at].point)] : []));
    const totals = yield* evaluateBlends(heldOut, blends);
    return searches.map(({ evaluationAt, losses }, at) => {
      const [position, total] = [positions[at], totals[at]];
      if (!position || !total) return null;
      const evaluation = evaluationAt(position.point, total);
      losses.set(position.point, evaluation.value);
      return evaluation;
    });
  }
  const points = yield* inLockstep(
    searches.map(({ search }) => search),
    evaluate,
  );
  return searches.flatMap(({ blendAt, losses }, at) =>
    points[at] ? [{ blend: blendAt(points[at]), loss: losses.get(points[at]) ?? Infinity }] : [],
  );
}

/**
 * Fits the calibration and thresholds for each blend's logits. A softmax gets the identity, because its blend has already fitted the
 * temperature.
 * @param fixedThreshold If given, the first blend is taken as calibrated, and gets this threshold.
 */
export function* fitDecisions(
  heldOut: HeldOut,
  blends: readonly Blend[],
  { fitHistograms, heldOutRows }: Pick<Evaluator, 'fitHistograms'> & { readonly heldOutRows: number },
  fixedThreshold?: number,
): Fit<readonly (Decision | null)[]> {
  const { outputs } = heldOut;
  if (isSoftmax(outputs)) return blends.map(() => ({ schema: 1, rows: heldOutRows, scale: 1, finding: null }));
  const next = reader((yield* ask('histogram', heldOut, blends)).narrow);
  return blends.map((_, at) => {
    const histograms = Array.from({ length: outputCount(outputs) }, () => histogramOf(next(2 * binCount)));
    // Every label counts the same rows, unless a faulty contribution has corrupted the total.
    const totals = new Set(histograms.map((bins) => sumBy(bins, ({ rows }) => rows)));
    const isPlausible = totals.size === 1 && histograms.flat().every(({ rows }) => rows > 0);
    const fixed = at === 0 ? fixedThreshold : undefined;
    return isPlausible ? expectDefined(fitHistograms, 'calibration')(histograms, outputs.positive, fixed) : null;
  });
}
