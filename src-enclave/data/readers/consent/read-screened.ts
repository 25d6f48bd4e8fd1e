// Reads the first records of a source for a preview, and the rest for its decisions, because a patient's refusal may be in the last row.

import { Failure } from '../../../common/base/failure.ts';
import { hasFixedColumns } from '../../../common/schemas/datasets/source-kinds.ts';
import { identifySource } from '../identify-source.ts';
import { ReadProgress } from '../read-progress.ts';
import { RowLog } from '../row-log.ts';
import type { ConsentObserver, ReadOptions, SourceRecord } from '../source-types.ts';

/** Reading a larger source would keep the user waiting before the first question. */
const maxScreenedBytes = 50_000_000;

/**
 * Returns up to `count` records, which `consent` has received with their positions as row numbers. It returns none if the source is too
 * large, or if its rest cannot be read with these options.
 * @param mayColumnsDecide False if no decision can be in the columns of the first records.
 */
export async function readScreened(
  path: string,
  options: ReadOptions,
  count: number,
  consent: ConsentObserver,
  mayColumnsDecide: boolean,
): Promise<readonly SourceRecord[]> {
  const source = await identifySource(path, options);
  const hasNoDecisions = source.join?.chosen === null || (hasFixedColumns(source) && !mayColumnsDecide);
  if (!hasNoDecisions && source.recordBytes > maxScreenedBytes) return [];
  const log = new RowLog('skip', Infinity);
  const progress = new ReadProgress({}, () => 0);
  const records: SourceRecord[] = [];
  let row = 0;
  try {
    for await (const record of source.read({ options, log, progress, consent, sampleBytes: Infinity })) {
      consent.addRecord(record, row++);
      if (row <= count) records.push(record);
      // The Consent resources of a FHIR export arrive before its first record.
      if (row === count && (hasNoDecisions || record.document !== undefined)) break;
    }
  } catch (error) {
    if (error instanceof Failure) return [];
    throw error;
  }
  return records;
}
