// Finds the adapter in a folder that the user named.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** @param path A run folder, a hospital's study folder or an adapter folder. */
export function adapterFolder(path: string): string {
  const inside = ['adapter', 'SIMULATED-adapter'].map((name) => join(path, name));
  return inside.find((folder) => existsSync(join(folder, 'adapter_model.safetensors'))) ?? path;
}
