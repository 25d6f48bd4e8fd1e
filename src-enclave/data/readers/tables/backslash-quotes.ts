// Converts backslash-escaped quotes as written by Spark and MySQL (`"Says \"no\", and goes"`) to the doubled quotes of standard CSV.

/**
 * Detects backslash-escaped quotes from the start of a text. The quote must be followed by a letter or digit, because a field that merely
 * ends with a backslash has a delimiter after its closing quote.
 */
export function hasBackslashQuotes(text: string): boolean {
  const sample = text.slice(0, 1_000_000);
  return /(?:^|[,;\t|^\r\n])"/.test(sample) && /\\"[\p{L}\p{N}]/u.test(sample) && !/[\p{L}\p{N}]""/u.test(sample);
}

export async function* doubleQuotes(chunks: AsyncIterable<string>): AsyncGenerator<string, void, undefined> {
  let rest = '';
  for await (const chunk of chunks) {
    const text = rest + chunk;
    // A backslash and the character that it escapes may be in different chunks.
    const isOpen = (/\\*$/.exec(text.slice(-1000))?.[0].length ?? 0) % 2 === 1;
    rest = isOpen ? '\\' : '';
    yield (isOpen ? text.slice(0, -1) : text).replaceAll(/\\(["\\\r\n])/g, (_, sign: string) =>
      sign === '"' ? '""' : sign,
    );
  }
  yield rest;
}
