// Previews the first rows of a source, with identifiers redacted, for a data steward who asks to see them before the import begins.
// The preview is never stored.

import type { ColumnUse } from '../../common/schemas/datasets/dataset.ts';
import type { FirstRows } from '../../common/schemas/datasets/import-view.ts';
import { patientColumns } from '../../common/schemas/datasets/patient-column.ts';
import { overlap, withoutQuotes } from '../../common/schemas/tasks/spans/span-cell.ts';
import { findIdentifiers } from '../identifiers/find-identifiers.ts';
import { defaultMaskPolicy } from '../../common/schemas/datasets/masking.ts';
import { maskWithEdits } from '../identifiers/redact-text.ts';
import { columnLabel } from '../readers/column-identifiers.ts';
import { ConsentWatch } from '../readers/consent/consent-watch.ts';
import { readScreened } from '../readers/consent/read-screened.ts';
import { readFirst } from '../readers/read-first.ts';
import type { ReadOptions, SourceRecord } from '../readers/source-types.ts';
import { IdentifierCells, type OwnIdentifier } from '../readers/own-identifiers.ts';

type SampleRow = { readonly first: string; readonly second: string | null; readonly outcome: string };

const maxRows = 3;
const maxTextLength = 2000;

/** The number of rows in which a preview looks for letters that may be shown. A folder of documents is slow to read. */
const maxSearchedRows = 20;

/** Hides the letters of patients who have refused. The watch finds the refusals in the file, and `isExcluded` knows the earlier ones. */
export type PreviewConsent = {
  readonly patientColumn: string | null;
  readonly watchFor: (patientColumn: string | null) => ConsentWatch;
  readonly isExcluded: (record: SourceRecord) => boolean;
};

async function firstRecords(path: string, options: ReadOptions, consent?: PreviewConsent) {
  const cells = new IdentifierCells();
  const reading = { ...options, listsIdentifiers: true };
  const first = await readFirst(path, reading, maxSearchedRows);
  const columns = [...new Set(first.flatMap(({ fields }) => [...fields.keys()]))];
  const patientColumn = consent?.patientColumn ?? patientColumns(columns)[0]?.name ?? null;
  const watch = consent?.watchFor(patientColumn) ?? new ConsentWatch(patientColumn, []);
  if (patientColumn === null) for (const [row, record] of first.entries()) watch.addRecord(record, row);
  const mayDecide = watch.mayFindIn(columns.filter((name) => name !== patientColumn));
  const records = patientColumn === null ? first : await readScreened(path, reading, maxSearchedRows, watch, mayDecide);
  if (watch.doubts().length > 0) return { columns, records: [] };
  const shown = records.filter((record, row) => {
    const patientId = watch.patientIdOf(record);
    // A value that is not understood yet may be a refusal.
    if (!watch.mayUse(patientId, row, 'use') || consent?.isExcluded(record)) return false;
    return ![...watch.sources.values()].some((source) => source.hasRefused(patientId, row));
  });
  return {
    columns,
    records: shown.slice(0, maxRows).map((record) => ({ fields: record.fields, own: cells.of(record) })),
  };
}

/**
 * Returns the first rows with only the columns used for training.
 * @throws Failure if the source cannot be read.
 */
export async function sampleRows(
  path: string,
  options: ReadOptions,
  columns: Readonly<Record<string, ColumnUse>>,
  consent?: PreviewConsent,
): Promise<readonly SampleRow[]> {
  const columnOf = (use: ColumnUse): string | undefined =>
    Object.entries(columns).find(([, value]) => value === use)?.[0];
  const [text, pair, answer] = [columnOf('text'), columnOf('pair'), columnOf('answer')];
  return (await firstRecords(path, options, consent)).records.map(({ fields, own }) => {
    const shown = (name: string | undefined): string => (name === undefined ? '' : masked(name, own, fields.get(name)));
    return { first: shown(text), second: pair === undefined ? null : shown(pair), outcome: shown(answer) };
  });
}

const maxCellLength = 120;

/**
 * Returns the first rows with all columns, each cell redacted and shortened.
 * @throws Failure if the source cannot be read.
 */
export async function firstRows(path: string, options: ReadOptions, consent?: PreviewConsent): Promise<FirstRows> {
  const { columns, records } = await firstRecords(path, options, consent);
  const shown = (name: string, own: readonly OwnIdentifier[], value?: string): string => {
    const text = masked(name, own, value).replaceAll(/\s+/g, ' ');
    return text.length > maxCellLength ? `${text.slice(0, maxCellLength)}…` : text;
  };
  return { columns, rows: records.map(({ fields, own }) => columns.map((name) => shown(name, own, fields.get(name)))) };
}

/** The text is shortened after redaction, because an identifier that is cut in half might not be detected. */
function masked(column: string, identifiers: readonly OwnIdentifier[], value = ''): string {
  const [label, text] = [columnLabel(column), withoutQuotes(value).trim()];
  const alone = findIdentifiers(text, { own: identifiers });
  // A bare number is recognised only under its column's name, such as "mrn".
  const named = (text.length > maxCellLength ? [] : findIdentifiers(label + text))
    .map((found) => ({ ...found, start: Math.max(0, found.start - label.length), end: found.end - label.length }))
    .filter(
      (found) =>
        found.end > 0 &&
        alone.every((own) => !overlap(own, found) || (found.start <= own.start && own.end <= found.end)),
    );
  const findings = [...named, ...alone.filter((own) => !named.some((found) => overlap(own, found)))].toSorted(
    (a, b) => a.start - b.start,
  );
  return maskWithEdits(text, findings, defaultMaskPolicy, 'words').text.slice(0, maxTextLength);
}
