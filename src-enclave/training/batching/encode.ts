// Examples as token ids: the one place where a task's texts become what a model reads. Texts that are too long are cut
// and counted. Ids are patient data: they stay in this process.

import { createHash, type Hash } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import { Failure, throwIfCancelled } from '../../base/failure.ts';
import type { Example } from '../../data/task-data.ts';
import { isEncoder, type ModelConfig } from '../../model/config.ts';
import { wordsOf } from '../../model/heads/word-head.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../protocol/options/reading.ts';
import type { Task } from '../../protocol/results/run-events.ts';
import { writes } from '../../protocol/tasks/index.ts';
import { encodeAnswer } from './encode-answer.ts';
import type { TokenIds } from './token-pool.ts';
import { cutIntoWindows } from './windows.ts';

export type EncodedText = {
  readonly ids: TokenIds;
  readonly typeIds: TokenIds;
  /** Class of a classification example, -1 for generation. */
  readonly label: number;
  /** Generation: from this position on, tokens are the answer, which is what the loss counts. */
  readonly answerStart: number;
  /** Of a text in several windows: how many of the ids each has (./windows.ts). */
  readonly windows?: readonly number[];
  /** Of a window: its text, and at which of that one's ids it begins. */
  readonly within?: { readonly text: EncodedText; readonly start: number };
  /** Hashes of all its words, also of those that were cut off; absent for written answers and behind a cut. */
  readonly words?: Uint32Array;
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

/** A text that is to be read whole has more tokens than one may have. */
export class TextTooLong extends Failure {
  /** @param row From 0, among the rows of its file. */
  constructor(row: number, maxTokens: number) {
    super(
      'data-invalid',
      `The text of row ${row + 1} has more than ${maxTokens.toLocaleString('en')} tokens, the most that is read of one text. Divide it or leave it out, or let --max-tokens cut it.`,
    );
  }
}

function encodeLabelled(
  example: Example,
  tokenizer: TextTokenizer,
  config: ModelConfig,
  options: EncodeOptions,
): FreshText {
  const { windows, unread } = cutIntoWindows(example, tokenizer, config, options);
  if (unread > 0 && options.whole) throw new TextTooLong(example.row, options.maxTokens);
  return {
    ids: windows.flatMap(({ ids }) => ids),
    typeIds: windows.flatMap(({ typeIds }) => typeIds),
    label: example.label ?? -1,
    answerStart: 0,
    words: wordsOf(example.first, example.second ?? ''),
    ...(windows.length > 1 ? { windows: windows.map(({ ids }) => ids.length) } : {}),
    ...(unread > 0 ? { unread } : {}),
  };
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
  if (writes(options.task) && isEncoder(config)) {
    throw new Failure(
      'model-unsupported',
      'Answering questions needs a model that writes text, and this one only reads it. Choose another model, for example SmolLM2-135M-Instruct.',
    );
  }
  let truncated = 0;
  const encode = (example: Example): FreshText => {
    if (writes(options.task)) {
      const encoded = encodeAnswer(example, tokenizer, config, options);
      if (encoded.truncated) truncated++;
      return encoded.text;
    }
    const text = encodeLabelled(example, tokenizer, config, options);
    if (text.unread !== undefined) truncated++;
    return text;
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
    hash.update(Int32Array.from([numbers.length, ...numbers]));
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
