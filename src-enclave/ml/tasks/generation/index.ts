// The generative tasks, in which a decoder is trained on responses to questions, on the assistant's turns in a conversation, or on plain
// text.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { policyOf } from '../../../common/options/tuning-policy.ts';
import { isEncoder } from '../../model/config.ts';
import type { TaskKind } from '../task-kind.ts';
import { withCorruptions } from './corruptions.ts';
import { encodeAnswer, encodeConversation, encodePlainText } from './encode.ts';
import { languageModelHead } from './head.ts';

const writing = (encode: TaskKind['encode']): TaskKind => ({
  encode: (example, tokenizer, config, options) => {
    if (isEncoder(config)) throw failureFor('model-unsupported', 'encoderCannotGenerate');
    const text = encode(example, tokenizer, config, options);
    return policyOf(options).corruptsSummaries ? withCorruptions(text, tokenizer) : text;
  },
  anyTarget: (tokens) => ({ kind: 'completion', start: Math.floor(tokens / 2) }),
  ...languageModelHead,
});

export const generation = writing(encodeAnswer);
export const chat = writing(encodeConversation);
export const pretraining = writing(encodePlainText);
