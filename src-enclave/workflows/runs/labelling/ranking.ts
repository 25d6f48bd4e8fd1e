// Holds the rows that can be offered for labelling and decides their order. With a description, the rows on either side of its decision
// take turns, the least certain first. Without one, or once the labels overrule it, the model of the labels proposes its least certain row.

import { setImmediate as turn } from 'node:timers/promises';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { isMatch } from '../../../common/notes/keyword-search.ts';
import { startThreshold } from '../../../ml/training/head-first/description-start.ts';
import type { DescribedModel } from './described-model.ts';
import type { Description, Evidence } from './description.ts';
import { uncertaintyOf, type LabelModel } from './label-model.ts';
import type { ReadText } from './text-reader.ts';

type Pooled = Pick<DatasetRow, 'part'> & { readonly row: number };

/**
 * Chooses the next row to label. Each part of the split is labelled in proportion to its size. Only training rows are chosen by priority,
 * so the labelled validation and test rows remain a random sample of their part whenever labelling stops.
 * @param pool All rows, in random order.
 * @param priorities The priority of the rows that have been scored. If it is empty, no row is proposed.
 * @returns Null when every row has been answered.
 */
function nextRow<Row extends Pooled>(
  pool: readonly Row[],
  answered: { readonly has: (row: number) => boolean },
  priorities: ReadonlyMap<number, number>,
): { readonly next: Row; readonly isProposed: boolean } | null {
  const [behind] = [...Map.groupBy(pool, ({ part }) => part).values()]
    .map((rows) => ({ all: rows.length, open: rows.filter(({ row }) => !answered.has(row)) }))
    .filter(({ open }) => open.length > 0)
    .map(({ all, open }) => ({ open, done: (all - open.length + 0.5) / all }))
    .toSorted((a, b) => a.done - b.done);
  const first = behind?.open[0];
  if (behind === undefined || first === undefined) return null;
  if (first.part !== 'train') return { next: first, isProposed: false };
  const priority = ({ row }: Row): number => priorities.get(row) ?? -Infinity;
  const next = behind.open.reduce((most, one) => (priority(one) > priority(most) ? one : most));
  return { next, isProposed: priorities.has(next.row) };
}

export type PoolRow = Pick<DatasetRow, 'part' | 'first' | 'second'> & { readonly row: number };
export type GivenByRow = ReadonlyMap<number, readonly number[]>;

export const sourceOf = ({ first, second }: PoolRow): readonly string[] =>
  second === null ? [first] : [first, second];

/** How many unlabelled training rows are encoded: the best keyword matches, and a random sample. This bounds the time and the memory. */
export const [maxKeywordMatches, maxRandomCandidates] = [1000, 2000];
const rowsBetweenPauses = 16;
const cut = Math.log(startThreshold / (1 - startThreshold));
/** The log-odds of a row with a keyword until it is encoded. */
const assumedOdds = { found: cut + 1, denied: cut - 2 };

/** `label` is the label that the description stands for, if that is known. */
type Search = { readonly description: Description; readonly label: number | null };
/** `fitted` is null until there are enough labels, and `described` is null without a description. */
type Models = { readonly fitted: LabelModel | null; readonly described: DescribedModel | null };
type Scores = { readonly matches: Map<number, number>; readonly doubts: Map<number, number> };

export class Ranking<Row extends PoolRow> {
  /** The encoded texts of the labelled rows and the candidates. */
  readonly texts = new Map<number, ReadText>();
  readonly #sample: readonly Row[];
  readonly #answered: { readonly has: (row: number) => boolean };
  readonly #rows: Map<number, Row>;
  /** The rows that the keyword search has added to the sample. */
  readonly #found = new Set<number>();
  #keywordMatches: readonly { readonly one: Row; readonly odds: number }[] = [];
  #search: Search | null = null;
  #models: Models = { fitted: null, described: null };
  #scores: Scores = { matches: new Map(), doubts: new Map() };

  /**
   * @param sample A random sample of the rows, in random order.
   * @param answered The rows that have been labelled or skipped, or are on the screen. The caller keeps it up to date.
   */
  constructor(sample: readonly Row[], answered: { readonly has: (row: number) => boolean }) {
    [this.#sample, this.#answered] = [sample, answered];
    this.#rows = new Map(sample.map((one) => [one.row, one]));
  }

  get rows(): ReadonlyMap<number, Row> {
    return this.#rows;
  }

  get search(): Search | null {
    return this.#search;
  }

  get models(): Models {
    return this.#models;
  }

  /** Replaces the description, and drops the unanswered rows and encoded texts that only the previous one needed. */
  async startSearch(search: Search | null, signal?: AbortSignal): Promise<void> {
    this.reset();
    this.#search = search;
    for (const row of this.#found) if (!this.#answered.has(row)) this.#rows.delete(row);
    this.#found.clear();
    this.#keywordMatches = await this.#searchRows(this.#rows.values(), Infinity, () => false, signal);
    const needed = new Set(this.candidates().map(({ row }) => row));
    for (const row of this.texts.keys()) if (!needed.has(row) && !this.#answered.has(row)) this.texts.delete(row);
  }

  /** Falls back to random order. */
  reset(): void {
    [this.#search, this.#models, this.#keywordMatches] = [null, { fitted: null, described: null }, []];
    this.#scores = { matches: new Map(), doubts: new Map() };
  }

  /** Adds the best keyword matches among the rows outside the sample, unless the search `isOutdated` first. */
  async searchOutside(all: AsyncIterable<Row>, isOutdated: () => boolean, signal?: AbortSignal): Promise<void> {
    const rows = this.#rows;
    const outside = async function* () {
      for await (const one of all) if (!rows.has(one.row)) yield one;
    };
    const found = await this.#searchRows(outside(), maxKeywordMatches, isOutdated, signal);
    for (const { one } of found) {
      rows.set(one.row, one);
      this.#found.add(one.row);
    }
    this.#keywordMatches = [...this.#keywordMatches, ...found].toSorted((a, b) => b.odds - a.odds);
  }

  /** Returns the unanswered training rows that should be encoded, the most promising first. */
  candidates(): readonly Row[] {
    const isOpen = ({ row, part }: Row): boolean => part === 'train' && !this.#answered.has(row);
    const matches = this.#keywordMatches.map(({ one }) => one).filter(isOpen);
    const random = this.#sample.filter(isOpen);
    return [...new Set([...matches.slice(0, maxKeywordMatches), ...random.slice(0, maxRandomCandidates)])];
  }

  addText(row: number, text: ReadText): void {
    this.texts.set(row, text);
    this.#score(row, text, this.#models, this.#scores);
  }

  /** Scores the encoded rows with a new model. The previous scores stay in use until it has finished. @throws Failure cancelled. */
  async rescore(models: Models, signal?: AbortSignal): Promise<void> {
    const scores: Scores = { matches: new Map(), doubts: new Map() };
    for (const [at, [row, text]] of [...this.texts].entries()) {
      if (at % rowsBetweenPauses === 0) await turn();
      throwIfCancelled(signal);
      this.#score(row, text, models, scores);
    }
    [this.#models, this.#scores] = [models, scores];
  }

  /** Returns the next row to label, or null when every row has been answered. */
  next(given: GivenByRow): ReturnType<typeof nextRow<Row>> {
    return nextRow([...this.#rows.values()], this.#answered, this.#priorities(given));
  }

  /** Returns the unanswered training rows in the order of how well they match the description. */
  bestMatches(): readonly number[] {
    const open = [...this.#matchScores()].filter(([row]) => !this.#answered.has(row));
    return open.toSorted((a, b) => b[1] - a[1]).map(([row]) => row);
  }

  /** Returns the passage that matches the description. Validation and test rows never have one, so that their labels stay independent. */
  evidenceIn(one: Row): Evidence | null {
    if (one.part !== 'train' || this.#search === null) return null;
    return this.#search.description.evidenceIn(this.texts.get(one.row) ?? { source: sourceOf(one) });
  }

  #priorities(given: GivenByRow): ReadonlyMap<number, number> {
    if (this.#search === null) return this.#scores.doubts;
    const [{ label }, { fitted, described }] = [this.#search, this.#models];
    const training = [...given].filter(([row]) => this.#rows.get(row)?.part === 'train');
    const isFindingsTurn = training.length % 2 === 0;
    if (fitted !== null && (label === null || described?.isTrusted === false)) {
      // Every second row is still the best match, for as long as the described label is the rarer one.
      const positives = training.filter(([, labels]) => label !== null && labels.includes(label)).length;
      const wantsMatch = isFindingsTurn && label !== null && 2 * positives <= training.length;
      return wantsMatch ? this.#matchScores() : this.#scores.doubts;
    }
    // A row on the wanted side of the threshold comes before any on the other side.
    const priorityOf = (odds: number): number => -Math.abs(odds - cut) - (odds >= cut === isFindingsTurn ? 0 : 1e6);
    return new Map([...this.#matchScores()].map(([row, odds]) => [row, priorityOf(odds)]));
  }

  #matchScores(): ReadonlyMap<number, number> {
    return new Map([...this.#keywordMatches.map(({ one, odds }) => [one.row, odds] as const), ...this.#scores.matches]);
  }

  #score(row: number, text: ReadText, { fitted, described }: Models, { matches, doubts }: Scores): void {
    if (this.#rows.get(row)?.part !== 'train') return;
    if (fitted !== null) doubts.set(row, uncertaintyOf(fitted(text)));
    if (described !== null) matches.set(row, described.oddsOf(text));
  }

  /** Returns at most `limit` training rows with a keyword, those that are not denied first. It holds at most twice that many. */
  async #searchRows(
    rows: Iterable<Row> | AsyncIterable<Row>,
    limit: number,
    isOutdated: () => boolean,
    signal?: AbortSignal,
  ) {
    const description = this.#search?.description;
    if (description === undefined) return [];
    const found: { readonly one: Row; readonly odds: number }[] = [];
    const prune = () => found.sort((a, b) => b.odds - a.odds).splice(limit);
    let searched = 0;
    for await (const one of rows) {
      if (searched++ % (4 * rowsBetweenPauses) === 0) await turn();
      throwIfCancelled(signal);
      if (isOutdated()) return [];
      const mention = one.part === 'train' ? description.search(sourceOf(one)) : undefined;
      if (mention === undefined) continue;
      if (found.push({ one, odds: assumedOdds[isMatch(mention) ? 'found' : 'denied'] }) >= 2 * limit) prune();
    }
    prune();
    return found;
  }
}
