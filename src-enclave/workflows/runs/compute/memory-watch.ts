// Tracks the peak memory use of a run, including child processes such as a simulation's hospitals. On Linux it uses the proportional set
// size (Pss, proc(5)), because the resident set counts a page of the model file once for every session that maps it. Pss has no high-water
// mark, so it is sampled during the run.

import { readdirSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';

/** Samples are a second apart, or further if they would take over this share of the time, as with many hospitals or a large model. */
const [everyMs, maxTimeShare] = [1000, 0.02];
const maxGapMs = 10_000;

const summaryFile = (pid: number): string => `/proc/${pid}/smaps_rollup`;

function bytesIn(summary: string): number | null {
  const kilobytes = /^Pss:\s+(\d+) kB$/m.exec(summary)?.[1];
  return kilobytes === undefined ? null : 1024 * Number(kilobytes);
}

/** Returns a process's Pss in bytes, or null if the system does not report it or the process has ended. */
function proportionalBytesOf(pid: number): number | null {
  try {
    return bytesIn(readFileSync(summaryFile(pid), 'utf8'));
  } catch {
    return null;
  }
}

/** Returns the ids of all descendants of a process, or an empty list if the system does not report them. */
function descendantsOf(pid: number): readonly number[] {
  try {
    const children = readdirSync(`/proc/${pid}/task`).flatMap((thread) =>
      readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').trim().split(' '),
    );
    return children.flatMap((child) => (child === '' ? [] : [Number(child), ...descendantsOf(Number(child))]));
  } catch {
    return [];
  }
}

function proportionalBytes(): number | null {
  const own = process.platform === 'linux' ? proportionalBytesOf(process.pid) : null;
  if (own === null) return null;
  return descendantsOf(process.pid).reduce((sum, pid) => sum + (proportionalBytesOf(pid) ?? 0), own);
}

export class MemoryWatch {
  #largest = proportionalBytes();
  readonly #timer: NodeJS.Timeout | null;
  #nextSampleMs = 0;
  readonly #beforeBytes: number;

  /** @param beforeBytes The peak that a resumed run had reached before it was stopped. */
  constructor(beforeBytes = 0) {
    this.#beforeBytes = beforeBytes;
    // The timer must not keep the process alive after the run has ended.
    this.#timer = this.#largest === null ? null : setInterval(() => void this.#sampleInBackground(), everyMs).unref();
  }

  /** The kernel walks all pages of a process for its Pss, which would hold up the thread that feeds the engine. */
  async #sampleInBackground(): Promise<void> {
    const startMs = performance.now();
    if (startMs < this.#nextSampleMs) return;
    let bytes = 0;
    for (const pid of [process.pid, ...descendantsOf(process.pid)])
      bytes += bytesIn(await readFile(summaryFile(pid), 'utf8').catch(() => '')) ?? 0;
    this.#largest = Math.max(this.#largest ?? 0, bytes);
    this.#nextSampleMs = startMs + Math.min(maxGapMs, (performance.now() - startMs) / maxTimeShare);
  }

  #sample(): void {
    this.#largest = Math.max(this.#largest ?? 0, proportionalBytes() ?? 0);
  }

  /**
   * Takes another sample and returns the peak of this process plus its descendants. If Pss is unavailable, it returns this process's
   * maximum resident set size since it started.
   */
  peakBytes(): number {
    if (this.#largest !== null) this.#sample();
    return this.seenBytes;
  }

  /** The peak observed so far, without taking a new sample. */
  get seenBytes(): number {
    return Math.max(this.#beforeBytes, this.#largest ?? process.resourceUsage().maxRSS * 1024);
  }

  end(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
  }
}
