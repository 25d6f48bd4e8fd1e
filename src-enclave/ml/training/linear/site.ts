// One site's rows in the linear stage. The site responds to each request with its contribution to the sum. A response depends only on the
// request, so it can be repeated after a crash, and the caches only save time.

import { setImmediate as turn } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { assertNever, expectDefined } from '../../../common/base/expect.ts';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { listInParallel, mapInParallel, sumInParallel } from '../../../common/base/parallel/in-parallel.ts';
import { wordHeadOf } from '../../model/adapters/word-file.ts';
import { overlapWidth, type SparseRow, type TermKind } from '../../model/heads/word-head.ts';
import {
  hasOptionalParts,
  isForManyLabels,
  isOfExtractor,
  saltsTerms,
  type LinearPart,
  type LinearQuery,
  type Revised,
} from '../../../common/wire/linear-sums.ts';
import type { EncodedText } from '../batching/encode.ts';
import { windowCount } from '../batching/windows.ts';
import { countLabels } from '../collapse-detection.ts';
import { ManyLabelSums } from './many-labels/site-sums.ts';
import { malformed, tensorIn } from './request-tensors.ts';
import { lazyMap, type LazyList } from '../../../common/base/lazy-list.ts';
import { RowStore } from '../../../security/storage/row-store.ts';
import { outputCount, targetsOf, toOutputs, type LabelSpace, type Outputs } from './outputs.ts';
import { kindOf } from './parts.ts';
import { blendSums, histogramSums, pooledLogits, type PartWeights, type ScoredRow } from './site-gradients.ts';
import { roundingOf } from './finer-rounding.ts';
import * as jobs from './site-jobs.ts';
import { SiteTerms } from './site-terms.ts';
import { encodeSums, folds, toWide, underPrefix, type Fit, type Question, type Sums } from './sums.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { extractorSums, withAssertions } from '../fields/site-sums.ts';
import { tallyOf } from '../fields/rare-values.ts';
import {
  interceptGroups,
  priorTensor,
  withIntercepts,
  type InterceptGroup,
  type WithIntercepts,
} from './site-intercepts.ts';
import { gatherCells, scatterCells } from './selected-cells.ts';
import { keywordPlaces, keywordWidth } from '../../model/heads/keyword-head.ts';
import type { DescriptionStart } from '../head-first/description-start.ts';
import { withKeywords } from './keyword-part.ts';
import { matchCounts } from './keyword-trust.ts';

export type ProgressOptions = {
  readonly signal?: AbortSignal | undefined;
  /** A heartbeat that is called regularly during long work. */
  readonly onHeartbeat?: (() => void) | undefined;
  /** Called while the encoder reads texts that it has not cached, with the number read so far and their total. */
  readonly onRead?: ((done: number, texts: number) => void) | undefined;
};

type Texts = readonly EncodedText[];

export type Encoder = {
  readonly width: number;
  /** Returns the frozen model's vectors of each text, with the shape [windows, width]. */
  readonly vectors: (texts: Texts, progress: ProgressOptions) => Promise<LazyList<Float32Array>>;
  /** Returns each text's logits under an adapter. It is needed only if there are validation rows. */
  readonly logits?: (
    adapter: NamedTensors,
    texts: Texts,
    progress: ProgressOptions,
  ) => Promise<readonly Float64Array[]>;
};

export type SiteOptions = LabelSpace &
  WithIntercepts & {
    readonly revision?: Revised['revision'];
    readonly train: Texts;
    readonly validation?: Texts;
    /** The frozen model. It is omitted if only word-count models are fitted. */
    readonly encoder?: Encoder;
    /**
     * The secret that the hospitals share. It keys the permutation that hides word and n-gram hashes from the server. Training at a single
     * site needs none.
     */
    readonly termKey?: Uint8Array;
    /** Set for structured extraction. The terms of the kind `words` are then the features of the linear extractor. */
    readonly form?: Form | undefined;
    /** For the part `keywords`. They come from the terms, so that a server cannot search for others. */
    readonly start?: Pick<DescriptionStart, 'labels' | 'keywords'> | undefined;
    /** Skips redaction. Only for models that are never saved or sent. */
    readonly keepsIdentifiers?: boolean;
  };

/** The code that reads texts. It is passed in, so that a server does not contain it. */
type Reader = {
  readonly termsJob: jobs.TermsJob;
  readonly extractorSums?: typeof extractorSums;
  readonly withAssertions?: typeof withAssertions;
};

type Scoring = Extract<LinearQuery, { scoredBy: unknown }>;

const rowsBetweenPauses = 64;

/** A row's fold is a hash of its person, or else of its tokens, so it does not depend on which site holds the row. */
export const foldOf = ({ fold, person, ids }: EncodedText): number =>
  fold ?? crc32(person ?? Int32Array.from(ids)) % folds;
/** Groups rows by person. A row without a known person counts as a person of its own. */
const byPerson = <Row extends { readonly person?: string | undefined }>(rows: readonly Row[]) => [
  ...Map.groupBy(rows, (row) => row.person ?? row).values(),
];
const filledOf = ({ filled }: EncodedText) => expectDefined(filled, 'filled form');

const totalOf = (parts: readonly Float64Array[]): Float64Array =>
  parts.reduce((total, part) => total.map((value, at) => value + (part[at] ?? 0)));

function joined(parts: readonly ArrayLike<number>[]): Float64Array {
  const all = new Float64Array(parts.reduce((total, { length }) => total + length, 0));
  let end = 0;
  for (const part of parts) all.set(part, (end += part.length) - part.length);
  return all;
}

/** A site whose rows are vectors and bags of words, such as the server of a split model. `LinearSite` extends it to rows of text. */
export class BagSite {
  readonly #options: SiteOptions;
  readonly #reader: Reader;
  readonly #folds: readonly number[];
  readonly #cache = new Map<string, { readonly inputs: readonly unknown[]; readonly value: unknown }>();
  readonly #many: ManyLabelSums | undefined;
  #progress: ProgressOptions = {};

  constructor(options: SiteOptions, reader: Reader = { termsJob: jobs.bagTermsJob }) {
    this.#options = options;
    this.#reader = reader;
    this.#folds = options.train.map(foldOf);
    if (!isForManyLabels(options)) return;
    const outputs = this.#outputs(null);
    const rows = options.train.map((text, index) => ({
      index,
      person: text.person,
      fold: this.#folds[index] ?? 0,
      targets: targetsOf(outputs, text),
    }));
    const [features, each] = [this.#features.bind(this), this.#each.bind(this)];
    const groups = this.#trainingGroups.bind(this, outputs);
    this.#many = new ManyLabelSums({
      outputs,
      people: byPerson(rows),
      features,
      groups,
      each,
      progress: () => this.#progress,
    });
  }

  /** Runs a fit on this site's rows alone. @throws Failure cancelled. */
  async run<Result>(fit: Fit<Result>, progress: ProgressOptions = {}): Promise<Result> {
    let next = fit.next();
    while (next.done !== true) next = fit.next(await this.contribute(next.value, progress));
    return next.value;
  }

  /**
   * Returns this site's contribution to a sum in the clear, before secure aggregation is applied.
   * @param takes Selects the validation rows that count, by their index.
   * @throws Failure message-invalid for tensors that do not fit the query; cancelled.
   */
  async contribute(question: Question, progress: ProgressOptions, takes?: readonly boolean[]): Promise<Uint32Array> {
    this.#progress = progress;
    return encodeSums(await this.#sums(question, takes));
  }

  async #sums({ query, tensors }: Question, takes: readonly boolean[] | undefined): Promise<Sums> {
    const given = (kind: TermKind, name: string): Float32Array => tensorIn(tensors, `${kind}/${name}`).values;
    const isOfForm = this.#options.form !== undefined;
    if (isOfForm ? 'positive' in query : isOfExtractor(query)) throw malformed();
    switch (query.kind) {
      case 'counts':
        return await this.#counts();
      case 'buckets': {
        const terms = await this.#terms(query.kinds);
        return { narrow: query.kinds.map((kind) => terms.byBucket(kind)) };
      }
      case 'terms': {
        const terms = await this.#terms(query.kinds);
        const counts = query.kinds.map((kind) => terms.inBuckets(kind, given(kind, 'buckets')));
        return { narrow: counts };
      }
      case 'reveal': {
        const terms = new SiteTerms(this.#options.termKey ?? null);
        this.#cache.delete('terms');
        // Every site sends the same hashes, so the total is a multiple of them. The leading 1 adds up to the number of sites, which is that
        // multiple.
        return { wide: [[1], ...query.kinds.map((kind) => terms.reveal(given(kind, 'kept')))] };
      }
      case 'ratios':
        return await (this.#many?.counts(query.kinds, tensors) ?? this.#ratios(query, tensors));
      case 'gradient':
        return await (this.#many?.gradients(query.parts, tensors) ?? this.#gradients(query, tensors));
      case 'fields':
      case 'cues':
      case 'traits':
      case 'checks':
      case 'assertions':
        return await expectDefined(this.#reader.extractorSums, 'extractor')(await this.#ofForms(), query.kind, tensors);
      case 'blend':
      case 'histogram':
        return await this.#ofBlends(query, tensors, takes);
      case 'validation':
        throw malformed();
      default:
        return assertNever(query);
    }
  }

  async #counts(): Promise<Sums> {
    const { train, validation = [], classes, encoder, form } = this.#options;
    const width = encoder?.width ?? 0;
    const [sums, totals] = [new Float64Array(width), { windows: 0, squares: 0 }];
    for (const vectors of (await encoder?.vectors(train, this.#progress)) ?? []) {
      totals.windows += vectors.length / width;
      // Squared norms use the coarser scale of 256, so that the total stays in range for models with large vectors.
      totals.squares += Math.round(256 * vectors.reduce((total, value) => total + value * value, 0));
      for (let at = 0; at < vectors.length; at++) sums[at % width] = (sums[at % width] ?? 0) + toWide(vectors[at] ?? 0);
    }
    const windows = encoder ? totals.windows : windowCount(train);
    const rows = [train.length, byPerson(train).length, windows, validation.length, totals.squares];
    const valuesOf = (own: Texts) => own.map((text) => filledOf(text).values);
    const tally = form ? tallyOf(form, byPerson(train).map(valuesOf)) : [];
    const { start } = this.#options;
    const matched = start ? matchCounts(start, train, await this.#keywordPlaces()) : [];
    return { wide: [rows, countLabels(train, classes), sums, tally, matched] };
  }

  #keywordPlaces(): Promise<readonly (readonly number[])[]> {
    const { descriptions } = expectDefined(this.#options.start, 'descriptions').keywords;
    return this.#remembered('keywords', [], () =>
      this.#each(this.#options.train, (text) =>
        keywordPlaces(descriptions, expectDefined(jobs.sourceOf(text)[0], 'text')),
      ),
    );
  }

  #terms(kinds: readonly TermKind[]): Promise<SiteTerms> {
    return this.#remembered('terms', kinds, async () => {
      const { train, termKey = null, keepsIdentifiers = false, form, revision } = this.#options;
      const terms = new SiteTerms(termKey);
      const letters = form ? (await this.#ofForms()).letters : [];
      const rows = train.map((text, row) => ({ person: text.person, input: letters[row] ?? jobs.sourceOf(text) }));
      const inputOf = (own: Readonly<typeof rows>) => own.map(({ input }) => input);
      const counted = {
        kinds,
        isSalted: saltsTerms({ revision }),
        keepsIdentifiers,
        form,
      };
      const people = { ...this.#progress, items: byPerson(rows), inputOf };
      for await (const [, found] of mapInParallel(this.#reader.termsJob, counted, people))
        for (const [kind, own] of found) terms.addTerms(kind, own);
      return terms;
    });
  }

  async #ratios({ kinds, positive }: Extract<LinearQuery, { kind: 'ratios' }>, tensors: NamedTensors): Promise<Sums> {
    const { train } = this.#options;
    const outputs = this.#outputs(positive);
    const [wide, narrow]: [Float64Array[], Int32Array[]] = [[], []];
    for (const kind of kinds) {
      const { rows, width } = await this.#features(kind, tensors);
      const counted = ({ text, row }: { readonly text: EncodedText; readonly row: number }) => ({
        fold: this.#folds[row] ?? 0,
        targets: targetsOf(outputs, text),
        ...expectDefined(rows.at(row)?.[0], 'features'),
      });
      const people = byPerson(train.map((text, row) => ({ person: text.person, text, row })));
      const all = { ...this.#progress, items: people, inputOf: (own: (typeof people)[0]) => own.map(counted) };
      const [squares, ofRows, ofPeople] = await sumInParallel(jobs.ratiosJob, { width, outputs }, all);
      wide.push(squares);
      narrow.push(ofRows, ofPeople);
    }
    return { wide, narrow };
  }

  async #gradients(query: Extract<LinearQuery, { kind: 'gradient' }>, tensors: NamedTensors): Promise<Sums> {
    const outputs = this.#outputs(query.positive);
    const count = outputCount(outputs);
    const balanced = tensorIn(tensors, 'labelWeights', 2 * count).values;
    const [wide, narrow]: [Float64Array[], Float64Array[]] = [[], []];
    const { train } = this.#options;
    const groups = await this.#trainingGroups(outputs, tensors);
    for (const part of query.parts) {
      const { rows, weights: shared, cells } = await this.#model(part, tensors, count);
      const labelWeights = part === 'keywords' ? balanced.map(() => 1) : balanced;
      const { units, rounded } = roundingOf(tensors, tensorIn(tensors, `${part}/units`, 1).values[0] ?? 0);
      const inputOf = (row: number) => ({
        targets: targetsOf(outputs, expectDefined(train[row], 'text')),
        fold: this.#folds[row] ?? 0,
        windows: rows.at(row) ?? [],
      });
      const sums = [];
      for (const { intercepts, rows: items } of groups) {
        const weights = { ...shared, matrix: withIntercepts(shared.matrix, intercepts, shared.columns) };
        const own = { ...this.#progress, items, inputOf };
        sums.push(await sumInParallel(jobs.gradientJob, { outputs, weights, labelWeights, units }, own));
      }
      wide.push(totalOf(sums.map(([losses]) => losses)));
      const total = rounded(totalOf(sums.map(([, gradient]) => gradient)));
      narrow.push(cells ? gatherCells(total, cells) : total);
    }
    return { wide, narrow };
  }

  async #ofForms() {
    const { train } = this.#options;
    const [form, letters] = [expectDefined(this.#options.form, 'form'), train.map(filledOf)];
    const read = () => expectDefined(this.#reader.withAssertions, 'extractor')(form, letters, this.#progress);
    return {
      form,
      letters: await this.#remembered('letters', [], read),
      people: () => [...Map.groupBy([...train.keys()], (row) => train[row]?.person ?? row).values()],
      progress: this.#progress,
      remembered: this.#remembered.bind(this),
      each: this.#each.bind(this),
    };
  }

  async #ofBlends(query: Scoring, tensors: NamedTensors, takes: readonly boolean[] | undefined): Promise<Sums> {
    const outputs = this.#outputs(query.positive);
    const { values, shape } = tensorIn(tensors, 'coefficients');
    const size = ((query.scoredBy?.length ?? 2) + 1) * outputCount(outputs);
    if (shape[1] !== size) throw malformed();
    if (this.#many && query.scoredBy) return await this.#many.blends(query.kind, query.scoredBy, tensors);
    const inputs = [
      query.positive,
      String(query.scoredBy),
      ...[...tensors].flatMap(([name, one]) => (name === 'coefficients' ? [] : one)),
    ];
    const all = await this.#remembered('scores', inputs, () =>
      query.scoredBy === null
        ? this.#scoreValidation(outputs, tensors)
        : this.scoreOutOfFold(outputs, query.scoredBy, tensors),
    );
    const isTaken = (_: unknown, row: number): boolean => query.scoredBy !== null || !takes || takes[row] === true;
    const rows = all.filter(isTaken);
    const blends = Array.from({ length: values.length / size }, (_, at) => values.subarray(at * size, (at + 1) * size));
    // Histograms calibrate the published model, which has no intercepts.
    if (query.kind === 'histogram') return { narrow: blends.map((blend) => histogramSums(outputs, rows, blend)) };
    const { train, validation = [] } = this.#options;
    const groups = this.#byIntercepts(outputs, tensors, (query.scoredBy ? train : validation).filter(isTaken));
    const sumsOf = (blend: Float32Array, { intercepts, rows: own }: InterceptGroup): Float64Array =>
      blendSums(
        outputs,
        own.map((row) => expectDefined(rows[row], 'scores')),
        withIntercepts(blend, intercepts, outputCount(outputs)),
      );
    return { wide: blends.map((blend) => totalOf(groups.map((group) => sumsOf(blend, group)))) };
  }

  #trainingGroups(outputs: Outputs, tensors: NamedTensors): Promise<readonly InterceptGroup[]> {
    return this.#remembered('groups', [outputs.positive, tensors.get(priorTensor)?.values.join(',')], () =>
      this.#byIntercepts(outputs, tensors, this.#options.train),
    );
  }

  #byIntercepts(outputs: Outputs, tensors: NamedTensors, texts: Texts): readonly InterceptGroup[] {
    const { train, hasIntercepts } = this.#options;
    const prior = hasIntercepts ? tensorIn(tensors, priorTensor, outputCount(outputs)).values : null;
    return interceptGroups(outputs, { train, texts }, prior);
  }

  async scoreOutOfFold(outputs: Outputs, parts: readonly LinearPart[], tensors: NamedTensors) {
    if (this.#many) return await this.#many.scores(parts, tensors);
    const count = outputCount(outputs);
    const models = await Promise.all(parts.map((part) => this.#model(part, tensors, count)));
    if (models.some(({ weights }) => weights.columns !== (folds + 1) * count)) throw malformed();
    return await this.#each(this.#options.train, (text, row): ScoredRow => {
      const start = ((this.#folds[row] ?? 0) + 1) * count;
      const logits = models.map(({ rows, weights }) =>
        pooledLogits(rows.at(row) ?? [], weights).logits.subarray(start, start + count),
      );
      return { targets: targetsOf(outputs, text), scores: joined([...logits, new Float64Array(count).fill(1)]) };
    });
  }

  async #scoreValidation(outputs: Outputs, tensors: NamedTensors) {
    const { validation = [], classes, encoder } = this.#options;
    const count = outputCount(outputs);
    // No more sums over the training rows follow, so their cached features are freed.
    this.#cache.clear();
    const words = wordHeadOf(underPrefix('words', tensors), classes);
    const logits = await encoder?.logits?.(underPrefix('adapter', tensors), validation, this.#progress);
    const byWords = words && (await jobs.wordLogitsOf(words, validation, this.#progress));
    return await this.#each(validation, (text, row): ScoredRow => {
      const ofWords = byWords ? toOutputs(outputs, expectDefined(byWords[row], 'logits')) : new Float64Array(count);
      const ofModel = toOutputs(outputs, expectDefined(logits?.[row], 'logits'));
      return { targets: targetsOf(outputs, text), scores: joined([ofModel, ofWords, new Float64Array(count).fill(1)]) };
    });
  }

  async #model(part: LinearPart, tensors: NamedTensors, count: number) {
    const { rows, width } = await this.#features(part, tensors);
    const { values } = tensorIn(tensors, `${part}/weights`);
    const cells = tensors.get(`${part}/cells`)?.values;
    const matrix = cells ? scatterCells(values, cells, new Float32Array((width + 1) * (folds + 1) * count)) : values;
    const weights: PartWeights = { matrix, columns: matrix.length / (width + 1) };
    if (weights.columns !== count && weights.columns !== (folds + 1) * count) throw malformed();
    return { rows, weights, cells };
  }

  /** Returns the windows of each training row as features. */
  async #features(
    part: LinearPart,
    tensors: NamedTensors,
  ): Promise<{ readonly rows: LazyList<readonly SparseRow[]>; readonly width: number }> {
    const { train, encoder, start } = this.#options;
    const [kind, isScoped] = [kindOf(part), tensors.has(`${part}/scoped`)];
    if ((part === 'described' || part === 'overlap') && !hasOptionalParts(this.#options)) throw malformed();
    if (kind === 'head') {
      const { width, vectors } = expectDefined(encoder, 'encoder');
      const places = Uint16Array.from({ length: width }, (_, place) => place);
      const windowsIn = (all: Float32Array): SparseRow[] =>
        Array.from({ length: all.length / width }, (_, at) => ({
          places,
          values: all.subarray(at * width, (at + 1) * width),
        }));
      const rows = await this.#remembered(kind, [], () => vectors(train, this.#progress));
      if (part !== 'keywords') return { rows: lazyMap(rows, windowsIn), width };
      if (start === undefined) throw malformed();
      const keywords = await this.#keywordPlaces();
      return {
        rows: lazyMap([...keywords.keys()], (row) =>
          withKeywords(windowsIn(expectDefined(rows.at(row), 'vectors')), keywords[row] ?? []),
        ),
        width: width + keywordWidth(start.keywords.descriptions),
      };
    }
    const texts = { ...this.#progress, items: train, inputOf: jobs.sourceOf };
    if (kind === 'overlap') {
      if (train.some((text) => jobs.sourceOf(text).length !== 2)) throw malformed();
      const rows = await this.#remembered(kind, [], () => listInParallel(jobs.overlapJob, null, texts, (row) => [row]));
      return { rows, width: overlapWidth };
    }
    const terms = tensorIn(tensors, `${kind}/terms`).values;
    const idf = tensorIn(tensors, `${kind}/idf`, terms.length).values;
    const store = new RowStore<SparseRow>(['places', 'values']);
    const isSalted = saltsTerms(this.#options);
    const rows = await this.#remembered(part, [terms, idf, isScoped], () =>
      listInParallel(jobs.featuresJob, { kind, terms, idf, isScoped, isSalted }, texts, (row) => [store.keep(row)]),
    );
    return { rows, width: terms.length };
  }

  #outputs(positive: number | null): Outputs {
    const { classes, isMultiLabel } = this.#options;
    if ((positive !== null) !== (classes === 2 && !isMultiLabel)) throw malformed();
    return { classes, isMultiLabel, positive };
  }

  /** Caches a value, and computes it again only if one of its inputs is a different object than last time. */
  async #remembered<Value>(
    name: string,
    inputs: readonly unknown[],
    compute: () => Value | Promise<Value>,
  ): Promise<Value> {
    const known = this.#cache.get(name);
    if (known?.inputs.length === inputs.length && known.inputs.every((input, at) => input === inputs[at]))
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- each name is used with one type
      return known.value as Value;
    const value = await compute();
    this.#cache.set(name, { inputs, value });
    return value;
  }

  /** Maps the items, yielding to the event loop and checking for cancellation at intervals. */
  async #each<Item, Result>(items: readonly Item[], work: (item: Item, index: number) => Result): Promise<Result[]> {
    const results: Result[] = [];
    for (const [index, item] of items.entries()) {
      if (index % rowsBetweenPauses === 0) {
        await turn();
        throwIfCancelled(this.#progress.signal);
        this.#progress.onHeartbeat?.();
      }
      results.push(work(item, index));
    }
    return results;
  }
}
