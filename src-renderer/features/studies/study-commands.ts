// The commands on a study that buttons, menus and shortcuts share. Most report their failure or outcome in a toast.

import { create } from 'zustand';
import type { ChosenFile, FailureRecord, StudyView } from '../../../src-main/contract/index.ts';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { withoutEntry } from '../../app/app-state.ts';
import { attempt, succeeds } from '../../app/attempt.ts';
import { failureOf } from '../../app/failures.ts';
import { go } from '../../app/places.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { appStore } from '../../app/use-app.ts';
import { undoable } from '../frame/undoable.ts';
import { currentTexts } from '../../i18n/use-texts.ts';

export const showOpened = ({ id, state }: StudyView): void =>
  go({ kind: 'study', id, tab: state === 'invited' ? 'terms' : null });

/** Holds the reason why the most recently chosen invitation could not be opened. */
export const useInvitationFailure = create<{ readonly failure: FailureRecord | null }>(() => ({ failure: null }));

/**
 * Opens an invitation and navigates to its study. On failure it navigates to the list of studies, which shows the error.
 * @param choice Resolves to the chosen file, or to null if the user cancelled.
 */
export async function openInvitation(choice: Promise<ChosenFile | null>): Promise<void> {
  useInvitationFailure.setState({ failure: null });
  try {
    const chosen = await choice;
    if (chosen !== null) showOpened(await api.studies.open({ ticket: chosen.ticket }));
  } catch (error) {
    useInvitationFailure.setState({ failure: failureOf(error) });
    go({ kind: 'studies' });
  }
}

/** Opens the system's dialog for choosing an invitation. Without one, it navigates to the page that has the file picker. */
export async function chooseInvitation(hasDialog: boolean): Promise<void> {
  if (!hasDialog) return go({ kind: 'studies' });
  await openInvitation(api.studies.choose({ what: 'invitation' }));
}

export async function pauseStudy(id: string): Promise<void> {
  await attempt(api.studies.pause({ id }));
}

export async function resumeStudy(id: string): Promise<void> {
  await attempt(api.studies.resume({ id }));
}

export async function approveSoftware(id: string, digest: string): Promise<void> {
  await attempt(api.studies.approveSoftware({ id, digest }));
}

export async function resumeWithoutWithdrawn(id: string): Promise<void> {
  await attempt(api.studies.goOnWithout({ id }));
}

/** Runs the comparison with local-only training. Cancelling it is not reported as an error. */
export async function compareStudy(id: string): Promise<void> {
  await attempt(
    api.studies.compare({ id }).catch((error: unknown) => {
      if (failureOf(error).code !== 'cancelled') throw error;
    }),
  );
}

export function removeStudy({ id, terms }: StudyView): void {
  go({ kind: 'studies' });
  appStore.setState(({ studies }) => ({ studies: withoutEntry(studies, id) }));
  undoable({
    message: currentTexts().t('common.removing', { name: terms.title }),
    act: async () => await api.studies.remove({ id }),
  });
}

export async function checkServer({ id, terms }: StudyView): Promise<void> {
  if (await succeeds(api.studies.checkServer({ id })))
    toasts.show({ message: currentTexts().t('trust.server.asked', { title: terms.title }) });
}

/** Exports the summary page for colleagues and the ethics board, in the app's language. */
export async function exportStudyPage({ id, terms }: StudyView, format: 'html' | 'pdf'): Promise<void> {
  const asked = { id, title: terms.title, language: currentTexts().language, format };
  showSavedToast(await attempt(api.studies.exportPage(asked)), 'runs.exported.report');
}

export async function saveEvidence(id: string): Promise<void> {
  showSavedToast(await attempt(api.studies.saveEvidence({ id })), 'trust.server.saved');
}

export async function closeAllConnections(): Promise<void> {
  await attempt(api.studies.closeGate());
}
