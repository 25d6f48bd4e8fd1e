// Implements `cloister place`, which lists the hospitals' places (enrolment slots) in a study and frees one, so that its hospital can join
// with a new invitation. The study office uses it while the server is stopped.

import { freePlace, listPlaces, type Place } from '../../../federation/server/places.ts';
import type { Invocation } from '../invocation.ts';
import { requiredText } from '../read-flags.ts';
import { localTime } from '../../../reports/local-time.ts';

/** Each command takes the server's state folder. @throws Failure run-missing, data-folder-in-use, option-invalid. */
export const placeCommands = {
  async list(state: string, { print }: Invocation): Promise<void> {
    const places = await listPlaces(state);
    print({ places }, places.map(describePlace));
  },
  async free(state: string, { given, context, print }: Invocation): Promise<void> {
    const hospital = requiredText(given, 'hospital').trim();
    print(
      { places: await freePlace(state, hospital, new Date(context.nowMs())) },
      `Freed the place of ${hospital} and revoked its earlier invitations. Create a new one with cloister invite.`,
    );
  },
};

function describePlace({ hospital, isTaken, hasLeft, freedAt }: Place): string {
  const state = hasLeft ? 'has left the study' : isTaken ? 'joined' : 'not joined yet';
  return `${hospital}: ${state}${freedAt === null ? '' : `; place freed on ${localTime(freedAt)}`}`;
}
