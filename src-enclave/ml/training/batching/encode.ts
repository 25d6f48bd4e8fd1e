// Defines encoded texts, the token ids that a model reads, and helpers that the tasks' encoders share (src-enclave/ml/tasks). Texts that are
// too long are truncated and counted. Token ids are patient data and must stay in this process.

import { createHash, type Hash } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import { Failure, throwIfCancelled } from '../../../common/base/failure.ts';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import type { Example } from '../../../data/rows/task-data.ts';
import type { ModelConfig } from '../../model/config.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../../common/options/reading.ts';
import type { RecordedPolicy } from '../../../common/options/tuning-policy.ts';
import type { Task } from '../../../common/schemas/results/run-events.ts';
import type { Target } from '../../model/objectives/objective.ts';
import { objectives } from '../../model/objectives/index.ts';
import type { TokenIds } from './token-pool.ts';
import { cutIntoWindows } from './cut-windows.ts';
import type { FieldValue, Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { WordBag } from '../../model/heads/word-scopes.ts';
import type { WordAssertions } from '../assertion/assertion.ts';

/** A letter with the value of each field of its form. */
export type FilledForm = {
  readonly text: string;
  readonly values: readonly FieldValue[];
  /** The letter's weight in the loss, if it was sampled (./stratified-sample.ts). */
  readonly weight?: number;
  /** A site adds these two before it fits the linear extractor (../fields/context.ts). */
  readonly assertions?: WordAssertions;
  readonly readsStatements?: boolean;
};

/** How a generative extractor is asked to fill a form. */
export type Prompting = {
  readonly form: Form;
  readonly tokenizer: TextTokenizer;
  /** The token limit of one window, with its prompt and the longest possible response. */
  readonly maxTokens: number;
  /** Returns the tokens of a user's message, up to the start of the model's response. */
  readonly encodePrompt: (message: string) => readonly number[];
};

export type EncodedText = {
  readonly ids: TokenIds;
  readonly typeIds: TokenIds;
  readonly target: Target;
  /** The number of ids in each window, if the text has several (./windows.ts). */
  readonly windows?: readonly number[];
  /**
   * Set on key passages: the norm of each label's weights in the head. The gradient that reaches the adapter through a logit is
   * proportional to it, so the backward pass can skip more windows.
   */
  readonly headNorms?: readonly number[];
  /** Set on a window: the text that it belongs to, its offset in that text's ids, and all windows of that text. */
  readonly within?: { readonly text: EncodedText; readonly start: number; readonly all: readonly EncodedText[] };
  /**
   * The whole text, or both texts of a pair, for the word-count models. It is absent for generative tasks and on the server's side of a
   * split model.
   */
  readonly source?: readonly string[];
  /** Set if the model reads `source` as statements. */
  readonly hasStatements?: true;
  /** On the server's side of a split model: the words of each text in `source`, without the identifiers that the hospital detected. */
  readonly bags?: readonly WordBag[];
  /** On the server's side of a split model: the row's cross-validation fold in the linear stage. */
  readonly fold?: number;
  /** On the server's side of a split model: the hospital that sent the row. */
  readonly hospital?: string;
  /** Set for structured extraction. */
  readonly filled?: FilledForm;
  /** Set for a generative extractor, which is evaluated by letting it fill the form with these settings. */
  readonly prompting?: Prompting;
  /** The number of tokens that were truncated. Absent if there were none. */
  readonly unread?: number;
  /** The number of responses whose reasoning is not trained on. Absent if there are none. */
  readonly reasoningLeftOut?: number;
  /** Set for a conversation that has its own system prompt. */
  readonly hasOwnSystem?: true;
  /** The person whom the text is about, if known. */
  readonly person?: string;
  /** The group of the example, for per-group metrics. */
  readonly group?: string;
};

/** An encoded text with plain arrays, as the tokenizer returns them. Callers that keep many texts pack them (./token-pool.ts). */
export type FreshText = EncodedText & { readonly ids: readonly number[]; readonly typeIds: readonly number[] };

/** Texts that are trained on need the policy of their run or study. */
export type EncodeOptions = Reading & RecordedPolicy & { readonly task: Task };

/** Thrown if a text must be read in full but exceeds the token limit. */
export class TextTooLong extends Failure {
  /** @param row The index of the row in its file, counted from 0. */
  constructor(row: number, maxTokens: number, isPatient = false) {
    super(
      'data-invalid',
      failureMessage(isPatient ? 'patientNotesTooLong' : 'rowTextTooLong', { row: String(row + 1), limit: maxTokens }),
    );
  }
}

/** Encodes an example for classification, in several windows if it is long, and keeps its source text. @throws Failure data-invalid. */
export function encodeLabelled(
  example: Example,
  tokenizer: TextTokenizer,
  config: ModelConfig,
  options: EncodeOptions,
  target: Target,
): FreshText {
  const { windows, unread } = cutIntoWindows(example, tokenizer, config, options);
  if (unread > 0 && options.whole) throw new TextTooLong(example.row, options.maxTokens, options.patientLevel);
  return {
    ids: windows.flatMap(({ ids }) => ids),
    typeIds: windows.flatMap(({ typeIds }) => typeIds),
    target,
    source: example.second === null ? [example.first] : [example.first, example.second],
    ...(options.statements && { hasStatements: true }),
    ...(windows.length > 1 ? { windows: windows.map(({ ids }) => ids.length) } : {}),
    ...(unread > 0 ? { unread } : {}),
  };
}

/** Returns a fingerprint of the training data: the texts' tokens, their labels and their order. */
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
  for (const [index, { ids, typeIds, target, filled }] of texts.entries()) {
    if (index % 4096 === 4095) {
      await turn();
      throwIfCancelled(signal);
    }
    add([...objectives[target.kind].numbers(target), ...ids, ...typeIds]);
    if (filled) hash.update(JSON.stringify(filled));
  }
}
