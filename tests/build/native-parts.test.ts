import { globSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { keepNativeParts } from '../../build/native-parts.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const partsOf = (platform: string, arch: string, library: string): readonly string[] => [
  `@koromix/koffi-${platform}-${arch}`,
  `@libsql/${platform}-${arch}${library}`,
  `@napi-rs/keyring-${platform}-${arch}${library}`,
  `onnxruntime-node/bin/napi-v6/${platform}/${arch}`,
];
const systems = [
  ['linux', 'x64', '-gnu'],
  ['win32', 'x64', '-msvc'],
  ['darwin', 'arm64', ''],
] as const;

function installed(names: readonly string[]): string {
  const modules = temporaryFolder();
  for (const name of names) mkdirSync(join(modules, name, 'library'), { recursive: true });
  return modules;
}

it.each(systems)('a package for %s on %s keeps only its own native modules', (platform, arch, library) => {
  const all = systems.flatMap(([system, processor, suffix]) => partsOf(system, processor, suffix));
  const modules = installed([...all, '@libsql/linux-x64-musl', '@napi-rs/keyring']);
  keepNativeParts(modules, { platform, arch });
  const wanted = [...partsOf(platform, arch, library), '@napi-rs/keyring'].map((name) => join(name, 'library'));
  expect(globSync('**/library', { cwd: modules }).toSorted()).toEqual(wanted.toSorted());
});

it('packaging for Windows fails if only the Linux native modules are installed', () => {
  const modules = installed([...partsOf('linux', 'x64', '-gnu'), 'onnxruntime-node/bin/napi-v6/win32/x64']);
  expect(() => keepNativeParts(modules, { platform: 'win32', arch: 'x64' })).toThrow(
    /for win32 on x64: node_modules lacks @libsql.win32-x64-msvc, .*keyring-win32-x64-msvc, .*koffi-win32-x64\./,
  );
});
