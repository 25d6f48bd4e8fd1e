import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { canLinkFolders } from '../support/capabilities.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const refused = [
  `new Failure('cancelled', 'Stopped.');`,
  `new Failure('cancelled', text);`,
  `(why: string) => new Failure('cancelled', why);`,
  `orFail('cancelled', error.message, work);`,
  `class Stopped extends Failure { constructor() { super('cancelled', 'Stopped.'); } }`,
];
const permitted = [
  `new Failure('cancelled', failureMessage('stopped'));`,
  `new Failure('cancelled', text, { sentence });`,
];
const probe = [...refused, ...permitted, `const text = 'Stopped.';`].join('\n');

it.runIf(canLinkFolders)('oxlint refuses a literal message where a screen could show it', () => {
  const root = temporaryFolder();
  for (const file of ['oxlint.config.ts', 'build/lint-rules.ts', 'build/layers.ts', 'package.json'])
    cpSync(file, join(root, file));
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  for (const file of ['src-enclave/programs/hospital/shown.ts', 'src-enclave/programs/cli/printed.ts']) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), probe);
  }
  const command = [resolve('node_modules/oxlint/bin/oxlint'), '--format=unix', 'src-enclave'];
  const { stdout } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  const places = stdout.match(/\w+\.ts:\d+(?=:\d+: The app cannot translate)/g);
  expect(places?.toSorted()).toEqual(refused.map((_, line) => `shown.ts:${line + 1}`));
});
