// Earlier releases of the app always appended the terms' hash to the name of a hospital's study folder, and the command line did not. A
// hospital that used both has two folders for one study.

import { eventsOfFolder } from '../security/storage/study-events.ts';

async function admittedAtMs(folder: string): Promise<number> {
  const events = await eventsOfFolder(folder);
  return events.findLast(({ event }) => ['announced', 'members', 'count'].includes(event.kind))?.atMs ?? 0;
}

/** Returns true if the study continues in `folder`. The server knows the device key of the one that it admitted last. */
export const isAdmittedLater = async (folder: string, other: string): Promise<boolean> =>
  (await admittedAtMs(folder)) > (await admittedAtMs(other));
