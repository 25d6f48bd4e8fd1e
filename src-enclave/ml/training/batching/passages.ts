// Splits a long text into passages that each fit into a window, without gaps or overlap. It prefers to break at the end of a sentence, then
// of a line, then of a word, so that a negation stays with what it negates. assets/export/classify.py has the same algorithm in Python.

/** `start` and `end` are offsets into the text in UTF-16 code units. */
export type Passage = { readonly start: number; readonly end: number; readonly ids: readonly number[] };

export type Tokenize = (text: string) => readonly number[];

/**
 * The boundaries, in order of preference. Each lies before any following space, because byte-level tokenizers attach that to the next word.
 */
const boundaries = [/(?<=[.!?])(?=\s)|(?<=[。！？])|(?<=\S)(?=[^\S\n]*\n[^\S\n]*\n)/g, /(?=\n)/g, /(?<=\S)(?=\s)/g];

function* pieces(text: string, from: number, tokenize: Tokenize, room: number, level: number): Generator<Passage> {
  const boundary = boundaries[level];
  if (boundary === undefined) {
    const ids = tokenize(text);
    const at = (token: number): number => from + Math.round(text.length * Math.min(1, token / ids.length));
    for (let token = 0; token < ids.length; token += room)
      yield { start: at(token), end: at(token + room), ids: ids.slice(token, token + room) };
    return;
  }
  let start = 0;
  for (const end of [...Array.from(text.matchAll(boundary), ({ index }) => index), text.length]) {
    if (end === start) continue;
    const piece = text.slice(start, end);
    const ids = tokenize(piece);
    if (ids.length <= room) yield { start: from + start, end: from + end, ids };
    else yield* pieces(piece, from + start, tokenize, room, level + 1);
    start = end;
  }
}

/** Returns the passages in order, each with at most `room` tokens. A text without tokens gives one empty passage. */
export function passagesOf(text: string, tokenize: Tokenize, room: number): readonly Passage[] {
  const passages: Passage[] = [];
  let open: Passage = { start: 0, end: 0, ids: [] };
  for (const piece of pieces(text, 0, tokenize, room, 0)) {
    const fits = open.ids.length + piece.ids.length <= room;
    if (!fits) passages.push(open);
    open = fits ? { start: open.start, end: piece.end, ids: [...open.ids, ...piece.ids] } : piece;
  }
  return [...passages, open];
}
