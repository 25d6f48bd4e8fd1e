// The rules for the column that holds the user's own record ID. Its values are shown and exported without redaction.

import type { ColumnUse } from './dataset.ts';
import type { SourceFacts } from './import-facts.ts';
import { leadingColumns, placeColumns } from './redcap-keys.ts';

export const maxRecordIdLength = 200;

/** A text or a date must not bypass its redaction as an ID. The patient ID can also be the record ID. */
export const canBeRecordId = (use: ColumnUse = 'leave-out'): boolean => use === 'leave-out' || use === 'person';

/** The names of ID columns, best first. A patient ID, which is often the medical record number, or a file's name is kept only if the user chooses it. */
const idNames = [
  /^(?:record|note|letter|document|doc|report|text|brief|dokument|befund)[_ .-]?(?:id|nr)$/i,
  /^(?:(?:row|study|case)[_ .-]?)?id$/i,
];

export const isNamedLikeId = (name: string): boolean => idNames.some((pattern) => pattern.test(name));

/**
 * Suggests a column that is named like an ID and has a different value in every sampled row. In a REDCap export with events or instances,
 * it suggests the project's record ID although that repeats, because values can be imported into REDCap only with it.
 * It never suggests a column of identifiers.
 */
export function suggestRecordId({ columns }: Pick<SourceFacts, 'columns'>): string | undefined {
  const fitting = columns.filter(
    ({ filled, averageCharacters, hasIdentifyingIds }) => filled > 0 && averageCharacters <= 64 && !hasIdentifyingIds,
  );
  const named = idNames.flatMap((pattern) => fitting.filter(({ name }) => pattern.test(name)));
  const leading = leadingColumns(columns);
  return (named.find(({ name }) => leading.includes(name)) ?? named.find(({ filled, distinct }) => distinct === filled))
    ?.name;
}

/** Returns the columns that are stored without redaction: the record ID, and with it REDCap's event and instance. */
export function idColumns(
  columns: readonly { readonly name: string }[],
  recordId: string | undefined,
): readonly string[] {
  return recordId === undefined ? [] : [...new Set([recordId, ...placeColumns(columns)])];
}
