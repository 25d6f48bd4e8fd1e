// The Python of docs/reference/adapter-format.md, for tests that run it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');
const page = readFileSync(join(root, 'docs/reference/adapter-format.md'), 'utf8');
const blocks = Array.from(page.matchAll(/```python\n(.*?)```/gs), ([, code = '']) => code);

export const blockDefining = (name: string): string => blocks.find((code) => code.includes(`def ${name}(`)) ?? '';

/** Defines `load`, `predict` and their helpers. */
export const manualLoader = blocks.filter((code) => code.includes('def ')).join('\n');

/** An environment in which the loader finds the modules that the manual says to copy. */
export const loaderEnvironment = {
  ...process.env,
  PYTHONPATH: join(root, 'assets/export'),
  PYTHONDONTWRITEBYTECODE: '1',
};
