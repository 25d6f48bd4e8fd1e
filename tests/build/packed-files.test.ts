// What the packed app finds beside its archive. `.ci/release` packs one and runs it; here the rule is held for every part that
// asks for a file of the product.

import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');

/** Folders under `assets`, by the calls in the sources; an empty one is the whole. */
function foldersAskedFor(): ReadonlySet<string> {
  const paths = globSync('src-*/**/*.{ts,tsx}', { cwd: root });
  const calls = paths.flatMap((path) => [...readFileSync(join(root, path), 'utf8').matchAll(/\bassetPath\(([^)]*)/g)]);
  const asked = calls.map(([, given = '']) => given.trim()).filter((given) => !given.startsWith('...'));
  for (const given of asked) expect(given, 'names its folder in so many words').toMatch(/^$|^'[\w-]+'/);
  return new Set(asked.map((given) => /^'([\w-]+)'/.exec(given)?.[1] ?? ''));
}

/** The lines of `extraResources`, which have neither filters nor other forms. */
function packedFolders(): readonly (readonly [from: string, to: string])[] {
  const [, lines = ''] =
    /^extraResources:\n((?: {2}.*\n)+)/m.exec(readFileSync(join(root, 'electron-builder.yml'), 'utf8')) ?? [];
  return [...lines.matchAll(/^ {2}- \{ from: (\S+), to: (\S+) \}$/gm)].map(([, from = '', to = '']) => [from, to]);
}

it('every assets folder that the code uses is included in the package', () => {
  const asked = foldersAskedFor();
  expect([...asked]).toEqual(expect.arrayContaining(['models', 'samples', 'brand', 'attestation']));
  const packed = packedFolders();
  for (const folder of asked) {
    const path = posix.join('assets', folder);
    expect(existsSync(join(root, path)), path).toBe(true);
    const isPacked = packed.some(([from, to]) => from === to && (path === from || path.startsWith(`${from}/`)));
    expect(isPacked, `${path} in electron-builder.yml`).toBe(true);
  }
});

it('the app’s id is the same in the package and in the program', () => {
  const [, id = ''] = /^appId: (\S+)$/m.exec(readFileSync(join(root, 'electron-builder.yml'), 'utf8')) ?? [];
  expect(readFileSync(join(root, 'src-main/electron/main.ts'), 'utf8')).toContain(`'${id}'`);
});
