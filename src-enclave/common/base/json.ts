// Helpers for parsing JSON from outside sources.

const decoder = new TextDecoder('utf-8', { fatal: true });

/** Parses UTF-8 JSON. Throws a TypeError for invalid UTF-8 and a SyntaxError for invalid JSON. */
export function parseJsonBytes(bytes: Uint8Array): unknown {
  return JSON.parse(decoder.decode(bytes));
}

/** Parses JSON, or returns null if the text is not valid JSON. */
export function jsonOrNull(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
