// Finds an Electron runtime without downloading one. It looks in ELECTRON_OVERRIDE_DIST_PATH first, and then where `npx install-electron`
// installs it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

const programs: Readonly<Record<string, string>> = {
  darwin: join('Electron.app', 'Contents', 'MacOS', 'Electron'),
  win32: 'electron.exe',
};

/** Returns the runtime's folder and executable, or null if none is installed. */
export function findElectron(
  environment: Readonly<Record<string, string | undefined>>,
  platform: string,
  rootFolder: string,
): { readonly folder: string; readonly program: string } | null {
  const installed = join(rootFolder, 'node_modules', 'electron', 'dist');
  for (const folder of [environment['ELECTRON_OVERRIDE_DIST_PATH'], installed]) {
    if (folder === undefined || folder === '') continue;
    const program = join(folder, programs[platform] ?? 'electron');
    if (existsSync(program)) return { folder, program };
  }
  return null;
}

/** The message shown if Electron is missing: how to install it, and what works without it. */
export const missingElectron = [
  'Electron is not installed: run `npx install-electron` (set ELECTRON_MIRROR where GitHub cannot be reached), then `npm start`.',
  'Without it, `npm run start:browser` opens the same app in your browser.',
] as const;
