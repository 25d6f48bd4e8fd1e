// Decides whether the app opens on the home page or, on a computer that stores nothing yet, on the welcome page.

import type { AppState } from '../../app/app-state.ts';

/**
 * Returns null until the answer is certain. Showing either page before then could replace it while the user is choosing a file on it.
 * A locked vault and a failed read may hide stored data, so they lead to the home page.
 */
export function startPageOf(state: AppState): 'home' | 'welcome' | null {
  const { runs, registered, studies, offices, imports } = state;
  const unsignedImports = imports?.filter((view) => view.state !== 'signed') ?? null;
  const lists = [runs, registered, studies, offices, unsignedImports];
  const isUsed = lists.some((list) => list !== null && list.length > 0);
  const hasFailed = [state.runsFailure, state.vaultFailure, state.studiesFailure].some((failure) => failure !== null);
  if (isUsed || hasFailed || state.vault?.state === 'locked') return 'home';
  return lists.includes(null) ? null : 'welcome';
}
