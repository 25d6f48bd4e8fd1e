// Encodes one typed question as a prompt for a generative model, without truncation and in the format that the model was trained with.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import { encodeExamples } from '../../../ml/tasks/index.ts';
import type { EncodedText, EncodeOptions } from '../../../ml/training/batching/encode.ts';

export function askedText(
  question: string,
  checkpoint: Checkpoint,
  { task, system, thinking }: Pick<EncodeOptions, 'task' | 'system' | 'thinking'>,
): EncodedText {
  const example = { row: 0, first: question, second: null, label: null, answer: null };
  const unbounded = { ...checkpoint.config, maxPositions: Infinity };
  const reading = { task, system, thinking, maxTokens: Number.MAX_SAFE_INTEGER, whole: true } as const;
  return expectDefined(encodeExamples([example], checkpoint.tokenizer(), unbounded, reading).texts[0], 'text');
}
