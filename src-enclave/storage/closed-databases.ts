// libsql's `close` drops one hold on the connection; each statement that was prepared has another, and no call to drop it
// (libsql-js 0.5, src/statement.rs). So the files stay open until the statements are collected as garbage.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** Before a folder with a closed database in it is renamed or removed: Windows does neither while a file in it is open. */
export async function releaseClosedDatabases(): Promise<void> {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  // Node-API finalizers run after the collection, from the event loop.
  await nextTurn();
}
