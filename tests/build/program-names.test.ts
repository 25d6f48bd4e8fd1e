// The workflow and the manual must spell the programs as electron-builder names them, because a disk may distinguish case.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const read = (path: string): string => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const config = read('electron-builder.yml');

/** A system's own `executableName` takes precedence over the general one (`productFilename` in app-builder-lib's appInfo.js). */
function programName(system: string): string | undefined {
  const own = new RegExp(String.raw`^${system}:\n(?: .*\n)*? {2}executableName: (\S+)`, 'm');
  return (own.exec(config) ?? /^executableName: (\S+)/m.exec(config))?.[1];
}

it('the program is named Cloister on macOS, and cloister elsewhere', () => {
  expect(['mac', 'win', 'linux'].map(programName)).toEqual(['Cloister', 'cloister', 'cloister']);
});

it.each(['.github/workflows/installers.yml', 'docs/deploy.md'])(
  '%s spells the program names as electron-builder does',
  (path) => {
    const spellings = (pattern: RegExp) => [...new Set(read(path).match(pattern))];
    expect(spellings(/(?<!org\.)cloister(?=\.app\b)|(?<=MacOS\/)cloister/gi)).toEqual([programName('mac')]);
    expect(spellings(/cloister(?=\.exe)/gi)).toEqual([programName('win')]);
  },
);
