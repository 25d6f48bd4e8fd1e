// The head and the evaluation of the generative tasks. A server needs only these, and never encodes a text or writes a response.

import { unreadOf } from '../../training/evaluation/evaluation.ts';
import type { TaskKind } from '../task-kind.ts';

export const languageModelHead: Pick<TaskKind, 'head' | 'evaluator'> = {
  head: () => ({ kind: 'languageModel' }),
  evaluator: (labels) => ({
    labels,
    judge: (_logits, texts, _decision, loss = Number.NaN) => {
      const metrics = { examples: texts.length, loss, perplexity: Math.exp(loss), ...unreadOf(texts) };
      return { metrics, confusion: null, logits: [], probabilities: [], said: [] };
    },
    fitDecision: () => null,
  }),
};
