// Writes files into a flat asar archive: node pack-asar.mjs ARCHIVE FILE...
// It uses no package, because it runs while npm is still installing them. The format is that of the README of @electron/asar.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';

const [archive, ...paths] = process.argv.slice(2);
const contents = paths.map((path) => readFileSync(path));
const files = {};
let offset = 0;
for (const [index, bytes] of contents.entries()) {
  const hash = createHash('sha256').update(bytes).digest('hex');
  const integrity = { algorithm: 'SHA256', hash, blockSize: 4_194_304, blocks: [hash] };
  files[basename(paths[index])] = { size: bytes.length, offset: String(offset), integrity };
  offset += bytes.length;
}

// The header is two Chromium pickles: the size of the second, and then the JSON, padded to a multiple of four bytes.
const json = Buffer.from(JSON.stringify({ files }));
const padded = Buffer.concat([json], Math.ceil(json.length / 4) * 4);
const sizes = Buffer.alloc(16);
for (const [index, size] of [4, padded.length + 8, padded.length + 4, json.length].entries())
  sizes.writeUInt32LE(size, 4 * index);
writeFileSync(archive, Buffer.concat([sizes, padded, ...contents]));
