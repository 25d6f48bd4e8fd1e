// Asks for approval on the terminal. The user must type the beginning of a hash, which cannot happen by accident.

import { createInterface } from 'node:readline/promises';
import type { Invocation } from '../invocation.ts';

/**
 * Returns whether the user typed the first 8 digits of the hash, or null if the session is not interactive.
 * @param showFull Prints the full terms. If it is given, the user can ask for them before answering.
 */
export async function confirmByHash(
  hash: string,
  before: string,
  { isJson }: Invocation,
  showFull?: () => void,
): Promise<boolean | null> {
  if (isJson || !process.stdin.isTTY) return null;
  const ask = createInterface({ input: process.stdin, output: process.stdout });
  const offer = showFull ? ' To read the full terms, type f.' : '';
  try {
    for (;;) {
      const typed = await ask.question(`${before}${offer} To approve, type the first 8 characters of the hash: `);
      const answer = typed.trim().toLowerCase();
      if (showFull === undefined || answer !== 'f') return answer === hash.slice(0, 8);
      showFull();
    }
  } finally {
    ask.close();
  }
}
