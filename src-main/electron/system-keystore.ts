// Protects the main process's secrets with the operating system's keystore. Newer Electron versions have an asynchronous API (the only one
// in Electron 46), and older ones have only a synchronous API. Each can decrypt what the other encrypted.

import type { Shell } from '../services/shell.ts';

/** The parts of Electron's `safeStorage` that are used. Either the synchronous or the asynchronous methods may be missing. */
export type SafeStorage = {
  isEncryptionAvailable?(): boolean;
  encryptString?(text: string): Buffer;
  decryptString?(bytes: Buffer): string;
  isAsyncEncryptionAvailable?(): Promise<boolean>;
  encryptStringAsync?(text: string): Promise<Buffer>;
  decryptStringAsync?(bytes: Buffer): Promise<{ readonly result: string }>;
};

/** The first byte of a stored secret records whether the rest is encrypted, because the keystore may appear or disappear later. */
const plainMark = 0;
const encryptedMark = 1;

/** The prefix of ciphertext that Linux produces without a keyring. It uses a publicly known key, so it does not count as encryption. */
const knownKeyMark = 'v10';

/**
 * Returns functions that protect secrets with the keystore. The keystore is accessed only when one is called, because macOS may prompt the
 * user.
 */
export function systemSecrets(storage: SafeStorage, platform: string): Shell['secrets'] {
  const encrypt = async (text: string): Promise<Buffer | null> => {
    const isAvailable = (await storage.isAsyncEncryptionAvailable?.()) ?? storage.isEncryptionAvailable?.() ?? false;
    if (!isAvailable) return null;
    // The asynchronous API is "available" even without a key, and then rejects (Electron, electron_api_safe_storage.cc).
    const bytes = storage.encryptStringAsync
      ? await storage.encryptStringAsync(text).catch(() => null)
      : (storage.encryptString?.(text) ?? null);
    const isOpen = platform === 'linux' && bytes?.subarray(0, knownKeyMark.length).toString('latin1') === knownKeyMark;
    return isOpen ? null : bytes;
  };
  return {
    isEncrypted: async () => (await encrypt('probe').catch(() => null)) !== null,
    protect: async (text) => {
      const encrypted = await encrypt(text);
      return encrypted === null
        ? Buffer.concat([Buffer.from([plainMark]), Buffer.from(text, 'utf8')])
        : Buffer.concat([Buffer.from([encryptedMark]), encrypted]);
    },
    reveal: async (bytes) => {
      const rest = Buffer.from(bytes.subarray(1));
      if (bytes[0] !== encryptedMark) return rest.toString('utf8');
      const text = (await storage.decryptStringAsync?.(rest))?.result ?? storage.decryptString?.(rest);
      if (text === undefined) throw new TypeError('this version of Electron has no keystore API');
      return text;
    },
  };
}
