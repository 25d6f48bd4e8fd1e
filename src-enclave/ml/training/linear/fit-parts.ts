// Fits the linear models by logistic regression with balanced labels and an L2 penalty, on gradients that are summed over all sites. All
// models and their cross-validation folds advance together, so that one request to the sites serves a step of each.

import { expectDefined } from '../../../common/base/expect.ts';
import { vectorOf, type NamedTensor } from '../../../common/base/named-tensors.ts';
import { isForManyLabels, isPlainTfIdf } from '../../../common/wire/linear-sums.ts';
import { overlapWidth } from '../../model/heads/word-head.ts';
import { aroundDescriptions } from './described-prior.ts';
import { finerRounding } from './finer-rounding.ts';
import { fitRatios, informationOf, withCounting } from './fit-ratios.ts';
import { reader, type KindVocabulary } from './fit-vocabulary.ts';
import { inLockstep, minimise, type Evaluation, type Position } from './lbfgs.ts';
import { fitColumns } from './many-labels/fit-columns.ts';
import { outputCount } from './outputs.ts';
import { describeRows, evaluationLimit, kindOf, penaltyOf } from './parts.ts';
import type { FittedPart, FittedParts, PartsOptions, RowFacts } from './parts.ts';
import { weighted, type Rescaling } from './rescaling.ts';
import { sum, wideUnits, type Fit } from './sums.ts';
import { interceptTensors } from './site-intercepts.ts';
import { cellsInUse, gatherCells, scatterCells } from './selected-cells.ts';
import { aroundKeywordStart } from './keyword-part.ts';
import { keywordWidth } from '../../model/heads/keyword-head.ts';

type Part = Rescaling &
  Pick<FittedPart, 'name' | 'vocabulary'> & {
    readonly width: number;
    readonly units: NamedTensor;
    /** If set, only these cells of the weights and gradients are sent. */
    readonly cells?: NamedTensor;
  };

function* describeParts(options: PartsOptions, facts: RowFacts): Fit<readonly Part[]> {
  const { width } = options;
  const { outputs, counts, maxCount, models, vocabularies, units } = facts;
  const head = facts.headRescaling(outputCount(outputs));
  const asked = vocabularies.filter(({ kind }) => options.parts.includes(kind));
  const weighed = yield* withCounting(asked, (words) => informationOf(words, outputs, maxCount), options);
  const factors = yield* fitRatios(weighed, outputs, { ...counts, models, maxCount });

  const names = options.parts.map((name) =>
    name === 'keywords' && !facts.hasUsefulKeywords && options.described ? 'described' : name,
  );
  return names.map((name): Part => {
    if (name === 'head') return { name, vocabulary: null, width, units: units.head, ...head };
    if (name === 'keywords') {
      const keywordStart = expectDefined(options.keywordStart, 'keywords');
      const around = aroundKeywordStart(head, keywordStart, outputs);
      const all = width + keywordWidth(keywordStart.keywords.descriptions);
      return { name, vocabulary: null, width: all, units: units.head, ...around };
    }
    if (name === 'described') {
      const around = aroundDescriptions(head, expectDefined(options.described, 'described head'), outputs);
      return { name, vocabulary: null, width, units: units.head, ...around };
    }
    if (name === 'overlap')
      return { name, vocabulary: null, width: overlapWidth, units: units.terms, ...weighted(undefined) };
    const isOwn = ({ kind }: KindVocabulary): boolean => kind === kindOf(name);
    const vocabulary = expectDefined((isPlainTfIdf(name) ? vocabularies : weighed).find(isOwn), 'vocabulary');
    const own = factors[weighed.findIndex(isOwn)]?.map((one) => (isPlainTfIdf(name) ? one.baseline : one.ratios));
    const part = { name, vocabulary, width: vocabulary.terms.length, units: units.terms, ...weighted(own) };
    if (!own || isPlainTfIdf(name) || !options.isCompressed || !options.hasFolds) return part;
    return { ...part, cells: vectorOf(cellsInUse(own, part.width, outputCount(outputs))) };
  });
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

/** @param free The number of weights at the end of the point that have no penalty. */
function withPenalty({ value, gradient }: Evaluation, point: Float64Array, penalty: number, free: number): Evaluation {
  let squares = 0;
  for (let at = 0; at < point.length - free; at++) {
    const weight = point[at] ?? 0;
    squares += weight * weight;
    gradient[at] = (gradient[at] ?? 0) + penalty * weight;
  }
  return { value: value + (penalty / 2) * squares, gradient };
}

export function* fitParts(options: PartsOptions): Fit<FittedParts> {
  const facts = yield* describeRows(options);
  const { outputs, counts, hasUsefulKeywords, models, labelWeights } = facts;
  if (isForManyLabels(options)) return { outputs, counts, hasUsefulKeywords, parts: yield* fitColumns(options, facts) };
  const parts = yield* describeParts(options, facts);
  const count = outputCount(outputs);
  const ofPart = <Item>(all: readonly Item[], part: Part): readonly Item[] =>
    all.slice(parts.indexOf(part) * models, (parts.indexOf(part) + 1) * models);
  const tensorsOf = (part: Part, points: readonly Float64Array[]): FittedPart['tensors'] => {
    const { name, vocabulary, cells } = part;
    const matrix = matrixOf(part, points, count);
    const weights = cells ? vectorOf(new Float32Array(gatherCells(matrix.values, cells.values))) : matrix;
    return [
      ...(vocabulary?.tensors ?? []),
      [`${name}/weights`, weights],
      ...(cells ? [[`${name}/cells`, cells] as const] : []),
    ];
  };

  function* evaluate(positions: readonly Position[]): Fit<readonly (Evaluation | null)[]> {
    const open = parts.filter((part) => ofPart(positions, part).some(({ isOpen }) => isOpen));
    const pointsOf = (part: Part) => ofPart(positions, part).map(({ point }) => point);
    const matrixSize = ({ width }: Part): number => (width + 1) * models * count;
    const sizeOf = (part: Part): number => part.cells?.values.length ?? matrixSize(part);
    const { wide, narrow } = yield* sum(
      { kind: 'gradient', positive: outputs.positive, parts: open.map(({ name }) => name) },
      [
        ['labelWeights', labelWeights],
        ...interceptTensors(options, outputs, counts),
        ...finerRounding(counts.rows),
        ...open.flatMap((part) => [...tensorsOf(part, pointsOf(part)), [`${part.name}/units`, part.units] as const]),
      ],
      { wide: open.length * models, narrow: open.reduce((total, part) => total + sizeOf(part), 0) },
    );
    const [nextLosses, nextMatrix] = [reader(wide), reader(narrow)];
    return parts.flatMap((part) => {
      if (!open.includes(part)) return pointsOf(part).map(() => null);
      const losses = nextLosses(models);
      const sent = nextMatrix(sizeOf(part));
      const matrix = part.cells ? scatterCells(sent, part.cells.values, new Int32Array(matrixSize(part))) : sent;
      const penalty = penaltyOf(part.name, outputs, options);
      return pointsOf(part).map((point, model) => {
        const plain = { value: (losses[model] ?? 0) / wideUnits, gradient: gradientOf(matrix, part, model, count) };
        return withPenalty(plain, point, penalty, part.name === 'keywords' ? 0 : count);
      });
    });
  }

  const searches = parts.flatMap(({ name, width }) =>
    Array.from({ length: models }, () =>
      minimise(new Float64Array((width + 1) * count), evaluationLimit(name, options)),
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
  return { outputs, counts, hasUsefulKeywords, parts: fitted };
}
