// The study office's commands on a study, shared by all controls that trigger them. Outcomes and failures are reported in toasts.

import type { OfficeAction } from '../../../src-main/contract/index.ts';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt, succeeds } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { takeFile } from '../../app/take-file.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { showOpened } from '../studies/study-commands.ts';
import { currentTexts } from '../../i18n/use-texts.ts';

/** Lets the user pick a study's folder in the system's dialog, and opens that study. */
export async function openOffice(): Promise<void> {
  const chosen = await attempt(api.office.choose());
  if (chosen === undefined || chosen === null) return;
  const record = await attempt(api.office.open({ ticket: chosen.ticket }));
  if (record === undefined) return;
  toasts.show({ message: currentTexts().t('office.list.opened', { title: record.study?.title ?? record.folderName }) });
  go({ kind: 'study', id: record.id, tab: null });
}

/**
 * Returns true if the order was carried out.
 * @param hospital The name of the hospital that the order concerns, for the confirmation.
 */
export async function give(id: string, wish: OfficeAction, hospital = ''): Promise<boolean> {
  const isDone = await succeeds(api.office.order({ id, wish }));
  if (isDone) toasts.show({ message: currentTexts().t(`office.done.${wish.kind}`, { hospital }) });
  return isDone;
}

export async function invite(id: string, hospital: string, validates = false): Promise<boolean> {
  const made = await attempt(api.office.invite({ id, hospital, ...(validates && { validates }) }));
  if (made !== undefined) await save(id, { file: made.fileName });
  return made !== undefined;
}

export async function save(id: string, what: Parameters<typeof api.office.save>[0]['what']): Promise<void> {
  showSavedToast(await attempt(api.office.save({ id, what })), 'common.savedTo', 10_000);
}

export async function serve(id: string, isOn: boolean): Promise<void> {
  await attempt(api.office.serve({ id, isOn }));
}

export async function offerAgain(id: string): Promise<void> {
  const record = await attempt(api.office.offer({ id }));
  if (record !== undefined && record.offering === undefined)
    toasts.show({ message: currentTexts().t('consortia.office.done') });
}

export async function takePart(id: string, hospital: string): Promise<void> {
  const study = await attempt(api.office.takePart({ id, hospital }));
  if (study !== undefined) showOpened(study);
}

export async function renewPolicy(id: string, file: File): Promise<void> {
  const renew = async (): Promise<void> => {
    const { ticket } = await takeFile(file, new AbortController().signal);
    await api.office.renewPolicy({ id, ticket });
  };
  if (await succeeds(renew())) toasts.show({ message: currentTexts().t('office.done.policy') });
}

export async function tryAgain(id: string): Promise<void> {
  await attempt(api.office.tryAgain({ id }));
}
