// The commands on runs that buttons, menus and shortcuts share. Failures and completed exports are reported in a toast.

import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { watchRun } from '../../app/places.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { currentTexts } from '../../i18n/use-texts.ts';

/** Starts the sample simulation and opens its live view. Returns false if it could not be started. */
export async function startSample(): Promise<boolean> {
  const started = await attempt(api.runs.startSample());
  if (started === undefined) return false;
  watchRun(started);
  return true;
}

export async function pauseRun(id: string): Promise<void> {
  await attempt(api.runs.pause({ id }));
}

export async function resumeRun(id: string): Promise<void> {
  await attempt(api.runs.resume({ id }));
}

/** Exports the summary page for colleagues and the ethics board, in the app's language. */
export async function exportPage(id: string, title: string, format: 'html' | 'pdf'): Promise<void> {
  const language = currentTexts().language;
  showSavedToast(await attempt(api.runs.exportPage({ id, title, language, format })), 'runs.exported.report');
}

export async function exportReport(id: string, format: 'html' | 'pdf'): Promise<void> {
  const language = currentTexts().language;
  showSavedToast(await attempt(api.runs.exportReport({ id, format, language })), 'runs.exported.report');
}
