// The schemas of translatable messages, such as a failure's, as they are stored and sent between processes on one computer.

import { z } from 'zod';
import type { Phrase, Wording } from '../../base/failure.ts';

const [maxDepth, maxCharacters] = [24, 16_000];

function isPhrase(value: unknown, depth = 0): value is Phrase {
  if (typeof value !== 'object' || value === null || !('code' in value) || typeof value.code !== 'string') return false;
  const args = ('args' in value ? value.args : undefined) ?? {};
  return typeof args === 'object' && Object.values(args).every((part) => isWording(part, depth + 1));
}

function isWording(value: unknown, depth: number): value is Wording {
  if (depth > maxDepth) return false;
  if (Array.isArray(value)) return value.every((part) => isWording(part, depth + 1));
  return ['string', 'number'].includes(typeof value) || value === false || value === null || isPhrase(value, depth);
}

export const wordingSchema = z.custom<Wording>((value) => isWording(value, 0));

/** An invalid or oversized sentence is dropped, so that the record still opens and its English message is shown. */
export const failureSentenceSchema = z
  .custom<Phrase>((value) => isPhrase(value) && JSON.stringify(value).length <= maxCharacters)
  .optional()
  .catch(undefined);
