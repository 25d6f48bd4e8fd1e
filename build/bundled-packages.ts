// Notes which installed packages end up in the bundles, for the licences file and bundle-contents.ts. One plugin serves every bundle.

import type { Plugin } from 'vite';

export type BundledPackages = {
  readonly plugin: Plugin;
  /** Returns the folders of the packages that the bundles import, including any whose code is then dropped as unused. */
  readonly found: () => ReadonlySet<string>;
  /** The ids of the modules, ours and those of packages, that have code in a bundle. */
  readonly rendered: ReadonlySet<string>;
};

/** The folder of the installed package that a module belongs to; null for our own. */
export function packageFolder(moduleId: string): string | null {
  const path = moduleId.replace(/^\0/, '').replaceAll('\\', '/');
  return /^.*\/node_modules\/(?:@[^/]+\/)?[^/?]+(?=\/)/.exec(path)?.[0] ?? null;
}

export function bundledPackages(): BundledPackages {
  const [folders, rendered] = [new Set<string>(), new Set<string>()];
  return {
    found: () => folders,
    rendered,
    plugin: {
      name: 'bundled-packages',
      moduleParsed({ id }) {
        const folder = packageFolder(id);
        if (folder !== null) folders.add(folder);
      },
      renderChunk(_code, { modules }) {
        for (const [id, { renderedLength }] of Object.entries(modules)) if (renderedLength > 0) rendered.add(id);
      },
    },
  };
}
