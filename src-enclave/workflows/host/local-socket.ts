// Creates paths for local sockets between processes on this computer. A confined process can use no other kind of socket.

import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export type LocalSocket = { readonly path: string; readonly remove: () => void };

/** Returns an unused socket path that only this user can access. */
export function localSocket(): LocalSocket {
  if (process.platform === 'win32')
    return { path: `\\\\.\\pipe\\cloister-${randomBytes(16).toString('hex')}`, remove: () => {} };
  const folder = mkdtempSync(join(tmpdir(), 'cloister-'));
  return { path: join(folder, 's'), remove: () => rmSync(folder, { recursive: true, force: true }) };
}
