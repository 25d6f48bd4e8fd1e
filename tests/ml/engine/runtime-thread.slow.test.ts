import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it('a process exits cleanly while its engine is still computing', () => {
  const program = join(import.meta.dirname, '../../support/exit-at-work.ts');
  const { status, signal, stderr } = spawnSync(process.execPath, [program], { encoding: 'utf8' });
  expect({ status, signal, stderr }).toEqual({ status: 7, signal: null, stderr: '' });
});
