// Opens the server's side of a hospital's book of one-time pads.

import { join } from 'node:path';
import { Failure } from '../../common/base/failure.ts';
import { PadBook } from '../../security/channel/pad-book.ts';
import type { StudyServerOptions } from './study-server-options.ts';

/** Returns null if the study does not use one-time pads. @throws Failure pad-unusable. */
export async function openPadOf(hospital: string, { terms, padsFolder }: StudyServerOptions): Promise<PadBook | null> {
  if (terms.channel !== 'pad') return null;
  if (padsFolder === null)
    throw new Failure('pad-unusable', 'This study needs pad books. Pass their folder with --pads.');
  return await PadBook.open(join(padsFolder, hospital));
}
