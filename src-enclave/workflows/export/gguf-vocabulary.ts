// Converts a model's tokenizer into GGUF metadata. This is the inverse of model/tokenizer/gguf-tokenizer.ts, which cites the sources.

import { z } from 'zod';

import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { splittingName } from '../../ml/model/tokenizer/gguf-tokenizer.ts';
import type { GgufValue } from '../../ml/model/weights/gguf-header.ts';
import { ggufMetadata, tokenizerJson } from './base-files.ts';
import { cannotHold } from './export-parts.ts';
import type { GgufEntry, GgufKeys } from './gguf-file.ts';
import type { TrainedTemplate } from './trained-template.ts';

const tokenTypes = { normal: 1, unknown: 2, control: 3, added: 4, unused: 5, byte: 6 };
const prefix = 'tokenizer.ggml.';

const bpeSchema = z.object({
  added_tokens: z
    .array(z.object({ id: z.int(), content: z.string(), special: z.boolean().default(false) }))
    .default([]),
  normalizer: z.unknown().optional(),
  pre_tokenizer: z.unknown().optional(),
  model: z.object({
    vocab: z.record(z.string(), z.int()),
    merges: z.array(z.union([z.string(), z.array(z.string()).transform((pair) => pair.join(' '))])),
    unk_token: z.string().nullish(),
    byte_fallback: z.boolean().default(false),
    ignore_merges: z.boolean().default(false),
  }),
});

/** Returns the `tokenizer.*` keys. @throws Failure option-invalid if llama.cpp would split texts differently from this tokenizer. */
export function vocabularyKeys(checkpoint: Checkpoint, template: TrainedTemplate): GgufKeys {
  const { start, endIds, jinja } = template;
  const metadata = ggufMetadata(checkpoint);
  const own = {
    ...(metadata === null ? keysOfJson(checkpoint, template) : copiedKeys(metadata)),
    add_bos_token: start !== null,
    add_eos_token: false,
    ...(start && { bos_token_id: start.id }),
    eos_token_id: endIds[0],
    eot_token_id: endIds[1],
  };
  return {
    ...Object.fromEntries(Object.entries(own).map(([key, value]) => [prefix + key, value])),
    'tokenizer.chat_template': jinja,
  };
}

/** Returns true for Phi-3's tokenizer, which drops a line break that follows a special token. */
export function swallowsSpace(checkpoint: Checkpoint): boolean {
  const tokenizer = checkpoint.tokenizer();
  const hasTokens = ['<s>', '</s>', '<unk>', '<|endoftext|>'].every((token) => tokenizer.tokenId(token) !== null);
  return hasTokens && tokenizer.encode('<|end|>\n', { addSpecialTokens: false }).ids.length === 1;
}

function copiedKeys(metadata: ReadonlyMap<string, GgufValue>): GgufKeys {
  const entryOf = (key: string, value: GgufValue): GgufEntry => {
    if (typeof value !== 'object') return typeof value === 'bigint' ? Number(value) : value;
    if (typeof value[0] === 'string') return { strings: value.map(String) };
    return key.endsWith('scores') ? { floats: value.map(Number) } : { integers: value.map(Number) };
  };
  const own = [...metadata].filter(([key]) => key.startsWith(prefix));
  return Object.fromEntries(own.map(([key, value]) => [key.slice(prefix.length), entryOf(key, value)]));
}

const isRun = (token: string): boolean => /^(?:\n+|\t+)$/.test(token);

function keysOfJson(checkpoint: Checkpoint, { start }: TrainedTemplate): GgufKeys {
  const { data: json } = bpeSchema.safeParse(tokenizerJson(checkpoint));
  const pre = json?.model.byte_fallback
    ? 'default'
    : splittingName(json?.pre_tokenizer, json?.model.ignore_merges ?? false);
  if (json === undefined || pre === null) throw cannotHold('gguf', 'this model’s tokenizer', 'safetensors');
  const { vocab, merges, unk_token: unknown, byte_fallback: isSentencePiece } = json.model;
  const tokens = Array.from({ length: checkpoint.config.vocabSize }, (_, id) => `[PAD${id}]`);
  const types = tokens.map(() => tokenTypes.unused);
  for (const [token, id] of Object.entries(vocab)) {
    tokens[id] = token;
    types[id] = isSentencePiece && /^<0x[0-9A-F]{2}>$/.test(token) ? tokenTypes.byte : tokenTypes.normal;
  }
  const steps = JSON.stringify([json.normalizer, json.pre_tokenizer]);
  // With this key, llama.cpp adds a leading space even after a special token. The tokenizer's prepend scheme `first` adds none there, so it
  // sets the key only if texts have no start token.
  const addsSpace = /"Prepend"|"always"|"add_prefix_space":true/.test(steps) || (steps.includes('"first"') && !start);
  // Gemma lists runs of line breaks and tabs as added tokens. Ollama splits a text at added tokens in vocabulary order, and so would read
  // two line breaks as two tokens. As normal tokens they are merged, which gives the same ids if no other token contains them.
  const areRunsMerged =
    isSentencePiece && !addsSpace && Object.keys(vocab).every((token) => isRun(token) || !/[\n\t]/.test(token));
  for (const { id, content, special } of json.added_tokens) {
    tokens[id] = content;
    // Gemma lists runs of spaces as added tokens, but in a spelling that only merges can produce, so they stay normal tokens.
    if (!/^▁+$/.test(content) && !(areRunsMerged && isRun(content) && content in vocab))
      types[id] = content === unknown ? tokenTypes.unknown : special ? tokenTypes.control : tokenTypes.added;
  }
  if (new Set(tokens).size < tokens.length)
    throw cannotHold('gguf', 'a vocabulary with duplicate tokens', 'safetensors');
  const common = { pre, tokens: { strings: tokens }, token_type: { integers: types } };
  if (!isSentencePiece) return { model: 'gpt2', ...common, merges: { strings: merges } };
  // SentencePiece merges the pair with the highest score first, so the result of the earliest merge gets the highest score.
  const rankOf = new Map(merges.map((merge, rank) => [merge.replace(' ', ''), rank] as const).toReversed());
  return {
    model: 'llama',
    ...common,
    scores: { floats: tokens.map((token) => -(rankOf.get(token) ?? merges.length)) },
    unknown_token_id: vocab[unknown ?? ''],
    add_space_prefix: addsSpace,
  };
}
