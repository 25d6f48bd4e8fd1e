// Shows a dataset's table to the app, one page or one row at a time. The audit log counts each row once, before its text is sent.

import { computedOnce } from '../../../common/base/computed-once.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { AuditEvent } from '../../../common/schemas/datasets/audit-event.ts';
import {
  isBlind,
  needsReview,
  type Correction,
  type DraftValue,
  type OpenedRow,
  type TablePage,
} from '../../../common/schemas/datasets/dataset-table.ts';
import { labelsPerPage, noLabelFilter, type LabelFilter } from '../../../common/schemas/datasets/label-review.ts';
import { hasOffsets } from '../../../common/schemas/tasks/index.ts';
import { writtenSpans } from '../../../common/schemas/tasks/spans/span-cell.ts';
import { FormDrafts } from '../../../data/registry/form-drafts.ts';
import { GivenLabels } from '../../../data/registry/given-labels.ts';
import { correctRow, restorerOf } from '../../../data/registry/table/correct-row.ts';
import type { DatasetTable, JoinedRow } from '../../../data/registry/table/dataset-table.ts';
import { RandomCheck } from '../../../data/registry/table/random-check.ts';
import { hidesPrediction, RowFilter } from '../../../data/registry/table/row-filter.ts';
import { historyOfRow } from '../../../data/registry/table/row-history.ts';
import { addedFileNames } from '../../../data/registry/table/row-names.ts';
import { reasonsFor } from '../../../data/registry/table/row-reasons.ts';
import { isExact } from '../../../data/registry/table/table-values.ts';
import { draftOf, putDraft } from '../../../data/registry/table/value-drafts.ts';
import { logOnVersion } from '../../../data/registry/dataset-log.ts';
import { canonicalJson } from '../../../common/base/digest.ts';

const excerptLength = 200;

const excerptOf = (text: string): string =>
  text.slice(0, excerptLength).replaceAll(/\s+/g, ' ') + (text.length > excerptLength ? '…' : '');

/** Returns the values of a row that may leave the enclave. */
function valuesOf({ source: _source, ...row }: JoinedRow) {
  return isBlind(row) ? { ...row, predicted: null } : row;
}

type Selected = {
  readonly positions: readonly number[];
  readonly selection: RowFilter;
  readonly check: RandomCheck;
  readonly counts: Pick<TablePage, 'total' | 'toReview' | 'hidden' | 'ofPatient' | 'sample'>;
};

export class TableView {
  readonly table: DatasetTable;
  readonly #shown = new Set<number>();
  readonly #searchedPatients = new Set<string>();
  /** For each row, the functions that take back its corrections, with the latest last. */
  readonly #restorers = new Map<number, (() => Promise<void>)[]>();
  #check: RandomCheck | null = null;
  /** Turning a page, or opening the table after its rows to review were counted, selects the same rows again. */
  readonly #latest = new Map<string, Promise<Selected>>();

  constructor(table: DatasetTable) {
    this.table = table;
  }

  /** @throws Failure not-permitted if the permission has ended. */
  shows(dataset: string, version: number | null): boolean {
    const { table } = this;
    return table.card.dataset === dataset && table.version === version && table.isCurrent();
  }

  /** @throws Failure not-permitted, dataset-damaged, disk-full. */
  async page(filter: LabelFilter, wanted: number): Promise<TablePage> {
    const { positions, selection, check, counts } = await this.#select(filter);
    const page = Math.min(wanted, Math.max(0, Math.ceil(positions.length / labelsPerPage) - 1));
    const onPage = positions.slice(page * labelsPerPage, (page + 1) * labelsPerPage);
    const rows: TablePage['rows'] = [];
    const fileNameOf = addedFileNames(this.table.data, this.table.card);
    for await (const row of this.table.rows(new Set(onPage)))
      rows[onPage.indexOf(row.row)] = {
        ...valuesOf(check.applyTo(row)),
        fileName: fileNameOf(row.source),
        excerpt: excerptOf(row.source.first),
        probability: selection.probabilityOf(row),
        notes: reasonsFor(this.table, row).notes,
      };
    await this.#logShown(onPage);
    const { version } = this.table.card;
    return { ...counts, matches: positions.length, page, version, model: this.table.model(), rows };
  }

  /** @throws As `page`. */
  async queue(filter: LabelFilter): Promise<number[]> {
    return [...(await this.#select(filter)).positions];
  }

  /** Returns the `toReview` of a page, without showing any row. @throws Failure not-permitted, dataset-damaged. */
  async countToReview(): Promise<number> {
    return (await this.#select(noLabelFilter)).counts.toReview;
  }

  /** @throws Failure option-invalid, and those of `page`. */
  async text(row: number): Promise<OpenedRow> {
    const { card, data } = this.table;
    this.#check ??= await RandomCheck.of(this.table);
    const joined = this.#check.applyTo(await this.table.joined(row));
    const { first, second, outcome } = joined.source;
    await this.#logShown([row]);
    const entered = new GivenLabels(data.vault, card, row).outcomes().get(row);
    return {
      ...valuesOf(joined),
      fileName: addedFileNames(data, card)(joined.source),
      first,
      second,
      reasons: reasonsFor(this.table, joined),
      spans: hasOffsets(card.task) ? [...(writtenSpans(entered ?? outcome) ?? [])] : undefined,
      draft: new FormDrafts(data.vault, card).get(row),
      draftValue: draftOf(data.vault, card, joined.source),
      history: historyOfRow(data.vault, card, row),
    };
  }

  /** @throws Failure option-invalid, not-permitted, disk-full. */
  async draft(row: number, value: DraftValue): Promise<void> {
    const { card, data } = this.table;
    if (card.form !== undefined) throw failureFor('option-invalid', 'labelsInvalid', { title: card.title });
    const source = await this.table.get(row);
    this.table.expectCurrent();
    putDraft(data.vault, card, source, value);
  }

  /** @throws As `correctRow`. */
  async correct(correction: Correction, atMs: number): Promise<void> {
    const { row } = correction;
    const restore = restorerOf(this.table, row);
    await correctRow(this.table, correction, atMs);
    this.#restorers.set(row, [...(this.#restorers.get(row) ?? []), restore]);
  }

  /** Returns false if this view has made no correction of the row. @throws Failure not-permitted, disk-full. */
  async undo(row: number): Promise<boolean> {
    const restorers = this.#restorers.get(row) ?? [];
    await restorers.at(-1)?.();
    return restorers.pop() !== undefined;
  }

  async #select(filter: LabelFilter): Promise<Selected> {
    const key = canonicalJson([filter, this.table.changes()]);
    if (!this.#latest.has(key)) this.#latest.clear();
    return await computedOnce(this.#latest, key, async () => await this.#filtered(filter));
  }

  async #filtered(filter: LabelFilter): Promise<Selected> {
    const check = (this.#check ??= await RandomCheck.of(this.table));
    const selection = new RowFilter(this.table, filter);
    const counts = { total: 0, toReview: 0, hidden: 0, ofPatient: 0, sample: { open: 0, checked: 0, right: 0 } };
    const ranked: { readonly row: number; readonly rank: number }[] = [];
    for await (const joined of this.table.rows()) {
      const one = check.applyTo(joined);
      if (one.status === 'sample') counts.sample.open++;
      else if (check.includes(one)) {
        counts.sample.checked++;
        if (isExact(this.table.card, one.human, one.predicted)) counts.sample.right++;
      }
      counts.total++;
      if (needsReview(one.status)) counts.toReview++;
      if (hidesPrediction(one)) counts.hidden++;
      if (!selection.matches(one)) continue;
      if (selection.isOfPatient(one)) counts.ofPatient++;
      ranked.push({ row: one.row, rank: selection.rankOf(one) });
    }
    if (counts.ofPatient > 0 && !this.#searchedPatients.has(filter.search)) {
      await this.#log('patient.searched');
      this.#searchedPatients.add(filter.search);
    }
    return { positions: ranked.sort((a, b) => a.rank - b.rank).map(({ row }) => row), selection, check, counts };
  }

  async #logShown(rows: readonly number[]): Promise<void> {
    const fresh = rows.filter((row) => !this.#shown.has(row));
    if (fresh.length === 0) return this.table.expectCurrent();
    await this.#log('rows.shown', { rows: fresh.length });
    for (const row of fresh) this.#shown.add(row);
  }

  async #log(action: AuditEvent['action'], counts: Readonly<Record<string, number>> = {}): Promise<void> {
    await logOnVersion(this.table.data.log, this.table.card, action, counts);
    this.table.expectCurrent();
  }
}
