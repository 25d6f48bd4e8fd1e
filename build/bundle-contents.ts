// Lists what each party's bundle contains. A source file counts with all its lines if any of its code is in the bundle. Packages that stay
// outside the bundles, such as those with native code, are not counted.

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { build, mergeConfig, type InlineConfig } from 'vite';
import { bundledPackages, packageFolder } from './bundled-packages.ts';
import { rootFolder } from './configs.ts';

export type BundleContents = {
  /** Our source files, relative to the repository's root and with forward slashes. */
  readonly files: readonly string[];
  readonly lines: number;
  readonly packages: readonly string[];
};

/** Builds a bundle and lists its contents. The bundle is written to its folder only if `isWritten` is set. */
export async function bundleContents(config: InlineConfig, { isWritten = false } = {}): Promise<BundleContents> {
  const { plugin, rendered } = bundledPackages();
  await build(mergeConfig(config, { plugins: [plugin], build: { write: isWritten } }));
  const files = [...rendered].filter((id) => packageFolder(id) === null && id.endsWith('.ts'));
  const packages = [...rendered].flatMap((id) => packageFolder(id)?.split('/node_modules/').at(-1) ?? []);
  return {
    files: files.map((file) => relative(rootFolder, file).replaceAll('\\', '/')).sort(),
    lines: files.reduce((sum, file) => sum + readFileSync(file, 'utf8').split('\n').length - 1, 0),
    packages: [...new Set(packages)].sort(),
  };
}
