// A site's contributions to the sums over its training rows if there are many labels (./select-terms.ts and ./fit-columns.ts). Nothing of
// the size rows × labels is kept in memory.

import { expectDefined } from '../../../../common/base/expect.ts';
import type { NamedTensors } from '../../../../common/base/named-tensors.ts';
import { sumInParallel, type JobControls } from '../../../../common/base/parallel/in-parallel.ts';
import type { IntegerSums, Job } from '../../../../common/base/parallel/job.ts';
import { sumBy } from '../../../../common/base/sums.ts';
import { areStarts, arePlaces, type SparseRow, type TermKind } from '../../../model/heads/word-head.ts';
import type { LinearPart } from '../../../../common/wire/linear-sums.ts';
import { crossEntropy, isSoftmax, type Outputs } from '../outputs.ts';
import { malformed, tensorIn } from '../request-tensors.ts';
import { blendSums, histogramSums, type ScoredRow, type SiteRow } from '../site-gradients.ts';
import { withIntercepts, type InterceptGroup } from '../site-intercepts.ts';
import type { Loss } from '../site-jobs.ts';
import { folds, toWide, type Sums } from '../sums.ts';
import { countsOfLabel, maxBlockWords, pack, packedLength } from './packed-counts.ts';
import { loadModel, portableTermModel, type PortableModel } from './portable-model.ts';

type Site = {
  readonly outputs: Outputs;
  /** The training rows, grouped by person. `index` is a row's place among the features. */
  readonly people: readonly (readonly (SiteRow & { readonly index: number })[])[];
  readonly features: (
    part: LinearPart,
    tensors: NamedTensors,
  ) => Promise<{ readonly rows: Pick<(readonly SparseRow[])[], 'at'>; readonly width: number }>;
  /** Groups the rows' indices by their hospitals' intercepts. */
  readonly groups: (tensors: NamedTensors) => Promise<readonly InterceptGroup[]>;
  /** Maps items, with pauses for the event loop. */
  readonly each: <Item, Result>(items: readonly Item[], work: (item: Item) => Result) => Promise<Result[]>;
  readonly progress: () => JobControls;
};

type Shifted = Pick<InterceptGroup, 'intercepts'>;

const rowsScoredAtOnce = 256;

/** Adds each label's weighted cross-entropy to `losses`, and overwrites `logits` with its derivative. */
function addLabelLosses(
  logits: Float64Array,
  targets: readonly number[],
  weights: Float32Array,
  losses: Float64Array,
): void {
  const truths = new Uint8Array(logits.length);
  for (const label of targets) truths[label] = 1;
  for (let label = 0; label < logits.length; label++) {
    const logit = logits[label] ?? 0;
    const truth = truths[label] ?? 0;
    const weight = weights[truth * logits.length + label] ?? 0;
    const odds = Math.exp(-Math.abs(logit));
    losses[label] = (losses[label] ?? 0) + toWide(weight * (Math.max(logit, 0) + Math.log1p(odds) - truth * logit));
    logits[label] = weight * ((logit < 0 ? odds : 1) / (1 + odds) - truth);
  }
}

export const columnGradientJob: Job<
  Loss & Shifted & { readonly model: PortableModel },
  Pick<SiteRow, 'targets'> & { readonly windows: readonly SparseRow[] },
  void,
  readonly [losses: Float64Array, gradient: Int32Array]
> = {
  name: 'column-gradient',
  open: async ({ outputs, labelWeights, units, intercepts, model: given }) => {
    const [model, losses] = [await loadModel(given), new Float64Array(isSoftmax(outputs) ? 1 : outputs.classes)];
    return {
      each: ({ targets, windows }) => {
        const { logits: slopes, addGradient } = model.score(windows);
        intercepts?.forEach((intercept, label) => (slopes[label] = (slopes[label] ?? 0) + intercept));
        if (isSoftmax(outputs))
          losses[0] = (losses[0] ?? 0) + toWide(crossEntropy(outputs, slopes, targets, labelWeights));
        else addLabelLosses(slopes, targets, labelWeights, losses);
        for (let label = 0; label < slopes.length; label++) slopes[label] = units * (slopes[label] ?? 0);
        addGradient(slopes);
      },
      sums: () => {
        const gradient = model.gradient();
        model.release?.();
        return [losses, gradient];
      },
    };
  },
};

/** Adds `earlier`, which may be empty, to `sums`, and returns `sums`. */
function plus<Total extends IntegerSums>(sums: Total, earlier: IntegerSums): Total {
  for (const [blend, part] of earlier.entries()) {
    const total = expectDefined(sums[blend], 'total');
    for (let at = 0; at < part.length; at++) total[at] = (total[at] ?? 0) + (part[at] ?? 0);
  }
  return sums;
}

export const columnBlendJob: Job<
  Shifted & {
    readonly kind: 'blend' | 'histogram';
    readonly outputs: Outputs;
    readonly coefficients: Float32Array;
    readonly models: readonly PortableModel[];
  },
  Pick<SiteRow, 'targets'> & { readonly parts: readonly (readonly SparseRow[])[] },
  void
> = {
  name: 'column-blend',
  open: async ({ kind, outputs, coefficients, intercepts, models: given }) => {
    const [models, size] = [await Promise.all(given.map(loadModel)), (given.length + 1) * outputs.classes];
    const sumsOf = (rows: readonly ScoredRow[]) =>
      Array.from({ length: coefficients.length / size }, (_, at) =>
        (kind === 'blend' ? blendSums : histogramSums)(
          outputs,
          rows,
          withIntercepts(coefficients.subarray(at * size, (at + 1) * size), intercepts, outputs.classes),
        ),
      );
    const scored: ScoredRow[] = [];
    let totals: IntegerSums = [];
    return {
      each: ({ targets, parts }) => {
        const scores = new Float64Array(size).fill(1);
        for (const [at, model] of models.entries())
          scores.set(model.score(parts[at] ?? []).logits, at * outputs.classes);
        if (scored.push({ targets, scores }) === rowsScoredAtOnce) totals = plus(sumsOf(scored.splice(0)), totals);
      },
      sums: () => {
        for (const model of models) model.release?.();
        return plus(sumsOf(scored), totals);
      },
    };
  },
};

export class ManyLabelSums {
  readonly #site: Site;
  readonly #rows;

  constructor(site: Site) {
    this.#site = site;
    this.#rows = site.people.flatMap((own, person) => own.map((row) => ({ ...row, person })));
  }

  /** Counts the terms of a block of labels (./packed-counts.ts). The block that counts all rows also sums their squared TF-IDF. */
  async counts([kind, other]: readonly TermKind[], tensors: NamedTensors): Promise<Sums> {
    const { outputs, features, each } = this.#site;
    const labels = tensorIn(tensors, 'block/labels').values;
    const bits = tensorIn(tensors, 'block/bits', labels.length).values;
    const [layers] = tensorIn(tensors, 'block/layers', 1).values;
    if (kind === undefined || other !== undefined || (layers !== 1 && layers !== 2)) throw malformed();
    if (!arePlaces(labels, outputs.classes + 1) || new Set(labels).size < labels.length) throw malformed();
    const { rows, width } = await features(kind, tensors);
    const layer = countsOfLabel(width, 1);
    if (
      !arePlaces(bits, 33) ||
      bits.includes(0) ||
      sumBy([...bits], (own) => packedLength(layers * layer, own)) > maxBlockWords
    )
      throw malformed();

    const termsOf = (index: number): SparseRow => expectDefined(rows.at(index)?.[0], 'features');
    const squares = new Float64Array(width);
    if (labels.includes(outputs.classes))
      await each(this.#rows, ({ index }) => {
        const { places, values } = termsOf(index);
        places.forEach((place, at) => (squares[place] = (squares[place] ?? 0) + toWide((values[at] ?? 0) ** 2)));
      });
    const narrow: Int32Array[] = [];
    for (const [at, label] of labels.entries()) {
      const [counts, lastPerson] = [new Int32Array(2 * layer), new Int32Array(layer).fill(-1)];
      const own = this.#rows.filter(({ targets }) => label === outputs.classes || targets.includes(label));
      await each(own, ({ index, fold, person }) => {
        const add = (place: number): void => {
          const cell = place * folds + fold;
          counts[cell] = (counts[cell] ?? 0) + 1;
          if (lastPerson[cell] !== person) counts[layer + cell] = (counts[layer + cell] ?? 0) + 1;
          lastPerson[cell] = person;
        };
        termsOf(index).places.forEach(add);
        add(width);
      });
      narrow.push(pack(counts.subarray(0, layers * layer), bits[at] ?? 0));
    }
    return { wide: [squares], narrow };
  }

  /** Returns the loss of each search and the gradient of each column. */
  async gradients(parts: readonly LinearPart[], tensors: NamedTensors): Promise<Sums> {
    const { outputs, progress } = this.#site;
    const labelWeights = tensorIn(tensors, 'labelWeights', 2 * outputs.classes).values;
    const [wide, narrow]: [Float64Array[], Int32Array[]] = [[], []];
    const groups = await this.#groups(tensors);
    for (const part of parts) {
      const { rows, models, load } = await this.#models(part, tensors);
      const [units = 0] = tensorIn(tensors, `${part}/units`, 1).values;
      for (let at = 0; at < models; at++) {
        const context = { outputs, labelWeights, units, model: load(at) };
        const sums = [];
        for (const { intercepts, own } of groups)
          sums.push(
            await sumInParallel(
              columnGradientJob,
              { ...context, intercepts },
              {
                ...progress(),
                items: own.filter(({ fold }) => at !== fold + 1),
                inputOf: ({ index, targets }) => ({ targets, windows: rows.at(index) ?? [] }),
              },
            ),
          );
        const [losses, gradient] = sums.reduce((total, other) => plus(total, other));
        wide.push(losses);
        narrow.push(gradient);
      }
    }
    return { wide, narrow };
  }

  /** Scores the rows out of fold, a few at a time, and returns the gradient or the histograms of each blend. */
  async blends(kind: 'blend' | 'histogram', parts: readonly LinearPart[], tensors: NamedTensors): Promise<Sums> {
    const { outputs, progress } = this.#site;
    const { values: coefficients } = tensorIn(tensors, 'coefficients');
    const all = await Promise.all(parts.map((part) => this.#models(part, tensors)));
    if (all.some(({ models }) => models !== folds + 1)) throw malformed();
    // Histograms calibrate the published model, which has no intercepts.
    const groups = kind === 'blend' ? await this.#groups(tensors) : [{ intercepts: null, own: this.#rows }];
    let totals: IntegerSums = [];
    for (let fold = 0; fold < folds; fold++)
      for (const { intercepts, own } of groups) {
        const context = { kind, outputs, coefficients, intercepts, models: all.map(({ load }) => load(fold + 1)) };
        const ofFold = await sumInParallel(columnBlendJob, context, {
          ...progress(),
          items: own.filter((row) => row.fold === fold),
          inputOf: ({ index, targets }) => ({ targets, parts: all.map(({ rows }) => rows.at(index) ?? []) }),
        });
        totals = plus(ofFold, totals);
      }
    return kind === 'blend' ? { wide: totals } : { narrow: totals };
  }

  /** Returns each row's logits under the models of its fold, with the shape [parts, labels]. It is meant for a sample of rows. */
  async scores(parts: readonly LinearPart[], tensors: NamedTensors): Promise<ScoredRow[]> {
    const { outputs, each } = this.#site;
    const scored: ScoredRow[] = [];
    for (const [at, part] of parts.entries()) {
      const { rows, models, load } = await this.#models(part, tensors);
      if (models !== folds + 1) throw malformed();
      for (const [fold, own] of Map.groupBy(this.#rows, (row) => row.fold)) {
        const model = await loadModel(load(fold + 1));
        await each(own, ({ index, targets }) => {
          const { scores } = (scored[index] ??= { targets, scores: new Float64Array(parts.length * outputs.classes) });
          scores.set(model.score(rows.at(index) ?? []).logits, at * outputs.classes);
        });
        model.release?.();
      }
    }
    return scored;
  }

  async #groups(tensors: NamedTensors) {
    return (await this.#site.groups(tensors)).map(({ intercepts, rows }) => {
      const indices = new Set(rows);
      return { intercepts, own: this.#rows.filter(({ index }) => indices.has(index)) };
    });
  }

  async #models(part: LinearPart, tensors: NamedTensors) {
    const count = this.#site.outputs.classes;
    const { rows, width } = await this.#site.features(part, tensors);
    const weights = tensorIn(tensors, `${part}/weights`).values;
    const checked = (models: number, load: (model: number) => PortableModel) => {
      if (models !== 1 && models !== folds + 1) throw malformed();
      return { rows, models, load };
    };
    if (part === 'head') {
      const size = count * (width + 1);
      return checked(weights.length / size, (model) => ({
        kind: 'head',
        width,
        weights: weights.slice(model * size, (model + 1) * size),
      }));
    }
    const starts = tensorIn(tensors, `${part}/starts`).values;
    const places = tensorIn(tensors, `${part}/places`, weights.length).values;
    if (!areStarts(starts, weights.length) || !arePlaces(places, width + 1)) throw malformed();
    return checked((starts.length - 1) / count, (model) =>
      portableTermModel(starts.subarray(model * count, (model + 1) * count + 1), places, weights, width),
    );
  }
}
