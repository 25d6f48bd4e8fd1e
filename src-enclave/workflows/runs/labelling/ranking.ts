// Holds the rows that can be offered for labelling and decides their order. With a description, the best matches come first. After ten
// labels they alternate with the rows that the model is least certain about, for as long as the described label is the rarer one.

import { setImmediate as turn } from 'node:timers/promises';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import type { Highlight } from '../../../common/schemas/datasets/labelling.ts';
import type { Blend } from './blend.ts';
import type { Description } from './description.ts';
import { minLabelsToFit, uncertaintyOf, type LabelModel } from './label-model.ts';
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
export const [maxKeywordMatches, maxRandomCandidates] = [1000, 1000];
const rowsBetweenPauses = 16;
/** Rows that match the keywords but are not encoded yet rank after all encoded rows. */
const notEncoded = -1e6;

/** `label` is the label that the description stands for, if that is known. */
type Search = { readonly description: Description; readonly label: number | null };
/** `fitted` is null until there are enough labels, and `blend` is null without a description. */
type Models = { readonly fitted: LabelModel | null; readonly blend: Blend | null };
type Scores = { readonly matches: Map<number, number>; readonly doubts: Map<number, number> };

export class Ranking<Row extends PoolRow> {
  /** The encoded texts of the labelled rows and the candidates. */
  readonly texts = new Map<number, ReadText>();
  readonly #sample: readonly Row[];
  readonly #answered: { readonly has: (row: number) => boolean };
  readonly #rows: Map<number, Row>;
  /** The rows that the keyword search has added to the sample. */
  readonly #found = new Set<number>();
  #keywordMatches: readonly { readonly one: Row; readonly share: number }[] = [];
  #search: Search | null = null;
  #models: Models = { fitted: null, blend: null };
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
    await this.#addKeywordMatches([...this.#rows.values()], signal);
    const needed = new Set(this.candidates().map(({ row }) => row));
    for (const row of this.texts.keys()) if (!needed.has(row) && !this.#answered.has(row)) this.texts.delete(row);
  }

  /** Falls back to random order. */
  reset(): void {
    [this.#search, this.#models, this.#keywordMatches] = [null, { fitted: null, blend: null }, []];
    this.#scores = { matches: new Map(), doubts: new Map() };
  }

  /** Adds training rows from outside the sample that match the keywords. */
  async addFound(rows: readonly Row[], signal?: AbortSignal): Promise<void> {
    for (const one of rows) {
      this.#rows.set(one.row, one);
      this.#found.add(one.row);
    }
    await this.#addKeywordMatches(rows, signal);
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
    const priorities = this.#wantsMatch(given) ? this.#matchScores() : this.#scores.doubts;
    return nextRow([...this.#rows.values()], this.#answered, priorities);
  }

  /** Returns the unanswered training rows in the order of how well they match the description. */
  bestMatches(): readonly number[] {
    const open = [...this.#matchScores()].filter(([row]) => !this.#answered.has(row));
    return open.toSorted((a, b) => b[1] - a[1]).map(([row]) => row);
  }

  /** Returns the passage that matches the description. Validation and test rows never have one, so that their labels stay independent. */
  highlight(one: Row): Highlight | null {
    if (one.part !== 'train' || this.#search === null) return null;
    return this.#search.description.highlight(this.texts.get(one.row) ?? { source: sourceOf(one) });
  }

  #wantsMatch(given: GivenByRow): boolean {
    if (this.#search === null) return false;
    const { label } = this.#search;
    const training = [...given].filter(([row]) => this.#rows.get(row)?.part === 'train');
    if (training.length < minLabelsToFit) return true;
    // Every second row is chosen without the description, so that a misleading one cannot keep the model from learning.
    if (training.length % 2 === 1) return false;
    return label !== null && 2 * training.filter(([, labels]) => labels.includes(label)).length <= training.length;
  }

  #matchScores(): ReadonlyMap<number, number> {
    const byKeywords = this.#keywordMatches.map(({ one, share }) => [one.row, notEncoded + share] as const);
    return new Map([...byKeywords, ...this.#scores.matches]);
  }

  #score(row: number, text: ReadText, { fitted, blend }: Models, { matches, doubts }: Scores): void {
    if (this.#rows.get(row)?.part !== 'train') return;
    const odds = fitted?.(text) ?? null;
    if (odds !== null) doubts.set(row, uncertaintyOf(odds));
    if (blend === null) return;
    matches.set(row, blend(text, odds));
  }

  async #addKeywordMatches(rows: readonly Row[], signal?: AbortSignal): Promise<void> {
    const keywordShare = this.#search?.description.keywordShare;
    if (keywordShare === undefined) return;
    const matches = [...this.#keywordMatches];
    for (const [at, one] of rows.entries()) {
      if (at % (16 * rowsBetweenPauses) === 0) await turn();
      throwIfCancelled(signal);
      const share = one.part === 'train' ? keywordShare(sourceOf(one)) : 0;
      if (share > 0) matches.push({ one, share });
    }
    this.#keywordMatches = matches.toSorted((a, b) => b.share - a.share);
  }
}
