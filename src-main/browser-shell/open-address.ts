// Opens a URL in the user's browser with the system's launcher. The URL is briefly visible in the process list, but it works only once, so
// the user notices if someone else used it first.

import { spawn } from 'node:child_process';

function opener(platform: string): readonly [program: string, ...args: string[]] {
  switch (platform) {
    case 'darwin':
      return ['open'];
    case 'win32':
      return ['cmd', '/c', 'start', ''];
    default:
      return ['xdg-open'];
  }
}

/** Resolves to true if the launcher could be started. It does not check that a browser actually opened. */
export async function openAddress(address: string, platform: string): Promise<boolean> {
  const [program, ...args] = opener(platform);
  return await new Promise((resolve) => {
    const child = spawn(program, [...args, address], { stdio: 'ignore', detached: true });
    child.on('error', () => resolve(false));
    child.on('spawn', () => {
      child.unref();
      resolve(true);
    });
  });
}
