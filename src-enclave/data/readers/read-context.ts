// The context that all readers of one import share, and the function with which they read a file as text.

import { cutAtLineEnd, guardLines } from './text-lines.ts';
import { decodeText } from './encoding.ts';
import type { ReadProgress } from './read-progress.ts';
import { RowLog } from './row-log.ts';
import { formatCount } from './source-failure.ts';
import { readBytes } from './source-file.ts';
import type { SourceFile } from './source-file.ts';
import type { ConsentObserver, Encoding, ReadOptions, RevisionObserver, SourceRecord } from './source-types.ts';

export type ReadContext = {
  readonly options: ReadOptions;
  readonly revisions?: RevisionObserver | undefined;
  readonly log: RowLog;
  readonly progress: ReadProgress;
  readonly consent?: ConsentObserver | undefined;
  /** The number of bytes to read from each file. Infinite unless only a sample is wanted. */
  readonly sampleBytes: number;
};

export type Records = AsyncGenerator<SourceRecord, void, undefined>;

/** Returns a context for a preliminary pass, which reports no progress, notes or decisions. */
export const quietly = (context: ReadContext, sampleBytes = context.sampleBytes): ReadContext => ({
  ...context,
  sampleBytes,
  progress: context.progress.unseen(),
  consent: undefined,
  log: new RowLog('skip', Infinity),
});

/** Returns the selected columns, beginning with the text. It is empty while a source is only inspected or previewed. */
export const selectedColumns = ({ named, columns }: ReadOptions): readonly string[] => named ?? columns ?? [];

/** Records whether the text contained a NUL, so that rows are searched for one only then, and whether it ended with a line break. */
type NulWatch = { hasNul: boolean; isEnded?: boolean };

/** Yields the file's decoded text. With `isInLines`, line lengths are limited and a sample ends with a complete line. */
export async function* readText(
  file: SourceFile,
  encoding: Encoding,
  context: ReadContext,
  watch: NulWatch = { hasNul: false },
  isInLines = true,
): AsyncGenerator<string, void, undefined> {
  const bytes = readBytes(file, context.progress, context.sampleBytes);
  const isCut = file.sizeBytes > context.sampleBytes || (file.isGzip && Number.isFinite(context.sampleBytes));
  const onWrong = (count: number, line: number): void => noteWrongLetters(context.log, count, line);
  const text = decodeText(bytes, encoding, file.name, onWrong);
  const lines = isInLines ? guardLines(text) : text;
  for await (const chunk of isCut && isInLines ? cutAtLineEnd(lines) : lines) {
    watch.hasNul ||= chunk.includes('\0');
    if (chunk !== '') watch.isEnded = /[\r\n]$/.test(chunk.slice(-1));
    yield chunk;
  }
}

function noteWrongLetters(log: RowLog, count: number, line: number): void {
  log.note('wrong-letters', count, `The first such character is on line ${formatCount(line)}.`);
}

export const nulRow = 'the row contains a NUL byte, so it is not valid text. Export the table again as text.';

export function holdsNul(fields: ReadonlyMap<string, string>): boolean {
  for (const value of fields.values()) if (value.includes('\0')) return true;
  return false;
}
