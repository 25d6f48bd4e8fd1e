// The programs that tests start, each bundled into one file as in the packaged app: from there a process begins its work after a
// third of the processor time that it needs from the sources. Built once for every state of those.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, globSync, statSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

function stateOfSources(): string {
  const hash = createHash('sha256');
  for (const path of [
    ...globSync('{build,src-enclave,tests/support}/**/*.ts', { cwd: root }),
    'package-lock.json',
  ].sort()) {
    const { size, mtimeMs } = statSync(join(root, path));
    hash.update(`${path} ${size} ${mtimeMs}\n`);
  }
  return hash.digest('hex').slice(0, 16);
}

let known: string | null = null;

function folder(): string {
  if (known !== null) return known;
  known = join(root, '.cache/programs', stateOfSources());
  if (!existsSync(known))
    execFileSync(process.execPath, [join(import.meta.dirname, 'build-programs.ts'), known], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  return known;
}

type Program =
  | 'cloister'
  | 'enclave'
  | 'hospital'
  | 'accelerator'
  | 'small-enclave'
  | 'short-enclave'
  | 'confined-program';

export const builtProgram = (name: Program): string => join(folder(), `${name}.js`);
