// Fits the linear models of a task with many labels. A column holds the weights of one label in one model (the fit on all rows, or without
// a fold), followed by its bias. A word model's column has only that label's terms. With sigmoids, every column has its own search, so a
// label is learned equally well whichever others are learned with it.

import { expectDefined } from '../../../../common/base/expect.ts';
import { vectorOf, type NamedTensor } from '../../../../common/base/named-tensors.ts';
import { sumBy } from '../../../../common/base/sums.ts';
import type { LinearPart } from '../../../../common/wire/linear-sums.ts';
import { withCounting } from '../fit-ratios.ts';
import { reader, type KindVocabulary } from '../fit-vocabulary.ts';
import { inLockstep, minimise, type Evaluation, type Position } from '../lbfgs.ts';
import { isSoftmax } from '../outputs.ts';
import { evaluationLimit, kindOf, penaltyOf, type FittedPart, type PartsOptions, type RowFacts } from '../parts.ts';
import { weighted, type Rescaling } from '../rescaling.ts';
import { interceptTensors } from '../site-intercepts.ts';
import { sum, wideUnits, type Fit } from '../sums.ts';
import { informationOfCommonest, selectTerms, type Selection } from './select-terms.ts';
import { byTerm } from './transpose.ts';

/** A fold may have no row with a rare label. Without a penalty, that column's bias would fall without bound and mislead the blend. */
const biasPenalty = 0.1;

type Part = Pick<FittedPart, 'name' | 'vocabulary' | 'tensors'> & {
  readonly units: NamedTensor;
  readonly columns: readonly Rescaling[];
  /** The index of each column's first weight, followed by the number of weights. */
  readonly starts: readonly number[];
  /** The term of each weight, or null for the head. */
  readonly places: Float32Array | null;
};

function wordPart(
  name: LinearPart,
  vocabulary: KindVocabulary,
  selections: readonly Selection[],
  units: NamedTensor,
): Part {
  let end = 0;
  const starts = [0, ...selections.map((one) => (end += one.places.length + 1))];
  const places = new Float32Array(end).fill(vocabulary.terms.length);
  for (const [column, one] of selections.entries()) places.set(one.places, starts[column]);
  // The bias of a column without terms gets the factor 0, so that the column says nothing.
  const columns = selections.map(({ ratios }) =>
    weighted(ratios.length === 0 ? [Float32Array.of(0)] : name === 'baseline' ? undefined : [ratios]),
  );
  const tensors: Part['tensors'] = [
    ...vocabulary.tensors,
    [`${name}/starts`, vectorOf(Float32Array.from(starts))],
    [`${name}/places`, vectorOf(places)],
  ];
  return { name, vocabulary, units, columns, starts, places, tensors };
}

function* describeParts(options: PartsOptions, facts: RowFacts): Fit<readonly Part[]> {
  const { vocabularies, models, units } = facts;
  const totals = { ...facts.counts, people: facts.people };
  const counted = options.parts.includes('words')
    ? yield* withCounting(vocabularies, (words) => informationOfCommonest(words, totals), options)
    : vocabularies;
  const selections: (readonly Selection[])[] = [];
  for (const vocabulary of counted) selections.push(yield* selectTerms(vocabulary, totals, models));
  return options.parts.map((name): Part => {
    if (name === 'head') {
      const [length, head] = [models * options.classes, facts.headRescaling(1)];
      const starts = Array.from({ length: length + 1 }, (_, column) => column * (options.width + 1));
      return {
        name,
        vocabulary: null,
        units: units.head,
        columns: Array.from({ length }, () => head),
        starts,
        places: null,
        tensors: [],
      };
    }
    const at = counted.findIndex(({ kind }) => kind === kindOf(name));
    const vocabulary = expectDefined((name === 'baseline' ? vocabularies : counted)[at], 'vocabulary');
    return wordPart(name, vocabulary, expectDefined(selections[at], 'selections'), units.terms);
  });
}

/** Returns the model that was fitted on all rows, ordered by feature. */
function firstModel(
  { starts, places, vocabulary }: Part,
  values: Float32Array,
  count: number,
): Pick<FittedPart, 'weights' | 'sparse'> {
  if (places === null || vocabulary === null) {
    const height = starts[1] ?? 0;
    return {
      weights: Float32Array.from(
        { length: height * count },
        (_, at) => values[(at % count) * height + Math.floor(at / count)] ?? 0,
      ),
    };
  }
  const entries = byTerm(Float32Array.from(starts.slice(0, count + 1)), places, vocabulary.terms.length);
  return {
    weights: Float32Array.from(entries.origins, (at) => values[at] ?? 0),
    sparse: {
      starts: Float32Array.from(entries.starts.subarray(0, -1)),
      labels: Float32Array.from(entries.labels.subarray(0, -count)),
    },
  };
}

export function* fitColumns(options: PartsOptions, facts: RowFacts): Fit<readonly FittedPart[]> {
  const { outputs, models, labelWeights } = facts;
  const parts = yield* describeParts(options, facts);
  const together = isSoftmax(outputs) ? outputs.classes : 1;
  const searches = (models * outputs.classes) / together;
  const ofPart = <Item>(all: readonly Item[], part: Part): readonly Item[] =>
    all.slice(parts.indexOf(part) * searches, (parts.indexOf(part) + 1) * searches);
  const startOf = (part: Part, search: number): number => part.starts[search * together] ?? 0;
  /** Calls `use` with each column of a search, and its range within the search's point. */
  const eachColumn = (part: Part, search: number, use: (column: Rescaling, from: number, to: number) => void): void => {
    const within = (column: number): number => (part.starts[column] ?? 0) - startOf(part, search);
    for (let column = search * together; column < (search + 1) * together; column++)
      use(expectDefined(part.columns[column], 'column'), within(column), within(column + 1));
  };
  const weightsOf = (part: Part, points: readonly Float64Array[]): NamedTensor => {
    const values = new Float32Array(startOf(part, searches));
    for (const [search, point] of ofPart(points, part).entries())
      eachColumn(part, search, ({ toWeights }, from, to) =>
        values.set(toWeights(point.subarray(from, to), 0), startOf(part, search) + from),
      );
    return vectorOf(values);
  };

  function penalised(part: Part, search: number, point: Float64Array, loss: number, total: Int32Array): Evaluation {
    const [penalty, units = 1] = [penaltyOf(part.name, outputs, options), part.units.values[0]];
    const gradient = new Float64Array(total);
    let value = loss / wideUnits;
    eachColumn(part, search, ({ toGradient }, from, to) => {
      toGradient(gradient.subarray(from, to), 0);
      for (let at = from; at < to; at++) {
        const slope = (at < to - 1 ? penalty : biasPenalty) * (point[at] ?? 0);
        gradient[at] = (gradient[at] ?? 0) / units + slope;
        value += (slope * (point[at] ?? 0)) / 2;
      }
    });
    return { value, gradient };
  }

  function* evaluate(positions: readonly Position[]): Fit<readonly (Evaluation | null)[]> {
    const open = parts.filter((part) => ofPart(positions, part).some(({ isOpen }) => isOpen));
    const points = positions.map(({ point }) => point);
    const tensors = open.flatMap((part): Part['tensors'] => [
      ...part.tensors,
      [`${part.name}/weights`, weightsOf(part, points)],
      [`${part.name}/units`, part.units],
    ]);
    const { wide, narrow } = yield* sum(
      { kind: 'gradient', positive: null, parts: open.map(({ name }) => name) },
      [['labelWeights', labelWeights], ...interceptTensors(options, outputs, facts.counts), ...tensors],
      { wide: open.length * searches, narrow: sumBy(open, (part) => startOf(part, searches)) },
    );
    const [nextLoss, nextGradient] = [reader(wide), reader(narrow)];
    return parts.flatMap((part) =>
      ofPart(positions, part).map(({ point, isOpen }, search) => {
        if (!open.includes(part)) return null;
        const [[loss = 0], total] = [nextLoss(1), nextGradient(point.length)];
        return isOpen ? penalised(part, search, point, loss, total) : null;
      }),
    );
  }

  const all = parts.flatMap((part) =>
    Array.from({ length: searches }, (_, search) =>
      minimise(
        new Float64Array(startOf(part, search + 1) - startOf(part, search)),
        evaluationLimit(part.name, options),
      ),
    ),
  );
  const points = yield* inLockstep(all, evaluate);
  return parts.map((part): FittedPart => {
    const [{ name, vocabulary, tensors }, weights] = [part, weightsOf(part, points)];
    return {
      name,
      vocabulary,
      ...firstModel(part, weights.values, outputs.classes),
      tensors: [...tensors, [`${name}/weights`, weights]],
    };
  });
}
