import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { affectedTests } from './affected-tests.ts';
import { FailedTests } from './failed-tests.ts';

const repository: Readonly<Record<string, string>> = {
  'src/sum.ts': "import './mean.ts';",
  'src/mean.ts': "import './sum.ts'; const sources = 'src';",
  'src/worker.ts': '',
  'src/program.ts': "new Worker(new URL('./worker.ts', import.meta.url));",
  'tests/mean.test.ts': "import '../src/mean.ts'; import './deleted.ts';",
  'tests/program.study.test.ts': "spawn('src/program.ts');",
  'tests/reader.test.ts': 'read(`fixtures/${name}`);',
  'tests/page.spec.ts': '',
  'vitest.config.ts': "include: ['tests/reader.test.ts']",
};

const affectedBy = (path: string, maxDepth?: number): string[] =>
  affectedTests({ files: Object.keys(repository), read: (file) => repository[file] ?? '', changed: [path] }, maxDepth);

it.each([
  ['src/sum.ts', ['tests/mean.test.ts']],
  ['src/worker.ts', ['tests/program.study.test.ts']],
  ['tests/deleted.ts', ['tests/mean.test.ts']],
  ['tests/fixtures/letters/one.txt', ['tests/reader.test.ts']],
  ['tests/reader.test.ts', ['tests/reader.test.ts']],
  ['src-renderer/theme.css', ['tests/page.spec.ts']],
  ['vitest.config.ts', ['tests/mean.test.ts', 'tests/program.study.test.ts', 'tests/reader.test.ts']],
  ['unused.txt', []],
])('a change to %s affects %j', (path, tests) => {
  expect(affectedBy(path)).toEqual(tests);
});

it('can limit the selection to tests that refer directly to a changed file', () => {
  expect(affectedBy('src/mean.ts', 1)).toEqual(['tests/mean.test.ts']);
  expect(affectedBy('src/sum.ts', 1)).toEqual([]);
});

it('remembers a failed file until it passes or is deleted', () => {
  const root = temporaryFolder();
  const failed = new FailedTests(root);
  expect(failed.list()).toEqual([]);
  for (const name of ['fixed.ts', 'broken.ts']) writeFileSync(join(root, name), '');
  for (const name of ['fixed.ts', 'broken.ts', 'deleted.ts']) failed.record(join(root, name), false);
  failed.record(join(root, 'fixed.ts'), true);
  expect(new FailedTests(root).list()).toEqual(['broken.ts']);
});
