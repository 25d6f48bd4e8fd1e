// Tells summaries and extractions, which restate their input, from answers that draw on general knowledge. Only the former can be checked
// against their input.

import { meanOf } from '../../../common/base/sums.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { EncodedText } from '../batching/encode.ts';

/** The mean share is about 0.1 for MedQuAD's answers, and about 0.5 for MTS-Dialog's notes. */
const minRestatedShare = 0.3;

/** Returns the share of a response's distinct tokens that its prompt has too. */
function restatedShare(text: EncodedText): number {
  const [ids, start] = [Array.from(text.ids), completionStart(text)];
  const [prompt, response] = [new Set(ids.slice(0, start)), [...new Set(ids.slice(start))]];
  return response.filter((id) => prompt.has(id)).length / Math.max(1, response.length);
}

/** Returns undefined for texts without responses. */
export function restatesInput(texts: readonly EncodedText[]): boolean | undefined {
  const answered = texts.filter((text) => completionStart(text) > 0);
  return answered.length === 0 ? undefined : meanOf(answered.map(restatedShare)) >= minRestatedShare;
}
