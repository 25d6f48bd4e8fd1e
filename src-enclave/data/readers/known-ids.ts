// Detects duplicate record IDs, up to a limit on how many are kept in memory.

import { maximumKnownIds } from './limits.ts';
import type { RowLog } from './row-log.ts';

export class KnownIds {
  readonly #seen = new Set<string>();
  readonly #log: RowLog;

  constructor(log: RowLog) {
    this.#log = log;
  }

  /** True if `id` has been seen before. Once the limit is reached, new IDs are no longer remembered and a note is logged. */
  isRepeated(id: string): boolean {
    if (id === '') return false;
    if (this.#seen.has(id)) return true;
    if (this.#seen.size < maximumKnownIds) this.#seen.add(id);
    else this.#log.note('ids-unchecked');
    return false;
  }
}

export const repeatedId = 'an earlier row has the same ID. Export the data again without duplicates.';
