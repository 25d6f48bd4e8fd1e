// Resolves races between responses and notifications, which can arrive out of order. Notifications received while a part of the state is
// being read are replayed after the response. Of two overlapping reads of the same part, the later one wins.

import type { AppState } from './app-state.ts';

type Part = keyof AppState;

export class LatestReads {
  /** For each slice of the store that is being fetched, the notifications received since its latest fetch began. */
  readonly #noticed = new Map<Part, (() => void)[]>();

  /** Fetches one slice of the store and keeps the response, unless a newer fetch of that slice has started in the meantime. */
  async read<T>(part: Part, ask: () => Promise<T>, keep: (answer: T) => void): Promise<void> {
    const noticed: (() => void)[] = [];
    this.#noticed.set(part, noticed);
    const isLatest = (): boolean => this.#noticed.get(part) === noticed;
    try {
      const answer = await ask();
      if (!isLatest()) return;
      keep(answer);
      for (const take of noticed) take();
    } finally {
      if (isLatest()) this.#noticed.delete(part);
    }
  }

  /** Wraps a notification handler so that it runs immediately, and again after the response of any read in progress. */
  noticed<T>(part: Part, take: (notice: T) => void): (notice: T) => void {
    return (notice) => {
      take(notice);
      this.#noticed.get(part)?.push(() => take(notice));
    };
  }
}
