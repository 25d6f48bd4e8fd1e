// Decides whether a line of a multi-label table has too few or too many fields because a wrong delimiter moved its labels, or only
// because empty cells were omitted or added at its end.

import { hashOf } from '../readers/column-stats.ts';
import type { SourceRecord } from '../readers/source-types.ts';

/** The number of rows and of hashes that are remembered, which bounds the memory. */
const maxRemembered = 5000;

type UnevenRow = {
  readonly line: number;
  readonly labels: readonly string[];
  /** The hash of the last label cell, or null if the row's empty cells already suggest that its labels moved. */
  readonly lastCell: number | null;
};

export class UnevenRows {
  #rows = 0;
  #count = 0;
  #hasUnnamedColumn = false;
  readonly #uneven: UnevenRow[] = [];
  /** The hashes of the values in the column after the labels. A lost delimiter moves such a value into the last label cell. */
  readonly #following = new Set<number>();

  /** @param columns The label columns, from which `labels` were read. */
  add({ uneven, line, fields }: SourceRecord, columns: readonly string[], labels: readonly string[]): void {
    this.#rows++;
    const names = [...fields.keys()];
    const cellOf = (name = ''): string => fields.get(name)?.trim() ?? '';
    const end = names.findLastIndex((name) => columns.includes(name));
    const [last, next] = [cellOf(names[end]), cellOf(names[end + 1])];
    if (this.#following.size < maxRemembered) this.#following.add(hashOf(next));
    if (uneven === undefined || this.#count++ >= maxRemembered) return;
    this.#hasUnnamedColumn ||= names.slice(1, -1).some((name) => /^column \d+$/.test(name));
    const isInPlace = uneven === 'short' || (next === '' && columns.every((name) => cellOf(name) !== ''));
    this.#uneven.push({ line, labels, lastCell: isInPlace ? hashOf(last) : null });
  }

  /** Returns the first line whose labels may have moved, or null. `isUsual` says whether other rows have a label too. */
  firstMovedLine(isUsual: (label: string) => boolean): number | null {
    // If no row fits a header with an unnamed column, the wrong delimiter is in the header.
    if (this.#hasUnnamedColumn && this.#count === this.#rows) return this.#uneven[0]?.line ?? null;
    // Some programs omit or add trailing empty cells in many rows.
    if (this.#count > Math.max(1, this.#rows / 100)) return null;
    const moved = this.#uneven.find(
      ({ labels, lastCell }) => lastCell === null || this.#following.has(lastCell) || !labels.every(isUsual),
    );
    return moved?.line ?? null;
  }
}
