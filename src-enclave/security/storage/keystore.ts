// Gives access to the operating system's keystore (Keychain, Credential Manager or Secret Service). Its availability is tested by writing a
// secret and reading it back. Any failure of that test counts as having no keystore, and a passphrase is used instead.

import { randomBytes } from 'node:crypto';

export type Keystore = {
  /** Returns true if a stored secret can be read back. */
  isAvailable(): Promise<boolean>;
  /** Returns null if there is no such entry. */
  read(name: string): Promise<Uint8Array | null>;
  write(name: string, bytes: Uint8Array): Promise<void>;
  remove(name: string): Promise<void>;
};

const service = 'Cloister';

/** A stand-in for computers without a keystore, and for tests. */
export const noKeystore: Keystore = {
  isAvailable: async () => false,
  read: async () => null,
  write: async () => {
    throw new TypeError('this computer has no keystore');
  },
  remove: async () => undefined,
};

/** Requires the Secret Service on Linux. Otherwise the library would fall back to the kernel keyring, which is lost on reboot. */
const persistentStoreOptions = { linux: { store: 'secret-service' } } as const;

/** Returns the system's keystore. Its native module is loaded on first use. */
export function systemKeystore(): Keystore {
  let known: Promise<boolean> | null = null;
  const entryOf = async (name: string) => {
    const { Entry } = await import('@napi-rs/keyring');
    return new Entry(service, name, persistentStoreOptions);
  };
  const read = async (name: string): Promise<Uint8Array | null> => {
    const text = (await entryOf(name)).getPassword();
    return text === null ? null : Buffer.from(text, 'base64');
  };
  const probe = async (): Promise<boolean> => {
    const name = `probe-${randomBytes(6).toString('hex')}`;
    const secret = randomBytes(16);
    try {
      const entry = await entryOf(name);
      entry.setPassword(secret.toString('base64'));
      const isKept = Buffer.compare((await read(name)) ?? Buffer.alloc(0), secret) === 0;
      entry.deletePassword();
      return isKept;
    } catch {
      return false;
    }
  };
  return {
    isAvailable: async () => await (known ??= probe()),
    read: async (name) => {
      try {
        return await read(name);
      } catch {
        return null;
      }
    },
    write: async (name, bytes) => (await entryOf(name)).setPassword(Buffer.from(bytes).toString('base64')),
    remove: async (name) => {
      try {
        (await entryOf(name)).deletePassword();
      } catch {
        // The entry is already gone or there is no keystore. Either way, it cannot be read here.
      }
    },
  };
}
