// The updater of this installation: which of electron-updater's it is, and whether it can work here.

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

/** Then it takes rights to replace it that the person at the computer should not have. */
function isForAllUsers(platform: string): boolean {
  switch (platform) {
    case 'win32':
      // The installer's mark (build/installer.nsh): it may be told any folder.
      return existsSync(join(dirname(process.execPath), 'for-all-users'));
    case 'linux':
      // An AppImage is a file of the person's, and says where it is; a deb or an rpm is the system's.
      return process.env['APPIMAGE'] === undefined;
    default:
      return false;
  }
}

/** @param leave Ends the app in order but for its process, then does what it is given. */
export function platformUpdater(leave: (then: () => void) => void): Updater {
  return appUpdater({
    updater: updaterOf(process.platform),
    key: readReleaseKey(join(import.meta.dirname, 'release-key.pem')),
    obstacle: () => (app.isPackaged ? (isForAllUsers(process.platform) ? 'for-all-users' : null) : 'not-installed'),
    leave: (then) =>
      leave(() => {
        // The new version starts before this process is gone.
        app.releaseSingleInstanceLock();
        then();
      }),
    comeBack: () => {
      app.relaunch();
      app.quit();
    },
  });
}
