// Decides how long a generated response may become, and recognises one that only repeats itself.

import type { Reading } from '../../../common/options/reading.ts';
import { writingOptions } from '../../../common/options/table.ts';
import { responds, type Task } from '../../../common/schemas/tasks/index.ts';

/** The token limit of a response about which nothing is known. */
export const defaultResponseTokens = 256;

/**
 * Returns the default limit of a model's responses. It follows from the token limit of training, and not from the training responses, whose
 * lengths are patient data.
 * @param trained Null for a base model.
 */
export function responseLimit(trained: (Reading & { readonly task: Task }) | null): number {
  if (trained?.whole !== true || !responds(trained.task)) return defaultResponseTokens;
  return Math.min(writingOptions.maxNewTokens.max, Math.max(defaultResponseTokens, 2 * trained.maxTokens));
}

/** Returns the length at which a response of `written` tokens is next checked for a loop. The checks are at 256, 512, 1,024 and so on. */
export function nextLoopCheck(written: number): number {
  let length = defaultResponseTokens;
  while (length <= written) length *= 2;
  return length;
}

/** Tables and lists repeat short patterns too, so a loop must be at least this long. */
const minLoop = { tokens: 128, repeats: 3 };

export function endsInLoop(ids: readonly number[]): boolean {
  for (let period = 1; period * minLoop.repeats <= ids.length; period++) {
    const span = Math.max(minLoop.tokens, period * minLoop.repeats);
    let length = period;
    while (length < span && ids.at(-1 - length) === ids.at(period - 1 - length)) length++;
    if (length === span) return true;
  }
  return false;
}
