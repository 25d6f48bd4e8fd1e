// Reads and writes the vault's key file. The data key is random, is wrapped with a passphrase or the operating system's keystore, and is
// never written unwrapped. Without the keystore, the passphrase or a recovery code, nobody can read the vault, including Cloister's makers.

import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { failureFor, failureWith } from '../../common/i18n/failure-messages.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { readIfThere } from '../../common/base/read-if-exists.ts';
import { keyBytes, subkeyOf, type DataKeys } from './data-keys.ts';
import {
  bySecret,
  bySecretSchema,
  sealedWith,
  unsealed,
  unwrapped,
  wrapKey,
  wrappedKeySchema,
  type Wrapping,
} from './wrapped-key.ts';
import { asFailure } from '../../common/base/failure.ts';

/** The file has this schema once the key was replaced, because a program that ignored the former keys would compute other pseudonyms. */
const withFormerKeys = 2;

const vaultFileSchema = z
  .strictObject({
    schema: z.literal([1, withFormerKeys]),
    /** The same data key, wrapped with the code of a recovery sheet. Absent if no sheet was created for this key. */
    recovery: bySecretSchema.exactOptional(),
    /** Set in a backup, so that one that has lost its manifest is not taken for a backup that never had one. */
    hasManifest: z.literal(true).exactOptional(),
    protection: wrappedKeySchema,
    /** The former keys, newest first, encrypted in one piece under the data key so that none can go missing unnoticed. */
    former: z.strictObject({ nonce: z.base64(), sealed: z.base64() }).exactOptional(),
    /** Set while some files of the vault may still have the previous key (key-change.ts). */
    isReencrypting: z.literal(true).exactOptional(),
  })
  .refine(({ schema, former }) => (schema === withFormerKeys) === (former !== undefined));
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

/** @throws Failure option-invalid if the passphrase is too short or too long; vault-locked. */
export async function keyFileFor([current, ...former]: DataKeys, wrapping: Wrapping): Promise<VaultFile> {
  const protection = await wrapKey(current, wrapping);
  if (former.length === 0) return { schema: 1, protection };
  const joined = Buffer.concat(former);
  const sealed = sealedWith(joined, subkeyOf(current, 'former-keys'));
  joined.fill(0);
  return { schema: withFormerKeys, protection, former: sealed };
}

export type OpenedKeys = { readonly file: VaultFile; readonly keys: DataKeys };

/** Creates a data key and writes it in wrapped form. @throws As `keyFileFor` does. */
export async function createDataKey(path: string, wrapping: Wrapping): Promise<OpenedKeys> {
  const keys: DataKeys = [randomBytes(keyBytes)];
  const file = await keyFileFor(keys, wrapping);
  await writeVaultFile(path, file);
  return { file, keys };
}

/** @throws Failure vault-locked, passphrase-wrong, run-invalid, state-newer. */
export async function openDataKeys(path: string, unlock: Unlock): Promise<OpenedKeys> {
  const file = await readVaultFile(path);
  if (file === null) throw failureFor('vault-locked', 'vaultAbsent');
  const current = await currentKeyOf(file, unlock);
  if (file.former === undefined) return { file, keys: [current] };
  const joined = unsealed(file.former, subkeyOf(current, 'former-keys')) ?? damagedVault();
  const former = Array.from({ length: joined.length / keyBytes }, (_, at) =>
    joined.subarray(at * keyBytes, (at + 1) * keyBytes),
  );
  return { file, keys: [current, ...former] };
}

async function currentKeyOf(file: VaultFile, { passphrase, otherReadings = [], keystore }: Unlock): Promise<Buffer> {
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

/** Returns null if there is no key file. @throws Failure state-newer, run-invalid, no-permission. */
export async function readVaultFile(path: string): Promise<VaultFile | null> {
  const bytes = await readIfThere(path).catch((error: unknown) => {
    throw asFailure(error, `reading ${path}`);
  });
  if (bytes === null) return null;
  let value: unknown;
  try {
    value = parseJsonBytes(bytes);
  } catch {
    return damagedVault();
  }
  const { data } = z.looseObject({ schema: z.number() }).safeParse(value);
  if (data !== undefined && data.schema > withFormerKeys) throw failureFor('state-newer', 'vaultKeyNewer');
  return vaultFileSchema.safeParse(value).data ?? damagedVault();
}

function damagedVault(): never {
  throw failureFor('run-invalid', 'vaultKeyDamaged');
}
