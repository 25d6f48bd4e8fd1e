// Runs a file or a development tool with Node 24, whichever Node started it. The scripts in package.json start here.
//   node bin/run.js build/build.ts
//   node bin/run.js vitest run FILE

import { existsSync } from 'node:fs';
import { delimiter, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { endWithParent, findNode, handOver, refuse } from './launch.js';
import { whyUnsupported } from './supported-system.js';

/** The tools' own scripts. Their entries in node_modules/.bin are batch files on Windows, which Node cannot run. */
const tools = new Map([
  ['oxfmt', 'oxfmt/bin/oxfmt'],
  ['oxlint', 'oxlint/bin/oxlint'],
  ['playwright', '@playwright/test/cli.js'],
  ['tsc', 'typescript/bin/tsc'],
  ['vitest', 'vitest/vitest.mjs'],
]);

/**
 * Returns the script of a tool. Any other word is Node's own argument, and is returned unchanged.
 * @param {string} word
 */
function scriptOf(word) {
  const tool = tools.get(word);
  if (tool === undefined) return word;
  const script = fileURLToPath(new URL(`../node_modules/${tool}`, import.meta.url));
  return existsSync(script) ? script : refuse(`${word} is not installed: run "npm ci" with development dependencies.`);
}

const unsupported = whyUnsupported();
if (unsupported !== null) refuse(unsupported);
const [first = refuse('Usage: node bin/run.js FILE|TOOL [ARGUMENT...]'), ...rest] = process.argv.slice(2);
const node = findNode();
const args = [scriptOf(first), ...rest];
// Programs that start `node` by name get the same one.
process.env.PATH = [dirname(node), process.env.PATH].filter(Boolean).join(delimiter);

// A Node that is known to work replaces this process, so that signals need no relay. Windows has no such system call.
if (node === process.execPath && process.platform !== 'win32') process.execve?.(node, [node, ...args], process.env);
endWithParent();
handOver(node, args, 'inherit');
