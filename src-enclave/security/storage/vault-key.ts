// Protects the vault's data key by wrapping it with a passphrase or with a key in the operating system's keystore. The data key is random,
// never changes and is never written unwrapped. Without the keystore, the passphrase or a recovery code, nobody can read the vault,
// including Cloister's makers.

import { createCipheriv, createDecipheriv, randomBytes, scrypt } from 'node:crypto';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { failureFor, failureWith } from '../../common/i18n/failure-messages.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { readIfThere } from '../../common/base/read-if-exists.ts';
import type { Keystore } from './keystore.ts';

/** The scrypt parameters, which take 128 MiB and about half a second (RFC 7914; OWASP's values for interactive use). */
const scryptCost = { N: 131_072, r: 8, p: 1 } as const;
export const minPassphraseLength = 12;
const maxPassphraseLength = 1024;

const sealedKeySchema = z.strictObject({
  nonce: z.base64().length(16),
  /** The encrypted 32-byte key and its 16-byte tag. */
  sealed: z.base64().length(64),
});

const scryptSchema = z.strictObject({
  N: z.int().min(16_384).max(1_048_576),
  r: z.int().min(8).max(16),
  p: z.int().min(1).max(4),
  salt: z.base64().length(44),
});

export const recoverySchema = z.strictObject({ scrypt: scryptSchema, key: sealedKeySchema });

const vaultFileSchema = z.strictObject({
  schema: z.literal(1),
  /** The same data key, wrapped with the code of a recovery sheet. Absent if no sheet was created. */
  recovery: recoverySchema.exactOptional(),
  /** Set in a backup, so that one that has lost its manifest is not taken for that of an earlier release. */
  hasManifest: z.literal(true).exactOptional(),
  protection: z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('keystore'),
      name: z.string().regex(/^vault-[0-9a-f]{16}$/),
      key: sealedKeySchema,
    }),
    z.strictObject({
      kind: z.literal('passphrase'),
      scrypt: scryptSchema,
      key: sealedKeySchema,
    }),
  ]),
});
export type VaultFile = z.infer<typeof vaultFileSchema>;

export type Protection = VaultFile['protection']['kind'];
export type Passphrase = { readonly passphrase: string; readonly otherReadings?: readonly string[] };
/** The means of unlocking a vault. A null `passphrase` selects the keystore. */
export type Unlock = {
  readonly passphrase: string | null;
  /**
   * The passphrase as decoded from its file in other text encodings, or without trailing whitespace. These variants are tried when
   * unlocking, but never set as the passphrase.
   */
  readonly otherReadings?: readonly string[];
  readonly keystore: Keystore;
};

/**
 * Returns how the vault is protected, or null if there is no vault yet.
 * @throws Failure state-newer, run-invalid.
 */
export async function protectionOf(path: string): Promise<Protection | null> {
  return (await readVaultFile(path))?.protection.kind ?? null;
}

/**
 * Creates a data key and writes it in wrapped form.
 * @throws Failure option-invalid if the passphrase is too short or too long; vault-locked.
 */
export async function createDataKey(path: string, unlock: Unlock): Promise<Buffer> {
  const dataKey = randomBytes(32);
  await wrapDataKey(path, dataKey, unlock);
  return dataKey;
}

/** Wraps the data key again, replacing the previous passphrase or keystore entry. A recovery code stays valid. */
export async function wrapDataKey(path: string, dataKey: Uint8Array, { passphrase, keystore }: Unlock): Promise<void> {
  const before = await readVaultFile(path);
  const protection =
    passphrase === null ? await byKeystore(dataKey, keystore) : await byPassphrase(dataKey, passphrase);
  await writeVaultFile(path, { ...before, schema: 1, protection });
  if (before?.protection.kind === 'keystore') await keystore.remove(before.protection.name);
}

/** @throws Failure vault-locked, passphrase-wrong, run-invalid, state-newer. */
export async function openDataKey(path: string, { passphrase, otherReadings = [], keystore }: Unlock): Promise<Buffer> {
  const file = await readVaultFile(path);
  if (file === null) throw failureFor('vault-locked', 'vaultAbsent');
  const { protection } = file;
  const recovered = passphrase === null ? null : await openByCode(file, passphrase);
  if (recovered !== null) return recovered;
  if (protection.kind === 'keystore') {
    const wrapping = await keystore.read(protection.name);
    if (wrapping === null) throw failureFor('vault-locked', 'keystoreWithoutKey');
    return unsealed(protection.key, wrapping) ?? damagedVault();
  }
  if (passphrase === null) throw failureFor('vault-locked', 'vaultNeedsPassphrase');
  const dataKey = await unwrapped(protection, [passphrase, ...otherReadings]);
  if (dataKey === null) throw failureWith('passphrase-wrong', { code: 'prompts.passphraseWrong' });
  return dataKey;
}

/** Returns the wrapped key, or null if none of the secrets opens it. */
export async function unwrapped(
  { scrypt: { salt, ...cost }, key }: NonNullable<VaultFile['recovery']>,
  secrets: readonly string[],
): Promise<Buffer | null> {
  for (const secret of secrets) {
    const opened = unsealed(key, await derive(secret, Buffer.from(salt, 'base64'), cost));
    if (opened !== null) return opened;
  }
  return null;
}

/** The alphabet of recovery codes, which omits letters and digits that are easily confused. */
const codeAlphabet = '23456789ABCDEFGHJKLMNPQRSTUVWXYZ';
const codeLength = 28;
const codePattern = new RegExp(`^[${codeAlphabet}]{${codeLength}}$`);

/** Normalises a typed recovery code to capitals without dashes or spaces. Returns null if it does not have the form of a code. */
function plainCode(typed: string): string | null {
  const code = typed.toUpperCase().replaceAll(/[\s-]/g, '');
  return codePattern.test(code) ? code : null;
}

/**
 * Creates a recovery code that also opens the vault, and invalidates the previous one. The code is returned in groups of four characters
 * and is not stored.
 */
export async function makeRecoveryCode(path: string, dataKey: Uint8Array): Promise<string> {
  const file = await readVaultFile(path);
  if (file === null) throw failureFor('vault-locked', 'vaultAbsent');
  // The alphabet has 32 characters, so five bits of each byte select one without bias.
  const code = Array.from(randomBytes(codeLength), (byte) => codeAlphabet[byte & 31]).join('');
  const { scrypt: parameters, key } = await wrappedBy(code, dataKey);
  await writeVaultFile(path, { ...file, recovery: { scrypt: parameters, key } });
  return code.replaceAll(/(.{4})(?=.)/g, '$1-');
}

async function openByCode({ recovery }: VaultFile, typed: string): Promise<Buffer | null> {
  const code = plainCode(typed);
  return recovery === undefined || code === null ? null : await unwrapped(recovery, [code]);
}

async function byKeystore(dataKey: Uint8Array, keystore: Keystore): Promise<VaultFile['protection']> {
  if (!(await keystore.isAvailable())) throw failureFor('vault-locked', 'keystoreAbsent');
  const wrapping = randomBytes(32);
  const name = `vault-${randomBytes(8).toString('hex')}`;
  await keystore.write(name, wrapping);
  return { kind: 'keystore', name, key: sealedWith(dataKey, wrapping) };
}

/** @throws Failure option-invalid if the passphrase is too short or too long. */
export async function byPassphrase(dataKey: Uint8Array, passphrase: string): Promise<VaultFile['protection']> {
  if (passphrase.length < minPassphraseLength || passphrase.length > maxPassphraseLength)
    throw failureFor('option-invalid', 'passphraseLength', {
      min: String(minPassphraseLength),
      max: String(maxPassphraseLength),
    });
  return { kind: 'passphrase', ...(await wrappedBy(passphrase, dataKey)) };
}

async function wrappedBy(secret: string, dataKey: Uint8Array): Promise<NonNullable<VaultFile['recovery']>> {
  const salt = randomBytes(32);
  const wrapping = await derive(secret, salt, scryptCost);
  return { scrypt: { ...scryptCost, salt: salt.toString('base64') }, key: sealedWith(dataKey, wrapping) };
}

type Cost = { readonly N: number; readonly r: number; readonly p: number };

/** Derives a 32-byte key from a passphrase with scrypt. The passphrase is normalised to NFKC, so that it matches on any keyboard. */
export async function derive(passphrase: string, salt: Uint8Array, { N, r, p }: Cost): Promise<Buffer> {
  return await new Promise((resolve, reject) => {
    const maxmem = 256 * N * r;
    scrypt(passphrase.normalize('NFKC'), salt, 32, { N, r, p, maxmem }, (error, key) => {
      if (error === null) resolve(key);
      else reject(error);
    });
  });
}

function sealedWith(dataKey: Uint8Array, wrapping: Uint8Array): VaultFile['protection']['key'] {
  const nonce = randomBytes(12);
  const cipher = createCipheriv('aes-256-gcm', wrapping, nonce);
  const sealed = Buffer.concat([cipher.update(dataKey), cipher.final(), cipher.getAuthTag()]);
  return { nonce: nonce.toString('base64'), sealed: sealed.toString('base64') };
}

function unsealed({ nonce, sealed }: VaultFile['protection']['key'], wrapping: Uint8Array): Buffer | null {
  const bytes = Buffer.from(sealed, 'base64');
  try {
    const decipher = createDecipheriv('aes-256-gcm', wrapping, Buffer.from(nonce, 'base64'), { authTagLength: 16 });
    decipher.setAuthTag(bytes.subarray(32));
    return Buffer.concat([decipher.update(bytes.subarray(0, 32)), decipher.final()]);
  } catch {
    return null;
  }
}

export async function writeVaultFile(path: string, file: VaultFile): Promise<void> {
  await writeFileAtomically(path, `${JSON.stringify(file, null, 2)}\n`, 0o600);
}

/** Returns null if there is no key file. @throws Failure state-newer, run-invalid. */
export async function readVaultFile(path: string): Promise<VaultFile | null> {
  const bytes = await readIfThere(path);
  if (bytes === null) return null;
  let value: unknown;
  try {
    value = parseJsonBytes(bytes);
  } catch {
    return damagedVault();
  }
  const { data } = z.looseObject({ schema: z.number() }).safeParse(value);
  if (data !== undefined && data.schema > 1) throw failureFor('state-newer', 'vaultKeyNewer');
  return vaultFileSchema.safeParse(value).data ?? damagedVault();
}

function damagedVault(): never {
  throw failureFor('run-invalid', 'vaultKeyDamaged');
}
