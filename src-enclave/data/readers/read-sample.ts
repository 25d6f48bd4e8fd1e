// Reads the start of a source for an inspection or a preview. If that holds no whole row, it reads on until one is complete or a limit is
// passed.

import type { IdentifiedSource } from './identify-source.ts';
import { ReadProgress } from './read-progress.ts';
import { RowLog } from './row-log.ts';
import { invalid, withoutRows } from './source-failure.ts';
import type { ReadControls, ReadOptions, SourceRecord } from './source-types.ts';

/** The last size stands for the whole source. It is finite, so that the readers still treat the pass as a sample. */
const [firstSampleBytes, ...laterSampleBytes] = [1_000_000, 8_000_000, Number.MAX_SAFE_INTEGER];
/** A later pass ends after this many rows, or after this many unreadable ones without a good row. */
const [maxLaterRows, maxBadRows] = [200, 20];

/**
 * Passes each sampled record to `take`, until that returns false.
 * @returns The log of the sample, which has no rows only if all were malformed, and the number of bytes that it came from.
 * @throws Failure data-empty if the source has no rows, or data-invalid if all pass a limit or are not in the source's format.
 */
export async function readSample(
  source: IdentifiedSource,
  options: ReadOptions,
  { signal }: Pick<ReadControls, 'signal'>,
  take: (record: SourceRecord) => boolean,
): Promise<{ readonly log: RowLog; readonly sampledBytes: number }> {
  const pass = async (sampleBytes: number, maxRows: number) => {
    const log = new RowLog('skip', Number.POSITIVE_INFINITY);
    const progress = new ReadProgress({ signal }, () => log.rows);
    for await (const record of source.read({ options, log, progress, sampleBytes })) {
      log.accept(record.fields);
      if (!take(record) || log.rows === maxRows) break;
    }
    return { log, sampledBytes: progress.sampledBytes };
  };
  let sample = await pass(firstSampleBytes, Number.POSITIVE_INFINITY);
  for (const sampleBytes of laterSampleBytes)
    if (sample.log.rows === 0 && sample.log.summary(true).rowErrors < maxBadRows)
      sample = await pass(sampleBytes, maxLaterRows);
  const { rows, notes, firstRowErrors } = sample.log.summary(true);
  const [first] = firstRowErrors;
  if (rows > 0) return sample;
  if (first === undefined) throw withoutRows(source.name, notes);
  // Another delimiter or encoding may make these rows readable, and the user can choose one only after the inspection.
  if (['ragged', 'quote', 'encoding'].includes(first.kind)) return sample;
  throw invalid('atLine', { name: first.file, line: first.line, problem: sample.log.firstProblem });
}
