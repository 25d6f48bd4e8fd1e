// Fits the linear extractor from sums over rows, as the linear stage of a classifier is fitted (../linear), so that one site and a study
// get the same model from the same rows. A feature is used only if it occurs in the letters of enough people, outside of identifiers.

import { expectDefined } from '../../../common/base/expect.ts';
import { vectorOf, type NamedTensor } from '../../../common/base/named-tensors.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { isSmallCount } from '../../../common/schemas/study/count-terms.ts';
import { minTermPeople } from '../../../common/wire/linear-sums.ts';
import type { RowCounts } from '../linear/parts.ts';
import { fitVocabularies, maxSumBytes, maxTerms, maxVocabularySums } from '../linear/fit-vocabulary.ts';
import { inLockstep, minimise, type Evaluation, type Position } from '../linear/lbfgs.ts';
import { sum, wideUnits, type Fit } from '../linear/sums.ts';
import { hasChoices } from './cues.ts';
import { weightsByField, widthOf, type FieldWeights } from './extractor.ts';
import { fitProfile, profileBytes } from './profile.ts';
import { tallyLength } from './rare-values.ts';
import { fitAssertions } from './usual-assertions.ts';

/** `penalty` multiplies half the squared norm of the weights, and is added to a loss that is summed over rows. */
const settings = { penalty: 0.3, maxEvaluations: 40, evaluationsForCues: 15 };
/** The score of "not stated" is this multiple of its parameter, which weakens its penalty. */
const biasScale = 3;

/** A field's weights take part in fewer products than a classifier's, so the vocabulary is limited as if for fewer outputs. */
const vocabularyOutputs = (form: Form): number => Math.ceil(widthOf(form) / 4);

/** Returns an upper bound in bytes for a site's contribution to any sum of the fit, and for the model that it publishes. */
export function maxExtractorBytes(form: Form): number {
  const ofWeights =
    extractorWeightBytes(form, Infinity) + profileBytes(form, maxTerms('words', vocabularyOutputs(form)));
  return Math.max(ofWeights, maxSumBytes({ outputs: vocabularyOutputs(form), width: 0, words: true }));
}

/** Returns the size of the extractor's weights if the texts have this many common words. */
export function extractorWeightBytes(form: Form, words: number): number {
  const terms = Math.min(words, maxTerms('words', vocabularyOutputs(form)));
  return (
    Float32Array.BYTES_PER_ELEMENT * (terms + 4) * (widthOf(form) + 2 + (hasChoices(form) ? form.fields.length : 0))
  );
}

export const maxExtractorSums = (form: Form): number =>
  1 +
  maxVocabularySums(vocabularyOutputs(form)) +
  settings.maxEvaluations +
  3 +
  (hasChoices(form) ? settings.evaluationsForCues + 1 : 0);

/** Returns the place in the matrix of each of a field's parameters. The last one is its bias. */
function placesOf({ matrix: { length }, width, first, columns }: FieldWeights): Int32Array {
  const count = (length / width - 1) * columns + 1;
  return Int32Array.from({ length: count }, (_, at) => Math.floor(at / columns) * width + first + (at % columns));
}

export type FittedExtractor = {
  readonly words: WordHead;
  readonly counts: RowCounts;
  /** The mean loss of a training row, at the last point that was tried. */ readonly loss: number;
};

export function* fitExtractor(form: Form): Fit<FittedExtractor> {
  const { length: fields } = form.fields;
  const { wide: totals } = yield* sum({ kind: 'counts' }, [], {
    wide: 5 + fields + tallyLength(form),
  });
  const [rows = 0, people = 0, windows = 0, validationRows = 0] = totals;
  const counts = { rows: Math.max(1, rows), windows, validationRows, labels: [...totals.subarray(5, 5 + fields)] };
  const rare = vectorOf(Float32Array.from(totals.subarray(5 + fields), (count) => Number(isSmallCount(count))));
  const [vocabulary] = yield* fitVocabularies(['words'], {
    people,
    minPeople: minTermPeople,
    outputs: vocabularyOutputs(form),
  });
  const { terms, tensors } = expectDefined(vocabulary, 'vocabulary');
  const shape = [terms.length + 1, widthOf(form)] as const;
  const size = shape[0] * shape[1];
  const places = weightsByField(form, new Float32Array(size)).map(placesOf);
  const scaleAt = (point: ArrayLike<number>, at: number): number => (at === point.length - 1 ? biasScale : 1);
  const matrixOf = (points: readonly Float64Array[]): Float32Array => {
    const matrix = new Float32Array(size);
    for (const [field, point] of points.entries())
      expectDefined(places[field], 'places').forEach(
        (place, at) => (matrix[place] = (point[at] ?? 0) * scaleAt(point, at)),
      );
    return matrix;
  };
  // The total cannot overflow, because a candidate has no feature more than 16 times.
  const units = vectorOf(Float32Array.of(2 ** 26 / counts.rows));

  let loss = 0;
  const smallCounts: (readonly [string, NamedTensor])[] = [['fields/rare', rare]];
  const tensorsAt = (points: readonly Float64Array[]): readonly (readonly [string, NamedTensor])[] => [
    ...tensors,
    ['fields/weights', { shape, values: matrixOf(points) }],
    ['fields/units', units],
    ...smallCounts,
  ];

  function* evaluate(positions: readonly Position[]): Fit<readonly Evaluation[]> {
    const given = tensorsAt(positions.map(({ point }) => point));
    const { wide, narrow } = yield* sum({ kind: 'fields' }, given, { wide: fields, narrow: size });
    loss = wide.reduce((total, one) => total + one, 0) / wideUnits / counts.rows;
    return positions.map(({ point }, field) => {
      let squares = 0;
      const gradient = point.map((weight, at) => {
        squares += weight * weight;
        const slope = (narrow[places[field]?.[at] ?? 0] ?? 0) / (units.values[0] ?? 1);
        return slope * scaleAt(point, at) + settings.penalty * weight;
      });
      return { value: (wide[field] ?? 0) / wideUnits + (settings.penalty / 2) * squares, gradient };
    });
  }

  const fit = (evaluations: number): Fit<readonly Float64Array[]> =>
    inLockstep(
      places.map(({ length }) => minimise(new Float64Array(length), evaluations)),
      evaluate,
    );
  if (hasChoices(form)) {
    const first = tensorsAt(yield* fit(settings.evaluationsForCues));
    const { narrow } = yield* sum({ kind: 'cues' }, first, { narrow: terms.length * fields });
    smallCounts.push(['fields/cues', vectorOf(Float32Array.from(narrow, (count) => Number(count >= minTermPeople)))]);
  }
  // This fit starts from zero again, so a feature that is no cue keeps nothing of the first one.
  const fitted = yield* fit(settings.maxEvaluations);
  const matrix = matrixOf(fitted);
  const profile = yield* fitProfile(form, terms.length, tensorsAt(fitted));
  const usualAssertions = yield* fitAssertions(totals.subarray(5 + fields), tensorsAt(fitted));
  const none = new Float32Array(0);
  const [weight, bias] = [matrix.slice(0, -shape[1]), matrix.slice(-shape[1])];
  // Features are not weighted by their frequency, and the extractor has no character n-grams.
  const words = { terms, idf: terms.map(() => 1), weight, bias, chars: { terms: none, idf: none, weight: none } };
  return {
    words: { ...words, profile, usualAssertions, readsStatements: true },
    counts,
    loss,
  };
}
