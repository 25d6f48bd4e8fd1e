// Rejects pickled weights, which can run code when they are loaded. The exception is a model folder's pytorch_model.bin, whose tensors are
// read without running code (model/weights/pickle.ts). All other pickles are recognised here by their first bytes and are never loaded.

import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { weightFilesAmong } from '../../../common/base/weight-files.ts';

const pickledNames = new Set(['.bin', '.pt', '.pth', '.ckpt', '.pkl', '.pickle']);
const zipMagic = 'PK\u0003\u0004';
const hasPickledName = (path: string): boolean => pickledNames.has(extname(path).toLowerCase());

function firstBytes(path: string): Buffer {
  const bytes = Buffer.alloc(16);
  const file = openSync(path, 'r');
  try {
    return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, 0));
  } finally {
    closeSync(file);
  }
}

/** Detects a pickle by its first bytes, or else by its extension. An unreadable file gives false, and is rejected elsewhere. */
function isPickle(path: string): boolean {
  try {
    const bytes = firstBytes(path);
    const text = bytes.toString('latin1');
    // A safetensors file starts with the length of its JSON header in eight bytes, followed by the header.
    if (text.startsWith('GGUF') || (bytes.length > 8 && bytes.readUInt32LE(4) === 0 && text[8] === '{')) return false;
    // A pickle of protocol 2 or later starts with 0x80 and the protocol number. PyTorch packs pickles in a zip archive.
    const hasProtocol = bytes[0] === 0x80 && (bytes[1] ?? 0) >= 2 && (bytes[1] ?? 0) <= 5;
    return hasProtocol || text.startsWith(zipMagic) || hasPickledName(path);
  } catch {
    return false;
  }
}

/**
 * Rejects a pickle file, or a folder that has pickled weights and no supported ones.
 * @throws Failure model-pickled.
 */
export function expectNoPickle(path: string): void {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) {
    if (isPickle(path)) throw pickled(basename(path));
    return;
  }
  const names = readdirSync(path);
  if (weightFilesAmong((name) => names.includes(name))) return;
  if (names.some((name) => name.endsWith('.safetensors') || name.endsWith('.gguf'))) return;
  const found = names.find((name) => hasPickledName(name) && isPickle(join(path, name)));
  if (found !== undefined) throw pickled(found);
}

function pickled(name: string): Failure {
  return failureFor('model-pickled', 'pickled', { name });
}
