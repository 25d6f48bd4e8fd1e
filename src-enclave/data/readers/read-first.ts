// Reads the first records of a source for a preview. Only the start of the source is read, however large it is.

import { identifySource } from './identify-source.ts';
import { withoutRows } from './source-failure.ts';
import { ReadProgress } from './read-progress.ts';
import { RowLog } from './row-log.ts';
import type { ConsentObserver, ReadOptions, SourceRecord } from './source-types.ts';

const sampleBytes = 1_000_000;

/**
 * Returns up to `count` records, and always at least one.
 * @throws Failure with the same codes as `inspectSource`.
 */
export async function readFirst(
  path: string,
  options: ReadOptions,
  count: number,
  signal?: AbortSignal,
  consent?: ConsentObserver,
): Promise<readonly SourceRecord[]> {
  const source = await identifySource(path, options);
  const log = new RowLog('skip', Number.POSITIVE_INFINITY);
  const progress = new ReadProgress({ signal }, () => log.rows);
  const records: SourceRecord[] = [];
  for await (const record of source.read({ options, log, progress, consent, sampleBytes })) {
    consent?.addRecord(record, records.length);
    if (records.push(record) === count) break;
  }
  if (records.length === 0) throw withoutRows(source.name, log.summary(true).notes);
  return records;
}
