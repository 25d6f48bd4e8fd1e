// Stores the entries of the Activity page in activity.jsonl, one JSON line each, with names but no content. Unlike the audit log, it is
// informational and neither signed nor hash-chained. One rotated file is kept, and only the end of each file is read.

import { appendFile, mkdir, open } from 'node:fs/promises';
import { join } from 'node:path';
import { asFailure } from '../../src-enclave/common/base/failure.ts';
import { rename } from '../../src-enclave/common/base/rename.ts';
import { activityEntrySchema, type ActivityEntry } from '../contract/app-contract.ts';

const maxEntries = 2000;
/** How much is read from the end of a file. This is enough for `maxEntries` entries of the longest kind. */
const maxTailBytes = 1_500_000;

type ActivityLogOptions = {
  /** The folder of the log. It is created if it does not exist. */
  readonly folder: string;
  readonly onAppended: (entry: ActivityEntry) => void;
  readonly nowMs?: () => number;
  /** The file is rotated once it exceeds this size. */
  readonly maxBytes?: number;
};

type Tail = { readonly entries: readonly ActivityEntry[]; readonly sizeBytes: number; readonly isTorn: boolean };

export class ActivityLog {
  readonly #path: string;
  readonly #entries: ActivityEntry[];
  readonly #options: ActivityLogOptions;
  #sizeBytes: number;
  #isTorn: boolean;
  #writing: Promise<void> = Promise.resolve();

  private constructor(
    path: string,
    options: ActivityLogOptions,
    entries: ActivityEntry[],
    { sizeBytes, isTorn }: Tail,
  ) {
    this.#path = path;
    this.#options = options;
    this.#entries = entries;
    this.#sizeBytes = sizeBytes;
    this.#isTorn = isTorn;
  }

  /** @throws Failure no-permission, disk-full if the folder cannot be created. */
  static async open(options: ActivityLogOptions): Promise<ActivityLog> {
    try {
      await mkdir(options.folder, { recursive: true, mode: 0o700 });
    } catch (error) {
      throw asFailure(error, 'opening the data folder', 'start Cloister again');
    }
    const path = join(options.folder, 'activity.jsonl');
    const tail = await readTail(path);
    const older = tail.entries.length < maxEntries ? (await readTail(olderPath(path))).entries : [];
    return new ActivityLog(path, options, [...older, ...tail.entries].slice(-maxEntries), tail);
  }

  /** The most recent entries, in chronological order. */
  get entries(): readonly ActivityEntry[] {
    return this.#entries;
  }

  /** Adds an entry. Write errors are ignored, because anything that must be recorded belongs in the audit log. */
  add(kind: ActivityEntry['kind'], object: string, outcome: ActivityEntry['outcome'] = 'done', code = ''): void {
    const { nowMs = Date.now, onAppended } = this.#options;
    const entry: ActivityEntry = { atMs: nowMs(), kind, object: object.slice(0, 300), outcome, code };
    this.#entries.push(entry);
    if (this.#entries.length > maxEntries) this.#entries.shift();
    this.#writing = this.#writing.then(() => this.#append(`${JSON.stringify(entry)}\n`)).catch(() => {});
    onAppended(entry);
  }

  async flush(): Promise<void> {
    await this.#writing;
  }

  async #append(line: string): Promise<void> {
    const { maxBytes = 5_000_000 } = this.#options;
    if (this.#sizeBytes > maxBytes) {
      await rename(this.#path, olderPath(this.#path));
      this.#sizeBytes = 0;
      this.#isTorn = false;
    }
    // If a crash left a partial last line, it is terminated first so that the new entry does not merge with it.
    const text = this.#isTorn ? `\n${line}` : line;
    await appendFile(this.#path, text, { mode: 0o600 });
    this.#isTorn = false;
    this.#sizeBytes += Buffer.byteLength(text);
  }
}

function olderPath(path: string): string {
  return `${path}.old`;
}

/**
 * Reads the entries at the end of a file, or none if the file is missing. Invalid lines are skipped, because a crash may have truncated
 * one.
 */
async function readTail(path: string): Promise<Tail> {
  const file = await open(path, 'r').catch(() => null);
  if (file === null) return { entries: [], sizeBytes: 0, isTorn: false };
  try {
    const { size } = await file.stat();
    const buffer = Buffer.alloc(Math.min(size, maxTailBytes));
    const { bytesRead } = await file.read(buffer, 0, buffer.length, size - buffer.length);
    const text = buffer.toString('utf8', 0, bytesRead);
    return {
      entries: text.split('\n').flatMap(parseEntry),
      sizeBytes: size,
      isTorn: text !== '' && !text.endsWith('\n'),
    };
  } catch {
    return { entries: [], sizeBytes: 0, isTorn: true };
  } finally {
    await file.close();
  }
}

function parseEntry(line: string): ActivityEntry[] {
  try {
    const parsed = activityEntrySchema.safeParse(JSON.parse(line));
    return parsed.success ? [parsed.data] : [];
  } catch {
    return [];
  }
}
