// What the services ask of a shell that can replace the program it belongs to.

import type { Updates } from '../../contract/updates.ts';
import type { ReleaseSource } from './release-source.ts';

export type Updater = {
  /** What keeps it from working here; null: nothing. */
  readonly obstacle: () => Updates['obstacle'];
  /** The newer version that is there; null: this one is the newest. @throws UpdateFailure. */
  readonly check: (source: ReleaseSource) => Promise<string | null>;
  /** Gets what `check` found. @throws UpdateFailure; what the signal's reason is. */
  readonly download: (onFraction: (fraction: number) => void, signal: AbortSignal) => Promise<void>;
  /** Ends the app in order, puts what was downloaded in its place, and starts that. */
  readonly install: () => void;
};
