import { execFileSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { reserveRunFolder } from '../../../src-enclave/workflows/runs/folder/run-names.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const atMs = Date.UTC(2027, 0, 1, 9, 30, 59);

it('gives runs that start at the same moment different folders', async () => {
  const runs = join(temporaryFolder(), 'runs');
  const paths = await Promise.all([1, 2, 3].map(async () => await reserveRunFolder('train', atMs, runs)));
  expect(paths.map((path) => basename(path)).toSorted()).toEqual([
    '2027-01-01T09-30-59-train',
    '2027-01-01T09-31-00-train',
    '2027-01-01T09-31-01-train',
  ]);
});

it('names the cause if the folder of all runs is a file', async () => {
  const runs = join(temporaryFolder(), 'runs');
  writeFileSync(runs, '');
  await expect(reserveRunFolder('train', atMs, runs)).rejects.toThrow('one of its parents is a file');
});

it('keeps only the folders that were used when the process ends', () => {
  const cwd = temporaryFolder();
  const source = new URL('../../../src-enclave/workflows/runs/folder/run-names.ts', import.meta.url);
  const script = `import { writeFileSync } from 'node:fs';
    import { reserveRunFolder } from ${JSON.stringify(source)};
    writeFileSync((await reserveRunFolder('train', ${atMs})) + '/options.json', '{}');
    await reserveRunFolder('simulate');`;
  execFileSync(process.execPath, ['--input-type=module', '--eval', script], { cwd });
  expect(readdirSync(join(cwd, 'runs'))).toEqual(['2027-01-01T09-30-59-train']);
});
