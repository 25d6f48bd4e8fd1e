// The words of a text, as BERT's basic tokenizer has them: runs of letters and digits, and each other sign and each Chinese or
// Japanese character by itself. A span begins and ends with a word. docs/adapter-format.md has the same in Python.

/** In UTF-16 units; `end` is behind the last one. */
export type Stretch = { readonly start: number; readonly end: number };

const wordPattern = /(?:(?![\u3040-\u30FF\u3400-\u9FFF])[\p{L}\p{M}\p{N}])+|[^\s\p{Cc}\p{Cf}]/gu;

export function wordsIn(text: string): readonly Stretch[] {
  return Array.from(text.matchAll(wordPattern), ({ 0: word, index }) => ({ start: index, end: index + word.length }));
}
