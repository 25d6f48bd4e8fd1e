// Manages one labelling session: it chooses the row to show and stores the user's labels. Each label is on disk before the next row is
// shown.

import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { AuditEvent } from '../../../common/schemas/datasets/audit-event.ts';
import { importerOf } from '../../../common/schemas/datasets/dataset.ts';
import {
  rankedPageSize,
  type Highlight,
  type LabelAnswer,
  type LabellingProgress,
  type LabellingView,
  type RankedRow,
} from '../../../common/schemas/datasets/labelling.ts';
import { hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import { GivenLabels, type GivenLabel } from '../../../data/registry/given-labels.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import {
  cardToLabel,
  hasEnoughLabels,
  poolOf,
  type PooledRow,
  type UnlabelledCard,
} from '../../../data/registry/labelled-versions.ts';
import { descriptionOf, saveDescription } from '../../../data/registry/labelling-descriptions.ts';
import { keepEarlierValue } from '../../../data/registry/table/row-history.ts';
import { labelsValue } from '../../../data/registry/table/table-values.ts';
import { ActiveLearner } from '../../../workflows/runs/labelling/follower.ts';
import { checkpointsAround } from '../../../workflows/runs/labelling/learning-curve.ts';
import type { TextReader } from '../../../workflows/runs/labelling/text-reader.ts';
import { logOnVersion } from '../../../data/registry/dataset-log.ts';
import { LabelQueue } from './label-queue.ts';
import { defaultModel } from '../../../common/options/built-in-models.ts';
import type { Evidence } from '../../../workflows/runs/labelling/description.ts';

export type SessionOptions = {
  readonly data: HospitalData;
  readonly openReader: (model?: string) => Promise<TextReader>;
  readonly onProgress: (progress: LabellingProgress) => void;
  readonly nowMs: () => number;
};

type Opened = {
  readonly card: UnlabelledCard;
  readonly pool: readonly PooledRow[];
  readonly rows: number;
  readonly revision: string;
};

const maxListedMatches = 8;
const maxPassageLength = 400;

const excerptOf = (text: string): string =>
  text.length > maxPassageLength ? `${Array.from(text).slice(0, maxPassageLength).join('')}…` : text;
const highlightOf = (found: Evidence | null): Highlight | null =>
  found && { text: found.text, start: found.start, end: found.end };

/** How long the first row waits for the model's ranking. After that, it waits only for the ranking by the description's keywords. */
export const maxWaitForRankingMs = 3000;

export class LabellingSession extends LabelQueue<LabelAnswer, GivenLabel> {
  readonly follower: ActiveLearner<PooledRow>;
  readonly #options: SessionOptions;
  readonly #opened: Opened;
  readonly #rows: ReadonlyMap<number, PooledRow>;
  readonly #store: GivenLabels;
  readonly #labels = new Map<number, GivenLabel>();
  /** The rows whose text or passage has been shown, which the audit log counts. */
  readonly #seen = new Set<number>();
  #shown: { readonly one: PooledRow; readonly isProposed: boolean } | null = null;
  #description: string | null = null;

  private constructor(options: SessionOptions, opened: Opened) {
    const { card, pool, rows } = opened;
    super(card);
    [this.#options, this.#opened] = [options, opened];
    this.#store = new GivenLabels(options.data.vault, card);
    this.follower = new ActiveLearner({
      pool,
      allRows: pool.length < rows ? () => options.data.datasets.rows(card) : undefined,
      answered: { has: (row) => this.#labels.has(row) || this.#shown?.one.row === row },
      labels: card.toLabel.labels,
      isMultiLabel: hasLabelSets(card.task),
      proposes: card.toLabel.proposes,
      openReader: async () => await options.openReader(defaultModel(card.task)),
      onChanged: () => options.onProgress(this.#progress()),
    });
    this.#rows = this.follower.ranking.rows;
  }

  /**
   * @param row A row that the session must hold, because an earlier session showed it.
   * @throws Failure from `cardToLabel`, dataset-damaged, or disk-full if the session cannot be logged.
   */
  static async open(dataset: string, options: SessionOptions, row?: number): Promise<LabellingSession> {
    const { data } = options;
    const card = cardToLabel(data, dataset, options.nowMs());
    const revision = data.datasets.revision(dataset);
    const needed = new Map<number, unknown>(new GivenLabels(data.vault, card).all());
    if (row !== undefined) needed.set(row, null);
    const session = new LabellingSession(options, { card, revision, ...(await poolOf(data, card, needed)) });
    session.#description = await descriptionOf(data.vault, card);
    session.#loadLabels();
    await session.#log('labelling.begun', {});
    session.#follow();
    session.follower.describe(session.#description);
    return session;
  }

  /**
   * True if this session can continue for `dataset`. It cannot after any program has withdrawn people from the dataset, when its pool of
   * rows is used up, or if it does not hold `row`.
   * @throws Failure from `cardToLabel`.
   */
  isFor(dataset: string, row?: number): boolean {
    const [{ data, nowMs }, { card, revision, rows }] = [this.#options, this.#opened];
    if (dataset !== card.dataset || cardToLabel(data, dataset, nowMs()).version !== card.version) return false;
    const hasRow = row === undefined ? this.#labels.size < this.#rows.size : this.#rows.has(row);
    return (this.#rows.size === rows || hasRow) && data.datasets.revision(dataset) === revision;
  }

  /** Picks up labels that were changed elsewhere. If a row must be chosen by a description, it also waits briefly for the ranking. */
  async refresh(): Promise<void> {
    if (this.#loadLabels()) this.#follow();
    if (this.#shown === null && this.#description !== null) await this.#waitForRanking();
  }

  /** Returns the view with the row to label: the one already shown, otherwise one left open, otherwise the next one. */
  view(): LabellingView {
    const [{ toLabel }, { ranking }] = [this.#opened.card, this.follower];
    const all = [...this.#labels.values()];
    if (this.#shown === null) {
      const open = all.findLast(({ state }) => state === 'open');
      const found = open ? { next: this.#rowOf(open.row), isProposed: open.isProposed } : this.follower.next();
      this.#shown = found && { one: found.next, isProposed: found.isProposed };
    }
    const one = this.#shown?.one ?? null;
    const matches = this.#listed(ranking.bestMatches().slice(0, maxListedMatches)).filter(
      ({ status }) => status !== null,
    );
    if (one) this.#seen.add(one.row);
    return {
      toLabel,
      progress: this.#progress(),
      by: all.at(-1)?.by ?? importerOf(this.#opened.card),
      canUndo: this.canUndo,
      description: this.#description,
      matches,
      search: ranking.search?.description.summary ?? null,
      shown: one && {
        row: one.row,
        first: one.first,
        second: one.second,
        labels: this.#labels.get(one.row)?.labels ?? [],
        highlight: highlightOf(ranking.evidenceIn(one)),
      },
    };
  }

  ranked(page: number): { readonly rows: RankedRow[]; readonly total: number } {
    const all = this.follower.ranking.bestMatches();
    return { rows: this.#listed(all.slice(page * rankedPageSize, (page + 1) * rankedPageSize)), total: all.length };
  }

  #listed(rows: readonly number[]): RankedRow[] {
    return rows.map((row) => {
      this.#seen.add(row);
      const one = this.#rowOf(row);
      const evidence = this.follower.ranking.evidenceIn(one);
      const passage = evidence && one[evidence.text]?.slice(evidence.start, evidence.end);
      return { row, passage: excerptOf(passage ?? one.first), status: evidence?.status ?? null };
    });
  }

  /** Saves the description, or removes it if it is empty, and chooses the next row again. @throws Failure option-invalid, disk-full. */
  async describe(description: string): Promise<void> {
    const { card } = this.#opened;
    if (!card.toLabel.proposes) throw failureFor('option-invalid', 'randomOrder', { title: card.title });
    await saveDescription(this.#options.data.vault, card, description);
    [this.#description, this.#shown] = [description || null, null];
    this.follower.describe(this.#description);
    await this.#waitForRanking();
  }

  /** Shows a row from the list of matches. Any other row is ignored, so that nobody can pick from the test set. */
  choose(row: number): void {
    if (this.follower.ranking.bestMatches().includes(row)) this.#shown = { one: this.#rowOf(row), isProposed: true };
  }

  /** Nothing is stored if the row's person has been withdrawn in the meantime. */
  protected store({ row, state, labels, by }: LabelAnswer): boolean {
    const pooled = this.#rows.get(row);
    if (pooled === undefined) return false;
    const known = this.#shown?.one.row === row ? this.#shown : this.#labels.get(row);
    const isProposed = known?.isProposed ?? (this.#opened.card.toLabel.proposes && pooled.part === 'train');
    this.#put({ row, state, labels, by, isProposed });
    this.#shown = null;
    if (state !== 'open') this.#follow();
    return true;
  }

  protected stored(row: number): GivenLabel | undefined {
    return this.#labels.get(row);
  }

  /** The row's history keeps the value that is taken back. */
  protected reopen(last: GivenLabel, ticked: number[]): void {
    const [{ data, nowMs }, { card }] = [this.#options, this.#opened];
    const values = [labelsValue(last.labels.map((label) => card.toLabel.labels[label] ?? ''))];
    data.vault.database.transaction(() => {
      if (last.state === 'given')
        keepEarlierValue(data.vault, card, this.#rowOf(last.row), { values, by: last.by, untilMs: nowMs() });
      this.#put({ ...last, state: 'open', labels: ticked });
    });
    this.#shown = null;
    this.#follow();
  }

  async end(): Promise<void> {
    await this.follower.end();
    await this.#log('rows.shown', { rows: this.#seen.size });
  }

  async #waitForRanking(): Promise<void> {
    await Promise.race([this.follower.firstRanked(), delay(maxWaitForRankingMs, null, { ref: false })]);
    // While the model is busy with earlier work, the rows are still in the order of the previous description.
    await this.follower.rankedByKeywords();
  }

  #rowOf(row: number): PooledRow {
    return expectDefined(this.#rows.get(row), 'row');
  }

  /** Reads the stored labels, and returns true if they differ from those in memory. */
  #loadLabels(): boolean {
    const stored = [...this.#store.all().values()].filter(({ row }) => this.#rows.has(row));
    if (isDeepStrictEqual(stored, [...this.#labels.values()])) return false;
    this.#labels.clear();
    for (const label of stored) this.#labels.set(label.row, label);
    if (this.#shown && (this.#labels.get(this.#shown.one.row)?.state ?? 'open') !== 'open') this.#shown = null;
    return true;
  }

  #put(label: GivenLabel): void {
    this.#store.put(label, this.#rows.get(label.row)?.person ?? null, this.#options.nowMs());
    this.#labels.delete(label.row);
    this.#labels.set(label.row, label);
  }

  #given(): readonly GivenLabel[] {
    return [...this.#labels.values()].filter(({ state }) => state === 'given');
  }

  #follow(): void {
    this.follower.follow(new Map(this.#given().map(({ row, labels }) => [row, labels])));
  }

  #progress(): LabellingProgress {
    const { card, rows } = this.#opened;
    const given = this.#given();
    return {
      given: given.length,
      skipped: [...this.#labels.values()].filter(({ state }) => state === 'skipped').length,
      rows,
      byLabel: card.toLabel.labels.map((_, label) => given.filter(({ labels }) => labels.includes(label)).length),
      isEnough: hasEnoughLabels(given.map(({ row, labels }) => ({ labels, part: this.#rowOf(row).part }))),
      gain: this.follower.gain,
      nextMeasuredAt: checkpointsAround(given.length).next,
      ranking: this.follower.progress(),
      hasModelFailed: this.follower.hasFailed,
    };
  }

  async #log(action: AuditEvent['action'], counts: Readonly<Record<string, number>>): Promise<void> {
    await logOnVersion(this.#options.data.log, this.#opened.card, action, {
      ...counts,
      labelled: this.#given().length,
    });
  }
}
