// Implements `cloister leave`, which takes a hospital out of a study and makes sure that the server is informed.

import type { Invocation } from '../invocation.ts';
import { AccountLines } from './describe-account.ts';
import { terminalPrompter } from '../prompter.ts';
import { sayEffect, sayOwnRows } from '../../../common/i18n/account-messages.ts';
import type { HospitalAccount } from '../../../common/schemas/study/account/account-types.ts';
import { actionOf } from '../../../common/schemas/study/account/study-account.ts';
import { eventsOfFolder } from '../../../security/storage/study-events.ts';
import { describeHospitalEvent } from './join-command.ts';
import { joinedStudy, type JoinedStudy } from './joined-study.ts';
import { runHospital } from './run-hospital-process.ts';
import { grantJson } from '../../../security/storage/key-grant.ts';
import { isSealedStudy } from '../../hospital/folder-identity.ts';
import type { FolderKey } from '../../../common/base/sealed-bytes.ts';
import { Failure } from '../../../common/base/failure.ts';
import { openStored } from '../open-hospital.ts';
import { decodeTerms } from '../../../common/schemas/study/study.ts';

/** A hospital can leave without the key of its folder, unless the terms give the model only to the office. */
async function folderKeyOf({ terms, checked, folder }: JoinedStudy, asked: Invocation): Promise<FolderKey | null> {
  const isNeeded = decodeTerms(terms).modelFor === 'office';
  if (!isNeeded && !(await isSealedStudy(folder.path))) return null;
  try {
    const vault = await openStored(asked, { allowsSharedAccess: true, ...(!isNeeded && { prompter: null }) });
    const key = vault.folderKey(checked.termsHash);
    vault.close();
    return key;
  } catch (error) {
    if (isNeeded || !(error instanceof Failure)) throw error;
    return null;
  }
}

/** Says what leaving does to the other hospitals. On a terminal it asks first if they would lose something. @throws Failure cancelled. */
async function confirmLeaving(account: HospitalAccount, asked: Invocation): Promise<void> {
  const action = actionOf(account, 'leave');
  asked.say(sayEffect(action, 'en'));
  const prompter = terminalPrompter(asked);
  if (prompter === null || action?.kind !== 'leave' || action.prevents === null || action.prevents === 'none') return;
  asked.say(sayOwnRows(account, 'en'));
  if (!(await prompter.confirm('Leave the study?', false)))
    throw new Failure('cancelled', 'This hospital remains in the study.');
}

/** @throws Failure invitation-invalid, data-folder-in-use while `join` is running, or the reason for which the server is rejected. */
export async function leaveStudy(file: string, asked: Invocation): Promise<void> {
  const { given, context, tell } = asked;
  const joined = await joinedStudy(file, given, context);
  const { link, terms, folder, stored } = joined;
  const earlier = (await eventsOfFolder(folder.path)).map(({ event }) => event);
  const lines = new AccountLines(joined.checked.invitation, earlier);
  await confirmLeaving(lines.account, asked);
  const key = await folderKeyOf(joined, asked);
  await runHospital(
    {
      job: { isLeaving: true, ...link },
      study: terms.id,
      grantKey: async (publicKey) => grantJson(publicKey, key),
      onEvent: (event) => tell(event, lines.after(event) ?? describeHospitalEvent(event)),
    },
    context,
    'Stopped before the server was notified that this hospital is leaving. Run the same command again.',
  );
  if (stored === null) return;
  await folder.keepLeft(context.nowMs());
  await folder.keepInvitation(Buffer.from(link.invitation));
}
