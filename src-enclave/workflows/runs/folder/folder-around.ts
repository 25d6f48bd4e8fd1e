// Finds the run or study around an adapter.

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

/** The subfolder of a run that holds its linear model until the run has finished. */
export const linearFolder = 'linear-adapter';

/** Returns the folder of the run or study that made an adapter, or the adapter's own folder if it lies somewhere else. */
export function folderAround(adapter: string): string {
  const folder = resolve(adapter);
  if (!['adapter', 'SIMULATED-adapter', linearFolder].includes(basename(folder))) return folder;
  const parent = dirname(folder);
  // A virtual hospital keeps its copy in RUN/federation/HOSPITAL.
  const run = dirname(dirname(parent));
  return basename(dirname(parent)) === 'federation' && existsSync(join(run, 'plan.json')) ? run : parent;
}
