// Stores the cards and revocations that a study office has verified. Each further study starts with a copy of the earlier one's file.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail } from '../../common/base/failure.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { directorySchema, type Directory } from '../../common/schemas/study/consortium.ts';

const file = 'directory.json';

/** @throws Failure study-invalid. */
export function readDirectory(folder: string): Directory {
  const path = join(folder, file);
  if (!existsSync(path)) return { cards: [], revocations: [] };
  return orFail('study-invalid', failureMessage('directoryDamaged', { path }), () =>
    directorySchema.parse(JSON.parse(readFileSync(path, 'utf8'))),
  );
}

export async function writeDirectory(folder: string, directory: Directory): Promise<void> {
  await writeFileAtomically(join(folder, file), `${JSON.stringify(directory, null, 2)}\n`);
}
