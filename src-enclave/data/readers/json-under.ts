// Rows that stand in a list within one object, as servers answer and databases export: {"total": 2, "data": {"reports": [{…}, {…}]}}.

import { listsOfMessages } from './chat-messages.ts';

type Place = { readonly path: string; readonly depth: number };

/** Goes over the text of one object, and knows where it is: strings are passed over, whatever they hold. */
class ObjectScanner {
  depth = 0;
  lines = 0;
  /** Of the members that are open, by depth. */
  readonly #names: string[] = [];
  /** Where the outermost list is, whose members are none of the object; 0 outside. */
  #listDepth = 0;
  #isQuoted = false;
  #isEscaped = false;
  #isValue = false;

  /** The member whose value is a list that begins at `at`; null elsewhere. Names are kept to 200 letters. */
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
 * The paths, such as `data.reports`, under which lists of objects stand, where the text is one object and nothing else; null for
 * other texts. `isCut`: the text is the beginning of a longer one.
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

/** The list under `path`, behind as many line ends as stand before it, and what follows it up to the end of the object. */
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
    // What follows is read and not passed on, so that the file is known to be whole.
    isWithin &&= !hasEnded;
  }
}
