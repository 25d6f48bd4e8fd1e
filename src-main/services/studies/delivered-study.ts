// Opens the folder that a study office delivered: its invitation, and the pad books beside it, which stay where they are.

import { deliveredBooks, invitationFileIn } from '../../../src-enclave/workflows/host/delivered-folder.ts';
import type { StudyView } from '../../contract/index.ts';
import type { StudyRuns } from './study-runs.ts';

/**
 * A hospital that has already joined continues with the delivered books.
 * @param addBook Adds the book in a folder to this computer's list.
 */
export async function openWithPads(
  path: string,
  studies: Pick<StudyRuns, 'open' | 'setPadBook'>,
  addBook: (folder: string) => Promise<{ readonly id: string }>,
): Promise<StudyView> {
  const study = await studies.open(invitationFileIn(path));
  const books = await deliveredBooks(path, study);
  const added = await Promise.allSettled(books.map(addBook));
  const book = added.find((one) => one.status === 'fulfilled')?.value.id;
  // A damaged book matters only if there is no whole one.
  if (book === undefined && added[0]?.status === 'rejected') throw added[0].reason;
  const isTakingPart = study.agreement !== null && study.state !== 'finished' && study.state !== 'left';
  return book === undefined || !isTakingPart || study.isElsewhere ? study : await studies.setPadBook(study.id, book);
}
