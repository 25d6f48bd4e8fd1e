// The columns by which REDCap finds the place of an imported value: the project's record ID, the event, and the instance of a repeating
// instrument (https://bdeveer.github.io/REDCap_KB_RAG/RC-IMP-04_Record-Data-CSV-Import/). Any other ID would select another patient.

import { z } from 'zod';
import { noteOf } from '../../i18n/note-messages.ts';

/** The headings in a raw export, and in an export with labels. */
export const placeHeadings = {
  event: /^(?:redcap_event_name|Event Name)$/,
  form: /^(?:redcap_repeat_instrument|Repeat Instrument)$/,
  instance: /^(?:redcap_repeat_instance|Repeat Instance)$/,
} as const;

export const isPlaceHeading = (name: string): boolean =>
  Object.values(placeHeadings).some((pattern) => pattern.test(name));

export const isOfRedcap = (columns: readonly string[]): boolean =>
  columns.some((name) => name === 'redcap_event_name' || placeHeadings.instance.test(name));

/** Where a row of a REDCap export belongs within its record. */
export const redcapPlaceSchema = z.object({
  /** The row's event, repeating instrument and instance, by their headings. */
  cells: z.record(z.string(), z.string()),
  /** The columns that the reader filled in from a non-repeating row of the record, each with that row's event. */
  copiedFrom: z.record(z.string(), z.string()),
});
export type RedcapPlace = z.infer<typeof redcapPlaceSchema>;

type Columns = readonly { readonly name: string }[];

/** Returns a file's columns for events and instances. "Event Name" alone counts only in the position where REDCap writes it. */
export function placeColumns(columns: Columns): readonly string[] {
  const names = columns.map(({ name }) => name);
  return isOfRedcap(names) || names[1] === 'Event Name' ? names.filter(isPlaceHeading) : [];
}

/** Returns the columns before the event and instance. In REDCap's own export, that is only the record ID. */
export function leadingColumns(columns: Columns): readonly string[] {
  const names = columns.map(({ name }) => name);
  return placeColumns(columns).length === 0 ? [] : names.slice(0, names.findIndex(isPlaceHeading));
}

/** Returns the REDCap variable name for a heading, such as `record_id` for "Record ID". */
export const variableOf = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/\W+/g, ' ')
    .trim()
    .replaceAll(' ', '_');

type Imported = {
  readonly columns: Columns;
  readonly recordId?: string | undefined;
  readonly form?: { readonly recordId?: string | undefined } | undefined;
};

/**
 * Returns a note if the kept ID is not the REDCap project's record ID. With `redcap-other-id`, the file has the project's ID in another
 * column. With `redcap-unknown-id` it does not, so only the user knows whether the two IDs are the same.
 */
export function redcapIdNote({ columns, recordId: kept, form }: Imported) {
  if (kept === undefined) return null;
  const leading = leadingColumns(columns);
  const wanted = form?.recordId ?? (leading.includes(kept) ? kept : leading.at(-1)) ?? kept;
  if (variableOf(wanted) === variableOf(kept)) return null;
  const isInFile = columns.some(({ name }) => variableOf(name) === variableOf(wanted));
  return noteOf(isInFile ? 'redcap-other-id' : 'redcap-unknown-id', { kept, wanted });
}
