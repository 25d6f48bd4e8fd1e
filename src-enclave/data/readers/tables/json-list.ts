// Splits a JSON array, or a sequence of multi-line objects, into the texts of its entries without parsing them. An array of any length
// therefore needs only as much memory as its largest entry.

import { maximumLineBytes } from '../limits.ts';
import { lineTooLong } from '../source-failure.ts';

export type JsonText = { readonly line: number; readonly text: string };

const isSpace = (code: number): boolean => code === 0x20 || (code >= 0x09 && code <= 0x0d) || code === 0xfeff;
const [quote, backslash, comma, open, close, openList, closeList] = [0x22, 0x5c, 0x2c, 0x7b, 0x7d, 0x5b, 0x5d];

/**
 * Yields each entry with the line on which it begins. An unfinished last entry is yielded as it is.
 * @throws Failure data-invalid if an entry exceeds the size limit.
 */
export async function* splitJsonList(chunks: AsyncIterable<string>): AsyncGenerator<JsonText, void, undefined> {
  let text = '';
  let [line, start, startLine, depth] = [1, -1, 1, 0];
  let [isQuoted, isEscaped, isInList, hasBegun] = [false, false, false, false];
  for await (const chunk of chunks) {
    const from = text.length;
    text += chunk;
    for (let at = from; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code === 0x0a) line++;
      if (start === -1) {
        if (isSpace(code) || code === comma || (isInList && code === closeList)) continue;
        if (code === openList && !hasBegun) {
          [isInList, hasBegun] = [true, true];
          continue;
        }
        hasBegun = true;
        [start, startLine, depth, isQuoted, isEscaped] = [at, line, 0, false, false];
      }
      if (isEscaped) isEscaped = false;
      else if (isQuoted) {
        if (code === backslash) isEscaped = true;
        else if (code === quote) isQuoted = false;
      } else if (code === quote) isQuoted = true;
      else if (code === open || code === openList) depth++;
      else if (code === close || code === closeList) depth--;
      // A bare literal or number ends just before the next separator.
      const isWord = depth === 0 && code !== close && code !== closeList && !isQuoted;
      if (depth > 0 || isQuoted || isEscaped || (isWord && !isEndOfWord(text, at + 1))) continue;
      yield { line: startLine, text: text.slice(start, at + 1) };
      start = -1;
    }
    text = start === -1 ? '' : text.slice(start);
    if (start !== -1) start = 0;
    if (text.length > maximumLineBytes) throw lineTooLong(startLine, text.length, maximumLineBytes);
  }
  if (start !== -1) yield { line: startLine, text };
}

const isEndOfWord = (text: string, at: number): boolean => {
  const code = text.charCodeAt(at);
  return Number.isNaN(code) || code === comma || code === closeList || isSpace(code);
};
