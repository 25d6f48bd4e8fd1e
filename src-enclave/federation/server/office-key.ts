// Reads and protects the study office's key. Unprotected, its file is a PKCS #8 private key. Otherwise the file holds the public key, which
// a server can still read, and then the private key's seed, wrapped with the keystore or a passphrase as the key of the stored data is.

import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail, type Failure } from '../../common/base/failure.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { studyFiles } from '../../common/schemas/study/study.ts';
import { systemKeystore, type Keystore } from '../../security/storage/keystore.ts';
import {
  unsealed,
  unwrapped,
  wrapKey,
  wrappedKeySchema,
  type WrappedKey,
  type Wrapping,
} from '../../security/storage/wrapped-key.ts';

export type OfficeKey = {
  readonly publicKey: KeyObject;
  /** Null if the key is wrapped. */
  readonly privateKey: KeyObject | null;
};

const label = 'CLOISTER WRAPPED KEY';
const wrappedBlock = new RegExp(`-----BEGIN ${label}-----([^-]*)-----END ${label}-----`);
const damaged = failureMessage('officeKeyDamaged', { file: studyFiles.officeKey });

const keyFile = (folder: string): string => join(folder, studyFiles.officeKey);

/** Returns null if the key is not wrapped. @throws Failure study-invalid. */
function wrappedSeed(folder: string): WrappedKey | null {
  return orFail('study-invalid', damaged, () => {
    const block = wrappedBlock.exec(readFileSync(keyFile(folder), 'utf8'))?.[1];
    return block === undefined ? null : wrappedKeySchema.parse(parseJsonBytes(Buffer.from(block, 'base64')));
  });
}

/** Parses no key, so a process that only relays the passphrase may call it. `readOfficeKey` reports a missing file. */
export const hasPassphrase = (folder: string): boolean =>
  existsSync(keyFile(folder)) && wrappedSeed(folder)?.kind === 'passphrase';

/** @throws Failure study-invalid. */
export function readOfficeKey(folder: string): OfficeKey {
  return orFail('study-invalid', damaged, () => {
    const text = readFileSync(keyFile(folder), 'utf8');
    return { publicKey: createPublicKey(text), privateKey: wrappedBlock.test(text) ? null : createPrivateKey(text) };
  });
}

export const officeLocked = (): Failure => failureFor('office-locked', 'officeKeyLocked');

/**
 * Returns the private key.
 * @param readings The passphrase, and any other decodings of its file. A key without a passphrase ignores them.
 * @throws Failure office-locked, passphrase-wrong, study-invalid.
 */
export async function unlockOfficeKey(
  folder: string,
  readings: readonly string[],
  keystore = systemKeystore(),
): Promise<KeyObject> {
  const { publicKey, privateKey } = readOfficeKey(folder);
  if (privateKey !== null) return privateKey;
  const seed = await unwrapSeed(wrappedSeed(folder), readings, keystore);
  // An Ed25519 private key in JWK form is its public key with the seed as `d` (RFC 8037, section 2).
  const key = { ...publicKey.export({ format: 'jwk' }), d: seed.toString('base64url') };
  return createPrivateKey({ key, format: 'jwk' });
}

async function unwrapSeed(
  wrapped: WrappedKey | null,
  readings: readonly string[],
  keystore: Keystore,
): Promise<Buffer> {
  if (wrapped?.kind === 'keystore') {
    const wrapping = await keystore.read(wrapped.name);
    const seed = wrapping && unsealed(wrapped.key, wrapping);
    if (seed === null) throw failureFor('study-invalid', 'officeKeyNotInKeystore');
    return seed;
  }
  if (wrapped === null || readings.length === 0) throw officeLocked();
  const seed = await unwrapped(wrapped, readings);
  if (seed === null) throw failureFor('passphrase-wrong', 'officePassphraseWrong');
  return seed;
}

/**
 * Sets, changes or removes the passphrase, by replacing the key's file in one step. An entry in the keystore stays, because the folder
 * may be a copy of one that still needs it.
 * @param next The new passphrase, or null to leave the key unprotected.
 * @throws As `unlockOfficeKey` does, and Failure option-invalid if the new passphrase is too short or too long.
 */
export async function protectOfficeKey(
  folder: string,
  readings: readonly string[],
  next: string | null,
  keystore = systemKeystore(),
): Promise<void> {
  const key = await unlockOfficeKey(folder, readings, keystore);
  const text = await officeKeyText(key, next === null ? null : { passphrase: next, keystore });
  await writeFileAtomically(keyFile(folder), text, 0o600);
}

/**
 * Gives the other studies of a consortium the protection that their key has in `folder`, so that none keeps an old passphrase.
 * @param others Study folders, of which those with another key or without a readable one are left alone.
 * @returns The folders that were changed.
 */
export async function shareProtection(folder: string, others: readonly string[]): Promise<readonly string[]> {
  const [{ publicKey }, text] = [readOfficeKey(folder), readFileSync(keyFile(folder), 'utf8')];
  const changed = others.filter((other) => {
    try {
      return readFileSync(keyFile(other), 'utf8') !== text && readOfficeKey(other).publicKey.equals(publicKey);
    } catch {
      return false;
    }
  });
  for (const other of changed) await writeFileAtomically(keyFile(other), text, 0o600);
  return changed;
}

/** Returns the content of the key's file, which is unprotected if `wrapping` is null. @throws As `wrapKey` does. */
export async function officeKeyText(key: KeyObject, wrapping: Wrapping | null): Promise<string> {
  if (wrapping === null) return key.export({ type: 'pkcs8', format: 'pem' }).toString();
  const seed = Buffer.from(key.export({ format: 'jwk' }).d ?? '', 'base64url');
  const block = Buffer.from(JSON.stringify(await wrapKey(seed, wrapping))).toString('base64');
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
  return `${publicKey}-----BEGIN ${label}-----\n${block.match(/.{1,64}/g)?.join('\n')}\n-----END ${label}-----\n`;
}
