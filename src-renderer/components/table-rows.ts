// The tables' pure logic: sorting, filtering, pagination and choosing which columns to drop.

import type { ReactNode } from 'react';

type SortValue = string | number | null;

export type DataColumn<Row> = {
  readonly id: string;
  readonly header: string;
  readonly cell: (row: Row) => ReactNode;
  readonly align?: 'start' | 'end';
  /** Makes the column sortable by the returned value. Null sorts last in both directions. */
  readonly sortBy?: (row: Row) => SortValue;
  /**
   * Columns with the default priority, 1, always stay. If the table is too narrow, the others move into the row's detail line, highest
   * number first.
   */
  readonly priority?: 1 | 2 | 3 | 4 | 5;
  /** Marks the column that identifies the row. The default is the first column. */
  readonly isRowHeader?: boolean;
  /** Wraps long text instead of pushing other columns out. */
  readonly isWrapping?: boolean;
  /** Hides the header visually, as for a column of buttons. */
  readonly isHeaderHidden?: boolean;
};

export type SortOrder = { readonly column: string; readonly direction: 'ascending' | 'descending' };

export function sortRows<Row>(
  rows: readonly Row[],
  columns: readonly DataColumn<Row>[],
  order: SortOrder | null,
  locale: string,
): readonly Row[] {
  const sortBy = order === null ? undefined : columns.find(({ id }) => id === order.column)?.sortBy;
  if (order === null || sortBy === undefined) return rows;
  const collator = new Intl.Collator(locale, { numeric: true });
  const sign = order.direction === 'ascending' ? 1 : -1;
  return rows
    .map((row) => ({ row, value: sortBy(row) }))
    .sort((left, right) => {
      if (left.value === null || right.value === null)
        return Number(left.value === null) - Number(right.value === null);
      if (typeof left.value === 'number' && typeof right.value === 'number') return sign * (left.value - right.value);
      return sign * collator.compare(String(left.value), String(right.value));
    })
    .map(({ row }) => row);
}

export function filterRows<Row>(rows: readonly Row[], text: (row: Row) => string, filter: string): readonly Row[] {
  const words = filter
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  if (words.length === 0) return rows;
  return rows.filter((row) => {
    const haystack = text(row).toLowerCase();
    return words.every((word) => haystack.includes(word));
  });
}

/** Leaves out the columns in which every cell is empty. A cell without a value must return ''. */
export function filledColumns<Row>(
  columns: readonly DataColumn<Row>[],
  rows: readonly Row[],
): readonly DataColumn<Row>[] {
  return columns.filter(({ cell }) => rows.some((row) => cell(row) !== ''));
}

export type Page<Row> = { readonly rows: readonly Row[]; readonly page: number; readonly pageCount: number };

/** Returns one page of rows. An out-of-range page number is clamped. */
export function pageOf<Row>(rows: readonly Row[], page: number, pageSize: number): Page<Row> {
  const pageCount = Math.max(1, Math.ceil(rows.length / pageSize));
  const nearest = Math.min(Math.max(page, 0), pageCount - 1);
  return { rows: rows.slice(nearest * pageSize, (nearest + 1) * pageSize), page: nearest, pageCount };
}

/** Returns the IDs of the columns that move into the detail line when the `droppedLevels` least important priorities are dropped. */
export function droppedColumns<Row>(columns: readonly DataColumn<Row>[], droppedLevels: number): ReadonlySet<string> {
  const levels = new Set(priorityLevels(columns).slice(0, droppedLevels));
  return new Set(columns.filter(({ priority = 1 }) => levels.has(priority)).map(({ id }) => id));
}

/** Returns the priorities that can be dropped, least important first. */
export function priorityLevels<Row>(columns: readonly DataColumn<Row>[]): readonly number[] {
  const levels = new Set(columns.map(({ priority = 1 }) => priority).filter((priority) => priority > 1));
  return [...levels].sort((left, right) => right - left);
}
