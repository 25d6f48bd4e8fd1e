// The table of characters that SentencePiece's tokenizers bring: built here as they build it, a double array over bytes.

import { expect, it } from 'vitest';
import { characterMap } from '../../../../src-enclave/ml/model/tokenizer/character-map.ts';

/** A trie for one-byte and longer keys, its units at places that never meet. */
function tableOf(replacements: Readonly<Record<string, string>>): string {
  const units = new Map<number, number>();
  const texts = Buffer.from(
    Object.values(replacements)
      .map((text) => `${text}\0`)
      .join(''),
  );
  let free = 256;
  const offsets = new Map<string, number>();
  const childrenOf = (prefix: string): number => {
    const known = offsets.get(prefix);
    if (known !== undefined) return known;
    offsets.set(prefix, free);
    free += 256;
    return free - 256;
  };
  // A unit says where its children are by the exclusive or of both places.
  units.set(0, childrenOf('') << 10);
  let start = 0;
  for (const [key, text] of Object.entries(replacements)) {
    const bytes = [...Buffer.from(key)];
    for (const [index, byte] of bytes.entries()) {
      const at = childrenOf(bytes.slice(0, index).join()) ^ byte;
      const children = childrenOf(bytes.slice(0, index + 1).join());
      const isLast = index === bytes.length - 1;
      units.set(at, (units.get(at) ?? 0) | byte | ((at ^ children) << 10) | (isLast ? 0x100 : 0));
      if (isLast) units.set(children, 0x8000_0000 | start);
    }
    start += Buffer.byteLength(text) + 1;
  }
  const trie = Buffer.alloc(4 * free);
  for (const [at, unit] of units) trie.writeUInt32LE(unit >>> 0, 4 * at);
  const size = Buffer.alloc(4);
  size.writeUInt32LE(trie.length);
  return Buffer.concat([size, trie, texts]).toString('base64');
}

it('rewrites short clusters whole and long ones by character, as Hugging Face’s tokenizers do', () => {
  const table = tableOf({ ﬁ: 'fi', '½': '1/2', '\u00a0': ' ' });
  const map = characterMap({ type: 'Precompiled', precompiled_charsmap: table });
  expect(map?.normalize('ﬁbrose\u00a0½ mg')).toBe('fibrose 1/2 mg');
  // The accent is part of the cluster, whose known beginning stands for all of it.
  expect(map?.normalize('½\u0301 é')).toBe('1/2 é');
  expect(map?.normalize('ﬁ\u0301\u0301')).toBe('fi\u0301\u0301');
});

it('applies only to precompiled tables, and refuses a damaged one', () => {
  expect(characterMap({ type: 'NFKC' })).toBeNull();
  expect(() => characterMap({ type: 'Precompiled', precompiled_charsmap: 'AAAA' })).toThrow(/damaged/);
  expect(() => characterMap({ type: 'Precompiled', precompiled_charsmap: '/////////////w==' })).toThrow(/damaged/);
});
