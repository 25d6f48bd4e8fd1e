// Agreeing on the terminal: by typing the beginning of a hash, which nobody does by accident.

import { createInterface } from 'node:readline/promises';
import type { Asked } from './asked.ts';

/** Null where nobody can be asked. */
export async function typesHash(hash: string, before: string, { isJson }: Asked): Promise<boolean | null> {
  if (isJson || !process.stdin.isTTY) return null;
  const ask = createInterface({ input: process.stdin, output: process.stdout });
  try {
    const answer = await ask.question(`${before} Type the first 8 digits of the hash to agree: `);
    return answer.trim().toLowerCase() === hash.slice(0, 8);
  } finally {
    ask.close();
  }
}
