// Forces closed databases to release their files. libsql's `close` drops only one reference to the connection, and each prepared statement
// holds another that cannot be released (libsql-js 0.5, src/statement.rs). The files therefore stay open until the statements are
// garbage-collected.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { collectGarbage } from '../../common/base/collect-garbage.ts';

/** Call this before renaming or deleting a folder that holds a closed database. Windows allows neither while a file in it is open. */
export async function releaseClosedDatabases(): Promise<void> {
  collectGarbage();
  // Node-API finalizers run after the collection, from the event loop.
  await nextTurn();
}
