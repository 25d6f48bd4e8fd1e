// Examples as token ids, which is what a model reads; each task encodes its own (src-enclave/tasks). Texts that are too long are cut
// and counted. Ids are patient data: they stay in this process.

import { createHash, type Hash } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import { Failure, throwIfCancelled } from '../../base/failure.ts';
import type { Example } from '../../data/task-data.ts';
import type { ModelConfig } from '../../model/config.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../protocol/options/reading.ts';
import type { Task } from '../../protocol/results/run-events.ts';
import type { Target } from '../../model/objectives/objective.ts';
import { objectives } from '../../model/objectives/index.ts';
import type { TokenIds } from './token-pool.ts';
import { cutIntoWindows } from './cut-windows.ts';

export type EncodedText = {
  readonly ids: TokenIds;
  readonly typeIds: TokenIds;
  readonly target: Target;
  /** Of a text in several windows: how many of the ids each has (./windows.ts). */
  readonly windows?: readonly number[];
  /** Of a window: its text, and at which of that one's ids it begins. */
  readonly within?: { readonly text: EncodedText; readonly start: number };
  /** The whole text, or both texts of a pair, for the word models. It is absent for generated text and behind a cut. */
  readonly source?: readonly string[];
  /** Tokens that were cut off; absent where it was read whole. */
  readonly unread?: number;
  /** Whose text it is, where that is known. */
  readonly person?: string;
  /** Of its example. */
  readonly group?: string;
};

/** As they come from the tokenizer; whoever keeps many of them packs them (./token-pool.ts). */
export type FreshText = EncodedText & { readonly ids: readonly number[]; readonly typeIds: readonly number[] };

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

/** In windows where it is long, with its words. @throws Failure data-invalid. */
export function encodeLabelled(
  example: Example,
  tokenizer: TextTokenizer,
  config: ModelConfig,
  options: EncodeOptions,
  target: Target,
): FreshText {
  const { windows, unread } = cutIntoWindows(example, tokenizer, config, options);
  if (unread > 0 && options.whole) throw new TextTooLong(example.row, options.maxTokens);
  return {
    ids: windows.flatMap(({ ids }) => ids),
    typeIds: windows.flatMap(({ typeIds }) => typeIds),
    target,
    source: example.second === null ? [example.first] : [example.first, example.second],
    ...(windows.length > 1 ? { windows: windows.map(({ ids }) => ids.length) } : {}),
    ...(unread > 0 ? { unread } : {}),
  };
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
  for (const [index, { ids, typeIds, target }] of texts.entries()) {
    if (index % 4096 === 4095) {
      await turn();
      throwIfCancelled(signal);
    }
    add([...objectives[target.kind].numbers(target), ...ids, ...typeIds]);
  }
}
