// The loader of the TypeScript sources, in a made-up installation under node_modules, where Node itself refuses TypeScript.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function installation() {
  const folder = temporaryFolder();
  const [root, cache] = [join(folder, 'node_modules', 'cloister'), join(folder, 'cache')];
  const [loader, main] = [join(root, 'bin', 'strip-types.js'), join(root, 'src-enclave', 'main.ts')];
  const setAnswer = (answer: string): void =>
    writeFileSync(join(root, 'src-enclave', 'answer.ts'), `export const answer: string = '${answer}';`);
  cpSync(join(import.meta.dirname, '../../../bin/strip-types.js'), loader);
  mkdirSync(join(root, 'src-enclave'));
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  writeFileSync(main, "import { answer } from './answer.ts'; process.stdout.write(answer as string);");
  setAnswer('ε = 3');
  return {
    cache,
    setAnswer,
    entries: (): string[] => readdirSync(join(cache, 'stripped')).map((name) => join(cache, 'stripped', name)),
    run: (env: NodeJS.ProcessEnv = { NODE_COMPILE_CACHE: cache }): string =>
      execFileSync(process.execPath, [`--import=${pathToFileURL(loader).href}`, main], { env, encoding: 'utf8' }),
  };
}

describe('loading the sources', () => {
  it('strips each file once, and again when it changes', () => {
    const { run, entries, setAnswer } = installation();
    expect(run()).toBe('ε = 3');
    for (const entry of entries()) utimesSync(entry, 1000, 1000);
    expect(run()).toBe('ε = 3');
    expect(entries().map((entry) => statSync(entry).mtimeMs)).toEqual([1_000_000, 1_000_000]);
    setAnswer('ε = 8');
    expect(run()).toBe('ε = 8');
    expect(entries()).toHaveLength(2);
  });

  it('replaces cache entries that a crash left incomplete', () => {
    const { run, entries } = installation();
    run();
    const whole = entries().map((entry) => readFileSync(entry, 'utf8'));
    for (const entry of entries()) writeFileSync(entry, readFileSync(entry).subarray(0, -9));
    expect(run()).toBe('ε = 3');
    expect(entries().map((entry) => readFileSync(entry, 'utf8'))).toEqual(whole);
  });

  it('works without a cache, and with one that cannot be written', () => {
    const { run, cache } = installation();
    expect(run({})).toBe('ε = 3');
    writeFileSync(cache, 'This is a file, not a folder.');
    expect(run()).toBe('ε = 3');
  });
});
