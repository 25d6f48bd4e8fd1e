// Inspects the source that a data steward chose before anything is imported: its kind, encoding, columns, estimated number of rows, and the
// confidence of these guesses. It reads only the start of each file, and its report contains names and counts, never a value.

import { ColumnIdentifiers } from './column-identifiers.ts';
import { ColumnStats } from './column-stats.ts';
import { identifySource } from './identify-source.ts';
import { openParquet } from './tables/parquet.ts';
import { readSample } from './read-sample.ts';
import type { ReadOptions, SourceReport } from './source-types.ts';

/**
 * Returns the report on a source. Bad rows in the sample do not cause a failure here; they are handled when the source is read.
 * @throws Failure data-missing, no-permission, data-empty or data-invalid if the source as a whole is unusable.
 */
export async function inspectSource(
  path: string,
  options: ReadOptions = {},
  signal?: AbortSignal,
): Promise<SourceReport> {
  const source = await identifySource(path, options);
  const stats = new ColumnStats();
  const identifiers = new ColumnIdentifiers();
  const { log, sampledBytes } = await readSample(source, options, { signal }, ({ fields }) => {
    stats.add(fields);
    identifiers.add(fields);
    return true;
  });
  const form = source.leading?.form;
  const isParquet = form?.kind === 'parquet';
  const { rowErrors, notes } = log.summary(true);
  const share = source.recordBytes / Math.max(1, Math.min(source.recordBytes, sampledBytes));
  const rowsEstimate =
    isParquet && source.kind === 'parquet' && source.leading !== null
      ? (await openParquet(source.leading.file)).rows
      : Math.round(log.rows * share);
  return {
    kind: source.kind,
    encoding:
      form === undefined
        ? (options.encoding ?? 'utf-8')
        : form.kind === 'parquet' || form.kind === 'workbook'
          ? null
          : form.encoding,
    ...(form?.kind === 'csv' ? { delimiter: form.delimiter, hasHeader: form.hasHeader } : {}),
    ...(form?.kind === 'workbook'
      ? { sheets: form.sheets, hasAlikeSheets: form.hasSimilarSheets }
      : { sheets: [], hasAlikeSheets: false }),
    columns: stats.columns().map((column) => ({
      ...column,
      identifier: identifiers.of(column.name),
      ...(identifiers.hasIdentifyingIds(column.name) && { hasIdentifyingIds: true as const }),
    })),
    ...(source.join && { join: source.join }),
    rowsEstimate,
    rowsSampled: log.rows,
    sizeBytes: source.recordBytes,
    confidence: rowErrors > log.rows * 0.01 ? 'low' : source.confidence,
    notes: [...source.notes, ...notes],
  };
}
