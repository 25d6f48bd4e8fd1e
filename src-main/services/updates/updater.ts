// The interface of a shell that can install updates of the app.

import type { Updates } from '../../contract/updates.ts';
import type { ReleaseSource } from './release-source.ts';

export type Updater = {
  /** Returns why this installation cannot update itself, or null if it can. */
  readonly obstacle: () => Updates['obstacle'];
  /**
   * Returns the newer version that is available, or null if the app is up to date.
   * @throws UpdateFailure.
   */
  readonly check: (source: ReleaseSource) => Promise<string | null>;
  /**
   * Downloads the version that `check` found.
   * @throws UpdateFailure, or the signal's abort reason.
   */
  readonly download: (onFraction: (fraction: number) => void, signal: AbortSignal) => Promise<void>;
  /** Shuts the app down cleanly, installs the downloaded version and launches it. */
  readonly install: () => void;
};
