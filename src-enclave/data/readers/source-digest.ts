// Computes one SHA-256 hash for a data source: a file's own hash, or for a folder a hash over the names and hashes of its files.

import { createHash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';

import { sha256OfFile } from '../../common/base/digest.ts';
import { realPathOf } from './source-file.ts';
import { listFolder } from './source-folder.ts';

/**
 * Returns the hash in hexadecimal.
 * @throws Failure if the source cannot be read.
 */
export async function sha256OfSource(path: string): Promise<string> {
  const real = await realPathOf(path);
  if (!(await stat(real)).isDirectory()) return await sha256OfFile(real);
  const hash = createHash('sha256');
  const { files } = await listFolder(real);
  for (const file of files) hash.update(`${await sha256OfFile(join(real, file))}  ${file}\n`);
  return hash.digest('hex');
}
