// Reads the collateral that the operator supplies for hospitals to verify the server's evidence: certificates, revocation lists and
// statements. The files are read again for every attestation, so one can be renewed while the server runs, by renaming a new file over it.

import { readFile, stat } from 'node:fs/promises';
import { Failure } from '../../../common/base/failure.ts';

const maxFileBytes = 150_000;
/** An evidence message holds at most sixteen items of collateral, and a host's certificate table supplies up to five of them. */
const maxFiles = 11;

async function readOne(file: string): Promise<Uint8Array> {
  const refused = (why: string, options?: ErrorOptions): Failure =>
    new Failure('option-invalid', `${file} ${why}. Pass the hardware vendor’s files with --collateral.`, options);
  let bytes: Uint8Array;
  try {
    // Only regular files are read, because a pipe could block for ever and a device might never end.
    const found = await stat(file);
    if (!found.isFile()) throw new TypeError('not a file');
    if (found.size > maxFileBytes) throw refused(`exceeds the limit of ${maxFileBytes} bytes for a collateral file`);
    bytes = new Uint8Array(await readFile(file));
  } catch (error) {
    if (error instanceof Failure) throw error;
    throw refused('cannot be read', { cause: error });
  }
  if (bytes.length === 0) throw refused('is empty');
  return bytes;
}

/** @throws Failure option-invalid if a file is missing, empty or too large, or if there are too many files. */
export async function readCollateral(files: readonly string[]): Promise<readonly Uint8Array[]> {
  if (files.length > maxFiles)
    throw new Failure(
      'option-invalid',
      `--collateral accepts at most ${maxFiles} files. Combine the certificates into one file.`,
    );
  return await Promise.all(files.map(readOne));
}
