// Wraps @huggingface/tokenizers in our own small interface. Data from disk is validated before the library sees it.

import { Tokenizer } from '@huggingface/tokenizers';
import { z } from 'zod';

import { correctedPreTokenizer, correctParts } from './library-corrections.ts';
import type { LibraryTokenizer } from './library-types.ts';
import type { TokenizerCore } from './text-tokenizer.ts';
import { remembering } from '../../../common/base/remembering.ts';

const MAX_ID = 1 << 22;

const id = z.int().min(0).max(MAX_ID);

const isId = (value: unknown): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MAX_ID;

/** The vocabulary is checked by hand for speed: it has up to a quarter of a million entries, and every training process reads it. */
const vocabSchema = z.custom<Readonly<Record<string, number>>>(
  (given) => typeof given === 'object' && given !== null && !Array.isArray(given) && Object.values(given).every(isId),
  'is not a valid vocabulary',
);
const scoredVocabSchema = z.custom<readonly (readonly [string, number])[]>(
  (given) =>
    Array.isArray(given) &&
    given.length > 0 &&
    given.every(
      (pair: unknown) =>
        Array.isArray(pair) && pair.length === 2 && typeof pair[0] === 'string' && Number.isFinite(pair[1]),
    ),
  'is not a valid vocabulary',
);

const isText = (value: unknown): boolean => typeof value === 'string';
const isPair = (value: unknown): boolean => Array.isArray(value) && value.length === 2 && value.every(isText);
const mergesSchema = z.custom<readonly string[] | readonly (readonly [string, string])[]>(
  (given) => Array.isArray(given) && (given.every(isText) || given.every(isPair)),
  'is not a valid list of merges',
);

const tokenizerSchema = z.looseObject({
  added_tokens: z
    .array(z.looseObject({ id, content: z.string().min(1).max(1024), special: z.boolean().default(false) }))
    .default([]),
  normalizer: z.unknown().default(null),
  pre_tokenizer: z.unknown().default(null),
  post_processor: z.unknown().default(null),
  decoder: z.unknown().default(null),
  model: z.preprocess(
    withType,
    z.discriminatedUnion('type', [
      z.looseObject({ type: z.literal('WordPiece'), vocab: vocabSchema, unk_token: z.string() }),
      z.looseObject({
        type: z.literal('BPE'),
        vocab: vocabSchema,
        merges: mergesSchema,
      }),
      z.looseObject({
        type: z.literal('Unigram'),
        vocab: scoredVocabSchema,
        unk_id: id.nullable(),
      }),
    ]),
  ),
});

/** Infers a missing model type, as Hugging Face's tokenizers still does. Versions before 0.9 did not write it. */
function withType(model: unknown): unknown {
  const fields = z.looseObject({ type: z.undefined().optional(), vocab: z.unknown() }).safeParse(model);
  if (!fields.success) return model;
  const { vocab } = fields.data;
  return { ...fields.data, type: Array.isArray(vocab) ? 'Unigram' : 'merges' in fields.data ? 'BPE' : 'WordPiece' };
}

/** The library's WordPiece tries every prefix of every word, and unlike its BPE it has no cache. */
function rememberPieces({ model }: LibraryTokenizer): void {
  const encode = model.encode.bind(model);
  const piecesOf = remembering((word) => encode([word]));
  model.encode = (words) => words.flatMap(piecesOf);
}

type BuiltTokenizer = Omit<TokenizerCore, 'template'> & { readonly largestId: number };

/** @throws ZodError, or an error from the library, if the tokenizer cannot be built. */
export function buildTokenizer(json: unknown): BuiltTokenizer {
  const parsed = tokenizerSchema.parse(json);
  const pre_tokenizer = correctedPreTokenizer(parsed.pre_tokenizer);
  const tokenizer: LibraryTokenizer = new Tokenizer({ ...parsed, pre_tokenizer, post_processor: null }, {});
  correctParts(tokenizer);
  if (parsed.model.type === 'WordPiece') rememberPieces(tokenizer);
  const special = new Set(parsed.added_tokens.filter((token) => token.special).map((token) => token.id));
  return {
    vocabSize: tokenizer.model.tokens_to_ids.size,
    largestId: tokenizer.model.vocab.length - 1,
    specialIds: [...special].sort((left, right) => left - right),
    tokenId: (token) => tokenizer.token_to_id(token) ?? null,
    plainIds: remembering((text) => tokenizer.encode(text, { add_special_tokens: false }).ids),
    plainText(given, keepSpecial) {
      const kept = given.filter(
        (value) => tokenizer.id_to_token(value) !== undefined && (keepSpecial || !special.has(value)),
      );
      if (kept.length === 0) return '';
      return tokenizer.decode([...kept], { skip_special_tokens: false, clean_up_tokenization_spaces: false });
    },
  };
}
