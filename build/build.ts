// Makes `dist` out of the sources: main and browser-shell, the client enclave and its engine's thread, the preload, and
// the renderer. Runs under Node's type stripping; what it writes must also run on Node 20.18 and Chromium 130. Everything
// is bundled but electron, node's own modules and the packages with native parts, so a package ships no other node_modules.

import { readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'vite';
import {
  browserShellConfig,
  distFolder,
  enclaveConfig,
  mainConfig,
  preloadConfig,
  rendererConfig,
  rootFolder,
  stagingFolder,
} from './configs.ts';
import { bundledListName, packageId } from './bill-of-materials.ts';
import { bundledPackages } from './bundled-packages.ts';
import { writeLicences } from './licences.ts';
import { rename, retryWhileHeld } from '../src-enclave/common/base/rename.ts';
import { discardFolder } from '../src-enclave/common/base/discard-folder.ts';

const startedAtMs = performance.now();
const packages = bundledPackages();
try {
  await Promise.all(
    [mainConfig, browserShellConfig, enclaveConfig, preloadConfig, rendererConfig].map((make) =>
      build(make(packages.plugin)),
    ),
  );
  // A style sheet names the typeface's files, so no bundle counts it as a module.
  const bundled = new Set([...packages.found(), join(rootFolder, 'node_modules/@fontsource-variable/inter')]);
  writeLicences(join(stagingFolder, 'THIRD-PARTY-LICENCES.txt'), bundled);
  const ids = [...bundled].map((folder) => packageId(readFileSync(join(folder, 'package.json'))));
  writeFileSync(join(stagingFolder, bundledListName), JSON.stringify(ids.toSorted()));
  // On Windows, a virus scanner may still hold files of either folder.
  await retryWhileHeld(() => rm(distFolder, { recursive: true, force: true }));
  await rename(stagingFolder, distFolder);
} finally {
  discardFolder(stagingFolder);
}
process.stdout.write(`Built ${distFolder} in ${((performance.now() - startedAtMs) / 1000).toFixed(1)} s\n`);
