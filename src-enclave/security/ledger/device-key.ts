// Manages the Ed25519 key that signs this computer's audit chain. It is created on first use and kept in the chain's folder, readable by
// this user only. Anyone who has it can forge a chain that verifies, which is why heads are also deposited elsewhere.

import { createPrivateKey, createPublicKey, generateKeyPairSync, sign, verify, type KeyObject } from 'node:crypto';
import { chmod, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { canonicalJson } from '../../common/base/digest.ts';
import { hasCode } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';

const keyFileName = 'device-key.pem';
/** The DER prefix that precedes the 32 key bytes in an Ed25519 SubjectPublicKeyInfo (RFC 8410). */
const keyPrefix = Buffer.from('302a300506032b6570032100', 'hex');

export type DeviceKey = {
  /** The public key: 32 bytes in hexadecimal. */
  readonly publicKey: string;
  readonly sign: (statement: object) => string;
};

/**
 * Opens a folder's device key and removes other users' access to its file.
 * @param mayCreate Pass true only if there is no chain yet. The lost key of an existing chain must not be silently replaced.
 * @throws Failure run-invalid. File system errors are passed on unchanged.
 */
export async function openDeviceKey(folder: string, mayCreate: boolean): Promise<DeviceKey> {
  const path = join(folder, keyFileName);
  let text: string | null = null;
  try {
    text = await readFile(path, 'utf8');
    if (process.platform !== 'win32' && ((await stat(path)).mode & 0o077) !== 0) await chmod(path, 0o600);
  } catch (error) {
    if (!hasCode(error, 'ENOENT')) throw error;
  }
  if (text !== null) return readKey(text);
  if (!mayCreate) throw failureFor('run-invalid', 'auditKeyMissing');
  const { privateKey } = generateKeyPairSync('ed25519');
  await writeFileAtomically(path, privateKey.export({ type: 'pkcs8', format: 'pem' }), 0o600);
  return keyOf(privateKey);
}

function readKey(text: string): DeviceKey {
  try {
    const privateKey = createPrivateKey(text);
    if (privateKey.asymmetricKeyType !== 'ed25519') throw new TypeError('the key is not an Ed25519 key');
    return keyOf(privateKey);
  } catch (error) {
    throw failureFor('run-invalid', 'auditKeyDamaged', {}, { cause: error });
  }
}

function keyOf(privateKey: KeyObject): DeviceKey {
  const der = createPublicKey(privateKey).export({ format: 'der', type: 'spki' });
  return {
    publicKey: der.subarray(keyPrefix.length).toString('hex'),
    sign: (statement) => sign(null, Buffer.from(canonicalJson(statement)), privateKey).toString('base64'),
  };
}

/** Verifies signatures for one public key, which `verifierOf` takes as 32 bytes in hexadecimal. */
export type Verifier = (statement: object, signature: string) => boolean;

export function verifierOf(publicKey: string): Verifier {
  const der = Buffer.concat([keyPrefix, Buffer.from(publicKey, 'hex')]);
  const key = createPublicKey({ key: der, format: 'der', type: 'spki' });
  return (statement, signature) =>
    verify(null, Buffer.from(canonicalJson(statement)), key, Buffer.from(signature, 'base64'));
}
