// Finds the invitation and the pad books in the folder that a study office delivers to a hospital.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Owner } from '../../security/channel/pad-book.ts';
import { foldersOnShelf, shelfBeside } from '../../security/channel/pad-shelf.ts';

/** Returns a file's path unchanged, and for a folder that of its invitation. @throws Failure invitation-invalid. */
export function invitationFileIn(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return path;
  // macOS leaves a hidden twin of every file on a drive that has no extended attributes.
  const [name, other] = readdirSync(path).filter((one) => one.endsWith('.cloister-study') && !one.startsWith('.'));
  if (name !== undefined && other === undefined) return join(path, name);

  throw failureFor('invitation-invalid', name === undefined ? 'folderWithoutInvitation' : 'folderWithInvitations', {
    path,
  });
}

/** Returns the folders of the owner's pad books that are in a delivered folder, or beside an invitation file. */
export async function deliveredBooks(path: string, owner: Owner): Promise<readonly string[]> {
  const shelf = shelfBeside(path);
  return shelf === null ? [] : await foldersOnShelf(shelf, owner);
}
