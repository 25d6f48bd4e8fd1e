// Finds an installed Electron runtime, and explains why one cannot be downloaded or started.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

type Environment = Readonly<Record<string, string | undefined>>;

const programs: Readonly<Record<string, string>> = {
  darwin: join('Electron.app', 'Contents', 'MacOS', 'Electron'),
  win32: 'electron.exe',
};

/** Returns the runtime's folder and executable, or null if none is installed. */
export function findElectron(
  environment: Environment,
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

export const noDisplay = 'This session has no display. Run npm start on a desktop to get the app’s own window.';

export const hasDisplay = ({ DISPLAY, WAYLAND_DISPLAY }: Environment, platform: string): boolean =>
  platform !== 'linux' || Boolean(DISPLAY) || Boolean(WAYLAND_DISPLAY);

/**
 * Returns the environment for Electron's installer, with the proxy that the environment or npm's configuration names. The installer ignores
 * a proxy without ELECTRON_GET_USE_PROXY, and silently bypasses one whose address has no scheme (@electron/get, dist/proxy.js).
 */
export function installerEnvironment(environment: Environment): Environment {
  const first = (...names: readonly string[]) => names.map((name) => environment[name]).find(Boolean);
  const proxy = (...names: readonly string[]) => first(...names)?.replace(/^(?!\w+:\/\/)/, 'http://');
  return {
    ...environment,
    ELECTRON_GET_USE_PROXY: '1',
    https_proxy: proxy('https_proxy', 'HTTPS_PROXY', 'npm_config_https_proxy'),
    http_proxy: proxy('http_proxy', 'HTTP_PROXY', 'npm_config_proxy'),
    no_proxy: first('no_proxy', 'NO_PROXY', 'npm_config_noproxy'),
  };
}

const downloadAdvice = [
  [/checksum/i, 'The file was discarded. Check ELECTRON_MIRROR, and whether a proxy replaces downloads.'],
  [/certificate/i, 'If your network inspects TLS, set NODE_EXTRA_CA_CERTS to the file with its certificate.'],
  [/ENOSPC/, 'Free 1 GB of disk space.'],
  [/EACCES|EPERM|EROFS/, 'Check that you can write to node_modules and to your cache folder.'],
  [/Cannot find module/, 'Run npm ci without --omit=dev.'],
] as const;

/** Returns the cause and a next step. @param errors What the installer wrote to its standard error. */
export function whyNotDownloaded(errors: string): string {
  const cause = /^\w*Error\b.*?: (.+?)[.:]?$/m.exec(errors)?.[1] ?? 'the installer stopped';
  const advice =
    downloadAdvice.find(([pattern]) => pattern.test(cause))?.[1] ??
    'Behind a proxy, set HTTPS_PROXY. Where GitHub cannot be reached, set ELECTRON_MIRROR.';
  const withoutPassword = cause.replaceAll(/\/\/[^/\s]*@/g, '//');
  return `Electron could not be downloaded: ${withoutPassword}.\n${advice} The next npm start tries again.`;
}

/**
 * Returns the cause and a next step if Electron's standard error shows that this system cannot run it, and otherwise null. The first
 * message is Ubuntu's case (electron/electron#42510).
 */
export function whyNotStarted(errors: string): string | null {
  if (/The SUID sandbox helper binary|No usable sandbox/.test(errors))
    return 'This system does not let Electron create its sandbox, as is usual on Ubuntu 24.04 and newer. An administrator can allow it: see docs/install.md.';
  if (errors.includes('Running as root without --no-sandbox'))
    return 'Electron’s sandbox does not work for root. Run npm start as an ordinary user.';
  if (/Missing X server|The platform failed to initialize/.test(errors)) return noDisplay;
  const library = /error while loading shared libraries: ([^:\s]+)/.exec(errors)?.[1];
  return library === undefined ? null : `Electron needs the library ${library}. Install the package that provides it.`;
}
