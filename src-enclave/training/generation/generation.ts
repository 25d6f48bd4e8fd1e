// Writing text with a decoder, token by token.

import { throwIfCancelled } from '../../base/failure.ts';
import { createRandom } from '../../base/random.ts';
import type { Executor, Program } from '../../engine/executor.ts';
import type { LayerRange } from '../../model/generation-programs.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { KeptPrograms } from '../kept-programs.ts';
import { chooseToken, type Sampling } from './sampling.ts';
import { TextBatch, type TextSizes } from './text-batch.ts';

type GenerationOptions = TextSizes & {
  readonly stopIds: ReadonlySet<number>;
  readonly sampling: Sampling;
  readonly seed: number;
};

/** The next token of every text, null for one that has ended; null when all have. */
export type NextTokens = readonly (number | null)[] | null;

/** From what the layers gave of one step to the next tokens. */
export type ChooseNext = (output: Float32Array, signal?: AbortSignal) => NextTokens | Promise<NextTokens>;

const keptPrograms = 4;

/** From logits [batch, vocabulary], of which the first `texts` rows count. */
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
  readonly #programs: KeptPrograms;

  /** @param layers Those on one side of a cut; all where they are left out. */
  constructor(
    definition: ModelDefinition,
    executor: Executor,
    layers: LayerRange = { from: 0, to: definition.config.layers },
  ) {
    this.#definition = definition;
    this.#programs = new KeptPrograms(executor, keptPrograms);
    this.#layers = layers;
  }

  open(prompts: readonly (readonly number[])[], parameters: Float32Array, sizes: TextSizes): TextBatch {
    const compiled = async (key: string, make: () => Program) => await this.#programs.compiled(key, make);
    return new TextBatch({ definition: this.#definition, layers: this.#layers, parameters, compiled }, prompts, sizes);
  }

  /**
   * Yields the next token of every prompt until all have ended: null for one that has. Prompts are token ids, with room
   * for at least one more token among the model's positions.
   * @param choose Where these layers are in front of a cut: what the other side makes of hidden rows.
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
    let output = await texts.read(null, signal);
    for (let written = 0; written < texts.limit; written++) {
      throwIfCancelled(signal);
      const next = await choose(output, signal);
      if (next === null) return;
      yield next;
      if (written + 1 === texts.limit) return;
      output = await texts.goOn(next, null, signal);
    }
  }

  async dispose(): Promise<void> {
    await this.#programs.dispose();
  }
}
