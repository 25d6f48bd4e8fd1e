// What a base model has beside its weights, whatever its form.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

import type { Checkpoint } from '../model/checkpoint.ts';
import { LICENCE } from '../model/store/model-store.ts';
import { withoutImageToken } from '../model/tokenizer/load.ts';
import { tokenizerJsonOfVocabulary } from '../model/tokenizer/vocabulary-files.ts';
import type { GgufValue } from '../model/weights/gguf-header.ts';
import { openGguf } from '../model/weights/gguf.ts';
import { fileOf, type ExportFile } from './export-parts.ts';

const fieldsSchema = z.record(z.string(), z.unknown());

declare global {
  interface JSON {
    rawJSON(text: string): unknown;
  }
}

/** To be written again, with its numbers as they are spelled: transformers refuses 2 where it expects 2.0. Empty for no file. */
export function baseJson({ path }: Checkpoint, name: string): Readonly<Record<string, unknown>> {
  const file = join(path, name);
  const asSpelled = (_key: string, value: unknown, context?: { readonly source: string }): unknown =>
    typeof value === 'number' && context ? JSON.rawJSON(context.source) : value;
  return existsSync(file) ? fieldsSchema.parse(JSON.parse(readFileSync(file, 'utf8'), asSpelled)) : {};
}

/** tokenizer.json of a folder, also of one that has a vocabulary only. It neither cuts nor pads, as Cloister's does not. */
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

/** Null for a folder. */
export function ggufMetadata({ kind, path }: Checkpoint): ReadonlyMap<string, GgufValue> | null {
  if (kind !== 'gguf') return null;
  const file = openGguf(path);
  file.close();
  return file.metadata;
}

/** They go wherever the weights go. */
export function licenceFiles({ kind, path }: Checkpoint): readonly ExportFile[] {
  const entries = kind === 'folder' ? readdirSync(path, { withFileTypes: true }) : [];
  return entries
    .filter((entry) => !entry.isDirectory() && LICENCE.test(entry.name))
    .map(({ name }) => fileOf(name, readFileSync(join(path, name))));
}
