// Locates tfjs-node, the optional native library of TensorFlow.js, without loading it.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { assetPath } from './assets.ts';

export const tfjsNodePackage = '@tensorflow/tfjs-node';

/**
 * Returns the folder whose node_modules holds tfjs-node. The default lies in Cloister's own folder, where `npm ci` does not delete it. The
 * data folder would be unsafe, because confined processes can write there.
 */
export const tfjsNodeFolder = (): string =>
  resolve(process.env['CLOISTER_TFJS_NODE'] || join(dirname(assetPath()), '.tfjs-node'));

/** Node also searches the folders above, so this finds a copy that was installed beside Cloister as its peer dependency. */
export const tfjsNodeRequire = (): NodeJS.Require => createRequire(join(tfjsNodeFolder(), 'package.json'));

/** True if the user has named a folder for tfjs-node or has installed it, whether or not it works. */
export function isTfjsNodeRequested(): boolean {
  if (process.env['CLOISTER_TFJS_NODE'] || existsSync(tfjsNodeFolder())) return true;
  const searched = tfjsNodeRequire().resolve.paths(tfjsNodePackage) ?? [];
  return searched.some((folder) => existsSync(join(folder, tfjsNodePackage)));
}
