// A program that follows the API page must still compile when a later release extends a type.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../..');
const types = readFileSync(join(root, 'api/index.d.ts'), 'utf8');

it.each(['type Task', 'type Unlikeness', 'type Prediction', 'type Event', 'review', 'predict'])(
  '%s is documented as open to additions',
  (name) => {
    const before = types.slice(0, types.search(new RegExp(`(export|readonly| ) ${name}\\b`)));
    expect(before.slice(before.lastIndexOf('/**'))).toMatch(/Later versions may add[^]*\*\/\s*$/);
  },
);

it.each([
  { name: 'FieldPrediction', member: "| 'unsure'", added: "| 'later'" },
  { name: 'Adapter', member: '| { readonly notes: readonly string[] }', added: '| { readonly later: number }' },
])('the example of $name on the API page compiles after the type has grown', ({ name, member, added }) => {
  const examples = readFileSync(join(root, 'docs/api.md'), 'utf8').match(/(?<=```ts\n).*?(?=```)/gs);
  const example = examples?.find((code) => code.includes(`{ ${name} }`)) ?? '';
  expect(example).not.toBe('');
  expect(types).toContain(member);
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'later.d.ts'), types.replace(member, `${member} ${added}`));
  writeFileSync(join(cwd, 'example.ts'), example.replace("'cloister'", "'./later.js'"));
  const flags = '--noEmit --strict --skipLibCheck --lib es2023 --module nodenext example.ts'.split(' ');
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  expect(spawnSync(process.execPath, [compiler, ...flags], { cwd, encoding: 'utf8' })).toMatchObject({
    stdout: '',
    status: 0,
  });
});
