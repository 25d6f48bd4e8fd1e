// Supports tokenizers that predate tokenizer.json: vocab.txt (BERT), or vocab.json with merges.txt (GPT-2, RoBERTa). They are converted to
// the tokenizer.json that transformers would produce (convert_slow_tokenizer.py).

import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

const maxFileBytes = 64_000_000;

/** The files that define such a tokenizer, in addition to tokenizer_config.json. */
export const VOCABULARY_FILES = ['vocab.txt', 'vocab.json', 'merges.txt'] as const;

const token = z.union([z.string(), z.looseObject({ content: z.string() }).transform(({ content }) => content)]);
const configSchema = z.looseObject({
  do_lower_case: z.boolean().default(true),
  strip_accents: z.boolean().nullish(),
  tokenize_chinese_chars: z.boolean().default(true),
  add_prefix_space: z.boolean().default(false),
  unk_token: token.optional(),
  cls_token: token.optional(),
  sep_token: token.optional(),
  pad_token: token.optional(),
  mask_token: token.optional(),
  bos_token: token.optional(),
  eos_token: token.optional(),
});
type Config = z.infer<typeof configSchema>;

type Vocabulary = ReadonlyMap<string, number>;

/** Returns null if the folder has no complete set of these files. @throws ZodError, SyntaxError or RangeError if they are damaged. */
export function tokenizerJsonOfVocabulary(folder: string): unknown {
  const read = (name: string): string | null => {
    const path = join(folder, name);
    if (!existsSync(path)) return null;
    if (statSync(path).size > maxFileBytes) throw new RangeError(`${name} is too large`);
    return readFileSync(path, 'utf8');
  };
  const config = configSchema.parse(JSON.parse(read('tokenizer_config.json') ?? '{}'));
  const words = read('vocab.txt');
  if (words !== null) return wordPieceJson(wordsOf(words), config);
  const [ids, merges] = [read('vocab.json'), read('merges.txt')];
  if (ids === null || merges === null) return null;
  const vocabulary = new Map(Object.entries(z.record(z.string(), z.int().nonnegative()).parse(JSON.parse(ids))));
  return byteLevelJson(vocabulary, merges, config);
}

/** Parses vocab.txt, which has one token per line. A token's ID is its zero-based line number. */
function wordsOf(text: string): Vocabulary {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return new Map(lines.map((line, id) => [line.replace(/\r$/, ''), id]));
}

function specialTokens(vocabulary: Vocabulary, names: readonly string[]): readonly unknown[] {
  return [...new Set(names)]
    .flatMap((content) => {
      const id = vocabulary.get(content);
      return id === undefined
        ? []
        : [{ id, content, special: true, normalized: false, single_word: false, lstrip: false, rstrip: false }];
    })
    .toSorted((left, right) => left.id - right.id);
}

/** Returns the ID of a token that the vocabulary must contain. */
function idOf(vocabulary: Vocabulary, name: string): number {
  const id = vocabulary.get(name);
  if (id === undefined) throw new SyntaxError(`the vocabulary lacks ${name.slice(0, 40)}`);
  return id;
}

function wordPieceJson(vocabulary: Vocabulary, config: Config): unknown {
  const { unk_token: unknown = '[UNK]', cls_token: first = '[CLS]', sep_token: last = '[SEP]' } = config;
  const { pad_token: padding = '[PAD]', mask_token: mask = '[MASK]' } = config;
  return {
    added_tokens: specialTokens(vocabulary, [unknown, first, last, padding, mask]),
    normalizer: {
      type: 'BertNormalizer',
      clean_text: true,
      handle_chinese_chars: config.tokenize_chinese_chars,
      strip_accents: config.strip_accents ?? null,
      lowercase: config.do_lower_case,
    },
    pre_tokenizer: { type: 'BertPreTokenizer' },
    post_processor: {
      type: 'BertProcessing',
      sep: [last, idOf(vocabulary, last)],
      cls: [first, idOf(vocabulary, first)],
    },
    decoder: { type: 'WordPiece', prefix: '##', cleanup: true },
    model: {
      type: 'WordPiece',
      unk_token: unknown,
      continuing_subword_prefix: '##',
      max_input_chars_per_word: 100,
      vocab: Object.fromEntries(vocabulary),
    },
  };
}

function byteLevelJson(vocabulary: Vocabulary, merges: string, config: Config): unknown {
  const { cls_token: first = '<s>', sep_token: last = '</s>', unk_token: unknown = '<unk>' } = config;
  const { pad_token: padding = '<pad>', mask_token: mask = '<mask>' } = config;
  const { bos_token: begin = first, eos_token: end = '<|endoftext|>' } = config;
  const byteLevel = { type: 'ByteLevel', add_prefix_space: config.add_prefix_space, trim_offsets: true };
  const hasMarks = vocabulary.has(first) && vocabulary.has(last);
  return {
    added_tokens: specialTokens(vocabulary, [first, last, unknown, padding, mask, begin, end]),
    normalizer: null,
    pre_tokenizer: byteLevel,
    post_processor: hasMarks
      ? { type: 'RobertaProcessing', sep: [last, idOf(vocabulary, last)], cls: [first, idOf(vocabulary, first)] }
      : null,
    decoder: byteLevel,
    model: {
      type: 'BPE',
      vocab: Object.fromEntries(vocabulary),
      merges: merges.split(/\r?\n/).filter((line) => line !== '' && !line.startsWith('#version')),
    },
  };
}
