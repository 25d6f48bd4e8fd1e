// Protects the vault's data key by wrapping it with a passphrase or with a key in the operating system's keystore. The data key is random,
// never changes and is never written unwrapped. Without the keystore, the passphrase or a recovery code, nobody can read the vault,
// including Cloister's makers.

import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { failureFor, failureWith } from '../../common/i18n/failure-messages.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { readIfThere } from '../../common/base/read-if-exists.ts';
import {
  bySecret,
  bySecretSchema,
  unsealed,
  unwrapped,
  wrapKey,
  wrappedKeySchema,
  type Wrapping,
} from './wrapped-key.ts';

const vaultFileSchema = z.strictObject({
  schema: z.literal(1),
  /** The same data key, wrapped with the code of a recovery sheet. Absent if no sheet was created. */
  recovery: bySecretSchema.exactOptional(),
  /** Set in a backup, so that one that has lost its manifest is not taken for that of an earlier release. */
  hasManifest: z.literal(true).exactOptional(),
  protection: wrappedKeySchema,
});
export type VaultFile = z.infer<typeof vaultFileSchema>;

export type Protection = VaultFile['protection']['kind'];
export type Passphrase = { readonly passphrase: string; readonly otherReadings?: readonly string[] };
/** The means of unlocking a vault. A null `passphrase` selects the keystore. */
export type Unlock = Wrapping & {
  /**
   * The passphrase as decoded from its file in other text encodings, or without trailing whitespace. These variants are tried when
   * unlocking, but never set as the passphrase.
   */
  readonly otherReadings?: readonly string[];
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
  const protection = await wrapKey(dataKey, { passphrase, keystore });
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
  await writeVaultFile(path, { ...file, recovery: await bySecret(dataKey, code) });
  return code.replaceAll(/(.{4})(?=.)/g, '$1-');
}

async function openByCode({ recovery }: VaultFile, typed: string): Promise<Buffer | null> {
  const code = plainCode(typed);
  return recovery === undefined || code === null ? null : await unwrapped(recovery, [code]);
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
