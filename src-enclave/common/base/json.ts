// Helpers for parsing JSON from outside sources.

const decoder = new TextDecoder('utf-8', { fatal: true });

/** Parses UTF-8 JSON. Throws a TypeError for invalid UTF-8 and a SyntaxError for invalid JSON. */
export function parseJsonBytes(bytes: Uint8Array): unknown {
  return JSON.parse(decoder.decode(bytes));
}

/** Yields the values of the lines that end in each piece. It throws as `parseJsonBytes` does. */
export async function* jsonLinesOf(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<unknown[], void, undefined> {
  const ofPieces = new TextDecoder('utf-8', { fatal: true });
  let rest = '';
  for await (const piece of pieces) {
    const lines = ofPieces.decode(piece, { stream: true }).split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? '';
    yield lines.map((line): unknown => JSON.parse(line));
  }
  rest += ofPieces.decode();
  if (rest !== '') yield [JSON.parse(rest)];
}

/** Parses JSON, or returns null if the text is not valid JSON. */
export function jsonOrNull(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
