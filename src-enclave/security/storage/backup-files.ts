// Copies and verifies the files of a backup. Its manifest lists them with their hashes, and is encrypted and authenticated with the data
// key. Files are read only through `open` and a flat `readdir`, because the app's confined process can reach a chosen folder in no other way.

import { createHash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { mkdir, open, readdir, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { sha256OfFile } from '../../common/base/digest.ts';
import { hasCode, type Failure } from '../../common/base/failure.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { readSealedFile, writeSealedFile } from './sealed-file.ts';
import { bySecretSchema } from './wrapped-key.ts';

/** A relative path with forward slashes. No part of it begins with a dot, so it cannot leave its folder. */
const innerPath = /^\w[\w.-]*(\/\w[\w.-]*)*$/;
const pathSchema = z.string().regex(innerPath);

const manifestSchema = z.object({
  /** The SHA-256 of each file, except the key file and the manifest. */
  files: z.record(pathSchema, z.hex()),
  /** Maps each model's folder in the data folder, and then each of its files, to the encrypted copy in the backup. */
  models: z.record(pathSchema, z.record(pathSchema, pathSchema)),
  /** The recovery sheet's copy of the key is kept here instead of in the key file, so that the sheet does not open the backup. */
  recovery: bySecretSchema.optional(),
  createdAtMs: z.number().optional(),
  /** The version of Cloister that made the backup. */
  release: z.string().optional(),
});
export type Manifest = z.infer<typeof manifestSchema>;

const manifestFile = 'manifest';

export const incompleteBackup = (file: string): Failure => failureFor('dataset-damaged', 'backupIncomplete', { file });

/** Lists the files in a folder and its subfolders, without locks, temporary files and those that file managers hide there. */
export async function filesIn(folder: string): Promise<string[]> {
  const files: string[] = [];
  for (const name of existsSync(folder) ? (await readdir(folder)).sort() : []) {
    if (!innerPath.test(name) || name.endsWith('.tmp')) continue;
    const path = join(folder, name);
    if ((await stat(path)).isDirectory()) files.push(...(await filesIn(path)).map((file) => `${name}/${file}`));
    else files.push(name);
  }
  return files;
}

/** Opens the file only when the first piece is wanted, so that a stream is never left without a reader for its errors. */
export async function* piecesOf(path: string): AsyncGenerator<Uint8Array, void, undefined> {
  yield* createReadStream(path);
}

/** Writes a new file that only its owner can read, and returns its SHA-256 once it is on disk. */
export async function writeDurably(path: string, pieces: AsyncIterable<Uint8Array>): Promise<string> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const hash = createHash('sha256');
  const file = await open(path, 'wx', 0o600);
  try {
    for await (const piece of pieces) {
      hash.update(piece);
      await file.writeFile(piece);
    }
    await file.sync();
  } finally {
    await file.close();
  }
  await syncFolder(dirname(path));
  return hash.digest('hex');
}

export async function writeManifest(folder: string, key: Uint8Array, manifest: Manifest): Promise<void> {
  await writeSealedFile(join(folder, manifestFile), key, Buffer.from(JSON.stringify(manifest)));
}

/** Reads every file of a backup, and returns the manifest that they match. @throws Failure dataset-damaged. */
export async function verifiedManifest(folder: string, key: Uint8Array): Promise<Manifest> {
  const bytes = await readSealedFile(join(folder, manifestFile), key).catch((error: unknown) => {
    if (hasCode(error, 'dataset-damaged')) return null;
    throw error;
  });
  if (bytes === null) throw incompleteBackup(manifestFile);
  const manifest = manifestSchema.parse(parseJsonBytes(bytes));
  for (const [file, sha256] of Object.entries(manifest.files)) {
    const path = join(folder, file);
    if (!existsSync(path) || (await sha256OfFile(path)) !== sha256) throw incompleteBackup(file);
  }
  return manifest;
}
