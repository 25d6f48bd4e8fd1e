// Stores files that belong to audit entries but must not be exported with them. An entry names its attachment by hash, so the chain also
// protects it from changes. The caller encrypts the content.

import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder, writeFileAtomically } from '../../common/base/atomic-file.ts';
import { sha256Hex } from '../../common/base/digest.ts';
import { hasCode } from '../../common/base/failure.ts';
import { asReadFailure } from './read-chain.ts';
import { asLogFailure } from './segment-writer.ts';

const attachmentsIn = (folder: string): string => join(folder, 'attachments');

/** Returns the attachment's hash once it is on disk. @throws Failure disk-full, no-permission. */
export async function writeAttachment(folder: string, bytes: Uint8Array): Promise<string> {
  const hash = sha256Hex(bytes);
  try {
    const created = await mkdir(attachmentsIn(folder), { recursive: true, mode: 0o700 });
    if (created !== undefined) await syncFolder(folder);
  } catch (error) {
    throw asLogFailure(error);
  }
  await writeFileAtomically(join(attachmentsIn(folder), hash), bytes, 0o600);
  return hash;
}

/** Returns null if the attachment is missing or was changed. @throws Failure no-permission. */
export async function readAttachment(folder: string, hash: string): Promise<Buffer | null> {
  try {
    const bytes = await readFile(join(attachmentsIn(folder), hash));
    return sha256Hex(bytes) === hash ? bytes : null;
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return null;
    throw asReadFailure(error);
  }
}
