// Stores the user's settings in settings.json. If the file is invalid, a backup is kept and defaults replace the invalid values. Each
// secret is stored in its own file next to it.

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../src-enclave/common/base/atomic-file.ts';
import { asFailure } from '../../src-enclave/common/base/failure.ts';
import { readIfThere } from '../../src-enclave/common/base/read-if-exists.ts';
import {
  proxyLoginSchema,
  settingsSchema,
  type ProxyLogin,
  type Settings,
  type SettingsChange,
  type SettingsView,
} from '../contract/settings.ts';
import { StoredSecret } from './kept-secret.ts';
import type { Shell } from './shell.ts';

type Secrets = { readonly hubToken: StoredSecret; readonly proxyLogin: StoredSecret };

export class SettingsStore {
  readonly #folder: string;
  readonly #secrets: Secrets;
  #settings: Settings;
  #isTokenEncrypted = false;
  #writing: Promise<void> = Promise.resolve();
  readonly #listeners = new Set<(answer: SettingsView) => void>();

  private constructor(folder: string, isEncrypted: Promise<boolean>, settings: Settings, secrets: Secrets) {
    this.#folder = folder;
    this.#secrets = secrets;
    this.#settings = settings;
    // The system may prompt the user before it answers, so startup does not wait for this.
    void isEncrypted.then((is) => {
      this.#isTokenEncrypted = is;
      if (is) this.#notifyListeners();
    });
  }

  /** @throws Failure no-permission, disk-full if the folder cannot be used. */
  static async open(folder: string, secrets: Shell['secrets']): Promise<SettingsStore> {
    try {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const kept = {
        hubToken: await StoredSecret.open(join(folder, 'hub-token.bin'), secrets),
        proxyLogin: await StoredSecret.open(join(folder, 'proxy-login.bin'), secrets),
      };
      return new SettingsStore(folder, secrets.isEncrypted(), await readSettings(join(folder, 'settings.json')), kept);
    } catch (error) {
      throw asFailure(error, 'reading the settings', 'start Cloister again');
    }
  }

  get settings(): Settings {
    return this.#settings;
  }

  get answer(): SettingsView {
    return {
      settings: this.#settings,
      hasHubToken: this.#secrets.hubToken.isSet,
      isTokenEncrypted: this.#isTokenEncrypted,
    };
  }

  listen(listener: (answer: SettingsView) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Applies a change and returns the names of the settings whose values changed.
   * @throws Failure disk-full, no-permission.
   */
  async change(change: SettingsChange): Promise<readonly string[]> {
    // A key can be present with the value undefined if the shell passes objects rather than JSON.
    const given = Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
    let changed: readonly string[] = [];
    await this.#enqueueWrite(async () => {
      changed = await this.#write(given);
    });
    return changed;
  }

  async #write(change: Partial<Settings>): Promise<readonly string[]> {
    const before = this.#settings;
    const after = settingsSchema.parse({ ...before, ...change });
    const changed = differences(before, after);
    if (changed.length === 0) return changed;
    await writeFileAtomically(join(this.#folder, 'settings.json'), `${JSON.stringify(after, null, 2)}\n`, 0o600);
    this.#settings = after;
    this.#notifyListeners();
    return changed;
  }

  /** @throws Failure disk-full, no-permission. */
  async setHubToken(token: string | null): Promise<void> {
    await this.#enqueueWrite(async () => {
      await this.#secrets.hubToken.set(token);
      this.#notifyListeners();
    });
  }

  /**
   * Returns the hub token, which must be used only for downloads.
   * @throws Failure option-invalid if this shell cannot decrypt it.
   */
  async hubToken(): Promise<string | null> {
    return await this.#secrets.hubToken.reveal();
  }

  /** @throws Failure disk-full, no-permission. */
  async setProxyLogin(login: ProxyLogin | null): Promise<void> {
    await this.#enqueueWrite(async () => {
      await this.#secrets.proxyLogin.set(login === null ? null : JSON.stringify(login));
      await this.#write({ proxyWithLogin: login?.proxy ?? '' });
    });
  }

  /**
   * Returns the proxy credentials, which must be sent only to the proxy that they name. Returns null if none are stored or this shell
   * cannot decrypt them; the proxy then asks for them again.
   */
  async proxyLogin(): Promise<ProxyLogin | null> {
    const text = await this.#secrets.proxyLogin.reveal().catch(() => null);
    return proxyLoginSchema.safeParse(parsedRecord(text ?? '')).data ?? null;
  }

  /** Serialises writes, so that each change builds on the result of the previous one. */
  async #enqueueWrite(work: () => Promise<void>): Promise<void> {
    const done = this.#writing.then(work);
    this.#writing = done.catch(() => {});
    await done;
  }

  #notifyListeners(): void {
    for (const listener of this.#listeners) listener(this.answer);
  }
}

function differences(before: Settings, after: Settings): readonly string[] {
  const old = new Map<string, unknown>(Object.entries(before));
  return Object.entries(after).flatMap(([name, value]) => (old.get(name) === value ? [] : [name]));
}

/**
 * Reads the settings, using the default for each invalid value. An unknown value from a newer version therefore does not reset the other
 * settings.
 */
async function readSettings(path: string): Promise<Settings> {
  const bytes = await readIfThere(path);
  if (bytes === null) return settingsSchema.parse({});
  const found = parsedRecord(bytes.toString('utf8'));
  const whole = settingsSchema.safeParse(found);
  if (whole.success) return whole.data;
  await writeFile(`${path}.damaged`, bytes, { mode: 0o600 }).catch(() => {});
  const valid = Object.entries(found ?? {}).filter(
    ([name, value]) => settingsSchema.safeParse({ [name]: value }).success,
  );
  return settingsSchema.parse(Object.fromEntries(valid));
}

function parsedRecord(text: string): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : null;
  } catch {
    return null;
  }
}
