// Loads Cloister's TypeScript sources. Every process and thread that runs them imports this file first
// (src-enclave/common/base/source-program.ts). Node's own loader refuses TypeScript under node_modules, where an installed Cloister is, and spends
// a fifth of a process's start-up on resolving imports that already name their file. The hooks are described in Node's documentation of
// `module.registerHooks`.

import { hash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { registerHooks, stripTypeScriptTypes } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const sources = new URL('../src-enclave/', import.meta.url).href;
const cacheFolder = process.env.NODE_COMPILE_CACHE;

/** @param {string} source */
function strip(source) {
  // Node 24 warns once that the function is experimental, which every user would see.
  const warn = process.emitWarning.bind(process);
  process.emitWarning = () => {};
  try {
    return stripTypeScriptTypes(source);
  } finally {
    process.emitWarning = warn;
  }
}

/**
 * A cache entry starts with this digest, so an entry that is incomplete or was made from another source is not used.
 * @param {string} source
 * @param {string} code
 */
const digestOf = (source, code) => hash('sha256', source + code);
const digestLength = 64;

/**
 * Strips types through a cache entry. If the entry cannot be read or written, loading is only slower.
 * @param {string} source
 * @param {string} entry
 */
function stripCached(source, entry) {
  try {
    const stored = readFileSync(entry, 'utf8');
    const code = stored.slice(digestLength);
    if (stored.startsWith(digestOf(source, code))) return code;
  } catch {
    // There is no entry yet.
  }
  const code = strip(source);
  try {
    mkdirSync(dirname(entry), { recursive: true, mode: 0o700 });
    writeFileSync(entry, digestOf(source, code) + code);
  } catch {
    // The folder is read-only or the disk is full.
  }
  return code;
}

/** @param {string} url */
const isSource = (url) => url.startsWith(sources) && url.endsWith('.ts');

registerHooks({
  resolve(specifier, context, nextResolve) {
    const url = /^\.\.?\//.test(specifier) ? URL.parse(specifier, context.parentURL)?.href : undefined;
    return url !== undefined && isSource(url) ? { url, shortCircuit: true } : nextResolve(specifier, context);
  },
  load(url, context, nextLoad) {
    if (!isSource(url)) return nextLoad(url, context);
    const typed = readFileSync(fileURLToPath(url), 'utf8');
    const source = cacheFolder ? stripCached(typed, join(cacheFolder, 'stripped', hash('sha256', url))) : strip(typed);
    return { format: 'module', source, shortCircuit: true };
  },
});
