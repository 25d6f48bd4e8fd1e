// Selects electron-updater's implementation for this platform and determines whether this installation can update itself.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { app } from 'electron';
import { AppImageUpdater, MacUpdater, NsisUpdater, type AppUpdater } from 'electron-updater';
import type { Updater } from '../services/updates/updater.ts';
import { appUpdater, readReleaseKey } from './app-updater.ts';

function updaterOf(platform: string): AppUpdater {
  switch (platform) {
    case 'win32':
      return new NsisUpdater();
    case 'darwin':
      return new MacUpdater();
    default:
      return new AppImageUpdater();
  }
}

/** Returns true for a system-wide installation. Replacing one needs administrator rights, which the user should not have. */
function isForAllUsers(platform: string): boolean {
  switch (platform) {
    case 'win32':
      // The installer writes this marker file (build/installer.nsh). The path is no guide, because the app can be installed in any folder.
      return existsSync(join(dirname(process.execPath), 'for-all-users'));
    case 'linux':
      // An AppImage belongs to the user and sets APPIMAGE. A deb or rpm package is installed system-wide.
      return process.env['APPIMAGE'] === undefined;
    default:
      return false;
  }
}

/** @param leave Shuts the app down cleanly without exiting the process, and then calls its argument. */
export function platformUpdater(leave: (then: () => void) => void): Updater {
  return appUpdater({
    updater: updaterOf(process.platform),
    key: readReleaseKey(join(import.meta.dirname, 'release-key.pem')),
    obstacle: () => (app.isPackaged ? (isForAllUsers(process.platform) ? 'for-all-users' : null) : 'not-installed'),
    leave: (then) =>
      leave(() => {
        // The new version starts before this process has exited, so it needs the lock to be free.
        app.releaseSingleInstanceLock();
        then();
      }),
    relaunchOldVersion: () => {
      app.relaunch();
      app.quit();
    },
  });
}
