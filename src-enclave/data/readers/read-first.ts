// Reads the first records of a source for a preview. Only the start of the source is read, however large it is.

import { identifySource } from './identify-source.ts';
import { withoutRows } from './source-failure.ts';
import { readSample } from './read-sample.ts';
import type { ReadOptions, SourceRecord } from './source-types.ts';

/**
 * Returns up to `count` records, and always at least one.
 * @throws Failure with the same codes as `inspectSource`.
 */
export async function readFirst(
  path: string,
  options: ReadOptions,
  count: number,
  signal?: AbortSignal,
): Promise<readonly SourceRecord[]> {
  const source = await identifySource(path, options);
  const records: SourceRecord[] = [];
  const { log } = await readSample(source, options, { signal }, (record) => records.push(record) < count);
  if (records.length === 0) throw withoutRows(source.name, log.summary(true).notes);
  return records;
}
