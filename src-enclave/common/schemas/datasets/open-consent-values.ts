// Names the consent values that stop a file, and the flags with which a script answers them.

import { type ConsentValue, unansweredIn } from './consent-reading.ts';

/** How an empty cell is written in `--consent-values`. */
export const emptyValue = '(empty)';
/** Separates a column from its value in `--consent-values`, so that one flag can answer for several columns. */
export const columnSeparator = '::';

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Returns a value of `--consent-values` in which the user has only to replace each MEANING. */
export const meaningPairs = (unanswered: readonly ConsentValue[], namesColumns: boolean): string =>
  unanswered
    .map(({ column, value }) => `${namesColumns ? column + columnSeparator : ''}${value || emptyValue}=MEANING`)
    .join(',');

function flagsFor(unanswered: readonly ConsentValue[]): string {
  const [only, second] = new Set(unanswered.map(({ column }) => column));
  if (only === undefined) return '--accept-consent';
  const column = second === undefined ? ` --consent-column ${quoted(only)}` : '';
  return `--accept-consent${column} --consent-values ${quoted(meaningPairs(unanswered, second !== undefined))}`;
}

/** Returns the arguments of the message about the values that stop a file, or null if there are none. */
export function openConsentValues(values: readonly ConsentValue[]) {
  const unanswered = unansweredIn(values);
  const open = unanswered.length > 0 ? unanswered : values.filter(({ isNew }) => isNew);
  if (open.length === 0) return null;
  const listed = Array.from(
    Map.groupBy(open, ({ column }) => column),
    ([column, own]) => `${column}: ${own.map(({ value }) => `“${value || emptyValue}”`).join(', ')}`,
  );
  return { isUnanswered: unanswered.length > 0, args: { values: listed.join('; '), flags: flagsFor(unanswered) } };
}

/** With this name, `--not-consent` confirms that a plain file's letters are within the FHIR data periods of stored datasets. */
export const storedPeriods = 'dataPeriod';
