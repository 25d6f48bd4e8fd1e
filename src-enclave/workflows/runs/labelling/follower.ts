// Supports a person who is labelling, by active learning in the background. It searches the rows for the description, runs the candidates
// through the frozen model, refits a linear model after each label and updates the ranking. A key press never waits for it, and everything
// that it derives from the texts stays in memory.

import { setImmediate as turn } from 'node:timers/promises';
import { expectDefined } from '../../../common/base/expect.ts';
import { isAbort } from '../../../common/base/failure.ts';
import type { LabelGain, RankingProgress } from '../../../common/schemas/datasets/labelling.ts';
import { fitDescribedModel } from './described-model.ts';
import { describedLabel, Description } from './description.ts';
import { fitLabelModel, type LabelShape } from './label-model.ts';
import { checkpointsAround, measureGain } from './learning-curve.ts';
import { Ranking, type GivenByRow, type PoolRow } from './ranking.ts';
import type { TextReader } from './text-reader.ts';

type ActiveLearnerOptions<Row> = {
  /** A random sample of the rows, in random order. It includes every row that has been answered. */
  readonly pool: readonly Row[];
  /** Yields all rows of the dataset. It is needed only if the pool lacks some. */
  readonly allRows?: (() => AsyncIterable<Row>) | undefined;
  /** The rows that have been labelled or skipped, or are on the screen. The caller keeps it up to date. */
  readonly answered: { readonly has: (row: number) => boolean };
  readonly labels: readonly string[];
  readonly isMultiLabel: boolean;
  /** If false, the follower only measures progress and proposes no rows. */
  readonly proposes: boolean;
  readonly openReader: () => Promise<TextReader>;
  readonly onChanged: () => void;
};

const textsAtOnce = 8;
/** The ranking is reported as changed after each batch of this many candidates. One batch is enough to choose the first row. */
const candidatesPerReport = 32;

/** A description that was asked for, and the stages of the search for it. `isNew` means that the search has not started. */
function searchFor(text: string | null, isNew: boolean) {
  const stage = () => {
    let resolve = (): void => undefined;
    const promise = isNew ? new Promise<void>((done) => (resolve = done)) : Promise.resolve();
    return { promise, resolve };
  };
  return { text, isNew, rankedByKeywords: stage(), firstRanked: stage() };
}

export class ActiveLearner<Row extends PoolRow = PoolRow> {
  readonly ranking: Ranking<Row>;
  gain: LabelGain | null = null;
  hasFailed = false;
  readonly #options: ActiveLearnerOptions<Row>;
  readonly #abort = new AbortController();
  #reader: TextReader | null = null;
  #given: GivenByRow = new Map();
  #wanted = searchFor(null, false);
  #isStale = false;
  #isSearching = false;
  /** The rows and labels that `gain` was measured on, as JSON. */
  #measured = '[]';
  #work: Promise<void> | null = null;

  constructor(options: ActiveLearnerOptions<Row>) {
    this.#options = options;
    this.ranking = new Ranking(options.pool, options.answered);
  }

  /** Starts catching up with new labels in the background. @param given The labels by row, in the order in which they were given. */
  follow(given: GivenByRow): void {
    this.#given = given;
    this.#wake();
  }

  /** Starts ranking by another description, or by none. */
  describe(text: string | null): void {
    this.#wanted = searchFor(text, true);
    this.#wake();
  }

  /** Resolves when the current description has replaced the previous one, and its keywords rank the rows. */
  async rankedByKeywords(): Promise<void> {
    await Promise.race([this.#wanted.rankedByKeywords.promise, this.#work]);
  }

  /** Resolves when the most promising rows have been ranked by the current description. */
  async firstRanked(): Promise<void> {
    await Promise.race([this.#wanted.firstRanked.promise, this.#work]);
  }

  /** Resolves when all labels given so far have been processed and all candidates are ranked. */
  async settled(): Promise<void> {
    await this.#work;
  }

  next(): ReturnType<Ranking<Row>['next']> {
    return this.ranking.next(this.#given);
  }

  progress(): RankingProgress {
    const candidates = this.#candidates();
    const read = candidates.filter(({ row }) => this.ranking.texts.has(row)).length;
    const isDone = !this.#wanted.isNew && !this.#isSearching && read === candidates.length;
    return { read, candidates: candidates.length, isDone };
  }

  async end(): Promise<void> {
    this.#abort.abort();
    await this.#work;
    await this.#reader?.dispose();
    this.#reader = null;
  }

  #wake(): void {
    this.#isStale = true;
    if (!this.hasFailed && !this.#abort.signal.aborted) this.#work ??= this.#catchUp();
  }

  #candidates(): readonly Row[] {
    return this.#options.proposes ? this.ranking.candidates() : [];
  }

  async #catchUp(): Promise<void> {
    const { signal } = this.#abort;
    try {
      // The call that gave the label returns first.
      await turn();
      for (let unreported = 0; !signal.aborted;) {
        if (this.#wanted.isNew) {
          await this.#startSearch();
          unreported = 0;
        }
        const isUnread = ({ row }: Row): boolean => !this.ranking.texts.has(row);
        const labelled = [...this.#given.keys()].flatMap((row) => this.ranking.rows.get(row) ?? []).filter(isUnread);
        const candidates = this.#candidates().filter(isUnread).slice(0, textsAtOnce);
        if (labelled.length + candidates.length === 0 && !this.#isStale && !this.#isSearching) break;
        // Every pass also encodes some candidates, so that they still get encoded when the user labels quickly.
        await this.#read([...labelled.slice(0, textsAtOnce), ...candidates]);
        const isFitting = this.#isStale && labelled.length <= textsAtOnce;
        if (isFitting) await this.#fit();
        unreported += candidates.length;
        const isReporting = candidates.length === 0 || unreported >= candidatesPerReport;
        if (isReporting && !this.#wanted.isNew) this.#wanted.firstRanked.resolve();
        if (isReporting && this.#isSearching) await this.#searchAllRows();
        if (isReporting) unreported = 0;
        if (isReporting || isFitting) this.#options.onChanged();
      }
    } catch (error) {
      if (isAbort(error, signal)) return;
      // Labelling continues without the follower, and the screen reports the failure.
      [this.hasFailed, this.gain] = [true, null];
      this.ranking.reset();
    } finally {
      this.#work = null;
    }
    if (!signal.aborted) this.#options.onChanged();
  }

  async #openReader(): Promise<TextReader> {
    return (this.#reader ??= await this.#options.openReader());
  }

  async #read(rows: readonly Row[]): Promise<void> {
    const reader = await this.#openReader();
    const texts = await reader.read(rows, this.#abort.signal);
    for (const [at, { row }] of rows.entries()) this.ranking.addText(row, expectDefined(texts[at], 'text'));
  }

  /** Ranks the pool by the description's keywords at once, and by its meaning as soon as the model has loaded. */
  async #startSearch(): Promise<void> {
    const [{ allRows, labels, isMultiLabel }, { signal }, wanted] = [this.#options, this.#abort, this.#wanted];
    const { text, rankedByKeywords } = wanted;
    if (text === null) await this.ranking.startSearch(null).then(rankedByKeywords.resolve);
    else {
      const description = new Description(text);
      await this.ranking.startSearch({ description, label: describedLabel(text, labels, isMultiLabel) }, signal);
      rankedByKeywords.resolve();
      const reader = await this.#openReader();
      description.setHead(await reader.describe(text));
    }
    this.#isSearching = text !== null && allRows !== undefined;
    wanted.isNew = false;
    await this.#fit();
  }

  /** Adds the best keyword matches from outside the pool. It gives up if the description changes meanwhile. */
  async #searchAllRows(): Promise<void> {
    const [{ ranking }, { signal }, wanted] = [this, this.#abort, this.#wanted];
    const isOutdated = (): boolean => signal.aborted || wanted.isNew || wanted !== this.#wanted;
    const rows = expectDefined(this.#options.allRows, 'rows')();
    await ranking.searchOutside(rows, isOutdated, signal);
    this.#isSearching = false;
  }

  async #fit(): Promise<void> {
    const { proposes, labels: names, isMultiLabel } = this.#options;
    const [{ ranking }, { signal }, { width }] = [this, this.#abort, await this.#openReader()];
    const shape: LabelShape = { width, classes: names.length, isMultiLabel, names };
    const all = [...this.#given].flatMap(([row, labels]) => {
      const text = ranking.texts.get(row);
      return text ? [{ ...text, row, labels, isTrain: ranking.rows.get(row)?.part === 'train' }] : [];
    });
    const isComplete = all.length === this.#given.size;
    this.#isStale = !isComplete;
    if (proposes) {
      const [labelled, { search }] = [all.filter(({ isTrain }) => isTrain), ranking];
      const fitted = await fitLabelModel(labelled, shape, { signal });
      const [start, label] = [search?.description.start ?? null, search?.label ?? null];
      // If it is unknown which label the description stands for, the labels cannot correct it.
      const correcting =
        label === null ? [] : labelled.map((one) => ({ ...one, hasFinding: one.labels.includes(label) }));
      const described = start && (await fitDescribedModel(start, correcting, { signal }));
      await ranking.rescore({ fitted, described }, signal);
    }
    if (!isComplete) return;
    // The advice depends only on the labels up to the last checkpoint, so it is the same after a restart.
    const counted = all.slice(0, checkpointsAround(all.length).last);
    const measured = JSON.stringify(counted.map(({ row, labels }) => [row, labels]));
    if (measured === this.#measured) return;
    const [labelled, aside] = [counted.filter(({ isTrain }) => isTrain), counted.filter(({ isTrain }) => !isTrain)];
    this.gain = counted.length === 0 ? null : await measureGain({ labelled, aside }, shape, { signal });
    this.#measured = measured;
  }
}
