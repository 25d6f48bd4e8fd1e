// Corrects the differences between @huggingface/tokenizers 0.2 and Hugging Face's Rust library, so that token IDs match those in Python.
// Each correction says what is wrong; remove it once a new version of the library fixes that.

import {
  ByteFallbackDecoder,
  BertNormalizer,
  Decoder,
  LowercaseNormalizer,
  Normalizer,
  SequenceDecoder,
  SequenceNormalizer,
} from '@huggingface/tokenizers';
import { z } from 'zod';

import { characterMap } from './character-map.ts';
import type { LibraryTokenizer } from './library-types.ts';

/**
 * GPT-2's splitting rule. In a Split step, `\s` gets Rust's definition of white space, whereas the library's built-in copy uses
 * JavaScript's.
 */
const GPT2_PATTERN = "'s|'t|'re|'ve|'m|'ll|'d| ?\\p{L}+| ?\\p{N}+| ?[^\\s\\p{L}\\p{N}]+|\\s+(?!\\S)|\\s+";

const digitsSchema = z.looseObject({ type: z.literal('Digits'), individual_digits: z.boolean().default(false) });
const byteLevelSchema = z.looseObject({
  type: z.literal('ByteLevel'),
  add_prefix_space: z.literal(false),
  use_regex: z.literal(true).default(true),
});
const metaspaceSchema = z.looseObject({
  type: z.literal('Metaspace'),
  replacement: z.literal('▁').default('▁'),
  split: z.literal(true).default(true),
});
const sequenceSchema = z.looseObject({ type: z.literal('Sequence'), pretokenizers: z.array(z.unknown()).max(32) });

/** Rewrites the pre_tokenizer of a tokenizer.json as equivalent steps that the library implements correctly. */
export function correctedPreTokenizer(config: unknown): unknown {
  const sequence = sequenceSchema.safeParse(config);
  if (sequence.success)
    return { ...sequence.data, pretokenizers: sequence.data.pretokenizers.map((part) => correctedPreTokenizer(part)) };
  // The library matches only ASCII digits, whereas Rust matches every numeric character (½, Ⅶ, ٤).
  const digits = digitsSchema.safeParse(config);
  if (digits.success) return isolated(digits.data.individual_digits ? '\\p{N}' : '\\p{N}+');
  const byteLevel = byteLevelSchema.safeParse(config);
  if (byteLevel.success)
    return { type: 'Sequence', pretokenizers: [isolated(GPT2_PATTERN), { ...byteLevel.data, use_regex: false }] };
  // The library ignores `split`, so it finds pieces that span words, and breaks ties between equally likely segmentations differently.
  if (metaspaceSchema.safeParse(config).success)
    return { type: 'Sequence', pretokenizers: [config, isolated('▁[^▁]*')] };
  return config;
}

/** Replaces the parts of a built tokenizer that the library implements incorrectly. */
export function correctParts(tokenizer: LibraryTokenizer): void {
  if (tokenizer.normalizer !== null) tokenizer.normalizer = correctedNormalizer(tokenizer.normalizer);
  const { decoder } = tokenizer;
  if (decoder instanceof SequenceDecoder) decoder.decoders = decoder.decoders.map((part) => correctedDecoder(part));
}

function correctedNormalizer(part: Normalizer): Normalizer {
  if (part instanceof SequenceNormalizer)
    part.normalizers = part.normalizers.map((inner) => (inner === null ? null : correctedNormalizer(inner)));
  if (part instanceof BertNormalizer) return new CharacterwiseBertNormalizer(part.config);
  if (part instanceof LowercaseNormalizer) return new CharacterwiseLowercase(part.config);
  return characterMap(part.config) ?? part;
}

function correctedDecoder(part: Decoder): Decoder {
  return part instanceof ByteFallbackDecoder ? new StrictByteFallback(part.config) : part;
}

function isolated(pattern: string): unknown {
  return { type: 'Split', pattern: { Regex: pattern }, behavior: 'Isolated', invert: false };
}

// JavaScript lower-cases a word-final capital sigma to ς. Rust converts character by character and gives σ.
function lowerCase(text: string): string {
  return text.replaceAll('Σ', 'σ').toLowerCase();
}

class CharacterwiseLowercase extends Normalizer {
  override normalize(text: string): string {
    return lowerCase(text);
  }
}

const bertNormalizerSchema = z.object({
  clean_text: z.boolean().default(true),
  handle_chinese_chars: z.boolean().default(true),
  strip_accents: z.boolean().nullish(),
  lowercase: z.boolean().default(true),
});

const CONTROL = /(?![\t\n\r])[\uFFFD\p{Cc}\p{Cf}\p{Co}\p{Cs}]/gu;
const IDEOGRAPH =
  /[\u{4E00}-\u{9FFF}\u{3400}-\u{4DBF}\u{20000}-\u{2A6DF}\u{2A700}-\u{2B73F}\u{2B740}-\u{2B81F}\u{2B920}-\u{2CEAF}\u{F900}-\u{FAFF}\u{2F800}-\u{2FA1F}]/gu;

// The library treats ideographs above U+FFFF as two characters, and lower-cases whole strings instead of single characters.
class CharacterwiseBertNormalizer extends Normalizer {
  readonly #options = bertNormalizerSchema.parse(this.config);

  override normalize(text: string): string {
    const options = this.#options;
    let result = text;
    if (options.clean_text) result = result.replace(CONTROL, '').replace(/\p{White_Space}/gu, ' ');
    if (options.handle_chinese_chars) result = result.replace(IDEOGRAPH, ' $& ');
    if (options.strip_accents ?? options.lowercase) result = result.normalize('NFD').replace(/\p{Mn}/gu, '');
    return options.lowercase ? lowerCase(result) : result;
  }
}

// The library drops a byte-order mark. For invalid UTF-8, Rust returns one replacement character per byte.
class StrictByteFallback extends Decoder {
  override decode_chain(tokens: string[]): string[] {
    const texts: string[] = [];
    let bytes: number[] = [];
    const flush = (): void => {
      if (bytes.length > 0) texts.push(utf8OrReplacements(bytes));
      bytes = [];
    };
    for (const token of tokens) {
      const hex = /^<0x([0-9A-Fa-f]{2})>$/.exec(token)?.[1];
      if (hex === undefined) {
        flush();
        texts.push(token);
      } else {
        bytes.push(Number.parseInt(hex, 16));
      }
    }
    flush();
    return texts;
  }
}

function utf8OrReplacements(bytes: readonly number[]): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(Uint8Array.from(bytes));
  } catch {
    return '\uFFFD'.repeat(bytes.length);
  }
}
