// A decoder learns to write the completion of a question.

import { Failure } from '../../base/failure.ts';
import { isEncoder } from '../../model/config.ts';
import { usualBatch } from '../../protocol/options/usual-numbers.ts';
import { encodeAnswer } from '../../training/batching/encode-answer.ts';
import { unreadOf } from '../../training/evaluation/evaluation.ts';
import { writeAnswers } from '../../training/generation/answers.ts';
import type { TaskKind } from '../task-kind.ts';

export const generation: TaskKind = {
  encode: (example, tokenizer, config, options) => {
    if (!isEncoder(config)) return encodeAnswer(example, tokenizer, config, options).text;
    throw new Failure(
      'model-unsupported',
      'Answering questions needs a model that writes text, and this one only reads it. Choose another model, for example SmolLM2-135M-Instruct.',
    );
  },
  anyTarget: (tokens) => ({ kind: 'completion', start: Math.floor(tokens / 2) }),
  head: () => ({ kind: 'languageModel' }),
  evaluator: (labels) => ({
    labels,
    judge: (_logits, texts, _decision, loss = Number.NaN) => {
      const metrics = { examples: texts.length, loss, perplexity: Math.exp(loss), ...unreadOf(texts) };
      return { metrics, confusion: null, logits: [], probabilities: [], said: [] };
    },
    fitDecision: () => null,
  }),
  predict: async (model, batch, signal) => {
    const writer = { ...model, tokenizer: model.checkpoint.tokenizer() };
    const questions = batch.map(({ text }) => text);
    const written = await writeAnswers(writer, questions, usualBatch(model.task), signal);
    return written.map((answer) => ({ kind: 'written', answer }));
  },
};
