// Maps the positions of a batch to the rows that a packed program computes (tensor/pack-rows.ts). A decoder's states at a position depend
// only on the tokens up to it, so the prefix that all texts share needs its rows only once. Attention still sees every text whole, which
// keeps the results bit-identical to those of an unpacked program.

import { commonPrefixLength } from '../../model/tokenizer/chat-conversation.ts';

/** Returns the number of tokens with which all prompts begin. */
export const sharedLength = ([first = [], ...others]: readonly (readonly number[])[]): number =>
  others.reduce((least, prompt) => Math.min(least, commonPrefixLength(first, prompt)), first.length);

/**
 * Returns the inputs `packedRows` and `gridRows`. Padding refers to the first row, and attention masks it.
 * @param lengths The number of real positions of each text.
 * @param shared The number of positions, at the start of every text, that are the same as in the first text.
 */
export function rowMaps(
  lengths: readonly number[],
  shared: number,
  { batch, tokens, packed }: { readonly batch: number; readonly tokens: number; readonly packed: number },
): { readonly packedRows: Int32Array; readonly gridRows: Int32Array } {
  const [packedRows, gridRows] = [new Int32Array(packed), new Int32Array(batch * tokens)];
  let row = 0;
  for (const [text, length] of lengths.entries())
    for (let at = 0; at < length; at++) {
      const isKnown = text > 0 && at < shared;
      gridRows[text * tokens + at] = isKnown ? at : row;
      if (!isKnown) packedRows[row++] = text * tokens + at;
    }
  return { packedRows, gridRows };
}
