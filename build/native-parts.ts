// The packages with native parts. They are not bundled, and a package of Cloister holds those of its own system alone.

import { existsSync, globSync, rmSync } from 'node:fs';
import { join } from 'node:path';

export type Target = { readonly platform: string; readonly arch: string };

/** As the Rust packages name a target. */
function triple({ platform, arch }: Target): string {
  const library: Readonly<Record<string, string>> = { linux: '-gnu', win32: '-msvc' };
  return `${platform}-${arch}${library[platform] ?? ''}`;
}

/** Under node_modules: where the parts of all systems lie, and what stands for the stars in that of one. */
const parts: readonly (readonly [all: string, own: (target: Target) => string])[] = [
  ['onnxruntime-node/bin/napi-v6/*/*', ({ platform, arch }) => `${platform}/${arch}`],
  ['@libsql/*', triple],
  ['@napi-rs/keyring-*', triple],
  ['@koromix/koffi-*', ({ platform, arch }) => `${platform}-${arch}`],
];

/** Folders of the native parts that are packages of their own, of whatever systems are installed. */
export function nativePackages(modules: string): readonly string[] {
  const patterns = parts.map(([all]) => all).filter((all) => all.startsWith('@'));
  return globSync(patterns, { cwd: modules }).map((name) => join(modules, name));
}

/** Removes those of other systems from a packed node_modules. @throws where one of the target's is not there. */
export function keepNativeParts(modules: string, target: Target): void {
  const wanted = parts.map(([all, own]) => join(all.replace(/\*.*/, own(target))));
  const missing = wanted.filter((name) => !existsSync(join(modules, name)));
  if (missing.length > 0)
    throw new Error(
      `No package can be made for ${target.platform} on ${target.arch}: node_modules lacks ${missing.join(', ')}. Run npm ci and npm run package on such a computer (docs/install.md#requirements).`,
    );
  for (const [all] of parts)
    for (const name of globSync(all, { cwd: modules }))
      if (!wanted.includes(name)) rmSync(join(modules, name), { recursive: true });
}
