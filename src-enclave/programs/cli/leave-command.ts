// Implements `cloister leave`, which takes a hospital out of a study and makes sure that the server is informed.

import type { Invocation } from './invocation.ts';
import { describeHospitalEvent } from './join-command.ts';
import { joinedStudy } from './joined-study.ts';
import { runHospital } from './run-hospital-process.ts';

/** @throws Failure invitation-invalid, data-folder-in-use while `join` is running, or the reason for which the server is rejected. */
export async function leaveStudy(file: string, { given, context, tell }: Invocation): Promise<void> {
  const { link, terms, folder, stored } = await joinedStudy(file, given, context);
  await runHospital(
    {
      job: { isLeaving: true, ...link },
      study: terms.id,
      onEvent: (event) => tell(event, describeHospitalEvent(event)),
    },
    context,
    'Stopped before the server was notified that this hospital is leaving. Run the same command again.',
  );
  if (stored === null) return;
  await folder.keepLeft(context.nowMs());
  await folder.keepInvitation(Buffer.from(link.invitation));
}
