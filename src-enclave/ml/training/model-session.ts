// Runs training steps and evaluation on a model. Its programs are compiled on demand for each bucket of shapes, and the least recently used
// ones are released. The caller owns the parameters.

import { expectDefined } from '../../common/base/expect.ts';
import type { CompiledProgram, Executor, RunInputs, RunOutputs } from '../engine/executor.ts';
import { poolWindows } from '../model/heads/window-pooling.ts';
import { plusWords } from '../model/heads/word-head.ts';
import {
  classesOf,
  isTokenHead,
  type Bucket,
  type ModelDefinition,
  type ProgramMode,
} from '../model/model-definition.ts';
import { fittingTexts, inParts, trainedAtOnce, type StepResult } from './batching/step-memory.ts';
import { batchInputs, splitByText, weightsByPerson, type BatchInputs, type BatchShape } from './batching/collate.ts';
import { StateBatches, vectorCountInput, type BorrowedStates, type CutStates } from './activations/cut-states.ts';
import { wordSourcesOf } from '../model/heads/word-scopes.ts';
import type { EncodedText } from './batching/encode.ts';
import { windowsOf } from './batching/windows.ts';
import { leadProgram } from '../model/lead-program.ts';
import { textLoss } from '../model/objectives/index.ts';
import { gradientNorm } from './optimizer/clip.ts';
import { ProgramCache, programsToKeep } from './kept-programs.ts';
import { KnownLosses } from './evaluation/known-losses.ts';
import { TextGenerator } from './generation/generation.ts';
import {
  addScaled,
  addWindowGradients,
  joined,
  overWindows,
  predictTokens,
  rowsIn,
  windowsAtOnce,
  type ComputeWindows,
  type WindowModel,
} from './batching/window-steps.ts';
import { isEncoder } from '../model/config.ts';
import { keyOf, KnownWindows, overDistinctWindows } from './batching/known-windows.ts';

type Prediction = {
  /** Shape [texts, classes], possibly followed by padding rows. Empty for generative models. */
  readonly logits: Float32Array;
  readonly rowLosses: Float32Array;
  readonly batch: Pick<BatchInputs, 'labelled'>;
};
/** `windowLogits` holds each text's logits [windows, classes] before pooling. */
type OwnPrediction = Prediction & { readonly windowLogits: readonly Float32Array[] };
type Predict<Result> = (texts: readonly EncodedText[], batchSize: number) => Promise<Result>;
type Dropout = { readonly seed: number; readonly step: number };

const noDropout: Dropout = { seed: 0, step: 0 };
const hasWindows = ({ windows }: EncodedText): boolean => windows !== undefined;
const nothingKnown = () => ({
  losses: new KnownLosses(),
  logits: new KnownWindows(),
  pooled: new KnownWindows(),
  hiddenByCut: new Map<number, KnownWindows>(),
});
const gridKey = ({ batch, tokens, packed, sharesPrefix }: Bucket): string =>
  [batch, tokens, packed, sharesPrefix].join();
const tokensOf = (texts: readonly EncodedText[]): number => texts.reduce((sum, { ids }) => sum + ids.length, 0);

/** The interface that evaluation and generation need, wherever the model's layers are computed. */
export type AnsweringModel = Pick<ModelSession, 'definition'> & {
  readonly predictor: (parameters: Float32Array, signal?: AbortSignal) => Predict<Prediction>;
  readonly generator: Pick<TextGenerator, 'generate'>;
  /** True for a split model, whose later layers are computed elsewhere. */
  readonly isCut?: boolean;
};

export class ModelSession {
  readonly definition: ModelDefinition;
  /** Generates text, if the model is a decoder with a language-model head. */
  readonly generator: TextGenerator;
  readonly states: CutStates | BorrowedStates | null;
  readonly #executor: Executor;
  readonly #stateBatches: StateBatches | null;
  readonly #programs: ProgramCache;
  #known = nothingKnown();

  /** With `states`, only the layers after their cut are computed, and the texts need no input tokens. */
  constructor(definition: ModelDefinition, executor: Executor, states: CutStates | BorrowedStates | null = null) {
    this.definition = definition;
    this.#executor = executor;
    this.#programs = new ProgramCache(executor, programsToKeep(definition.config));
    this.states = states;
    this.#stateBatches = states && new StateBatches(states, definition.config.hiddenSize);
    this.generator = new TextGenerator(definition, executor);
  }

  shape(batchSize: number): BatchShape {
    const { config, head, virtualTokens } = this.definition;
    // Texts whose hidden states are given need not have their tokens, and noise makes their states differ.
    const sharesPrefix = head.kind === 'languageModel' && head.sharesPrefix === true && this.states === null;
    return { batchSize, virtualTokens, padTokenId: config.padTokenId ?? 0, head, sharesPrefix };
  }

  async #program(bucket: Bucket, mode: ProgramMode, isReading = false): Promise<CompiledProgram> {
    const wrongTokens = mode === 'evaluate' ? 0 : bucket.wrongTokens;
    const key = `${mode} ${isReading} ${bucket.labelled} ${wrongTokens} ${gridKey(bucket)}`;
    const build = () => ({ ...this.definition.program(bucket, mode, this.states?.cut), isReading });
    return await this.#programs.compiled(key, build);
  }

  /** Runs a program on a batch of texts. If the model is cut, hidden states replace the tokens. */
  async #run(
    program: CompiledProgram,
    { inputs, bucket }: BatchInputs,
    texts: readonly EncodedText[],
    given: RunInputs,
    signal?: AbortSignal,
  ): Promise<RunOutputs> {
    const all = { ...given, inputs: new Map([...inputs, ...given.inputs]) };
    return await (this.#stateBatches?.run(program, texts, bucket, all, signal) ?? program.run(all, signal));
  }

  /** Returns each text's hidden states [tokens, hidden] after the first `cut` layers. */
  async hiddenStates(
    texts: readonly EncodedText[],
    batchSize: number,
    cut: number,
    parameters: Float32Array,
    signal?: AbortSignal,
  ): Promise<readonly Float32Array[]> {
    const read = parameters.subarray(0, this.definition.frontLayout(cut).length);
    if (texts.some(hasWindows)) {
      const known = this.#known.hiddenByCut.get(cut) ?? new KnownWindows();
      this.#known.hiddenByCut.set(cut, known);
      const compute: ComputeWindows = (batch) => this.hiddenStates(batch, windowsAtOnce, cut, parameters, signal);
      return await overDistinctWindows(texts, compute, known.at(read));
    }
    const { bucket, inputs } = batchInputs(texts, this.shape(batchSize), texts.length);
    const { tokens } = bucket;
    const program = await this.#programs.compiled(`front ${cut} ${gridKey(bucket)}`, () =>
      this.definition.front(bucket, cut),
    );
    const { outputs } = await program.run({ inputs, parameters: read, dropout: noDropout }, signal);
    const hidden = expectDefined(outputs.get('hidden'), 'hidden');
    const { hiddenSize } = this.definition.config;
    return texts.map((text, row) =>
      hidden.slice(row * tokens * hiddenSize, (row * tokens + text.ids.length) * hiddenSize),
    );
  }

  /**
   * Returns the loss and gradients of one (micro-)batch. `divisor` is as in `batchInputs`. The gradients are valid until the next call.
   * @param labelOffsets The offset to add to each label's logit, or null for none.
   */
  async step(
    texts: readonly EncodedText[],
    batchSize: number,
    divisor: number,
    parameters: Float32Array,
    dropout: Dropout,
    signal?: AbortSignal,
    labelOffsets: Float32Array | null = null,
  ): Promise<StepResult> {
    if (this.#hasTokenLoss && texts.some(hasWindows)) {
      const size = isTokenHead(this.definition.head) ? windowsAtOnce : batchSize;
      return await this.step(texts.flatMap(windowsOf), size, divisor, parameters, dropout, signal);
    }
    if (texts.some(hasWindows)) {
      const [long, short] = [texts.filter(hasWindows), texts.filter((text) => !hasWindows(text))];
      const ofShort =
        short.length === 0
          ? null
          : await this.step(short, batchSize, divisor, parameters, dropout, signal, labelOffsets);
      const gradients = ofShort?.gradients.slice() ?? new Float32Array(parameters.length);
      const weighed = { weight: 1 / divisor, offsets: labelOffsets };
      const loss = await addWindowGradients(this.#inWindows(parameters, signal), long, weighed, gradients);
      return { loss: loss + (ofShort?.loss ?? 0), gradients, tokens: tokensOf(texts) };
    }
    const atOnce = Math.min(batchSize, trainedAtOnce(this.definition, texts, this.states?.cut));
    if (texts.length > atOnce)
      return await inParts(texts, atOnce, async (some, part) => {
        const drawn = { ...dropout, step: dropout.step + part };
        return await this.step(some, atOnce, divisor, parameters, drawn, signal, labelOffsets);
      });
    const batch = batchInputs(texts, this.shape(atOnce), divisor);
    const program = await this.#program(batch.bucket, labelOffsets === null ? 'train' : 'train-adjusted');
    const inputs = new Map(labelOffsets === null ? [] : [['labelOffsets', labelOffsets]]);
    const given = { inputs, parameters, dropout };
    const { outputs, gradients } = await this.#run(program, batch, texts, given, signal);
    return { loss: expectDefined(outputs.get('loss')?.[0], 'loss'), gradients, tokens: batch.tokens };
  }

  /**
   * Returns the sum over people of each person's mean gradient, clipped to `clipNorm` (for DP-SGD), and the sum of their mean losses. The
   * gradients are valid until the next call.
   * @param people The number of each text's person, counted from 0. All texts of a person must be in the same call.
   */
  async stepByPerson(
    texts: readonly EncodedText[],
    people: readonly number[],
    { batchSize, clipNorm }: { readonly batchSize: number; readonly clipNorm: number },
    parameters: Float32Array,
    signal?: AbortSignal,
  ): Promise<StepResult> {
    const isTooLarge = this.#hasTokenLoss && texts.length > fittingTexts(this.definition, texts);
    if (isTooLarge || texts.some(hasWindows))
      return await this.#stepPersonByPerson(texts, people, clipNorm, parameters, signal);
    // A shared row would mix the gradients of several people before they are clipped.
    const batch = batchInputs(texts, { ...this.shape(batchSize), sharesPrefix: false }, 1);
    const size = batch.bucket.batch;
    const members = new Float32Array(size * size);
    for (const [text, person] of people.entries()) members[person * size + text] = 1;
    const program = await this.#program(batch.bucket, 'train-by-person');
    const inputs = new Map([
      ['rowWeights', weightsByPerson(texts, people, this.definition.head, batch.bucket.labelled)],
      ['people', members],
      ['clipNorm', Float32Array.of(clipNorm)],
    ]);
    const given = { inputs, parameters, dropout: noDropout };
    const { outputs, gradients } = await this.#run(program, batch, texts, given, signal);
    return { loss: expectDefined(outputs.get('loss')?.[0], 'loss'), gradients, tokens: batch.tokens };
  }

  /** Works like `stepByPerson` if a person's windows may not fit into one batch. Each person's gradient is accumulated and clipped here. */
  async #stepPersonByPerson(
    texts: readonly EncodedText[],
    people: readonly number[],
    clipNorm: number,
    parameters: Float32Array,
    signal?: AbortSignal,
  ): Promise<StepResult> {
    const model = this.#inWindows(parameters, signal);
    const [gradients, ofPerson] = [new Float32Array(parameters.length), new Float32Array(parameters.length)];
    let loss = 0;
    for (const person of new Set(people)) {
      const own = texts.filter((_, place) => people[place] === person);
      ofPerson.fill(0);
      loss += this.#hasTokenLoss
        ? await this.#addSequences(own.flatMap(windowsOf), parameters, ofPerson, signal)
        : await addWindowGradients(model, own, { weight: 1 / own.length }, ofPerson);
      addScaled(gradients, ofPerson, Math.min(1, clipNorm / (gradientNorm(ofPerson) + 1e-6)));
    }
    return { loss, gradients, tokens: tokensOf(texts) };
  }

  /** Adds the mean of the sequences' unclipped gradients to `into`, computing one at a time. Returns their mean loss. */
  async #addSequences(
    sequences: readonly EncodedText[],
    parameters: Float32Array,
    into: Float32Array,
    signal?: AbortSignal,
  ) {
    let loss = 0;
    for (const sequence of sequences) {
      const own = await this.stepByPerson([sequence], [0], { batchSize: 1, clipNorm: 1e30 }, parameters, signal);
      addScaled(into, own.gradients, 1 / sequences.length);
      loss += own.loss / sequences.length;
    }
    return loss;
  }

  /** True if the loss is a sum over tokens, so that windows are independent sequences and nothing is pooled. */
  get #hasTokenLoss(): boolean {
    return this.definition.head.kind === 'languageModel' || isTokenHead(this.definition.head);
  }

  #inWindows(parameters: Float32Array, signal?: AbortSignal): WindowModel {
    const classes = this.#classes;
    return {
      classes,
      logits: (texts) => this.#ofWindows(texts, 'logits', parameters, signal),
      identityOf: this.states === null ? keyOf : (window) => window,
      gradients: async (windows, slopes) => {
        const batch = batchInputs(windows, this.shape(windowsAtOnce), 1);
        const filled = new Float32Array(batch.bucket.batch * classes);
        filled.set(slopes);
        const given = { inputs: new Map([['slopes', filled]]), parameters, dropout: noDropout };
        const program = await this.#program(batch.bucket, 'train-slopes');
        return (await this.#run(program, batch, windows, given, signal)).gradients;
      },
    };
  }

  get #classes(): number {
    return classesOf(this.definition.head);
  }

  async #evaluate(
    texts: readonly EncodedText[],
    batchSize: number,
    parameters: Float32Array,
    signal?: AbortSignal,
    wantsVectors = false,
  ) {
    const batch = batchInputs(texts, this.shape(batchSize), texts.length);
    const program = await this.#program(batch.bucket, 'evaluate', wantsVectors && isEncoder(this.definition.config));
    const inputs = new Map(wantsVectors ? [[vectorCountInput, Int32Array.of(texts.length)]] : []);
    const given = { inputs, parameters, dropout: noDropout };
    return { batch, outputs: (await this.#run(program, batch, texts, given, signal)).outputs };
  }

  /** @param known The results of earlier calls. A training step has none, because each step has other parameters. */
  async #ofWindows(
    texts: readonly EncodedText[],
    name: 'logits' | 'pooled',
    parameters: Float32Array,
    signal?: AbortSignal,
    known?: KnownWindows,
  ): Promise<readonly Float32Array[]> {
    const width = name === 'logits' ? this.#classes : this.definition.config.hiddenSize;
    const compute: ComputeWindows = async (windows) => {
      const { outputs } = await this.#evaluate(windows, windowsAtOnce, parameters, signal, name === 'pooled');
      return rowsIn(expectDefined(outputs.get(name), name), width, windows.length);
    };
    // Given hidden states can differ although the tokens are the same, and a server has no tokens at all.
    if (this.states !== null) return await overWindows(texts, compute);
    return await overDistinctWindows(texts, compute, known?.at(parameters));
  }

  /** Returns the input of a classifier's head for each text, with the shape [windows, hidden]. */
  vectors(texts: readonly EncodedText[], parameters: Float32Array, signal?: AbortSignal) {
    return this.#ofWindows(texts, 'pooled', parameters, signal, this.#known.pooled);
  }

  async predict(
    texts: readonly EncodedText[],
    batchSize: number,
    parameters: Float32Array,
    signal?: AbortSignal,
  ): Promise<OwnPrediction> {
    return await this.predictor(parameters, signal)(texts, batchSize);
  }

  /** Works like `predict` for many batches, and identifies the parameters only once. They must not change while the result is in use. */
  predictor(parameters: Float32Array, signal?: AbortSignal): Predict<OwnPrediction> {
    const { head } = this.definition;
    if (!this.#hasTokenLoss) return (texts, batchSize) => this.#predictLabels(texts, batchSize, parameters, signal);
    const ofTokens = (texts: readonly EncodedText[], atOnce: number) =>
      predictTokens(texts, { classes: this.#classes, atOnce }, (batch) =>
        this.#evaluate(batch, atOnce, parameters, signal),
      );
    if (head.kind !== 'languageModel') return (texts) => ofTokens(texts, windowsAtOnce);
    const lossesOf = this.#known.losses.at(parameters);
    return async (texts, batchSize) => {
      const atOnce = Math.min(batchSize, fittingTexts(this.definition, texts));
      const rowLosses = joined(
        await lossesOf(texts, async (missing) =>
          splitByText((await ofTokens(missing, atOnce)).rowLosses, missing, head),
        ),
      );
      return { logits: new Float32Array(), rowLosses, batch: { labelled: rowLosses.length }, windowLogits: [] };
    };
  }

  async #predictLabels(
    texts: readonly EncodedText[],
    batchSize: number,
    parameters: Float32Array,
    signal?: AbortSignal,
  ): Promise<OwnPrediction> {
    const [{ words }, classes] = [this.definition, this.#classes];
    if (words === null && !texts.some(hasWindows)) {
      const { batch, outputs } = await this.#evaluate(texts, batchSize, parameters, signal);
      const logits = outputs.get('logits') ?? new Float32Array();
      const rowLosses = expectDefined(outputs.get('rowLosses'), 'rowLosses');
      return { logits, rowLosses, batch, windowLogits: rowsIn(logits, classes, texts.length) };
    }
    const windowLogits = await this.#ofWindows(texts, 'logits', parameters, signal, this.#known.logits);
    const logits = texts.map((text, place) =>
      plusWords(poolWindows(expectDefined(windowLogits[place], 'logits'), classes).logits, words, wordSourcesOf(text)),
    );
    return {
      logits: joined(logits.map((row) => Float32Array.from(row))),
      rowLosses: Float32Array.from(logits, (row, place) => textLoss(row, expectDefined(texts[place], 'text')).loss),
      batch: { labelled: texts.length },
      windowLogits,
    };
  }

  /**
   * Returns the gradient of a logit margin with respect to each text's embeddings, with the shape [tokens, hidden].
   * @param hidden The embeddings of each text: `hiddenStates` with a cut of 0.
   * @param contrast The weight of each label's logit in the margin.
   */
  async leadGradients(
    texts: readonly EncodedText[],
    hidden: readonly Float32Array[],
    contrast: Float32Array,
    parameters: Float32Array,
  ): Promise<readonly Float32Array[]> {
    const { bucket, inputs } = batchInputs(texts, this.shape(texts.length), texts.length);
    const { batch, tokens, labelled } = bucket;
    const { hiddenSize } = this.definition.config;
    const states = new Float32Array(batch * tokens * hiddenSize);
    for (const [row, ofText] of hidden.entries()) states.set(ofText, row * tokens * hiddenSize);
    const program = await this.#programs.compiled(`lead ${batch} ${tokens}`, () =>
      leadProgram(this.definition, { batch, tokens, labelled }),
    );
    const given = new Map([...inputs, ['hidden', states] as const, ['contrast', contrast] as const]);
    const { outputs } = await program.run({ inputs: given, parameters, dropout: noDropout });
    const lead = expectDefined(outputs.get('lead'), 'lead');
    return hidden.map((ofText, row) =>
      lead.slice(row * tokens * hiddenSize, row * tokens * hiddenSize + ofText.length),
    );
  }

  /**
   * Returns a prefix table [virtual tokens, layers·2·kv heads·head size] that has the same effect as putting the text `ids` before every
   * input. `ids` has one id for each virtual token.
   */
  async prefixOfText(ids: readonly number[]): Promise<Float32Array> {
    const { keyValue, virtualTokens } = this.definition;
    const compiled = await this.#executor.compile(this.definition.keyValueProgram());
    const inputs = new Map<string, Int32Array>([
      ['ids', Int32Array.from(ids)],
      ['mask', new Int32Array(ids.length).fill(1)],
      ['typeIds', new Int32Array(ids.length)],
      ['positions', Int32Array.from(ids, (_, position) => position)],
    ]);
    const parameters = new Float32Array(this.definition.layout.length);
    const { outputs } = await compiled.run({ inputs, parameters, dropout: noDropout });
    await compiled.dispose();
    const { layers, keyValueHeads, headDim } = keyValue;
    const table = new Float32Array(virtualTokens * layers * 2 * keyValueHeads * headDim);
    let column = 0;
    for (let layer = 0; layer < layers; layer++) {
      for (const name of [`key.${layer}`, `value.${layer}`]) {
        const values = expectDefined(outputs.get(name), name); // [1, kv heads, tokens, head size]
        for (let head = 0; head < keyValueHeads; head++, column += headDim) {
          for (let token = 0; token < virtualTokens; token++) {
            const start = (head * virtualTokens + token) * headDim;
            table.set(values.subarray(start, start + headDim), token * layers * 2 * keyValueHeads * headDim + column);
          }
        }
      }
    }
    return table;
  }

  /** Returns the prefix table as PEFT stores it, or null if the adapter has none. */
  async prefixTable(parameters: Float32Array): Promise<Float32Array | null> {
    const program = this.definition.prefixProgram();
    if (!program) return null;
    const compiled = await this.#executor.compile(program);
    const { outputs } = await compiled.run({ inputs: new Map(), parameters, dropout: noDropout });
    await compiled.dispose();
    return expectDefined(outputs.get('table'), 'table');
  }

  /** Drops the remembered results, so that a measurement times their computation. */
  forgetResults(): void {
    this.#known = nothingKnown();
  }

  async dispose(): Promise<void> {
    this.forgetResults();
    await this.generator.dispose();
    await this.#programs.dispose();
  }
}
