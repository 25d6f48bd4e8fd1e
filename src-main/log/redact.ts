// The log's second line of defence. Callers should pass only event names, codes and counts; this removes tokens, email addresses, paths and
// long quotations that slip through. It errs on the side of removing too much.

import { homedir } from 'node:os';

const maxInputCharacters = 4000;

const rules: readonly { readonly pattern: RegExp; readonly word: string }[] = [
  { pattern: /\bBearer\s+\S+/gi, word: '<token>' },
  { pattern: /\bhf_\w+/g, word: '<token>' },
  { pattern: /[\w.+-]+@[\w-]+(\.[\w-]+)+/g, word: '<address>' },
  // Each kind of quotation mark has its own rule, because double-quoted text may contain an apostrophe. The rules also match a truncated
  // quotation.
  { pattern: /"[^"]{40,}("|$)/g, word: '<text>' },
  { pattern: /[“„«][^“”»]{40,}([“”»]|$)/g, word: '<text>' },
  { pattern: /`[^`]{40,}(`|$)/g, word: '<text>' },
  { pattern: /'[^']{40,}('|$)/g, word: '<text>' },
  { pattern: /\b[0-9a-f]{24,}\b/gi, word: '<hex>' },
  { pattern: /[A-Za-z0-9+/_-]{40,}={0,2}/g, word: '<bytes>' },
  // Folder names may contain spaces, but the last path segment ends at the first space.
  { pattern: /(?:\b[A-Za-z]:[\\/]|[\\/])(?:[^:"'<>|\\/]{1,100}[\\/])+[^\s:"'<>|]*/g, word: '<path>' },
];

/** Returns the redacted text as a single line of at most 500 characters. */
export function redact(text: string): string {
  const home = homedir();
  // A line break inside a value would look like a separate log entry.
  const line = text.slice(0, maxInputCharacters).replaceAll(/\p{Cc}+/gu, ' ');
  const start = home.length > 1 ? line.replaceAll(home, '<home>') : line;
  return rules.reduce((rest, { pattern, word }) => rest.replace(pattern, word), start).slice(0, 500);
}
