import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Runs it in a folder without dependencies, as before an installation. */
function installed(environment: Readonly<Record<string, string>>) {
  const script = join(temporaryFolder(), 'before-install.mjs');
  copyFileSync(join(import.meta.dirname, '../../bin/before-install.js'), script);
  return spawnSync(process.execPath, [script], { env: environment, encoding: 'utf8' });
}

it('refuses a global install from a git URL, and suggests npm pack', () => {
  // As npm 10 and 11 start it for `npm install -g git+file:///…`.
  const { status, stderr } = installed({ _PACOTE_NO_PREPARE_: 'git+file:///cloister#1', npm_config_global: 'true' });
  expect([status, stderr]).toEqual([1, expect.stringMatching(/-g from a git address\. Run `npm pack`/)]);
});

it.each([{}, { npm_config_global: 'true' }, { _PACOTE_NO_PREPARE_: 'git+file:///cloister#1' }])(
  'allows any other install: %j',
  (environment) => expect(installed(environment)).toMatchObject({ status: 0, stderr: '' }),
);
