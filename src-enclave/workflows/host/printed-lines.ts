// Reads an enclave process's output line by line. Line length is limited, so that endless output cannot exhaust the reader's memory.

/** Longer lines are truncated. */
const maxLineLength = 2000;

/** Matches what V8 or a native library prints before it aborts for lack of memory. */
const outOfMemoryPattern = /heap out of memory|reached heap limit|bad_alloc/i;

export function saysOutOfMemory(line: string): boolean {
  return outOfMemoryPattern.test(line);
}

/** Calls `onLine` for every non-empty line of a stream, including a final line without a line break. */
export function readLines(stream: NodeJS.ReadableStream | null, onLine: (line: string) => void): void {
  if (stream === null) return;
  let rest = '';
  stream.setEncoding('utf8');
  stream.on('data', (text: string) => {
    const lines = (rest + text).split(/\r?\n/);
    rest = (lines.pop() ?? '').slice(0, maxLineLength);
    for (const line of lines) if (line !== '') onLine(line.slice(0, maxLineLength));
  });
  stream.on('end', () => {
    if (rest !== '') onLine(rest);
  });
  // Pipe errors are ignored, because the process's exit is reported separately.
  stream.on('error', () => {});
}
