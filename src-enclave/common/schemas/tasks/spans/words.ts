// Splits a text into words as BERT's basic tokenizer does: runs of letters and digits, with every other symbol and every Chinese or
// Japanese character as a word of its own. Spans start and end at word boundaries. assets/export/classify.py has the same rule in Python.

/** A range of a text in UTF-16 code units. `end` is exclusive. */
export type TextRange = { readonly start: number; readonly end: number };

const wordPattern = /(?:(?![\u3040-\u30FF\u3400-\u9FFF])[\p{L}\p{M}\p{N}])+|[^\s\p{Cc}\p{Cf}]/gu;

export function wordsIn(text: string): readonly TextRange[] {
  return Array.from(text.matchAll(wordPattern), ({ 0: word, index }) => ({ start: index, end: index + word.length }));
}
