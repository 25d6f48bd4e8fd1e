// Labels the words of a text with a published token classification model, such as BertForTokenClassification, by applying its linear head
// to the encoder's last hidden states. Words are tokenised one by one, as in these models' training, and each gets the label of its first
// token.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Executor } from '../engine/executor.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import { isEncoder } from '../model/config.ts';
import { ModelDefinition } from '../model/model-definition.ts';
import { classTarget } from '../model/objectives/objective.ts';
import type { EncodedText } from './batching/encode.ts';
import { ModelSession } from './model-session.ts';

type LabelledWord = { readonly start: number; readonly end: number; readonly label: string };

const configSchema = z.object({ id2label: z.record(z.string().regex(/^\d+$/), z.string()) });

/** The maximum number of tokens in one sequence, including [CLS] and [SEP]. The cost of attention grows with its square. */
const longestPart = 192;
const partsAtOnce = 4;
const wordPattern = /[\p{L}\p{M}\p{N}]+|[^\s\p{L}\p{M}\p{N}]/gu;

/** Returns the name of a head tensor. If the weight file omits the family's prefix, all its tensors are listed under that prefix here. */
function headName({ config, weights }: Checkpoint, part: 'weight' | 'bias'): string {
  const name = `classifier.${part}`;
  return weights.tensors.has(name) ? name : `${config.weightPrefix}${name}`;
}

/** Returns the labels of the model's head, by index. @throws Failure model-unsupported if it has no token classification head. */
export function tokenLabels(checkpoint: Checkpoint): readonly string[] {
  const weight = checkpoint.weights.tensors.get(headName(checkpoint, 'weight'));
  const json: unknown =
    checkpoint.kind === 'folder' ? JSON.parse(readFileSync(join(checkpoint.path, 'config.json'), 'utf8')) : null;
  const config = configSchema.safeParse(json);
  const count = weight?.shape[0] ?? 0;
  if (
    !config.success ||
    !isEncoder(checkpoint.config) ||
    count < 2 ||
    !/ForTokenClassification/.test(JSON.stringify(json))
  )
    throw failureFor('model-unsupported', 'notTokenClassifier', { name: checkpoint.name });
  return Array.from({ length: count }, (_, id) => config.data.id2label[String(id)] ?? 'O');
}

export class TokenLabeller {
  readonly #checkpoint: Checkpoint;
  readonly #labels: readonly string[];
  readonly #session: ModelSession;
  readonly #parameters: Float32Array;
  readonly #weight: Float32Array;
  readonly #bias: Float32Array;

  /** @throws Failure model-unsupported, tokenizer-invalid. */
  constructor(checkpoint: Checkpoint, executor: Executor) {
    this.#checkpoint = checkpoint;
    this.#labels = tokenLabels(checkpoint);
    const head = {
      kind: 'classification',
      pooling: 'mean',
      classes: this.#labels.length,
      module: 'classifier',
      dropout: 0,
    } as const;
    const definition = new ModelDefinition(checkpoint.config, { kind: 'head' }, head);
    this.#session = new ModelSession(definition, executor);
    this.#parameters = new Float32Array(definition.layout.length);
    this.#weight = checkpoint.weights.read(headName(checkpoint, 'weight'));
    this.#bias = checkpoint.weights.read(headName(checkpoint, 'bias'));
  }

  /** Returns the labelled words in order, omitting those labelled "O". @throws Failure cancelled, engine-failed. */
  async label(text: string, signal?: AbortSignal): Promise<readonly LabelledWord[]> {
    const parts = this.#partsOf(text);
    const found: LabelledWord[] = [];
    for (let first = 0; first < parts.length; first += partsAtOnce) {
      const batch = parts.slice(first, first + partsAtOnce);
      const { layers } = this.#checkpoint.config;
      const states = await this.#session.hiddenStates(
        batch.map((part) => part.encoded),
        partsAtOnce,
        layers,
        this.#parameters,
        signal,
      );
      for (const [index, { words }] of batch.entries())
        for (const { start, end, piece } of words) {
          const label = this.#best(expectDefined(states[index], 'states'), piece);
          if (label !== 'O') found.push({ start, end, label });
        }
    }
    return found;
  }

  #best(states: Float32Array, piece: number): string {
    const { hiddenSize } = this.#checkpoint.config;
    let [best, most] = [0, Number.NEGATIVE_INFINITY];
    for (let label = 0; label < this.#labels.length; label++) {
      let sum = this.#bias[label] ?? 0;
      for (let at = 0; at < hiddenSize; at++)
        sum += (states[piece * hiddenSize + at] ?? 0) * (this.#weight[label * hiddenSize + at] ?? 0);
      if (sum > most) [best, most] = [label, sum];
    }
    return this.#labels[best] ?? 'O';
  }

  #partsOf(
    text: string,
  ): readonly { encoded: EncodedText; words: readonly { start: number; end: number; piece: number }[] }[] {
    const tokenizer = this.#checkpoint.tokenizer();
    const marks = tokenizer.encode('', { addSpecialTokens: true }).ids;
    const [open = 0, close = 0] = [marks[0], marks.at(-1)];
    const room = Math.min(longestPart, this.#checkpoint.config.maxPositions) - 2;
    const parts: { encoded: EncodedText; words: { start: number; end: number; piece: number }[] }[] = [];
    let [ids, words]: [number[], { start: number; end: number; piece: number }[]] = [[], []];
    const finish = (): void => {
      const all = [open, ...ids, close];
      if (words.length > 0)
        parts.push({ encoded: { ids: all, typeIds: all.map(() => 0), target: classTarget(0) }, words });
      [ids, words] = [[], []];
    };
    for (const { 0: word, index } of text.matchAll(wordPattern)) {
      const pieces = tokenizer.encode(word, { addSpecialTokens: false, maxTokens: 16 }).ids;
      if (ids.length + pieces.length > room) finish();
      if (pieces.length > 0) words.push({ start: index, end: index + word.length, piece: ids.length + 1 });
      ids.push(...pieces);
    }
    finish();
    return parts;
  }

  async dispose(): Promise<void> {
    await this.#session.dispose();
  }
}
