// Shows a dataset's table to the app, one page or one text at a time. The audit log counts each row once, before its text is sent.

import { needsReview, type TablePage, type TableRow } from '../../../common/schemas/datasets/dataset-table.ts';
import { labelsPerPage, type LabelDecision, type LabelFilter } from '../../../common/schemas/datasets/label-review.ts';
import { GivenLabels } from '../../../data/registry/given-labels.ts';
import type { DatasetTable, JoinedRow } from '../../../data/registry/table/dataset-table.ts';
import { FormDrafts } from '../../../data/registry/form-drafts.ts';
import { hasOffsets } from '../../../common/schemas/tasks/index.ts';
import { historyOfRow } from '../../../data/registry/table/row-history.ts';
import { isExact } from '../../../data/registry/table/table-values.ts';
import { textMark } from '../../../data/registry/row-marks.ts';
import { unseenBy } from '../../../data/registry/table/unseen-rows.ts';
import { writtenSpans } from '../../../common/schemas/tasks/spans/span-cell.ts';
import { predictedSpans } from '../../../data/registry/table/predicted-spans.ts';
import { predictionDetails } from '../../../data/registry/table/stored-predictions.ts';

const excerptLength = 200;
/** The number of added rows on which the model in use is checked. */
const sampleSize = 20;

function matcherOf({ label, by, part, search, isToReview }: LabelFilter): (row: JoinedRow) => boolean {
  const phrase = new RegExp(
    search
      .trim()
      .replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')
      .replaceAll(/\s+/g, '\\s+'),
    'i',
  );
  return (one) =>
    (!isToReview || needsReview(one.status)) &&
    (label === null || (label === 'skipped' ? one.isSkipped : one.labels.includes(label))) &&
    (by === null || one.by === by) &&
    (part === null || one.part === part) &&
    [one.id, one.source.first, one.source.second].some((text) => phrase.test(text ?? ''));
}

function withExcerpt({ source: { first }, ...row }: JoinedRow): TableRow {
  const excerpt = first.slice(0, excerptLength).replaceAll(/\s+/g, ' ') + (first.length > excerptLength ? '…' : '');
  // A test row shows no prediction until a person has decided, or the model would be scored against itself.
  return { ...row, excerpt, ...(row.part === 'test' && row.human === null && { predicted: null }) };
}

export class TableView {
  readonly table: DatasetTable;
  readonly #shown = new Set<number>();
  #sampled: ReadonlySet<number> | null = null;

  constructor(table: DatasetTable) {
    this.table = table;
  }

  /** @throws Failure not-permitted, dataset-damaged, disk-full. */
  async page(filter: LabelFilter, wanted: number): Promise<TablePage> {
    const isMatch = matcherOf(filter);
    const counts = { matches: 0, total: 0, toReview: 0 };
    const sample = { open: 0, checked: 0, right: 0 };
    const sampled = (this.#sampled ??= await this.#drawSample());
    // The review queue begins with the random sample.
    const [first, others]: [JoinedRow[], JoinedRow[]] = [[], []];
    for await (const joined of this.table.rows()) {
      const isSampled = sampled.has(joined.row) && joined.predicted !== null && !joined.isSkipped;
      const one = isSampled && joined.human === null ? { ...joined, status: 'sample' as const } : joined;
      if (isSampled) sample[one.human === null ? 'open' : 'checked']++;
      if (isSampled && one.human !== null) sample.right += Number(isExact(this.table.card, one.human, one.predicted));
      counts.total++;
      if (needsReview(one.status)) counts.toReview++;
      if (!isMatch(one)) continue;
      counts.matches++;
      if (filter.isToReview && one.status === 'sample') first.push(one);
      else if (others.length < (wanted + 1) * labelsPerPage) others.push(one);
    }
    const page = Math.min(wanted, Math.max(0, Math.ceil(counts.matches / labelsPerPage) - 1));
    const rows = [...first, ...others].slice(page * labelsPerPage, (page + 1) * labelsPerPage);
    await this.#logShown(rows.map(({ row }) => row));
    return {
      ...counts,
      page,
      sample,
      version: this.table.card.version,
      model: this.table.model(),
      rows: rows.map(withExcerpt),
    };
  }

  /** @throws Failure option-invalid, and those of `page`. */
  async text(row: number) {
    const { card, data } = this.table;
    const { first, second, outcome, part } = await this.table.get(row);
    await this.#logShown([row]);
    const draft = new FormDrafts(data.vault, card).all().get(row);
    const spans = hasOffsets(card.task) && [
      ...(writtenSpans(new GivenLabels(data.vault, card).outcomes().get(row) ?? outcome) ?? []),
    ];
    const predicted = spans && part !== 'test' ? this.table.prediction(row)?.[0]?.value : undefined;
    const suggestedSpans =
      typeof predicted === 'string' &&
      predictedSpans(card, first, predicted, predictionDetails(data.vault, card, row)?.spans);
    return {
      first,
      second,
      history: historyOfRow(data.vault, card, row),
      ...(draft && { draft }),
      ...(spans && { spans }),
      ...(suggestedSpans && { suggestedSpans }),
    };
  }

  /** Stores the first labels of a row. The caller validates them. @throws The failures of `text`. */
  async label({ row, labels, by }: LabelDecision, atMs: number): Promise<void> {
    const { person, part } = await this.table.get(row);
    await this.#log('label.corrected');
    // Like rows that a model proposes, training rows that were picked from the table are not a random sample.
    const label = { row, labels, by, state: 'given', isProposed: part === 'train' } as const;
    new GivenLabels(this.table.data.vault, this.table.card).put(label, person, atMs);
  }

  /** Returns the `toReview` of a page, without showing any row. @throws Failure not-permitted, dataset-damaged. */
  async countToReview(): Promise<number> {
    const sampled = (this.#sampled ??= await this.#drawSample());
    let count = 0;
    for await (const { row, status, human } of this.table.rows())
      if (needsReview(status) || (sampled.has(row) && human === null)) count++;
    return count;
  }

  /** Added rows enter the test set at random, so the latest of them are a sample that no model trains on. */
  async #drawSample(): Promise<ReadonlySet<number>> {
    const { card, data } = this.table;
    if (card.addition === undefined) return new Set();
    const isUnseen = await unseenBy(data, [data.datasets.version(card.dataset, null).card]);
    const rows: { readonly row: number; readonly lot: number }[] = [];
    for await (const { row, part, source } of this.table.rows())
      if (part === 'test' && source.addedIn !== undefined && isUnseen(source))
        rows.push({ row, lot: source.addedIn + textMark(source) / 2 ** 52 });
    return new Set(
      rows
        .sort((a, b) => b.lot - a.lot)
        .slice(0, sampleSize)
        .map(({ row }) => row),
    );
  }

  async #logShown(rows: readonly number[]): Promise<void> {
    const fresh = rows.filter((row) => !this.#shown.has(row));
    if (fresh.length === 0) return this.table.expectCurrent();
    await this.#log('rows.shown', { rows: fresh.length });
    for (const row of fresh) this.#shown.add(row);
  }

  async #log(action: 'rows.shown' | 'label.corrected', counts: Readonly<Record<string, number>> = {}): Promise<void> {
    const { dataset, version } = this.table.card;
    const object = { kind: 'dataset', id: dataset };
    await this.table.data.log.append({
      action,
      role: 'steward',
      outcome: 'done',
      object,
      counts: { ...counts, version },
    });
    this.table.expectCurrent();
  }
}
