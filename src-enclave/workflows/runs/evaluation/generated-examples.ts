// Pairs generated responses with the expected ones, for a user who asked to read them. They are shown to that user and never stored.

import { defaultMasked } from '../../../data/identifiers/default-redaction.ts';
import type { ShownAnswer } from '../../../common/schemas/results/generation-metrics.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { addedDetails } from '../../../ml/training/grounding/added-details.ts';
import { checkResponse } from '../../../ml/training/grounding/check-response.ts';
import { restatesInput } from '../../../ml/training/grounding/restating.ts';
import { withoutSpecial, type Writer } from '../../../ml/training/generation/drafts.ts';
import { noKnownResponses, responsesTo } from './score-generation.ts';

/**
 * Generates the responses that are not yet known, and redacts identifiers in all texts.
 * @param isPublic True for public data, which is not redacted.
 */
export async function shownAnswers(
  writer: Writer,
  texts: readonly EncodedText[],
  isPublic: boolean,
  signal: AbortSignal,
  known = noKnownResponses(),
): Promise<readonly ShownAnswer[]> {
  const shown = isPublic ? (text: string) => text : defaultMasked;
  const isRestated = restatesInput(texts);
  const answers: ShownAnswer[] = [];
  for (const row of await responsesTo(writer, texts, known.trained, { signal })) {
    const [input, written] = [shown(withoutSpecial(row.input, writer.tokenizer)), shown(row.written)];
    const checked = isRestated
      ? await checkResponse(written, input)
      : { statements: [], unsupported: addedDetails(written, input) };
    answers.push({ input, wanted: shown(row.wanted), written, isRedrafted: row.isRedrafted, ...checked });
  }
  return answers;
}
