// word_head.safetensors beside an adapter whose head counts words, too. PEFT has no place for it and does not read it; a few lines of
// Python do (docs/adapter-format.md).

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { Failure } from '../../base/failure.ts';
import type { WordHead } from '../heads/word-head.ts';
import { floatTensors, readSafetensorsFile, writeSafetensorsFile } from '../weights/safetensors-file.ts';

const fileName = 'word_head.safetensors';

/** Null removes what an earlier adapter in this folder has left. */
export async function writeWordHead(folder: string, words: WordHead | null): Promise<void> {
  const path = join(folder, fileName);
  if (words === null) return await rm(path, { force: true });
  const { terms, idf, weight, bias } = words;
  const tensors = new Map([
    ['terms', { shape: [terms.length], values: terms }],
    ['idf', { shape: [terms.length], values: idf }],
    ['weight', { shape: [terms.length, bias.length], values: weight }],
    ['bias', { shape: [bias.length], values: bias }],
  ]);
  await writeSafetensorsFile(path, tensors, { format: 'pt' });
}

/** @throws Failure adapter-invalid where it is missing or does not fit so many classes; model-corrupt. */
export function readWordHead(folder: string, classes: number): WordHead {
  const path = join(folder, fileName);
  const tensors = existsSync(path) ? floatTensors(readSafetensorsFile(path)) : null;
  const [terms, idf, weight, bias] = ['terms', 'idf', 'weight', 'bias'].map((name) => tensors?.get(name)?.values);
  if (terms && idf?.length === terms.length && weight?.length === terms.length * classes && bias?.length === classes)
    return { terms, idf, weight, bias };
  throw new Failure(
    'adapter-invalid',
    `${fileName} in ${basename(folder)} is missing or damaged, and this adapter counts words. Copy its whole folder, or export it again.`,
  );
}
