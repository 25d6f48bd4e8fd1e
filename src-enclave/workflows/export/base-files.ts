// Reads what an export needs from a base model besides its weights: configuration, tokenizer, GGUF metadata and licence files.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { LICENCE } from '../../ml/model/store/model-store.ts';
import { withoutImageToken } from '../../ml/model/tokenizer/load.ts';
import { tokenizerJsonOfVocabulary } from '../../ml/model/tokenizer/vocabulary-files.ts';
import type { GgufValue } from '../../ml/model/weights/gguf-header.ts';
import { openGguf } from '../../ml/model/weights/gguf.ts';
import { fileOf, type ExportFile } from './export-parts.ts';

const fieldsSchema = z.record(z.string(), z.unknown());

declare global {
  interface JSON {
    rawJSON(text: string): unknown;
  }
}

/**
 * Reads a JSON file of the base model so that it can be written out again, or returns an empty object if the file is missing. Numbers keep
 * their original spelling, because transformers rejects 2 where it expects 2.0.
 */
export function baseJson({ path }: Checkpoint, name: string): Readonly<Record<string, unknown>> {
  const file = join(path, name);
  const asSpelled = (_key: string, value: unknown, context?: { readonly source: string }): unknown =>
    typeof value === 'number' && context ? JSON.rawJSON(context.source) : value;
  return existsSync(file) ? fieldsSchema.parse(JSON.parse(readFileSync(file, 'utf8'), asSpelled)) : {};
}

/**
 * Returns the model folder's tokenizer.json, or builds one if the folder has only a vocabulary. Truncation and padding are switched off, as
 * in Cloister's tokenizer.
 */
export function tokenizerJson({ path, config }: Checkpoint): Readonly<Record<string, unknown>> {
  const file = join(path, 'tokenizer.json');
  const json: unknown = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : tokenizerJsonOfVocabulary(path);
  return {
    version: '1.0',
    ...fieldsSchema.parse(withoutImageToken(json, config.vocabSize)),
    truncation: null,
    padding: null,
  };
}

/** Returns the metadata of a GGUF model, or null if the model is a folder. */
export function ggufMetadata({ kind, path }: Checkpoint): ReadonlyMap<string, GgufValue> | null {
  if (kind !== 'gguf') return null;
  const file = openGguf(path);
  file.close();
  return file.metadata;
}

/** Returns the base model's licence files, which must be distributed together with its weights. */
export function licenceFiles({ kind, path }: Checkpoint): readonly ExportFile[] {
  const entries = kind === 'folder' ? readdirSync(path, { withFileTypes: true }) : [];
  return entries
    .filter((entry) => !entry.isDirectory() && LICENCE.test(entry.name))
    .map(({ name }) => fileOf(name, readFileSync(join(path, name))));
}
