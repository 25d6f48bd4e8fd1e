// A program that follows the API page must still compile when a later release adds a reason for review.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../..');
const types = readFileSync(join(root, 'api/index.d.ts'), 'utf8');

it.each(['type Task', 'type Unlikeness', 'type Prediction', 'type Event', 'review'])(
  '%s says that it may grow',
  (name) => {
    const before = types.slice(0, types.search(new RegExp(`(export|readonly) ${name}\\b`)));
    expect(before.slice(before.lastIndexOf('/**'))).toMatch(/Later versions may add[^]*\*\/\s*$/);
  },
);

it('the fallback on the API page compiles with a further reason', () => {
  const [, example = ''] = /```ts\n(.*?)```/s.exec(readFileSync(join(root, 'docs/reference/api.md'), 'utf8')) ?? [];
  expect(example).toContain("FieldPrediction['review']");
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'later.d.ts'), types.replace("| 'unsure'", "| 'unsure' | 'later'"));
  writeFileSync(join(cwd, 'example.ts'), example.replace("'cloister'", "'./later.js'"));
  const flags = '--noEmit --strict --skipLibCheck --lib es2023 --module nodenext example.ts'.split(' ');
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  expect(spawnSync(process.execPath, [compiler, ...flags], { cwd, encoding: 'utf8' })).toMatchObject({
    stdout: '',
    status: 0,
  });
});
