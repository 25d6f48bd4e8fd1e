// Finishes a packed folder. Out go the native parts of other systems, and what a given runtime folder holds besides the
// runtime: the app it starts when it has none, and marks of the scripts that prepared it.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Arch, type AfterPackContext } from 'electron-builder';
import { keepNativeParts } from './native-parts.ts';

/** Called by electron-builder by this name. */
export async function afterPack({ appOutDir, electronPlatformName, arch, packager }: AfterPackContext): Promise<void> {
  const resources = packager.getResourcesDir(appOutDir);
  const unpacked = join(resources, 'app.asar.unpacked');
  keepNativeParts(join(unpacked, 'node_modules'), { platform: electronPlatformName, arch: Arch[arch] });
  await rm(join(resources, 'default_app.asar'), { force: true });
  await rm(join(appOutDir, '.electron-runtime'), { force: true });
}
