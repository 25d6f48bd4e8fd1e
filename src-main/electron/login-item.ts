// Starts the installed app when the user logs in. Electron does this on Windows and macOS. Linux desktops read a file instead
// (freedesktop.org, "Desktop Application Autostart Specification").

import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { App } from 'electron';
import { writeFileAtomically } from '../../src-enclave/common/base/atomic-file.ts';
import { asFailure } from '../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../src-enclave/common/i18n/failure-messages.ts';

/** Quotes a path for the Exec key. Backslashes are escaped twice: for the argument and for the value ("Desktop Entry Specification"). */
function quoted(path: string): string {
  if (/\p{Cc}/u.test(path)) throw failureFor('option-invalid', 'loginPathInvalid');
  return `"${path
    .replaceAll(/["`$\\]/g, '\\$&')
    .replaceAll('\\', '\\\\')
    .replaceAll('%', '%%')}"`;
}

/** @throws Failure option-invalid, no-permission, disk-full. */
export async function setStartAtLogin(
  app: Pick<App, 'isPackaged' | 'getPath' | 'setLoginItemSettings'> & {
    getLoginItemSettings: () => { status: string };
  },
  { platform, execPath, env }: Pick<NodeJS.Process, 'platform' | 'execPath' | 'env'>,
  isOn: boolean,
): Promise<void> {
  if (!app.isPackaged) throw failureFor('option-invalid', 'loginNeedsInstalledApp');
  if (platform !== 'linux') {
    app.setLoginItemSettings({ openAtLogin: isOn });
    // macOS ignores the request of an unsigned app without an error (Electron, "Code Signing").
    if (isOn && platform === 'darwin' && app.getLoginItemSettings().status !== 'enabled')
      throw failureFor('no-permission', 'loginRefusedByMac');
    return;
  }
  const file = join(app.getPath('appData'), 'autostart', 'cloister.desktop');
  try {
    if (!isOn) return await rm(file, { force: true });
    // An AppImage runs from a mount point that changes at every start.
    const program = quoted(env['APPIMAGE'] ?? execPath);
    await mkdir(dirname(file), { recursive: true });
    await writeFileAtomically(file, `[Desktop Entry]\nType=Application\nName=Cloister\nExec=${program}\n`);
  } catch (error) {
    throw asFailure(error, 'changing the start at login', 'try again');
  }
}
