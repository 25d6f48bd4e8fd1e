// Finds the group headings above a table's header, such as "Consent" above "Research" and "Contact". A merged cell has its text only in
// its first column, so a group is taken to reach to the next one. That may be too far, so a group may only raise a question.

import { consentHeadingOf } from '../../../common/schemas/datasets/consent-headings.ts';
import { extent, type TableRecord } from './header.ts';

/** A lone cell at the left is a title, unless it is a plain heading of consent. */
const isTitle = (cells: readonly string[]): boolean =>
  extent(cells) <= 1 && (consentHeadingOf(cells[0] ?? '') ?? 'unclear') === 'unclear';

/**
 * Returns the group heading of each column that has one.
 * @param records The table's records up to and including its header.
 */
export function groupHeadings(
  records: readonly TableRecord[],
  columns: readonly string[],
): ReadonlyMap<string, string> {
  const first = records.findLastIndex(
    ({ cells, line }, at) => at < records.length - 1 && (isTitle(cells) || records[at + 1]?.line !== line + 1),
  );
  const rows = records.slice(first + 1, -1).map(({ cells }) => cells.map((cell) => cell.trim()));
  return new Map(
    columns.flatMap((column, at) => {
      const above = rows.map((cells) => cells.slice(0, at + 1).findLast((cell) => cell !== '') ?? column);
      // A cell that is merged down into the header has the column's own name.
      const group = [...new Set(above)].filter((cell) => cell !== column).join(' / ');
      return group === '' ? [] : [[column, group] as const];
    }),
  );
}
