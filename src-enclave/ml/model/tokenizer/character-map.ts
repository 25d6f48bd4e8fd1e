// Implements SentencePiece's character normalisation table (`precompiled_charsmap` in the tokenizer.json of XLM-RoBERTa and similar
// models). @huggingface/tokenizers 0.2 uses NFKC instead, which differs for some combining characters.
//
// The table (spm_precompiled, lib.rs) holds the size of a trie in bytes, the trie as a double array over UTF-8 bytes, and then the
// zero-terminated replacements. Like Hugging Face's tokenizers, we look up a short grapheme cluster as a whole and use the replacement for
// its shortest known prefix. Otherwise each character is looked up separately.

import { Normalizer } from '@huggingface/tokenizers';
import { z } from 'zod';

const configSchema = z.looseObject({
  type: z.literal('Precompiled'),
  precompiled_charsmap: z.base64().max(16_000_000),
});

/** Grapheme clusters with at least this many UTF-8 bytes are looked up character by character. */
const longCluster = 6;
const maxCachedClusters = 100_000;

const printableAscii = Array.from({ length: 95 }, (_, index) => String.fromCodePoint(32 + index)).join('');
/** Matches runs of characters other than printable ASCII, together with the preceding character, which may belong to the same cluster. */
const notPlain = /(?:[^ -~]|[ -~](?=[^ -~]))+/g;

const encoder = new TextEncoder();

/** Returns null for any other kind of normaliser. @throws RangeError if the table is damaged. */
export function characterMap(config: unknown): Normalizer | null {
  const parsed = configSchema.safeParse(config);
  return parsed.success ? new CharacterMap(parsed.data) : null;
}

class CharacterMap extends Normalizer {
  readonly #trie: Uint32Array;
  readonly #replacements: Buffer;
  readonly #known = new Map<string, string>();
  readonly #segmenter = new Intl.Segmenter('en', { granularity: 'grapheme' });
  /** True if the table leaves all printable ASCII characters unchanged, as all published tables do. */
  readonly #keepsAscii: boolean;

  constructor(config: z.infer<typeof configSchema>) {
    super(config);
    const table = Buffer.from(config.precompiled_charsmap, 'base64');
    const end = table.length < 8 ? Number.NaN : 4 + table.readUInt32LE(0);
    if (!(end >= 8 && end <= table.length && end % 4 === 0))
      throw new RangeError('its character normalisation table is damaged');
    this.#trie = Uint32Array.from({ length: (end - 4) / 4 }, (_, index) => table.readUInt32LE(4 + 4 * index));
    this.#replacements = table.subarray(end);
    this.#keepsAscii = this.#rewrite(printableAscii) === printableAscii;
  }

  override normalize(text: string): string {
    return this.#keepsAscii ? text.replace(notPlain, (part) => this.#rewrite(part)) : this.#rewrite(text);
  }

  #rewrite(text: string): string {
    let result = '';
    for (const { segment } of this.#segmenter.segment(text)) {
      const known = this.#known.get(segment) ?? this.#rewritten(segment);
      if (this.#known.size < maxCachedClusters) this.#known.set(segment, known);
      result += known;
    }
    return result;
  }

  #rewritten(cluster: string): string {
    const bytes = encoder.encode(cluster);
    const whole = bytes.length < longCluster ? this.#replacement(bytes) : null;
    return whole ?? Array.from(cluster, (letter) => this.#replacement(encoder.encode(letter)) ?? letter).join('');
  }

  /** Returns the replacement for the shortest prefix of these bytes that is in the trie, or null if there is none. */
  #replacement(bytes: Uint8Array): string | null {
    let at = childrenOf(this.#trie[0] ?? 0);
    for (const byte of bytes) {
      if (byte === 0) return null;
      at ^= byte;
      const unit = this.#trie[at] ?? 0;
      // The lowest byte is the unit's label. The highest bit marks a value unit, which must never match a label.
      if ((unit & 0x8000_00ff) !== byte) return null;
      at ^= childrenOf(unit);
      if ((unit & 0x100) !== 0) return this.#textAt((this.#trie[at] ?? 0) & 0x7fff_ffff);
    }
    return null;
  }

  #textAt(start: number): string {
    const end = this.#replacements.indexOf(0, start);
    return this.#replacements.toString('utf8', start, end < 0 ? undefined : end);
  }
}

function childrenOf(unit: number): number {
  return (unit >>> 10) << ((unit & 0x200) >>> 6);
}
