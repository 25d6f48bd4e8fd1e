// Looks for signs of the patients' decisions in the sheets of a workbook that are not read. It applies none, because only a person knows how
// such a sheet relates to the letters.

import {
  consentHeadingOf,
  isFormStatusHeading,
  mayStateRefusal,
} from '../../../common/schemas/datasets/consent-headings.ts';
import { numberedColumn } from '../column-names.ts';
import type { ReadContext } from '../read-context.ts';
import { findHeader, type TableRecord } from '../tables/header.ts';
import type { Sheet } from '../tables/sheet-rows.ts';

/** A longer cell above a table is a remark. */
const maxTitleLength = 80;

/**
 * Returns the name of the first column that may record decisions, or null if there is none.
 * @param first The sheet's first records.
 */
export async function columnOfDecisions(
  sheet: Sheet,
  first: readonly TableRecord[],
  { consent, progress }: ReadContext,
): Promise<string | null> {
  const { index, hasHeader } = findHeader(first);
  const headings = hasHeader ? (first[index]?.cells ?? []) : [];
  const titles = [sheet.name, ...first.slice(0, index).flatMap(({ cells }) => cells)];
  const isList = titles.some((title) => title.length <= maxTitleLength && consentHeadingOf(title) !== null);
  const isNamed = (heading: string): boolean => consent?.needs(heading) === true && !isFormStatusHeading(heading);
  const ofConsent = headings.map((heading) => consentHeadingOf(heading) !== null || isNamed(heading));
  // A list with one patient looks like a header.
  const firstLine = (first[index]?.line ?? 0) + (hasHeader && !(isList && /\d/.test(headings.join(''))) ? 1 : 0);
  for await (const batch of sheet.read(() => progress.check(), true))
    for (const { cells, line } of batch) {
      const isDecision = (cell: string, at: number): boolean =>
        cell.trim() !== '' && (isList || ofConsent[at] === true || mayStateRefusal(cell, headings[at] ?? ''));
      const at = line < firstLine ? -1 : cells.findIndex(isDecision);
      if (at === -1) continue;
      const { isSafeToQuote } = await import('../safe-to-quote.ts');
      const heading = headings[at]?.trim() ?? '';
      return /^\D+$/.test(heading) && isSafeToQuote(heading) ? heading : numberedColumn(at);
    }
  return null;
}
