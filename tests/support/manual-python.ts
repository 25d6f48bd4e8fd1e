// The Python loader that the manual tells users to copy from assets/export, for tests that run it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const scriptsFolder = join(import.meta.dirname, '../../assets/export');

/** Defines `load`, `predict` and their helpers. */
export const manualLoader = readFileSync(join(scriptsFolder, 'load_adapter.py'), 'utf8');

/** An environment in which the loader finds the modules beside it. */
export const loaderEnvironment = {
  ...process.env,
  PYTHONPATH: scriptsFolder,
  PYTHONDONTWRITEBYTECODE: '1',
};
