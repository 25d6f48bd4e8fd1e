// Finds the study folder and the connection settings for an invitation, for `cloister join`, `leave` and `ask`.

import { existsSync } from 'node:fs';
import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure, hasCode } from '../../../common/base/failure.ts';
import { readInvitation, type CheckedInvitation } from '../../../security/channel/invitation.ts';
import { invitationFileIn } from '../../../workflows/host/delivered-folder.ts';
import { foldersOnShelf, shelfBeside } from '../../../security/channel/pad-shelf.ts';
import { StudyFolder, studyIdOf } from '../../../workflows/runs/study-folder.ts';
import { routeOf } from '../../../workflows/runs/study-job.ts';
import { isServerAddress } from '../../../common/schemas/study/study.ts';
import type { CliContext } from '../cli-context.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText, readOr } from '../read-flags.ts';
import { studyIdSchema } from '../../../common/schemas/study/study-record.ts';

export type JoinedStudy = Awaited<ReturnType<typeof joinedStudy>>;

/** Returns the interval at which the server must pass attestation again. @throws Failure option-invalid. */
function reattestMs(given: GivenFlags): number | null {
  if (given['reattest'] === undefined) return null;
  const minutes = Number(given['reattest']);
  if (minutes > 0 && minutes <= 1440) return minutes * 60_000;
  throw new Failure('option-invalid', '--reattest must be above 0 and at most 1440 minutes.');
}

/** @throws Failure option-invalid. */
function movedServer(given: GivenFlags): string | null {
  const server = optionalText(given, 'server');
  if (server === null || isServerAddress(server)) return server;
  throw new Failure('option-invalid', '--server must be an address such as wss://study.example.org.');
}

/** Returns the first of these folders that holds a pad book for the invitation, or null. */
async function shelfWithBook(shelves: readonly (string | null)[], { invitation, termsHash }: CheckedInvitation) {
  const owner = { termsHash, hospital: invitation.hospital };
  for (const shelf of shelves) if (shelf !== null && (await foldersOnShelf(shelf, owner)).length > 0) return shelf;
  return null;
}

/**
 * Reads this hospital's invitation, from a file, the folder that the study office delivered, or the study folder with this ID.
 * `stored` is its earlier agreement to the same terms, if there is one.
 * @throws Failure invitation-invalid, option-invalid.
 */
export async function joinedStudy(named: string, given: GivenFlags, { dataRoot }: Pick<CliContext, 'dataRoot'>) {
  const offered = StudyFolder.of(dataRoot, named);
  const isId = !existsSync(named) && studyIdSchema.safeParse(named).success && offered.hasInvitation();
  const file = invitationFileIn(isId ? offered.path : named);
  const unreadable = `Cannot read ${file}. Pass the invitation file from the study office.`;
  const text = readOr(file, unreadable, 'invitation-invalid');
  const officeKey = optionalText(given, 'officeKey');
  const checked = readInvitation(text, officeKey);
  const state = optionalText(given, 'state');
  const folder = state === null ? StudyFolder.of(dataRoot, await studyIdOf(dataRoot, checked)) : new StudyFolder(state);
  const isResumed = given['resume'] === true;
  const agreement = await folder.agreement().catch((error: unknown) => {
    // Only `--resume` depends on the stored agreement. A full command replaces a damaged one.
    if (isResumed || !hasCode(error, 'study-invalid')) throw error;
    return null;
  });
  const stored = agreement?.termsHash === checked.termsHash ? agreement : null;
  const route = routeOf(isResumed ? stored : null);
  return {
    checked,
    terms: checked.invitation.terms,
    folder,
    stored,
    link: {
      invitation: text.toString('utf8'),
      officeKey,
      folder: folder.path,
      padFolder:
        optionalText(given, 'pad') ??
        (await shelfWithBook([shelfBeside(file)], checked)) ??
        route.padFolder ??
        (await shelfWithBook([dataFolders(dataRoot).pads], checked)),
      server: movedServer(given) ?? route.server,
      reattestEveryMs: reattestMs(given) ?? route.reattestEveryMs,
    },
  };
}
