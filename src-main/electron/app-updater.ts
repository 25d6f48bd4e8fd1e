// Wraps electron-updater, which installs updates on each platform, with our own way of fetching them: from a folder or a URL, only if
// signed with the release key, and without sending any identifier. These checks precede an installation:
// - On all platforms: the release key's signature on the manifest, and the installer's SHA-512 from that manifest.
// - On Windows, also the installer's publisher, if the installed app names its own (checked by electron-updater).
// - On macOS, also that the new app has the same signer as the running one (checked by Squirrel.Mac).

import { createPublicKey, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { Provider, type AppUpdater, type UpdateInfo } from 'electron-updater';
import { parseUpdateInfo, type ProviderRuntimeOptions } from 'electron-updater/out/providers/Provider.js';
import { z } from 'zod';
import type { ReleaseSource } from '../services/updates/release-source.ts';
import { readSigned, saveRelease } from '../services/updates/signed-release.ts';
import { type Updater } from '../services/updates/updater.ts';
import { UpdateFailure } from '../services/updates/release-source.ts';

const fileSchema = z.object({ url: z.string().min(1), sha512: z.string().min(1), size: z.number().positive() });
const descriptionSchema = z.object({ version: z.string(), files: z.array(fileSchema).min(1) });
type ReleaseFile = z.infer<typeof fileSchema>;

/** Builds a placeholder URL. Release files are identified by name only, but electron-updater requires URLs. */
const addressOf = ({ url }: ReleaseFile): URL => new URL(`release://files/${encodeURIComponent(basename(url))}`);
const nameAt = (address: URL): string => decodeURIComponent(address.pathname.slice(1));

/** Reads the public key that verifies releases. Returns null in a build that was made without one. */
export function readReleaseKey(path: string): KeyObject | null {
  try {
    return createPublicKey(readFileSync(path));
  } catch {
    return null;
  }
}

type AppUpdaterOptions = {
  /** electron-updater's implementation for this platform. */
  readonly updater: AppUpdater;
  readonly key: KeyObject | null;
  /** Returns any reason, other than a missing key, why this installation cannot update itself. */
  readonly obstacle: () => ReturnType<Updater['obstacle']>;
  /** Shuts the app down cleanly without exiting the process, and then calls `then`. */
  readonly leave: (then: () => void) => void;
  /** Relaunches the old version if the new one could not be installed. */
  readonly relaunchOldVersion: () => void;
};

export function appUpdater({ updater, key, obstacle, leave, relaunchOldVersion }: AppUpdaterOptions): Updater {
  updater.autoDownload = false;
  updater.autoInstallOnAppQuit = false;
  updater.disableDifferentialDownload = true;
  updater.disableWebInstaller = true;
  // electron-updater's log would contain file paths.
  updater.logger = null;

  let source: ReleaseSource | null = null;
  let files: readonly ReleaseFile[] = [];
  let download: { readonly onFraction: (fraction: number) => void; readonly signal: AbortSignal } | null = null;

  class SignedReleases extends Provider<UpdateInfo> {
    constructor(_options: unknown, _updater: unknown, runtime: ProviderRuntimeOptions) {
      super(runtime);
    }

    override async getLatestVersion(): Promise<UpdateInfo> {
      if (source === null || key === null) throw new TypeError('the update source or the release key is not set');
      const name = `${this.getDefaultChannelName()}.yml`;
      const text = await readSigned(source, name, key);
      const description = parseUpdateInfo(text, name, new URL(`release://files/${name}`));
      const parsed = descriptionSchema.safeParse(description);
      if (!parsed.success) throw new UpdateFailure('damaged');
      files = parsed.data.files;
      return description;
    }

    override resolveFiles() {
      return files.map((info) => ({ url: addressOf(info), info }));
    }
  }

  // The default executor supports only HTTP and would bypass the egress meter, so it is replaced.
  Reflect.set(updater, 'httpExecutor', {
    download: async (address: URL, destination: string) => {
      const file = files.find((each) => addressOf(each).href === address.href);
      if (source === null || file === undefined || download === null)
        throw new TypeError('no download has been prepared for this address');
      const wanted = { name: nameAt(address), sha512: file.sha512, sizeBytes: file.size };
      await saveRelease(source, wanted, destination, download);
    },
  });

  return {
    obstacle: () => obstacle() ?? (key === null ? 'no-key' : null),
    check: async (from) => {
      source = from;
      updater.setFeedURL({ provider: 'custom', updateProvider: SignedReleases });
      const found = await updater.checkForUpdates();
      return found?.isUpdateAvailable === true ? found.updateInfo.version : null;
    },
    download: async (onFraction, signal) => {
      download = { onFraction, signal };
      try {
        await updater.downloadUpdate();
      } finally {
        download = null;
      }
    },
    install: () => {
      leave(() => {
        updater.once('error', relaunchOldVersion);
        updater.quitAndInstall(true, true);
      });
    },
  };
}
