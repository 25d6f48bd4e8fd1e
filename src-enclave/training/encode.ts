// Examples as token ids: the one place where a task's texts become what a model reads. Texts that are too long are cut
// and counted. Ids are patient data: they stay in this process.

import { createHash, type Hash } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import { Failure, throwIfCancelled } from '../base/failure.ts';
import type { Example } from '../data/task-data.ts';
import { isEncoder, type ModelConfig } from '../model/config.ts';
import type { EncodedPair, TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../protocol/reading.ts';
import type { Task } from '../protocol/run-events.ts';
import { encodeAnswer } from './encode-answer.ts';
import type { TokenIds } from './token-pool.ts';

export type EncodedText = {
  readonly ids: TokenIds;
  readonly typeIds: TokenIds;
  /** Class of a classification example, -1 for generation. */
  readonly label: number;
  /** Generation: from this position on, tokens are the answer, which is what the loss counts. */
  readonly answerStart: number;
  /** Tokens that were cut off; absent where it was read whole. */
  readonly unread?: number;
  /** Whose text it is, where that is known. */
  readonly person?: string;
  /** Of its example. */
  readonly group?: string;
};

/** As they come from the tokenizer; whoever keeps many of them packs them (./token-pool.ts). */
export type FreshText = EncodedText & { readonly ids: readonly number[]; readonly typeIds: readonly number[] };
type EncodedTexts = { readonly texts: readonly FreshText[]; readonly truncated: number };

export type EncodeOptions = Reading & { readonly task: Task };

function encodeTexts(
  example: Example,
  tokenizer: TextTokenizer,
  config: ModelConfig,
  options: EncodeOptions,
): EncodedPair {
  const { task, maxTokens } = options;
  const { first, second } = example;
  if (second !== null && isEncoder(config)) {
    return tokenizer.encodePair(first, second, {
      maxTokens,
      cut: task === 'context' ? 'second-only' : 'longest-first',
    });
  }
  const text = second === null ? first : `${first}\n${second}`;
  const encoded = tokenizer.encode(text, { addSpecialTokens: true, maxTokens });
  return { ...encoded, typeIds: encoded.ids.map(() => 0) };
}

/**
 * Encodes examples for a model.
 * @throws Failure data-invalid when a question leaves no room for its context; model-unsupported when the task is
 * generation and the model writes no text, or its chat template cannot be used.
 */
export function encodeExamples(
  examples: readonly Example[],
  tokenizer: TextTokenizer,
  config: ModelConfig,
  options: EncodeOptions,
): EncodedTexts {
  if (options.task === 'generation' && isEncoder(config)) {
    throw new Failure(
      'model-unsupported',
      'Answering questions needs a model that writes text, and this one only reads it. Choose another model, for example SmolLM2-135M-Instruct.',
    );
  }
  let truncated = 0;
  const encode = (example: Example): FreshText => {
    if (options.task === 'generation') {
      const encoded = encodeAnswer(example, tokenizer, config, options);
      if (encoded.truncated) truncated++;
      return encoded.text;
    }
    const encoded = encodeTexts(example, tokenizer, config, options);
    if (encoded.truncated) truncated++;
    return { ids: encoded.ids, typeIds: encoded.typeIds, label: example.label ?? -1, answerStart: 0 };
  };
  const texts = examples.map((example): FreshText => {
    const { person, group } = example;
    return {
      ...encode(example),
      ...(person === undefined ? {} : { person }),
      ...(group === undefined ? {} : { group }),
    };
  });
  return { texts, truncated };
}

/** Fingerprint of what is trained on: texts, their labels and their order. */
export async function textsSha256(texts: readonly EncodedText[]): Promise<string> {
  const hash = createHash('sha256');
  await fingerprintTexts(hash, texts);
  return hash.digest('hex');
}

export async function fingerprintTexts(hash: Hash, texts: readonly EncodedText[], signal?: AbortSignal): Promise<void> {
  const add = (numbers: readonly number[]): void => {
    hash.update(Int32Array.of(numbers.length, ...numbers));
  };
  add([texts.length]);
  for (const [index, { ids, typeIds, label, answerStart }] of texts.entries()) {
    if (index % 4096 === 4095) {
      await turn();
      throwIfCancelled(signal);
    }
    add([label, answerStart, ...ids, ...typeIds]);
  }
}
