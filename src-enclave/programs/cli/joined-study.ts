// Finds the study folder and the connection settings for an invitation, for `cloister join`, `leave` and `ask`.

import { Failure, hasCode } from '../../common/base/failure.ts';
import { readInvitation } from '../../security/channel/invitation.ts';
import { StudyFolder, studyIdOf } from '../../workflows/runs/study-folder.ts';
import { routeOf } from '../../workflows/runs/study-job.ts';
import { isServerAddress } from '../../common/schemas/study/study.ts';
import type { CliContext } from './cli-context.ts';
import type { GivenFlags } from './invocation.ts';
import { optionalText, readOr } from './read-flags.ts';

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

/**
 * Reads this hospital's invitation. `stored` is its earlier agreement to the same terms, if there is one.
 * @throws Failure invitation-invalid, option-invalid.
 */
export async function joinedStudy(file: string, given: GivenFlags, { dataRoot }: Pick<CliContext, 'dataRoot'>) {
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
      padFolder: optionalText(given, 'pad') ?? route.padFolder,
      server: movedServer(given) ?? route.server,
      reattestEveryMs: reattestMs(given) ?? route.reattestEveryMs,
    },
  };
}
