// Generates text with a decoder, one token at a time.

import { throwIfCancelled } from '../../../common/base/failure.ts';
import { createRandom } from '../../../common/base/random.ts';
import type { Executor, Program } from '../../engine/executor.ts';
import type { LayerRange } from '../../model/generation-programs.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { ProgramCache } from '../kept-programs.ts';
import type { KeyValueCache } from './key-value-cache.ts';
import { chooseToken, type Sampling } from './sampling.ts';
import { TextBatch, type TextSizes } from './text-batch.ts';

type GenerationOptions = TextSizes & {
  readonly stopIds: ReadonlySet<number>;
  readonly sampling: Sampling;
  readonly seed: number;
};

/** The next token of each text, with null for a text that has ended. The whole value is null once all have ended. */
export type NextTokens = readonly (number | null)[] | null;

/** Chooses the next tokens from the layers' output for one step. */
export type ChooseNext = (output: Float32Array, signal?: AbortSignal) => NextTokens | Promise<NextTokens>;

const keptPrograms = 6;

/** Returns a function that samples the next tokens from logits of shape [batch, vocabulary]. Only the first `texts` rows are used. */
export function chooseFromLogits(
  texts: number,
  vocabulary: number,
  { stopIds, sampling, seed }: Pick<GenerationOptions, 'stopIds' | 'sampling' | 'seed'>,
): (logits: Float32Array) => NextTokens {
  const random = createRandom(seed, 'answer');
  const hasEnded = Array.from({ length: texts }, () => false);
  return (logits) => {
    const next = hasEnded.map((isOver, row): number | null => {
      if (isOver) return null;
      const id = chooseToken(logits.subarray(row * vocabulary, (row + 1) * vocabulary), sampling, random);
      hasEnded[row] = stopIds.has(id);
      return stopIds.has(id) ? null : id;
    });
    return hasEnded.every(Boolean) ? null : next;
  };
}

export class TextGenerator {
  readonly #definition: ModelDefinition;
  readonly #layers: LayerRange;
  readonly #programs: ProgramCache;
  #spare: KeyValueCache | undefined;

  /** @param layers The layers on one side of a cut. The default is all layers. */
  constructor(
    definition: ModelDefinition,
    executor: Executor,
    layers: LayerRange = { from: 0, to: definition.config.layers },
  ) {
    this.#definition = definition;
    this.#programs = new ProgramCache(executor, keptPrograms);
    this.#layers = layers;
  }

  open(prompts: readonly (readonly number[])[], parameters: Float32Array, sizes: TextSizes): TextBatch {
    const compiled = async (key: string, make: () => Program) => await this.#programs.compiled(key, make);
    const spare = this.#spare;
    this.#spare = undefined;
    return new TextBatch(
      { definition: this.#definition, layers: this.#layers, parameters, compiled },
      prompts,
      sizes,
      spare,
    );
  }

  /** Lets the next batch reuse the memory of one that is finished. */
  close(texts: TextBatch): void {
    this.#spare = texts.cache;
  }

  /**
   * Yields the next token of every prompt until all have ended, with null for one that has. Prompts are token ids, and must leave room for
   * at least one more token in the model's positions.
   * @param choose If these layers are before a cut, this sends their hidden states to the other side and returns its tokens.
   * @throws Failure cancelled.
   */
  async *generate(
    prompts: readonly (readonly number[])[],
    parameters: Float32Array,
    options: GenerationOptions,
    signal?: AbortSignal,
    choose: ChooseNext = chooseFromLogits(prompts.length, this.#definition.config.vocabSize, options),
  ): AsyncGenerator<readonly (number | null)[], void, void> {
    const texts = this.open(prompts, parameters, options);
    try {
      let output = await texts.read(null, signal);
      for (let written = 0; written < texts.limit; written++) {
        throwIfCancelled(signal);
        const next = await choose(output, signal);
        if (next === null) return;
        yield next;
        if (written + 1 === texts.limit) return;
        texts.dropEnded(next);
        output = await texts.advance(next, null, signal);
      }
    } finally {
      this.close(texts);
    }
  }

  async dispose(): Promise<void> {
    this.#spare = undefined;
    await this.#programs.dispose();
  }
}
