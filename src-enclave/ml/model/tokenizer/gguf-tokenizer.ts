// Converts the tokenizer embedded in a GGUF file back to a tokenizer.json: byte-level BPE ("gpt2") or SentencePiece BPE ("llama"). The file
// only names the pre-tokenisation rule for byte-level BPE (tokenizer.ggml.pre), so the rules and defaults are taken from llama.cpp
// (src/llama-vocab.cpp, llama_vocab::impl::load).

import { z } from 'zod';

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { GgufValue } from '../weights/gguf-header.ts';
import type { ChatSource } from './chat-format.ts';

/** The values of tokenizer.ggml.token_type for control tokens and user-defined tokens. */
const CONTROL = 3;
const USER_DEFINED = 4;

const metadataSchema = z.object({
  model: z.string(),
  pre: z.string().default('default'),
  tokens: z.array(z.string()).min(1),
  token_type: z.array(z.number()).default([]),
  merges: z.array(z.string()).default([]),
  scores: z.array(z.number()).default([]),
  add_bos_token: z.boolean().optional(),
  add_space_prefix: z.boolean().default(true),
  bos_token_id: z.int().min(0).optional(),
  unknown_token_id: z.int().min(0).optional(),
});
type Metadata = z.infer<typeof metadataSchema>;

const BYTE_LEVEL = { type: 'ByteLevel', add_prefix_space: false, trim_offsets: true, use_regex: true };

/** Builds Llama 3's splitting rule, or a variant that differs only in how many digits stay together. */
const splitting = (digits: string): unknown => ({
  type: 'Split',
  pattern: {
    Regex: `(?i:'s|'t|'re|'ve|'m|'ll|'d)|[^\\r\\n\\p{L}\\p{N}]?\\p{L}+|${digits}| ?[^\\s\\p{L}\\p{N}]+[\\r\\n]*|\\s*[\\r\\n]+|\\s+(?!\\S)|\\s+`,
  },
  behavior: 'Isolated',
  invert: false,
});

/** Builds the rule of GPT-4o, Phi-4-mini and Mistral (since Nemo), which also splits words where the case changes. */
const splittingByCase = (endings: string, digits: string): unknown => ({
  type: 'Split',
  pattern: {
    Regex:
      `[^\\r\\n\\p{L}\\p{N}]?[\\p{Lu}\\p{Lt}\\p{Lm}\\p{Lo}\\p{M}]*[\\p{Ll}\\p{Lm}\\p{Lo}\\p{M}]+${endings}|` +
      `[^\\r\\n\\p{L}\\p{N}]?[\\p{Lu}\\p{Lt}\\p{Lm}\\p{Lo}\\p{M}]+[\\p{Ll}\\p{Lm}\\p{Lo}\\p{M}]*${endings}|` +
      `${digits}| ?[^\\s\\p{L}\\p{N}]+[\\r\\n/]*|\\s*[\\r\\n]+|\\s+(?!\\S)|\\s+`,
  },
  behavior: 'Isolated',
  invert: false,
});

/** @throws Failure tokenizer-invalid if parts are missing; model-unsupported for an unsupported tokenizer type or splitting rule. */
export function ggufTokenizerJson(metadata: ReadonlyMap<string, GgufValue>, fileName: string): unknown {
  const prefix = 'tokenizer.ggml.';
  const members = [...metadata].filter(([key]) => key.startsWith(prefix));
  const parsed = metadataSchema.safeParse(
    Object.fromEntries(members.map(([key, value]) => [key.slice(prefix.length), value])),
  );
  if (!parsed.success) throw failureFor('tokenizer-invalid', 'ggufWithoutTokenizer', { name: fileName });
  switch (parsed.data.model) {
    case 'gpt2':
      return byteLevelJson(parsed.data, fileName);
    case 'llama':
      return sentencePieceJson(parsed.data, /phi-?3/i.test(String(metadata.get('general.name'))));
    default:
      throw failureFor('model-unsupported', 'tokenizerUnsupported', {
        name: fileName,
        type: JSON.stringify(parsed.data.model.slice(0, 60)),
      });
  }
}

const idsOf = (tokens: readonly string[]): Readonly<Record<string, number>> =>
  Object.fromEntries(tokens.map((token, id) => [token, id]));

/** Returns the added tokens. Phi-3's strip the white space after them; like llama.cpp, we detect Phi-3 only from the model's name. */
function addedTokens({ tokens, token_type: types }: Metadata, isPhi3 = false): readonly unknown[] {
  return tokens.flatMap((content, id) => {
    const isSpecial = types[id] === CONTROL;
    const rstrip = isPhi3 && !['<unk>', '<s>', '<|endoftext|>'].includes(content);
    return isSpecial || types[id] === USER_DEFINED
      ? [{ id, content, special: isSpecial, normalized: false, rstrip }]
      : [];
  });
}

function byteLevelJson(metadata: Metadata, fileName: string): unknown {
  const { pre, tokens, merges, add_bos_token: addsBos, bos_token_id: bosId } = metadata;
  const rule = splittingRule(pre, fileName);
  return {
    added_tokens: addedTokens(metadata),
    normalizer: rule.normalizer ?? null,
    pre_tokenizer: rule.preTokenizer,
    post_processor: (addsBos ?? rule.isWholeWordFirst) ? bosTemplate(tokens, bosId) : null,
    decoder: BYTE_LEVEL,
    model: { type: 'BPE', vocab: idsOf(tokens), merges, ignore_merges: rule.isWholeWordFirst },
  };
}

/** Builds the tokenizer of Llama 2 and Mistral, as transformers does from the same fields (integrations/ggml.py). */
function sentencePieceJson(metadata: Metadata, isPhi3: boolean): unknown {
  const { tokens, merges, scores, add_space_prefix: hasSpaceFirst, add_bos_token: addsBos } = metadata;
  const { bos_token_id: bosId = 1, unknown_token_id: unknownId = 0 } = metadata;
  const space = '▁';
  return {
    added_tokens: addedTokens(metadata, isPhi3),
    normalizer: {
      type: 'Sequence',
      normalizers: [
        ...(hasSpaceFirst ? [{ type: 'Prepend', prepend: space }] : []),
        { type: 'Replace', pattern: { String: ' ' }, content: space },
      ],
    },
    pre_tokenizer: null,
    post_processor: (addsBos ?? true) ? bosTemplate(tokens, bosId) : null,
    decoder: {
      type: 'Sequence',
      decoders: [
        { type: 'Replace', pattern: { String: space }, content: ' ' },
        { type: 'ByteFallback' },
        { type: 'Fuse' },
        ...(hasSpaceFirst ? [{ type: 'Strip', content: ' ', start: 1, stop: 0 }] : []),
      ],
    },
    model: {
      type: 'BPE',
      vocab: idsOf(tokens),
      merges: merges.length > 0 ? merges : mergesByScore(tokens, scores),
      unk_token: tokens[unknownId] ?? null,
      fuse_unk: true,
      byte_fallback: true,
    },
  };
}

/**
 * Derives BPE merges from scores. SentencePiece merges the pair whose result scores best, so list every split of each token, best token
 * first.
 */
function mergesByScore(tokens: readonly string[], scores: readonly number[]): readonly (readonly [string, string])[] {
  const scoreOf = new Map(tokens.map((token, id) => [token, scores[id] ?? 0]));
  const known = (token: string): number => scoreOf.get(token) ?? 0;
  return [...scoreOf.keys()]
    .flatMap((token) => {
      const letters = Array.from(token);
      const ways: (readonly [string, string])[] = [];
      for (let at = 1; at < letters.length; at++) {
        const [left, right] = [letters.slice(0, at).join(''), letters.slice(at).join('')];
        if (scoreOf.has(left) && scoreOf.has(right)) ways.push([left, right]);
      }
      return ways.toSorted(([a, b], [c, d]) => known(c) - known(a) || known(d) - known(b));
    })
    .toSorted(([a, b], [c, d]) => known(c + d) - known(a + b));
}

/** Returns the file's chat template and the BOS and EOS tokens that it may refer to. */
export function ggufChatSource(metadata: ReadonlyMap<string, GgufValue>): ChatSource {
  const template = metadata.get('tokenizer.chat_template');
  const tokens = metadata.get('tokenizer.ggml.tokens');
  const token = (key: string): string => {
    const id = metadata.get(`tokenizer.ggml.${key}`);
    const found = Array.isArray(tokens) && typeof id === 'number' ? tokens[id] : null;
    return typeof found === 'string' ? found : '';
  };
  return {
    template: typeof template === 'string' ? template : null,
    bosToken: token('bos_token_id'),
    eosToken: token('eos_token_id'),
  };
}

type SplittingRule = {
  readonly preTokenizer: unknown;
  readonly normalizer?: unknown;
  /** If true, a word in the vocabulary is used whole (`ignore_merges`), and a BOS token is added unless the file says otherwise. */
  readonly isWholeWordFirst: boolean;
};

function splittingRule(pre: string, fileName: string): SplittingRule {
  const joined = { ...BYTE_LEVEL, use_regex: false };
  switch (pre) {
    case 'default':
    case 'gpt-2':
      return { preTokenizer: BYTE_LEVEL, isWholeWordFirst: false };
    case 'smollm':
    case 'refact':
      return {
        preTokenizer: sequence({ type: 'Digits', individual_digits: true }, BYTE_LEVEL),
        isWholeWordFirst: false,
      };
    case 'llama-bpe':
    case 'llama3':
    case 'llama-v3':
    case 'falcon3':
      return { preTokenizer: sequence(splitting('\\p{N}{1,3}'), joined), isWholeWordFirst: true };
    case 'tekken':
      return { preTokenizer: sequence(splittingByCase('', '\\p{N}'), joined), isWholeWordFirst: true };
    case 'gpt-4o':
      return {
        preTokenizer: sequence(splittingByCase("(?i:'s|'t|'re|'ve|'m|'ll|'d)?", '\\p{N}{1,3}'), joined),
        isWholeWordFirst: false,
      };
    case 'dbrx':
    case 'smaug-bpe':
    case 'glm4':
    case 'chatglm-bpe':
      return { preTokenizer: sequence(splitting('\\p{N}{1,3}'), joined), isWholeWordFirst: false };
    case 'qwen2':
    case 'deepseek-r1-qwen':
      return {
        preTokenizer: sequence(splitting('\\p{N}'), joined),
        normalizer: { type: 'NFC' },
        isWholeWordFirst: false,
      };
    default:
      throw failureFor('model-unsupported', 'preTokenizerUnsupported', {
        name: fileName,
        type: JSON.stringify(pre.slice(0, 60)),
      });
  }
}

/** Returns llama.cpp's name for the pre_tokenizer of a byte-level BPE tokenizer.json, or null if it matches no supported rule. */
export function splittingName(preTokenizer: unknown, isWholeWordFirst: boolean): string | null {
  const stepsOf = (rule: unknown): string =>
    JSON.stringify(rule ?? null)
      .match(
        /"Regex":"(?:[^"\\]|\\.)*"|"type":"(?!Sequence)\w+"|"(?:use_regex":false|add_prefix_space":true|individual_digits":true)/g,
      )
      ?.toSorted()
      .join() ?? '';
  const names = ['gpt-2', 'smollm', 'qwen2', 'tekken', 'gpt-4o', isWholeWordFirst ? 'llama-bpe' : 'dbrx'];
  return names.find((name) => stepsOf(splittingRule(name, '').preTokenizer) === stepsOf(preTokenizer)) ?? null;
}

function sequence(...pretokenizers: readonly unknown[]): unknown {
  return { type: 'Sequence', pretokenizers };
}

function bosTemplate(tokens: readonly string[], bosId: number | undefined): unknown {
  const token = bosId === undefined ? undefined : tokens[bosId];
  if (bosId === undefined || token === undefined) return null;
  const bos = (type_id: number) => ({ SpecialToken: { id: token, type_id } });
  const text = (id: string, type_id: number) => ({ Sequence: { id, type_id } });
  return {
    type: 'TemplateProcessing',
    single: [bos(0), text('A', 0)],
    pair: [bos(0), text('A', 0), bos(1), text('B', 1)],
    special_tokens: { [token]: { id: token, ids: [bosId], tokens: [token] } },
  };
}
