// Finds rows in an array that is nested in one object, as in API responses and database exports: {"total": 2, "data": {"reports": [{…},
// {…}]}}.

import { listsOfMessages } from './chat-messages.ts';

type Place = { readonly path: string; readonly depth: number };

/** Scans the text of one object character by character and tracks the current path. Brackets inside strings are ignored. */
class ObjectScanner {
  depth = 0;
  lines = 0;
  /** The name of the open member at each depth. */
  readonly #names: string[] = [];
  /** The depth of the outermost open array, or 0 outside any array. Names inside an array are not part of the path. */
  #listDepth = 0;
  #isQuoted = false;
  #isEscaped = false;
  #isValue = false;

  /**
   * Consumes the character at `at`. If it opens an array that is a member's value, returns that member's path, and otherwise null. Names
   * are cut to 200 characters.
   */
  next(text: string, at: number): Place | null {
    const sign = text[at] ?? '';
    if (sign === '\n') this.lines++;
    const isName = this.#listDepth === 0 && !this.#isValue;
    if (this.#isQuoted) {
      if (this.#isEscaped) this.#isEscaped = false;
      else if (sign === '\\') this.#isEscaped = true;
      else if (sign === '"') this.#isQuoted = false;
      const name = this.#names[this.depth] ?? '';
      if (this.#isQuoted && isName && name.length < 200) this.#names[this.depth] = name + sign;
      return null;
    }
    if (sign === '"') {
      this.#isQuoted = true;
      if (isName) this.#names[this.depth] = '';
    } else if (sign === '{') {
      this.depth++;
      if (this.#listDepth === 0) this.#isValue = false;
    } else if (sign === '[') {
      const isFound = this.#listDepth === 0 && this.#isValue;
      const found = { path: this.#names.slice(1, this.depth + 1).join('.'), depth: this.depth++ };
      if (isFound) this.#listDepth = this.depth;
      return isFound ? found : null;
    } else if (sign === '}' || sign === ']') {
      if (this.depth-- === this.#listDepth) this.#listDepth = 0;
    } else if (this.#listDepth === 0 && (sign === ':' || sign === ',')) this.#isValue = sign === ':';
    return null;
  }
}

/**
 * Returns the paths, such as `data.reports`, that hold arrays of objects. Null unless the text is exactly one object.
 * @param isCut Whether the text is only the start of a longer one.
 */
export function listsWithin(text: string, isCut: boolean): readonly string[] | null {
  const scanner = new ObjectScanner();
  const lists: string[] = [];
  const start = text.indexOf('{');
  for (let at = start; at !== -1 && at < text.length; at++) {
    const found = scanner.next(text, at);
    const ahead = found === null ? '' : text.slice(at, at + 200);
    const isOfTurns = found?.path === 'messages' || /^\[\s*\{\s*"(?:role|from|content|value)"/.test(ahead);
    if (found !== null && /^\[\s*\{/.test(ahead) && !(isOfTurns && listsOfMessages.includes(found.path)))
      lists.push(found.path);
    if (scanner.depth > 0) continue;
    if (text.slice(at + 1).trim() !== '') return null;
    return lists;
  }
  return isCut ? lists : null;
}

/**
 * Yields the text of the array at `path`. It is preceded by as many line breaks as come before it in the file, so that line numbers stay
 * correct.
 */
export async function* listUnder(chunks: AsyncIterable<string>, path: string): AsyncGenerator<string, void, undefined> {
  const scanner = new ObjectScanner();
  let [isWithin, hasEnded, depth] = [false, false, 0];
  for await (const chunk of chunks) {
    let start = isWithin ? 0 : -1;
    let end = chunk.length;
    for (let at = 0; at < chunk.length && !hasEnded; at++) {
      const found = scanner.next(chunk, at);
      if (!isWithin && found?.path === path) {
        yield '\n'.repeat(scanner.lines);
        [isWithin, start, depth] = [true, at, found.depth];
      } else if (isWithin && scanner.depth === depth) [hasEnded, end] = [true, at + 1];
    }
    if (start !== -1) yield chunk.slice(start, end);
    // The rest is read but not yielded, to verify that the file is complete.
    isWithin &&= !hasEnded;
  }
}
