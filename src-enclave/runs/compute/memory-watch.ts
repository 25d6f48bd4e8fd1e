// The most memory that a run needed. On Linux the proportional set (Pss, proc(5)): the resident set counts a page of the model's file
// once for every session that has mapped it. It has no high-water mark of its own, so it is read while the run goes on. The hospitals of a
// simulation are processes of their own, and count.

import { readdirSync, readFileSync } from 'node:fs';

const everyMs = 1000;

/** Null where the system does not tell, or the process has ended. */
function proportionalBytesOf(pid: number): number | null {
  try {
    const kilobytes = /^Pss:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1];
    return kilobytes === undefined ? null : 1024 * Number(kilobytes);
  } catch {
    return null;
  }
}

/** What a process started, and what these did. None where the system does not tell. */
function startedBy(pid: number): readonly number[] {
  try {
    const children = readdirSync(`/proc/${pid}/task`).flatMap((thread) =>
      readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').trim().split(' '),
    );
    return children.flatMap((child) => (child === '' ? [] : [Number(child), ...startedBy(Number(child))]));
  } catch {
    return [];
  }
}

function proportionalBytes(): number | null {
  const own = process.platform === 'linux' ? proportionalBytesOf(process.pid) : null;
  if (own === null) return null;
  return startedBy(process.pid).reduce((sum, pid) => sum + (proportionalBytesOf(pid) ?? 0), own);
}

export class MemoryWatch {
  #largest = proportionalBytes();
  readonly #timer: NodeJS.Timeout | null;
  readonly #beforeBytes: number;

  /** @param beforeBytes What the run needed before it was stopped. */
  constructor(beforeBytes = 0) {
    this.#beforeBytes = beforeBytes;
    // It must not keep a process alive whose run is over.
    this.#timer = this.#largest === null ? null : setInterval(() => this.#look(), everyMs).unref();
  }

  #look(): void {
    this.#largest = Math.max(this.#largest ?? 0, proportionalBytes() ?? 0);
  }

  /** Of this process and all that it started; where the system does not tell, its own largest resident set since it started. */
  peakBytes(): number {
    if (this.#largest !== null) this.#look();
    return this.seenBytes;
  }

  /** The same as far as it was seen, without looking again. */
  get seenBytes(): number {
    return Math.max(this.#beforeBytes, this.#largest ?? process.resourceUsage().maxRSS * 1024);
  }

  end(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
  }
}
