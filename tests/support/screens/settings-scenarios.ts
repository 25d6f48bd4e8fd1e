// The states of Settings for pictures and accessibility checks: in a browser, and in the desktop app, where new versions come
// from a place that IT has set.

import type { Updates } from '../../../src-main/contract/index.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';

const nothingFound: Updates = {
  state: 'idle',
  obstacle: null,
  problem: null,
  version: null,
  checkedAtMs: pictureNowMs - 3_600_000,
  fraction: null,
};

function desktop(updateSource: string, updates: Partial<Updates>): AppState {
  const state = emptyState();
  return {
    ...state,
    info: { ...state.info, shell: 'electron', isPackaged: true },
    settings: { ...state.settings, updateSource },
    updates: { ...nothingFound, ...updates },
  };
}

export const settingsScenarios: readonly Scenario[] = [
  { name: 'settings', place: '#/settings', state: emptyState },
  {
    name: 'settings-desktop',
    place: '#/settings',
    state: () => ({ ...desktop('\\\\files.ash.example\\cloister', { problem: 'not-signed' }), hasHubToken: true }),
  },
  {
    name: 'settings-new-version',
    place: '#/settings',
    state: () => desktop('https://updates.ash.example/cloister', { state: 'available', version: '0.2.0' }),
  },
  {
    name: 'settings-error',
    place: '#/settings',
    state: () => ({
      ...emptyState(),
      failures: { 'app.info': { code: 'call-unknown', detail: 'There is no call app.info.' } },
    }),
  },
];
