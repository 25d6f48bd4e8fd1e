// Looks for signs of the patients' decisions in the sheets of a workbook that are not read. It applies none, because only a person knows how
// such a sheet relates to the letters.

import {
  consentHeadingOf,
  isFormStatusHeading,
  mayStateRefusal,
} from '../../../common/schemas/datasets/consent-headings.ts';
import { patientColumns } from '../../../common/schemas/datasets/patient-column.ts';
import { numberedColumn } from '../column-names.ts';
import type { ReadContext } from '../read-context.ts';
import { findHeader, looksLikeDate, type TableRecord } from '../tables/header.ts';
import type { Sheet } from '../tables/sheet-rows.ts';

/** A longer cell above a table is a remark. */
const maxTitleLength = 80;

/** A cover sheet uses these words about the whole workbook, as in "Confidential: do not share". */
const noticeWords =
  /hipaa|gdpr|dsgvo|permission|authori[sz]ation|secondary use|data sharing|do not (?:use|share)|sperrvermerk/gi;
const isNotice = (title: string): boolean =>
  consentHeadingOf(title) !== null && consentHeadingOf(title.replaceAll(noticeWords, '')) === null;

const filled = (cells: readonly string[]): string[] => cells.map((cell) => cell.trim()).filter((cell) => cell !== '');
const startsWithId = ([first = '']: readonly string[]): boolean => /^\S*\d\S*$/.test(first) && !looksLikeDate(first);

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
  const mentions = titles.filter((title) => title.length <= maxTitleLength && consentHeadingOf(title) !== null);
  const isList = mentions.length > 0;
  const isNamed = (heading: string): boolean => consent?.needs(heading) === true && !isFormStatusHeading(heading);
  const ofConsent = headings.map((heading) => consentHeadingOf(heading) !== null || isNamed(heading));
  // A cover sheet's first line looks like a header with one column.
  const mayBeCover =
    mentions.every(isNotice) &&
    headings.every((heading, at) => ofConsent[at] !== true || (filled(headings).length === 1 && isNotice(heading))) &&
    patientColumns(headings).length === 0;
  // A list with one patient looks like a header.
  const firstLine = (first[index]?.line ?? 0) + (hasHeader && !(isList && /\d/.test(headings.join(''))) ? 1 : 0);
  for await (const batch of sheet.read(() => progress.check(), true))
    for (const { cells, line } of batch) {
      const isEntry = !mayBeCover || startsWithId(filled(cells));
      const isDecision = (cell: string, at: number): boolean =>
        cell.trim() !== '' &&
        ((isEntry && (isList || ofConsent[at] === true)) || mayStateRefusal(cell, headings[at] ?? ''));
      const at = line < firstLine ? -1 : cells.findIndex(isDecision);
      if (at === -1) continue;
      const { isSafeToQuote } = await import('../safe-to-quote.ts');
      const heading = headings[at]?.trim() ?? '';
      return /^\D+$/.test(heading) && isSafeToQuote(heading) ? heading : numberedColumn(at);
    }
  return null;
}
