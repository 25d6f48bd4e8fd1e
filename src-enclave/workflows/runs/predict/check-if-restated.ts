// Decides whether a response that is being used should follow from its input, and checks it if so. The result quotes patient data, so it
// is returned to the caller and sent nowhere else.

import type { CheckedResponse } from '../../../common/schemas/results/generation-metrics.ts';
import type { TextProfile } from '../../../common/schemas/results/predictions.ts';
import { responds, type Task } from '../../../common/schemas/tasks/index.ts';
import { saidIn } from '../../../data/rows/conversation.ts';
import { isOnlyQuestion } from '../../../ml/training/grounding/passages.ts';

/** Without a profile, a response that is this many times as long as its input is taken to draw on general knowledge. */
const maxLengthRatio = 3;

/**
 * Returns undefined if the response is not checked. The model's training responses decide that, or else this input and response do.
 * @param asked The question or conversation as the model read it.
 */
export async function checkIfRestated(
  { task, profile }: { readonly task: Task; readonly profile: TextProfile | null },
  response: string,
  asked: string,
): Promise<CheckedResponse | undefined> {
  if (!responds(task)) return undefined;
  const input = saidIn(asked);
  const isRestated =
    profile?.restatesInput ?? (response.length <= maxLengthRatio * input.length && !isOnlyQuestion(input));
  if (!isRestated) return undefined;
  const { checkResponse } = await import('../../../ml/training/grounding/check-response.ts');
  return await checkResponse(response, input);
}
