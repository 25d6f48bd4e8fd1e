// Aligns the tokens of an encoded text with the words of the original text.

import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';

type TextWord = {
  readonly text: string;
  /** The word's token positions in the encoded text, [from, to). */
  readonly from: number;
  readonly to: number;
};

/** Scripts that write words without spaces between them. */
const unspaced = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}\p{Script=Khmer}\p{Script=Lao}]/u;

/** Splits a text into words. Each keeps its leading space, which many tokenizers include in a word's first token. */
function splitWords(text: string): readonly string[] {
  return (text.match(/\s*\S+/g) ?? []).flatMap((part) =>
    unspaced.test(part)
      ? Array.from(new Intl.Segmenter(undefined, { granularity: 'word' }).segment(part), ({ segment }) => segment)
      : [part],
  );
}

function plainRuns(ids: readonly number[], special: ReadonlySet<number>): readonly (readonly [number, number])[] {
  const runs: [number, number][] = [];
  for (const [position, id] of ids.entries()) {
    if (special.has(id)) continue;
    const last = runs.at(-1);
    if (last !== undefined && last[1] === position) last[1] = position + 1;
    else runs.push([position, position + 1]);
  }
  return runs;
}

function wordsOfRun(
  text: string,
  ids: readonly number[],
  [start, end]: readonly [number, number],
  tokenizer: TextTokenizer,
): readonly TextWord[] {
  const words: TextWord[] = [];
  let from = start;
  for (const word of splitWords(text)) {
    if (from === end) return words;
    const found = [word, word.slice(1), word.trimStart()]
      .map((piece) => tokenizer.encode(piece, { addSpecialTokens: false }).ids)
      .find((own) => own.length > 0 && own.every((id, index) => from + index >= end || ids[from + index] === id));
    if (found === undefined) return pieces(ids, [start, end], tokenizer);
    const to = Math.min(end, from + found.length);
    words.push({ text: word.trim(), from, to });
    from = to;
  }
  return from === end ? words : pieces(ids, [start, end], tokenizer);
}

/** Treats each token as a word. This is the fallback if tokens cannot be aligned with words. */
function pieces(
  ids: readonly number[],
  [start, end]: readonly [number, number],
  tokenizer: TextTokenizer,
): readonly TextWord[] {
  return ids
    .slice(start, end)
    .map((id, index) => ({ text: tokenizer.decode([id]).trim(), from: start + index, to: start + index + 1 }));
}

/** Returns the words of each text that is encoded in `ids`, in order. For a truncated text, only the remaining words are returned. */
export function wordsIn(
  texts: readonly string[],
  ids: readonly number[],
  tokenizer: TextTokenizer,
): readonly (readonly TextWord[])[] {
  const runs = plainRuns(ids, new Set(tokenizer.specialIds));
  // If no special token separates the two texts, they were encoded as one.
  const written = runs.length === texts.length ? texts : [texts.join('\n')];
  if (runs.length !== written.length) return runs.map((run) => pieces(ids, run, tokenizer));
  return runs.map((run, index) => wordsOfRun(written[index] ?? '', ids, run, tokenizer));
}
