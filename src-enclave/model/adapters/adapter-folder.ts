// Finds the adapter in a folder that the user named.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** @param path The folder of a run, of a hospital's study or of an adapter. */
export function adapterFolder(path: string): string {
  const inside = ['adapter', 'SIMULATED-adapter'].map((name) => join(path, name));
  return inside.find((folder) => existsSync(join(folder, 'adapter_model.safetensors'))) ?? path;
}
