// Where processes of this computer meet without a network: a confined process can have no other socket.

import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export type LocalSocket = { readonly path: string; readonly remove: () => void };

/** A name that is free to listen at, and that only this user can reach. */
export function localSocket(): LocalSocket {
  if (process.platform === 'win32')
    return { path: `\\\\.\\pipe\\cloister-${randomBytes(16).toString('hex')}`, remove: () => {} };
  const folder = mkdtempSync(join(tmpdir(), 'cloister-'));
  return { path: join(folder, 's'), remove: () => rmSync(folder, { recursive: true, force: true }) };
}
