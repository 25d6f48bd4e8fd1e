// Marks an adapter whose test showed that it is not usable, so that it is refused wherever its folder is copied to. The mark is never
// exported, because differential privacy does not cover a test result.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { verdictMessages } from '../../../common/i18n/verdict-messages.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { adapterFolder } from './adapter-folder.ts';

const fileName = 'NOT-USABLE.txt';

export async function writeUnusableMark(folder: string, isUnusable: boolean): Promise<void> {
  const path = join(folder, fileName);
  await (isUnusable ? writeFileAtomically(path, `${verdictMessages.en.unusable}\n`) : rm(path, { force: true }));
}

/** @param path The folder of a run, of a hospital's study or of an adapter. Null stands for a published model. */
export const isMarkedUnusable = (path: string | null): boolean =>
  path !== null && existsSync(join(adapterFolder(path), fileName));

/** @throws Failure not-permitted if the adapter has the mark. */
export function expectUsable(path: string | null): void {
  if (isMarkedUnusable(path)) throw failureFor('not-permitted', 'modelUnusable');
}
