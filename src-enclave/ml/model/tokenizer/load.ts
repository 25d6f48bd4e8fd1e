// Loads a tokenizer from a model folder or a GGUF file, validates it and checks that it belongs to the model. Tokenisation itself is done
// by @huggingface/tokenizers (library-adapter.ts), with the fixes in library-corrections.ts.

import { hash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { z } from 'zod';

import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { GgufValue } from '../weights/gguf-header.ts';
import { ggufChatSource, ggufTokenizerJson } from './gguf-tokenizer.ts';
import { noChatSource, type ChatSource } from './chat-format.ts';
import { readChatSource } from './chat-source.ts';
import { buildTokenizer } from './library-adapter.ts';
import { parseTemplate } from './template.ts';
import { makeTextTokenizer, type TextTokenizer } from './text-tokenizer.ts';
import { tokenizerJsonOfVocabulary } from './vocabulary-files.ts';

const MAX_FILE_BYTES = 256_000_000;

/**
 * A run opens its model several times, and building the tokenizer is the slowest part of that. The references are weak, because a
 * tokenizer is large and can remember words that it has read.
 */
const loaded = new Map<string, WeakRef<TextTokenizer>>();

/**
 * Loads a model folder's tokenizer from tokenizer.json or, failing that, from the older vocabulary files.
 * @param modelVocabSize The number of embeddings in the model.
 * @throws Failure tokenizer-invalid if the tokenizer is missing, is damaged, is of an unknown kind or belongs to another model.
 */
export function loadFolderTokenizer(folder: string, modelVocabSize: number): TextTokenizer {
  const files = readFolderFiles(folder);
  const readAgain = () => folderSource(readFolderFiles(folder), modelVocabSize);
  if (files.bytes === null) return loadFrom(readAgain, folderSource(files, modelVocabSize));
  for (const [key, known] of loaded) if (known.deref() === undefined) loaded.delete(key);
  const key = JSON.stringify([folder, resolve(folder), hash('sha256', files.bytes), modelVocabSize, files.chat]);
  const tokenizer = loaded.get(key)?.deref() ?? loadFrom(readAgain, folderSource(files, modelVocabSize));
  loaded.set(key, new WeakRef(tokenizer));
  return tokenizer;
}

type TokenizerSource = Parameters<typeof tokenizerFromJson>;

/** The source is read again for `serialise`, because it can take hundreds of MB. */
const loadFrom = (read: () => TokenizerSource, source = read()): TextTokenizer => ({
  ...tokenizerFromJson(...source),
  serialise: () => JSON.stringify(read()),
});

export function restoreTokenizer(serialised: string): TextTokenizer {
  const source: TokenizerSource = JSON.parse(serialised);
  return tokenizerFromJson(...source);
}

type FolderFiles = {
  readonly folder: string;
  readonly shownName: string;
  /** The content of tokenizer.json, or null if the folder has none. */
  readonly bytes: Buffer | null;
  readonly chat: ChatSource;
};

function readFolderFiles(folder: string): FolderFiles {
  const path = join(folder, 'tokenizer.json');
  const hasFile = existsSync(path);
  const shownName = hasFile ? join(basename(folder), 'tokenizer.json') : `in ${basename(folder)}`;
  if (hasFile && statSync(path).size > MAX_FILE_BYTES) throw invalid(shownName, 'it is too large');
  return { folder, shownName, bytes: hasFile ? readFileSync(path) : null, chat: readChatSource(folder) };
}

function folderSource({ folder, shownName, bytes, chat }: FolderFiles, modelVocabSize: number): TokenizerSource {
  const json = bytes
    ? parseJson(bytes.toString('utf8'), shownName)
    : withReason(shownName, () => tokenizerJsonOfVocabulary(folder));
  if (json === null) throw failureFor('tokenizer-invalid', 'tokenizerMissing', { folder: basename(folder) });
  return [withoutImageToken(json, modelVocabSize), shownName, modelVocabSize, chat];
}

const addedSchema = z.looseObject({ added_tokens: z.array(z.looseObject({ id: z.number(), content: z.string() })) });

/** Drops the image token if the model has no embedding for it. Text-only Gemma 3 models share the tokenizer of the multimodal ones. */
export function withoutImageToken(json: unknown, modelVocabSize: number): unknown {
  const { data } = addedSchema.safeParse(json);
  if (data === undefined) return json;
  const kept = data.added_tokens.filter(({ id, content }) => id < modelVocabSize || content !== '<image_soft_token>');
  return { ...data, added_tokens: kept };
}

/** Loads the tokenizer embedded in a GGUF file. @throws Failure tokenizer-invalid; model-unsupported for kinds other than BPE. */
export function loadGgufTokenizer(
  metadata: ReadonlyMap<string, GgufValue>,
  fileName: string,
  modelVocabSize: number,
): TextTokenizer {
  return loadFrom(() => [ggufTokenizerJson(metadata, fileName), fileName, modelVocabSize, ggufChatSource(metadata)]);
}

export function tokenizerFromJson(
  json: unknown,
  shownName: string,
  modelVocabSize: number,
  chat: ChatSource = noChatSource,
): TextTokenizer {
  const core = withReason(shownName, () => {
    const built = buildTokenizer(json);
    const template = parseTemplate(z.object({ post_processor: z.unknown().optional() }).parse(json).post_processor);
    return { ...built, template };
  });
  const templateIds = [...core.template.single, ...core.template.pair].flatMap((piece) =>
    piece.kind === 'special' ? piece.ids : [],
  );
  const largestId = Math.max(core.largestId, ...templateIds);
  if (largestId >= modelVocabSize)
    throw failureFor('tokenizer-invalid', 'tokenizerOfOtherModel', {
      name: shownName,
      id: String(largestId),
      size: String(modelVocabSize),
    });
  return makeTextTokenizer(core, chat);
}

function withReason<T>(shownName: string, build: () => T): T {
  try {
    return build();
  } catch (error) {
    if (error instanceof Failure) throw error;
    if (error instanceof z.ZodError) {
      const [issue] = error.issues;
      throw invalid(shownName, `${issue?.path.join('.').slice(0, 80) ?? ''} ${issue?.message ?? ''}`.trim(), error);
    }
    // The library throws plain errors of every kind for what it cannot build.
    if (error instanceof Error) throw invalid(shownName, error.message.slice(0, 120), error);
    throw error;
  }
}

function parseJson(text: string, shownName: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw invalid(shownName, 'it is not valid JSON', error);
  }
}

function invalid(shownName: string, reason: string, cause?: unknown): Failure {
  return failureFor('tokenizer-invalid', 'tokenizerUnusable', { name: shownName, reason }, { cause });
}
