// Asks for approval on the terminal. The user must type the beginning of a hash, which cannot happen by accident.

import { createInterface } from 'node:readline/promises';
import type { Invocation } from '../invocation.ts';

/** Returns whether the user typed the first 8 digits of the hash, or null if the session is not interactive. */
export async function confirmByHash(hash: string, before: string, { isJson }: Invocation): Promise<boolean | null> {
  if (isJson || !process.stdin.isTTY) return null;
  const ask = createInterface({ input: process.stdin, output: process.stdout });
  try {
    const answer = await ask.question(`${before} To approve, type the first 8 characters of the hash: `);
    return answer.trim().toLowerCase() === hash.slice(0, 8);
  } finally {
    ask.close();
  }
}
