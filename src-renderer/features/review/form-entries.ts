// Decides what each field of a form shows, and which fields are saved.

import { entryOf } from '../../../src-main/contract/index.ts';
import type { FormValue } from './letter.ts';

/**
 * An untouched field keeps its saved value, or else its suggestion. If it has neither, it is `isUnanswered`. A saved value is sent only if
 * it has changed, because an imported one need not pass the checks for typed values.
 */
export function fieldEntry({ saved, suggestion, isHidden = false }: FormValue, typed: string | undefined) {
  const known = isHidden ? null : saved === undefined ? suggestion?.value : saved;
  const start = entryOf(known ?? null);
  const entry = typed ?? start;
  return {
    entry,
    isSent: (saved === undefined && !isHidden) || entry.trim() !== start,
    isUnanswered: typed === undefined && known === undefined,
  };
}
