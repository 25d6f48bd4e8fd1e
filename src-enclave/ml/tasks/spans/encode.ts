// Encodes a text and its entity spans for a token classifier. The text is split into windows of whole sentences, and each word's tag is put
// on its first token, as in transformers' token classification examples. Tags are decoded over the whole text, so a span may cross windows.

import type { Example } from '../../../data/rows/task-data.ts';
import { noTag, separatorTag } from '../../model/objectives/token-tags.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../../common/options/reading.ts';
import { wordsIn, type TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { TextTooLong, type FreshText } from '../../training/batching/encode.ts';
import { passagesOf } from '../../training/batching/passages.ts';
import { tagsOf } from './tags.ts';
import { upTo } from '../../training/batching/cut-windows.ts';
import { itemSeparator, textItems } from './items.ts';

type Pieces = (word: string) => readonly number[];

/**
 * Returns a caching tokeniser for single words. It puts a space before each word, as `is_split_into_words` does for byte-level tokenizers.
 */
export function piecesBy(tokenizer: TextTokenizer): Pieces {
  const known = new Map<string, readonly number[]>();
  return (word) => {
    const ids = known.get(word) ?? tokenizer.encode(` ${word.normalize('NFC')}`, { addSpecialTokens: false }).ids;
    known.set(word, ids);
    return ids;
  };
}

/** Returns the words that have at least one token, which are the words that get a tag. */
export const taggedWords = (text: string, pieces: Pieces): readonly TextRange[] =>
  wordsIn(text).filter(({ start, end }) => pieces(text.slice(start, end)).length > 0);

/** @throws Failure data-invalid. */
export function encodeSpans(
  { row, first: text, annotations = [] }: Example,
  tokenizer: TextTokenizer,
  { maxTokens, window = maxTokens, whole, tagger }: Reading,
): FreshText {
  const pieces = piecesBy(tokenizer);
  const words = taggedWords(text, pieces);
  const wordTags = tagsOf(
    words,
    annotations.map(({ label, start = 0, end = 0 }) => ({ label, start, end })),
  );
  const items = tagger ? textItems(text) : [text];
  let word = 0;
  const tags = items.flatMap((item, at) => [
    ...(at === 0 ? [] : pieces(itemSeparator).map(() => separatorTag)),
    ...wordsIn(item).flatMap(({ start, end }) =>
      pieces(item.slice(start, end)).map((_, piece) => (piece === 0 ? (wordTags[word++] ?? 0) : noTag)),
    ),
  ]);
  const tokenize = (part: string): readonly number[] =>
    wordsIn(part).flatMap(({ start, end }) => pieces(part.slice(start, end)));
  const join = (ids: readonly number[]) => tokenizer.join(ids, null, { maxTokens: window, cut: 'first-only' }).ids;
  const [specials, leading] = [join([]).length, join([-1]).indexOf(-1)];
  let read = 0;
  const all = passagesOf(items.join(itemSeparator), tokenize, window - specials).map((passage) => {
    const own = tags.slice(read, (read += passage.ids.length));
    const ids = join(passage.ids);
    return { ids, tags: ids.map((_, at) => own[at - leading] ?? noTag) };
  });
  const { windows, unread } = upTo(maxTokens, all, specials);
  if (unread > 0 && whole) throw new TextTooLong(row, maxTokens);
  const ids = windows.flatMap((one) => one.ids);
  return {
    ids,
    typeIds: ids.map(() => 0),
    target: { kind: 'tokens', tags: Int16Array.from(windows.flatMap((one) => one.tags)) },
    ...(windows.length > 1 ? { windows: windows.map((one) => one.ids.length) } : {}),
    ...(unread > 0 ? { unread } : {}),
  };
}
