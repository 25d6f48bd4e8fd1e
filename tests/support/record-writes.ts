// Records every state that a folder passes through, which are the states in which a killed process could leave it.

import fs from 'node:fs';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type Database from 'libsql';
import { isLockFile } from '../../src-enclave/common/base/folder-lock.ts';

/** Maps each file's relative path to its content. Locks are left out, because those of a dead process do not count. */
export type FolderState = ReadonlyMap<string, Buffer>;

export function stateOf(folder: string): FolderState {
  const files = fs.readdirSync(folder, { recursive: true, withFileTypes: true });
  const paths = files
    .filter((one) => one.isFile() && !isLockFile(one.name))
    .map((one) => join(one.parentPath, one.name));
  return new Map(paths.map((path) => [relative(folder, path), fs.readFileSync(path)]));
}

export function writeState(folder: string, state: FolderState): void {
  for (const [name, bytes] of state) {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    fs.writeFileSync(join(folder, name), bytes);
  }
}

/** Calls `onDone` after each call of these methods, until the returned function is called. */
function watch(owner: object, names: readonly string[], onDone: () => void): () => void {
  const originals = names.map((name): [string, Function] => [name, Reflect.get(owner, name)]);
  for (const [name, original] of originals)
    Reflect.set(owner, name, function (this: unknown, ...given: unknown[]): unknown {
      const result: unknown = Reflect.apply(original, this, given);
      if (result instanceof Promise) return result.finally(onDone);
      onDone();
      return result;
    });
  syncBuiltinESMExports();
  return () => {
    for (const [name, original] of originals) Reflect.set(owner, name, original);
    syncBuiltinESMExports();
  };
}

/** Returns the folder's first state, and its state after each write of `work` that changed it. */
export async function recordWrites(folder: string, work: () => Promise<void>): Promise<readonly FolderState[]> {
  const states = [stateOf(folder)];
  const look = (): void => {
    const state = stateOf(folder);
    if (!isDeepStrictEqual(state, states.at(-1))) states.push(state);
  };
  const handle = await fs.promises.open(import.meta.filename);
  await handle.close();
  const sqlite: typeof Database = createRequire(import.meta.url)('libsql');
  const stops = [
    watch(fs.promises, ['open', 'rename', 'rm', 'writeFile'], look),
    watch(fs, ['copyFileSync'], look),
    watch(Object.getPrototypeOf(handle), ['appendFile', 'writeFile', 'write'], look),
    watch(sqlite.prototype, ['exec', 'close'], look),
  ];
  try {
    await work();
  } finally {
    for (const stop of stops) stop();
  }
  return states;
}
