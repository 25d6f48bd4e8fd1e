// electron-updater, which knows how a new version takes the place of an old one on each platform, with our own way to the
// files: from a folder or an address, nothing taken without a signature of the release key, and no identifier sent along.
//
// What is checked before anything is installed:
//   everywhere  the release key's signature of the description, and the SHA-512 that it gives for the installer
//   Windows     also the publisher of the installer, where the installed program names its own (electron-updater)
//   macOS       also that the new app is signed as the running one is (Squirrel.Mac)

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

/** Files are known by name alone; electron-updater wants addresses. */
const addressOf = ({ url }: ReleaseFile): URL => new URL(`release://files/${encodeURIComponent(basename(url))}`);
const nameAt = (address: URL): string => decodeURIComponent(address.pathname.slice(1));

/** The public half of the key that releases are signed with; null in a build that was made without one. */
export function readReleaseKey(path: string): KeyObject | null {
  try {
    return createPublicKey(readFileSync(path));
  } catch {
    return null;
  }
}

type AppUpdaterOptions = {
  /** Of electron-updater, for the platform. */
  readonly updater: AppUpdater;
  readonly key: KeyObject | null;
  /** What else keeps it from working here. */
  readonly obstacle: () => ReturnType<Updater['obstacle']>;
  /** Ends everything in order but the process, then does this. */
  readonly leave: (then: () => void) => void;
  /** Starts the old version again, where the new one could not be installed. */
  readonly comeBack: () => void;
};

export function appUpdater({ updater, key, obstacle, leave, comeBack }: AppUpdaterOptions): Updater {
  updater.autoDownload = false;
  updater.autoInstallOnAppQuit = false;
  updater.disableDifferentialDownload = true;
  updater.disableWebInstaller = true;
  // It would name paths.
  updater.logger = null;

  let source: ReleaseSource | null = null;
  let files: readonly ReleaseFile[] = [];
  let download: { readonly onFraction: (fraction: number) => void; readonly signal: AbortSignal } | null = null;

  class SignedReleases extends Provider<UpdateInfo> {
    constructor(_options: unknown, _updater: unknown, runtime: ProviderRuntimeOptions) {
      super(runtime);
    }

    override async getLatestVersion(): Promise<UpdateInfo> {
      if (source === null || key === null) throw new TypeError('nothing to ask');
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

  // Its own would speak HTTP only, past our count of what leaves.
  Reflect.set(updater, 'httpExecutor', {
    download: async (address: URL, destination: string) => {
      const file = files.find((each) => addressOf(each).href === address.href);
      if (source === null || file === undefined || download === null) throw new TypeError('nothing to download');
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
        updater.once('error', comeBack);
        updater.quitAndInstall(true, true);
      });
    },
  };
}
