// Writes annotation files and reads them as an entity recognition run does.

import { readRows } from '../../../src-enclave/data/rows/task-rows.ts';
import { specOf } from '../../../src-enclave/common/schemas/tasks/index.ts';
import type { Files } from '../../support/annotation-forms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { write } from './reading.ts';

/** Returns the path of the only file, or of the folder if there are several. */
export function sourceOf(files: Files): string {
  const folder = temporaryFolder();
  const paths = Object.entries(files).map(([name, content]) => write(folder, name, content));
  return paths.length === 1 ? (paths[0] ?? '') : folder;
}

/** Returns each text with its spans marked up, and the count of each note. */
export async function spanRows(path: string, first = 'text', outcome = 'spans') {
  const columns = { first, second: null, outcome, person: null };
  const { raws, notes } = await readRows({ path, task: 'spans', seed: 1 }, columns, null, {});
  return {
    rows: raws.map((raw) => specOf('spans').target.offsets?.shown(raw.outcome, raw.first) ?? ''),
    notes: Object.fromEntries(notes.map(({ code, args }) => [code, args['count'] ?? args])),
  };
}
