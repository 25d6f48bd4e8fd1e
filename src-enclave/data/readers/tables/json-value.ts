// Parses and inspects untrusted JSON. The nesting depth is checked before parsing, and the accessors make no assumptions about the shape.

import { maximumJsonDepth } from '../limits.ts';

type ParsedJson =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'not-json' }
  | { readonly kind: 'too-deep' };

/** Quotes integers of 16 or more digits, such as 64-bit IDs, which a float64 might round. */
const withDigitsKept = (text: string): string =>
  /[:,[]\s*-?\d{16}/.test(text)
    ? text.replaceAll(
        /"[^"\\]*(?:\\.[^"\\]*)*"?|(?<![\w.+-])(-?\d{16,})(?:\.0+)?(?![\w.])/g,
        (found, digits?: string) => (digits === undefined ? found : `"${digits}"`),
      )
    : text;

/** Matches a number that may be a code whose trailing zeros matter, such as 250.0, 36.00 or 401.10 (see `numberSpelling`). */
const codeWithZeros = /(?<![\w.-])(?:\d{3}\.0|\d{2,3}\.\d+0)(?![\w.])/;

/** Returns a reviver that keeps such codes as they were written, in the members that `holdsCodes` selects. */
const withZerosKept =
  (holdsCodes: (key: string) => boolean) =>
  (key: string, value: unknown, { source = '' }: { readonly source?: string } = {}): unknown =>
    typeof value === 'number' && codeWithZeros.test(source) && holdsCodes(key) ? source : value;

/** @param holdsCodes Says whether the numbers under a key or array index are codes, which are text. */
export function parseJson(text: string, holdsCodes?: (key: string) => boolean): ParsedJson {
  if (isTooDeep(text)) return { kind: 'too-deep' };
  try {
    const mayHoldCodes = holdsCodes !== undefined && /[:,[]\s*\d{2,3}\.\d*0\s*[,\]}]/.test(text);
    return {
      kind: 'value',
      value: JSON.parse(withDigitsKept(text), mayHoldCodes ? withZerosKept(holdsCodes) : undefined),
    };
  } catch {
    const repaired = withoutNan(text);
    // The parser's error is dropped, because it would quote the text.
    return repaired === text ? { kind: 'not-json' } : parseJson(repaired, holdsCodes);
  }
}

/**
 * Replaces NaN and Infinity with null, which becomes an empty cell. They are not valid JSON, but Python's `json.dumps` writes them by
 * default (`allow_nan`).
 */
const withoutNan = (text: string): string =>
  /NaN|Infinity/.test(text)
    ? text.replaceAll(/"(?:[^"\\]|\\.)*"|-?\b(?:NaN|Infinity)\b/g, (found) => (found.startsWith('"') ? found : 'null'))
    : text;

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns the member at `path`, or undefined if any step is missing. */
export function member(value: unknown, ...path: readonly string[]): unknown {
  let at = value;
  for (const name of path) {
    if (!isObject(at) || !Object.hasOwn(at, name)) return undefined;
    at = Reflect.get(at, name);
  }
  return at;
}

export function listOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return value === undefined || value === null ? [] : [value];
}

/** Returns the string at `path`, or an empty string if there is none. */
export function textAt(value: unknown, ...path: readonly string[]): string {
  const found = member(value, ...path);
  return typeof found === 'string' ? found : '';
}

// Most lines have fewer opening brackets than the limit, and skip the character-by-character scan.
export function isTooDeep(text: string): boolean {
  if (!hasMoreThan(text, '[', '{', maximumJsonDepth)) return false;
  let depth = 0;
  let isQuoted = false;
  for (let at = 0; at < text.length; at++) {
    const letter = text.charCodeAt(at);
    if (isQuoted) {
      if (letter === 0x5c) at++;
      else if (letter === 0x22) isQuoted = false;
    } else if (letter === 0x22) isQuoted = true;
    else if (letter === 0x5b || letter === 0x7b) {
      if (++depth > maximumJsonDepth) return true;
    } else if (letter === 0x5d || letter === 0x7d) depth--;
  }
  return false;
}

function hasMoreThan(text: string, one: string, other: string, bound: number): boolean {
  let count = 0;
  for (const mark of [one, other])
    for (let at = text.indexOf(mark); at !== -1; at = text.indexOf(mark, at + 1)) if (++count > bound) return true;
  return false;
}

const withoutBigInts = (_: string, value: unknown): unknown =>
  typeof value !== 'bigint' ? value : Number.isSafeInteger(Number(value)) ? Number(value) : String(value);

/** Writes a value of a JSON or Parquet row as JSON. */
export const jsonText = (value: unknown): string => JSON.stringify(value, withoutBigInts) ?? '';
