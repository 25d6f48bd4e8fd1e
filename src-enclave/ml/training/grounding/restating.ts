// Tells summaries and extractions, which restate their input, from answers that draw on general knowledge. Only the former can be checked
// against their input.

import { meanOf } from '../../../common/base/sums.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { EncodedText } from '../batching/encode.ts';

/** The mean share is about 0.1 for MedQuAD's answers, and about 0.5 for MTS-Dialog's notes. */
export const minRestatedShare = 0.3;

/** Returns the share of a response's distinct tokens that its prompt has too. */
export function restatedShare(prompt: ReadonlySet<number>, response: readonly number[]): number {
  const distinct = [...new Set(response)];
  return distinct.filter((id) => prompt.has(id)).length / Math.max(1, distinct.length);
}

function restatedShareOf(text: EncodedText): number {
  const [ids, start] = [Array.from(text.ids), completionStart(text)];
  return restatedShare(new Set(ids.slice(0, start)), ids.slice(start));
}

/** Returns undefined for texts without responses. */
export function restatesInput(texts: readonly EncodedText[]): boolean | undefined {
  const answered = texts.filter((text) => completionStart(text) > 0);
  return answered.length === 0 ? undefined : meanOf(answered.map(restatedShareOf)) >= minRestatedShare;
}
