// Wraps a 32-byte key with AES-256-GCM, under a key that is derived from a passphrase or held in the operating system's keystore. The
// stored data's key and a study office's key are protected in this way.

import { randomBytes, scrypt } from 'node:crypto';
import { z } from 'zod';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Keystore } from './keystore.ts';
import { seal, unseal } from '../../common/base/aes-gcm.ts';

/** The scrypt parameters, which take 128 MiB and about half a second (RFC 7914; OWASP's values for interactive use). */
const scryptCost = { N: 131_072, r: 8, p: 1 } as const;
export const minPassphraseLength = 12;
const maxPassphraseLength = 1024;

const sealedKeySchema = z.strictObject({
  nonce: z.base64().length(16),
  /** The encrypted 32-byte key and its 16-byte tag. */
  sealed: z.base64().length(64),
});
type SealedKey = z.infer<typeof sealedKeySchema>;

export const bySecretSchema = z.strictObject({
  scrypt: z.strictObject({
    N: z.int().min(16_384).max(1_048_576),
    r: z.int().min(8).max(16),
    p: z.int().min(1).max(4),
    salt: z.base64().length(44),
  }),
  key: sealedKeySchema,
});
type BySecret = z.infer<typeof bySecretSchema>;

export const wrappedKeySchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('keystore'), name: z.string().regex(/^vault-[0-9a-f]{16}$/), key: sealedKeySchema }),
  bySecretSchema.extend({ kind: z.literal('passphrase') }),
]);
export type WrappedKey = z.infer<typeof wrappedKeySchema>;

/** What a key is wrapped with. A null `passphrase` selects the keystore. */
export type Wrapping = { readonly passphrase: string | null; readonly keystore: Keystore };

/** @throws Failure option-invalid if the passphrase is too short or too long; vault-locked if there is no keystore. */
export async function wrapKey(key: Uint8Array, { passphrase, keystore }: Wrapping): Promise<WrappedKey> {
  return passphrase === null ? await byKeystore(key, keystore) : await byPassphrase(key, passphrase);
}

async function byKeystore(key: Uint8Array, keystore: Keystore): Promise<WrappedKey> {
  if (!(await keystore.isAvailable())) throw failureFor('vault-locked', 'keystoreAbsent');
  const wrapping = randomBytes(32);
  const name = `vault-${randomBytes(8).toString('hex')}`;
  await keystore.write(name, wrapping);
  return { kind: 'keystore', name, key: sealedWith(key, wrapping) };
}

/** @throws Failure option-invalid if the passphrase is too short or too long. */
async function byPassphrase(key: Uint8Array, passphrase: string): Promise<WrappedKey> {
  if (passphrase.length < minPassphraseLength || passphrase.length > maxPassphraseLength)
    throw failureFor('option-invalid', 'passphraseLength', {
      min: String(minPassphraseLength),
      max: String(maxPassphraseLength),
    });
  return { kind: 'passphrase', ...(await bySecret(key, passphrase)) };
}

export async function bySecret(key: Uint8Array, secret: string): Promise<BySecret> {
  const salt = randomBytes(32);
  const wrapping = await derive(secret, salt, scryptCost);
  return { scrypt: { ...scryptCost, salt: salt.toString('base64') }, key: sealedWith(key, wrapping) };
}

/** Returns the wrapped key, or null if none of the secrets opens it. */
export async function unwrapped(
  { scrypt: { salt, ...cost }, key }: BySecret,
  secrets: readonly string[],
): Promise<Buffer | null> {
  for (const secret of secrets) {
    const opened = unsealed(key, await derive(secret, Buffer.from(salt, 'base64'), cost));
    if (opened !== null) return opened;
  }
  return null;
}

type Cost = { readonly N: number; readonly r: number; readonly p: number };

/** Derives a 32-byte key from a passphrase with scrypt. The passphrase is normalised to NFKC, so that it matches on any keyboard. */
async function derive(passphrase: string, salt: Uint8Array, { N, r, p }: Cost): Promise<Buffer> {
  return await new Promise((resolve, reject) => {
    const maxmem = 256 * N * r;
    scrypt(passphrase.normalize('NFKC'), salt, 32, { N, r, p, maxmem }, (error, key) => {
      if (error === null) resolve(key);
      else reject(error);
    });
  });
}

export function sealedWith(key: Uint8Array, wrapping: Uint8Array): SealedKey {
  const nonce = randomBytes(12);
  return { nonce: nonce.toString('base64'), sealed: seal(wrapping, nonce, key).toString('base64') };
}

/** Returns null if the key was sealed with another one, or is damaged. */
export function unsealed({ nonce, sealed }: SealedKey, wrapping: Uint8Array): Buffer | null {
  return unseal(wrapping, Buffer.from(nonce, 'base64'), Buffer.from(sealed, 'base64'));
}
