// Reads and protects the study office's key. Without a passphrase, its file is a PKCS #8 private key. With one, the file holds the public
// key, which a server can still read, and then the private key's seed, wrapped in the same way as the key of the stored data.

import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail, type Failure } from '../../common/base/failure.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { studyFiles } from '../../common/schemas/study/study.ts';
import { byPassphrase, recoverySchema, unwrapped } from '../../security/storage/vault-key.ts';

export type OfficeKey = {
  readonly publicKey: KeyObject;
  /** Null if the key has a passphrase. */
  readonly privateKey: KeyObject | null;
};

const label = 'CLOISTER WRAPPED KEY';
const wrappedBlock = new RegExp(`-----BEGIN ${label}-----([^-]*)-----END ${label}-----`);
const damaged = failureMessage('officeKeyDamaged', { file: studyFiles.officeKey });

const keyFile = (folder: string): string => join(folder, studyFiles.officeKey);

/** Parses no key, so a process that only relays the passphrase may call it. `readOfficeKey` reports a missing file. */
export const hasPassphrase = (folder: string): boolean =>
  existsSync(keyFile(folder)) && wrappedBlock.test(readFileSync(keyFile(folder), 'utf8'));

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
export async function unlockOfficeKey(folder: string, readings: readonly string[]): Promise<KeyObject> {
  const { publicKey, privateKey } = readOfficeKey(folder);
  if (privateKey !== null) return privateKey;
  if (readings.length === 0) throw officeLocked();
  const wrapped = orFail('study-invalid', damaged, () => {
    const [, block = ''] = wrappedBlock.exec(readFileSync(keyFile(folder), 'utf8')) ?? [];
    return recoverySchema.loose().parse(parseJsonBytes(Buffer.from(block, 'base64')));
  });
  const seed = await unwrapped(wrapped, readings);
  if (seed === null) throw failureFor('passphrase-wrong', 'officePassphraseWrong');
  // An Ed25519 private key in JWK form is its public key with the seed as `d` (RFC 8037, section 2).
  const key = { ...publicKey.export({ format: 'jwk' }), d: seed.toString('base64url') };
  return createPrivateKey({ key, format: 'jwk' });
}

/**
 * Sets, changes or removes the passphrase, by replacing the key's file in one step.
 * @param next The new passphrase, or null for none.
 * @throws As `unlockOfficeKey` does, and Failure option-invalid if the new passphrase is too short or too long.
 */
export async function protectOfficeKey(
  folder: string,
  readings: readonly string[],
  next: string | null,
): Promise<void> {
  const key = await unlockOfficeKey(folder, readings);
  const text = next === null ? key.export({ type: 'pkcs8', format: 'pem' }) : await wrappedText(key, next);
  await writeFileAtomically(keyFile(folder), text, 0o600);
}

async function wrappedText(key: KeyObject, passphrase: string): Promise<string> {
  const seed = Buffer.from(key.export({ format: 'jwk' }).d ?? '', 'base64url');
  const block = Buffer.from(JSON.stringify(await byPassphrase(seed, passphrase))).toString('base64');
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
  return `${publicKey}-----BEGIN ${label}-----\n${block.match(/.{1,64}/g)?.join('\n')}\n-----END ${label}-----\n`;
}
