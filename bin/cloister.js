#!/usr/bin/env node
// The installed command `cloister`. Its sources need Node 24, so an older Node hands over to the one that the installation includes.

import * as nodeModule from 'node:module';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { currentBundle, installation } from './bundle.js';
import { endWithParent, findNode, handOver, isNodeRecent, refuse } from './launch.js';
import { whyUnsupported } from './supported-system.js';

const unsupported = whyUnsupported();
endWithParent();

if (isNodeRecent) {
  // This is only a warning, because commands that need no native library, such as `verify`, work on any system.
  if (unsupported !== null) process.stderr.write(`${unsupported}\n`);
  // Compiled once, the sources load in half the time. The cache is not in the shared temporary folder, where others could put code.
  process.env.NODE_COMPILE_CACHE ??= join(homedir(), '.cache', 'cloister');
  nodeModule.enableCompileCache(process.env.NODE_COMPILE_CACHE);
  const bundle = currentBundle(installation);
  if (bundle === null) {
    await import('./strip-types.js');
    await import('../src-enclave/programs/cli/main.ts');
  } else await import(pathToFileURL(bundle).href);
} else {
  if (unsupported !== null) refuse(unsupported);
  const args = [fileURLToPath(import.meta.url), ...process.argv.slice(2)];
  // The IPC channel tells the child when this process has been killed.
  handOver(findNode(), args, ['inherit', 'inherit', 'inherit', 'ipc']);
}
