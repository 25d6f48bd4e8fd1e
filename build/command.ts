// `npm run build:cli`: bundles the command line into `dist-cli`, which the npm package includes. bin/bundle.js decides when it is used.

import { writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'vite';
import { bundleFolderName, digestFileName, digestOfSources } from '../bin/bundle.js';
import { discardFolder } from '../src-enclave/common/base/discard-folder.ts';
import { rename, retryWhileHeld } from '../src-enclave/common/base/rename.ts';
import { bundledPackages } from './bundled-packages.ts';
import { commandConfig, rootFolder, stagingFolder } from './configs.ts';
import { writeLicences } from './licences.ts';

const folder = join(rootFolder, bundleFolderName);
// The digest comes first, so that a file which is saved during the build makes the bundle out of date.
const digest = digestOfSources(rootFolder);
const packages = bundledPackages();
try {
  const config = commandConfig({ 'bench-engine': 'src-enclave/programs/bench/engine-process.ts' }, stagingFolder);
  // This bundle lies beside its sources and assets, so it needs no release digest of its own.
  await build({ ...config, define: {}, plugins: [packages.plugin] });
  writeLicences(join(stagingFolder, 'THIRD-PARTY-LICENCES.txt'), packages.found());
  writeFileSync(join(stagingFolder, digestFileName), digest);
  await retryWhileHeld(() => rm(folder, { recursive: true, force: true }));
  await rename(stagingFolder, folder);
} finally {
  discardFolder(stagingFolder);
}
process.stdout.write(`Built ${folder}\n`);
