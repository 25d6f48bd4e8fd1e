// The assertion model: the first layers of the built-in encoder, with a LoRA and a head that classifies tokens. It reads one sentence at a
// time in int16, so that a result depends neither on a run's options nor on the other letters.
//
// Its results are features of stored extractors, so new weights need a new flag in the terms and in the extractor.

import { expectDefined } from '../../../common/base/expect.ts';
import { softmax } from '../../../common/base/softmax.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { WasmExecutor } from '../../engine/wasm/wasm-executor.ts';
import type { LoraConfig } from '../../model/adapters/lora.ts';
import { embeddedModels } from '../../model/built-in.ts';
import { openCheckpoint } from '../../model/checkpoint.ts';
import { ModelDefinition, type HeadConfig } from '../../model/model-definition.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { generalModel } from '../../../common/options/built-in-models.ts';
import { batchInputs } from '../batching/collate.ts';
import { ProgramCache } from '../kept-programs.ts';
import { assertions, languages, type Judged } from './assertion.ts';
import type { MarkedSentence } from './sentence.ts';

const layers = 4;
const lora: LoraConfig = {
  kind: 'lora',
  rank: 16,
  alpha: 32,
  dropout: 0,
  isRankStabilized: false,
  targets: 'all-linear',
  rankPattern: {},
  alphaPattern: {},
  layersToTransform: null,
};
/** A word's token gives its assertion, and the [CLS] token gives the language. */
const classes = assertions.length + languages.length;
const head: HeadConfig = { kind: 'classification', pooling: 'tokens', classes, module: 'classifier', dropout: 0 };
const shape = { batchSize: 1, virtualTokens: 0, padTokenId: 0, head };

/** Of a longer sentence, the model reads the opening, which often governs a list, and a window that moves in steps. In word pieces. */
const [maxPieces, opening, minAfter, windowStep] = [45, 8, 10, 8];

const likeliest = <Name>(names: readonly Name[], scores: readonly number[]): Name =>
  expectDefined(names[scores.indexOf(Math.max(...scores))], 'class');

export class AssertionModel {
  readonly #checkpoint = openCheckpoint(embeddedModels()[generalModel]);
  readonly weights = weightSource(this.#checkpoint.weights);
  readonly definition = new ModelDefinition({ ...this.#checkpoint.config, layers, hiddenDropout: 0 }, lora, head);
  readonly #executor = new WasmExecutor(this.weights, { threads: 1 });
  readonly #programs = new ProgramCache(this.#executor, 8);

  /** The vocabulary has no checkboxes, so they are spelled out. */
  piecesOf(text: string): readonly number[] {
    const plain = text
      .replaceAll(/\[[✓✔✗]\]|[☒☑⊠■◉✓✔✅]/gu, '[x]')
      .replaceAll(/[☐□○◯❏]/gu, '[ ]')
      .replaceAll('’', "'");
    return this.#checkpoint.tokenizer().encode(plain, { addSpecialTokens: false }).ids;
  }

  framed(pieces: readonly number[]): readonly number[] {
    return this.#checkpoint.tokenizer().join(pieces, null, { maxTokens: Infinity, cut: 'first-only' }).ids;
  }

  /** Returns the logits [tokens, classes]. */
  async #logits(ids: readonly number[], parameters: Float32Array): Promise<Float32Array> {
    const target = { kind: 'tokens', tags: new Int16Array(ids.length) } as const;
    const { bucket, inputs } = batchInputs([{ ids, typeIds: [], target }], shape, 1);
    const program = await this.#programs.compiled(JSON.stringify(bucket), () =>
      this.definition.program(bucket, 'evaluate'),
    );
    const { outputs } = await program.run({ inputs, parameters, dropout: { seed: 0, step: 0 } });
    return expectDefined(outputs.get('logits'), 'logits');
  }

  /** @param known The logits of the sentences that were read before. This call adds to them. */
  async judge(
    { before, mention, after }: MarkedSentence,
    parameters: Float32Array,
    known = new Map<string, Float32Array>(),
  ): Promise<Judged> {
    const [left, own] = [this.piecesOf(before), this.piecesOf(mention)];
    const all = [...left, ...own, ...this.piecesOf(after)];
    const length = Math.max(1, Math.min(4, own.length));
    const steps = Math.ceil((left.length + length + minAfter - maxPieces) / windowStep);
    const skipped = Math.max(0, Math.min(steps * windowStep, all.length - maxPieces));
    const ids = this.framed(all.toSpliced(opening, skipped).slice(0, maxPieces));
    const logits = known.get(ids.join()) ?? (await this.#logits(ids, parameters));
    known.set(ids.join(), logits);
    const rows = Array.from({ length }, (_, at) => 1 + left.length - skipped + at);
    const means = assertions.map((_, at) => sumBy(rows, (row) => logits[row * classes + at] ?? 0) / length);
    const probabilities = [...softmax(means)];
    const language = likeliest(languages, [...logits.subarray(assertions.length, classes)]);
    return { assertion: likeliest(assertions, probabilities), probabilities, language };
  }

  async close(): Promise<void> {
    await this.#executor.dispose();
    this.#checkpoint.close();
  }
}
