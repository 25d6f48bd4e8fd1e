// The commands `npm run test:changed` and `npm run test:failed` (docs/developing.md#run-tests).

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { affectedTests, isEndToEndTest } from './affected-tests.ts';
import { FailedTests } from './failed-tests.ts';

const { values: options } = parseArgs({
  options: {
    failed: { type: 'boolean', default: false },
    since: { type: 'string', default: 'HEAD' },
    direct: { type: 'boolean', default: false },
    release: { type: 'boolean', default: false },
    list: { type: 'boolean', default: false },
  },
});

function gitPaths(command: string, ...args: readonly string[]): string[] {
  return execFileSync('git', [command, '-z', ...args], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean);
}

function testsOfChange(): string[] {
  const untracked = gitPaths('ls-files', '--others', '--exclude-standard');
  const change = {
    files: [...gitPaths('ls-files'), ...untracked].filter((path) => existsSync(path)),
    changed: [...gitPaths('diff', '--name-only', '--no-renames', options.since, '--'), ...untracked],
    read: (path: string) => readFileSync(path, 'utf8'),
  };
  return affectedTests(change, options.direct ? 1 : Infinity).filter(
    (path) => options.release || !path.endsWith('.release.test.ts'),
  );
}

/** Runs a script with this Node. If it fails, this command fails too. */
function run(script: string, ...args: readonly string[]): boolean {
  const hasPassed = spawnSync(process.execPath, [script, ...args], { stdio: 'inherit' }).status === 0;
  if (!hasPassed) process.exitCode = 1;
  return hasPassed;
}

function runTests(files: readonly string[]): void {
  const inVitest = files.filter((path) => !isEndToEndTest(path));
  if (inVitest.length > 0) run('node_modules/vitest/vitest.mjs', 'run', '--project=!soak', ...inVitest);
  const inBrowser = files.filter(isEndToEndTest);
  const tags = options.release || options.failed ? [] : ['--grep-invert=@release'];
  if (inBrowser.length > 0 && run('build/build.ts'))
    run('node_modules/@playwright/test/cli.js', 'test', '--pass-with-no-tests', ...tags, ...inBrowser);
}

const selected = (options.failed ? new FailedTests().list() : testsOfChange()).filter(
  (path) => !path.endsWith('.soak.test.ts'),
);
process.stderr.write(`${options.failed ? 'Failed' : 'Affected'} test files: ${selected.length}\n`);
if (options.list) for (const path of selected) process.stdout.write(`${path}\n`);
else runTests(selected);
