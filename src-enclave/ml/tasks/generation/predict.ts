// Generates the responses of a generative task. The table of tasks does not import this, because decoding uses the check of responses with
// its name lists, which the office's process must not contain.

import { writeAnswers } from '../../training/generation/answers.ts';
import { defaultResponseTokens } from '../../training/generation/response-length.ts';
import type { Answer, ReadCase, TrainedModel } from '../task-kind.ts';

export async function predictResponses(
  model: TrainedModel,
  batch: readonly ReadCase[],
  signal?: AbortSignal,
): Promise<Answer[]> {
  const writer = { ...model, tokenizer: model.checkpoint.tokenizer() };
  const room = model.maxNewTokens ?? (model.whole ? defaultResponseTokens : Math.floor(model.maxTokens / 2));
  const asked = batch.map(({ encoded }) => encoded);
  const written = await writeAnswers(writer, asked, room, signal);
  return written.map((response) => ({ kind: 'written', ...response }));
}
