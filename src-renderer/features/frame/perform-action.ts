// Carries out menu actions, whether they come from the title bar, the native menu bar or a keyboard shortcut.

import type { MenuAction, RunSummary, Settings, StudyView } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { go, usePlace, type Place } from '../../app/places.ts';
import { canExportAdapter, canPause, canResume, canStop, liveRun } from '../../app/run-facts.ts';
import { chosenStudy } from '../../app/study-facts.ts';
import { appStore } from '../../app/use-app.ts';
import { exportReport, pauseRun, resumeRun, startSample } from './run-commands.ts';
import { openSearch } from './search-dialog.tsx';
import { checkServer, chooseInvitation, closeAllConnections, saveEvidence } from '../studies/study-commands.ts';
import { askHowToExport, askToStop, askWhichToExport } from './run-dialogs.tsx';

/** Returns the run that menu actions apply to: the one on screen, or else the active one, or else the newest. */
function chosenRun(place: Place, runs: readonly RunSummary[]): RunSummary | null {
  const shown = place.kind === 'run' ? runs.find(({ id }) => id === place.id) : undefined;
  return shown ?? liveRun(runs) ?? runs[0] ?? null;
}

function studyOf(place: Place, studies: readonly StudyView[]): StudyView | null {
  return chosenStudy(studies, place.kind === 'study' ? place.id : null);
}

export function isAvailable(
  action: MenuAction,
  place: Place,
  runs: readonly RunSummary[],
  studies: readonly StudyView[],
): boolean {
  const run = chosenRun(place, runs);
  const study = studyOf(place, studies);
  switch (action) {
    case 'check-server':
      return (
        study !== null && !study.terms.unattested && (study.progress.link.state === 'open' || study.state === 'failed')
      );
    case 'save-evidence':
      return (
        study !== null && !study.terms.unattested && (study.progress.proof !== null || study.progress.refusal !== null)
      );
    case 'close-gate':
      return studies.some(({ isRunning }) => isRunning);
    case 'start-simulation':
    case 'new-simulation':
      return !runs.some(({ state }) => state === 'running' || state === 'preparing' || state === 'pausing');
    case 'pause-run':
      return run !== null && canPause(run.state);
    case 'resume-run':
      return run !== null && canResume(run.state);
    case 'stop-run':
      return run !== null && canStop(run.state);
    case 'export-adapter':
      return place.kind === 'run' && run?.id === place.id ? canExportAdapter(run) : runs.some(canExportAdapter);
    case 'export-report':
      return place.kind === 'run' && run?.id === place.id
        ? run.state === 'finished'
        : runs.some(({ state }) => state === 'finished');
    default:
      return true;
  }
}

async function change(settings: Partial<Settings>): Promise<void> {
  await attempt(api.settings.change(settings));
}

/** Returns the next zoom level, in steps of 10% within the range that the settings allow. */
function zoomed(direction: 1 | -1): number {
  const zoom = appStore.getState().settings?.settings.zoom ?? 1;
  return Math.min(3, Math.max(0.5, Math.round((zoom + direction * 0.1) * 10) / 10));
}

function otherView(): Settings['charts'] {
  return appStore.getState().settings?.settings.charts === 'table' ? 'chart' : 'table';
}

/** Exports from the run on screen, or from the only eligible run. Otherwise it asks the user which run to use. */
async function exportFrom(
  what: 'export-adapter' | 'export-report',
  place: Place,
  runs: readonly RunSummary[],
): Promise<void> {
  const able = runs.filter((run) => isAvailable(what, { kind: 'run', id: run.id }, runs, []));
  const shown = place.kind === 'run' ? able.find(({ id }) => id === place.id) : undefined;
  const only = shown ?? (able.length === 1 ? able[0] : undefined);
  if (only === undefined)
    return askWhichToExport(
      what,
      able.map(({ id }) => id),
    );
  return what === 'export-adapter' ? askHowToExport('runs', only.id) : await exportReport(only.id, 'html');
}

/** The actions that only navigate, with their destinations. */
const navigationTargets = {
  'new-simulation': { kind: 'new-simulation' },
  'open-settings': { kind: 'settings' },
  'go-home': { kind: 'home' },
  'go-studies': { kind: 'studies' },
  'go-trust': { kind: 'trust', tab: 'server' },
  'go-activity': { kind: 'activity' },
  'import-dataset': { kind: 'import', id: null, page: null },
  'check-computer': { kind: 'trust', tab: 'checkup' },
  'show-what-left': { kind: 'trust', tab: 'left' },
  help: { kind: 'help', topic: 'guide', code: null },
  'error-codes': { kind: 'help', topic: 'errors', code: null },
  'threat-model': { kind: 'help', topic: 'threats', code: null },
  'known-limits': { kind: 'help', topic: 'limits', code: null },
  about: { kind: 'help', topic: 'about', code: null },
} as const satisfies Partial<Record<MenuAction, Place>>;
const isNavigation = (action: MenuAction): action is keyof typeof navigationTargets =>
  Object.hasOwn(navigationTargets, action);

/** Carries out a menu action if it is available. `focusNextRegion` implements the `next-region` action. */
export async function performAction(action: MenuAction, focusNextRegion: () => void): Promise<void> {
  const { place } = usePlace.getState();
  const runs = appStore.getState().runs ?? [];
  const studies = appStore.getState().studies ?? [];
  if (!isAvailable(action, place, runs, studies)) return;
  if (isNavigation(action)) return go(navigationTargets[action]);
  const study = studyOf(place, studies);
  const id = chosenRun(place, runs)?.id;
  switch (action) {
    case 'start-simulation':
      await startSample();
      return;
    case 'pause-run':
      return id === undefined ? undefined : await pauseRun(id);
    case 'resume-run':
      return id === undefined ? undefined : await resumeRun(id);
    case 'stop-run':
      return id === undefined ? undefined : askToStop(id);
    case 'export-adapter':
    case 'export-report':
      return await exportFrom(action, place, runs);
    case 'close-window':
      await attempt(api.window.close());
      return;
    case 'quit':
      await attempt(api.window.quit());
      return;
    case 'chart-or-table':
      return await change({ charts: otherView() });
    case 'zoom-in':
      return await change({ zoom: zoomed(1) });
    case 'zoom-out':
      return await change({ zoom: zoomed(-1) });
    case 'zoom-reset':
      return await change({ zoom: 1 });
    case 'theme-system':
      return await change({ theme: 'system' });
    case 'theme-light':
      return await change({ theme: 'light' });
    case 'theme-dark':
      return await change({ theme: 'dark' });
    case 'next-region':
      return focusNextRegion();
    case 'search':
      return openSearch();
    case 'open-invitation':
      return await chooseInvitation(appStore.getState().info?.shell === 'electron');
    case 'check-server':
      return study === null ? undefined : await checkServer(study);
    case 'save-evidence':
      return study === null ? undefined : await saveEvidence(study.id);
    case 'close-gate':
      return await closeAllConnections();
  }
}
