// Creates the pad books of a study in the app. A hospital's side is written straight to its destination. The server's sides stay in the
// study's folder, in the layout of `cloister serve --pads`, until they are moved to the operator.

import { existsSync } from 'node:fs';
import { mkdir, rm, statfs, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Failure } from '../../common/base/failure.ts';
import { rename } from '../../common/base/rename.ts';
import { movePadBook } from '../../security/channel/move-pad-book.ts';
import { burnPadBook, createPadBook } from '../../security/channel/pad-book.ts';
import { movedPadSuffix, officeFolders, type OfficeWork } from '../../common/schemas/study/office-work.ts';
import { formatBytes } from '../../reports/format.ts';

type Work<Kind> = Extract<OfficeWork, { kind: Kind }>;

/** Creates a hospital's book, and only then destroys the server's side of its previous one. @throws Failure disk-full, data-folder-in-use. */
export async function issuePadBook({ folder, hospital, halfBytes, target }: Work<'make-pad'>): Promise<void> {
  const current = join(folder, officeFolders.pads, hospital);
  const sides = { a: target, b: `${current}.new` };
  await rm(sides.b, { recursive: true, force: true });
  for (const side of Object.values(sides)) {
    await mkdir(dirname(side), { recursive: true, mode: 0o700 });
    const { bavail, bsize } = await statfs(dirname(side));
    if (bavail * bsize < 2 * halfBytes)
      throw new Failure(
        'disk-full',
        `Each side of this pad book takes ${formatBytes(2 * halfBytes)}, but only ${formatBytes(bavail * bsize)} are free. Choose a smaller size, or free some space.`,
      );
  }
  await createPadBook(sides, halfBytes, new Date());
  try {
    if (existsSync(current)) await destroy(current);
    await rename(sides.b, current);
  } catch (error) {
    for (const side of Object.values(sides)) await rm(side, { recursive: true, force: true });
    throw error;
  }
  await rm(current + movedPadSuffix, { force: true });
}

/** A damaged side cannot be overwritten, so it is only deleted. */
async function destroy(side: string): Promise<void> {
  await burnPadBook(side).catch(async (error: unknown) => {
    const code = error instanceof Failure ? error.code : null;
    if (code === 'data-folder-in-use')
      throw new Failure(
        'pad-unusable',
        'The hospital is connected with its current pad book. Ask it to pause the study first.',
      );
    if (code !== 'run-invalid' && code !== 'run-missing') throw error;
    await rm(side, { recursive: true });
  });
}

/** @throws The failures of `movePadBook`. */
export async function moveServerPads({ folder, hospitals, target }: Work<'move-pads'>): Promise<void> {
  await mkdir(target, { mode: 0o700 });
  for (const hospital of hospitals) {
    const side = join(folder, officeFolders.pads, hospital);
    await movePadBook(side, join(target, hospital));
    await writeFile(side + movedPadSuffix, '');
  }
}
