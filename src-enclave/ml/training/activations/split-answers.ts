// Inference with a split model. The hospital runs the layers before the cut (front-model.ts), and the server runs the remaining layers on
// the hidden states and returns the prediction. The caller provides the transport.

import { expectDefined } from '../../../common/base/expect.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { expectPeer } from '../../../security/channel/errors.ts';
import type { Executor } from '../../engine/executor.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { SplitMessage, SplitQuestion } from '../../../common/wire/split-messages.ts';
import { areWithin, textsBehindCut, type CutLimits } from './cut-parts.ts';
import { readingWindows } from './cut-states.ts';
import type { EncodedText } from '../batching/encode.ts';
import { chooseFromLogits, TextGenerator, type NextTokens } from '../generation/generation.ts';
import { ModelSession } from '../model-session.ts';
import type { TextBatch } from '../generation/text-batch.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { alongCurve } from '../evaluation/calibration-curve.ts';

export type SplitAnswer = { readonly message: SplitMessage; readonly tensors: NamedTensors | null };

export const named = (values: Float32Array, shape: readonly number[]) => ({ shape, values });

/** Returns the logits [texts, classes] whose softmax, or sigmoid in a multi-label task, gives the calibrated probabilities. */
function calibrated(logits: Float32Array, classes: number, decision: Decision | null): Float32Array {
  if (decision === null) return logits;
  const { scale, finding, labels } = decision;
  const calibrate = alongCurve(decision.curve);
  return logits.map((logit, at) => {
    const own = labels?.[at % classes] ?? { scale, shift: finding?.label === at % classes ? finding.shift : 0 };
    return calibrate(own.scale * logit + own.shift);
  });
}

type Writing = {
  readonly texts: TextBatch;
  readonly choose: (logits: Float32Array) => NextTokens;
  last: NextTokens;
  left: number;
};

/** The server's side of a split model. It handles one request at a time, and each hospital can have one generation in progress. */
export class BackModel {
  readonly #definition: ModelDefinition;
  readonly #parameters: Float32Array;
  readonly #limits: CutLimits;
  readonly #decision: Decision | null;
  readonly #session: ModelSession;
  readonly #generator: TextGenerator;
  readonly #hidden = new WeakMap<EncodedText, Float32Array>();
  readonly #writings = new Map<string, Writing>();
  readonly #inTurn = createSerialQueue();

  constructor(
    definition: ModelDefinition,
    executor: Executor,
    cut: number,
    parameters: Float32Array,
    limits: CutLimits,
    decision: Decision | null = null,
  ) {
    this.#definition = definition;
    this.#parameters = parameters;
    this.#limits = limits;
    this.#decision = decision;
    const read = async (text: EncodedText): Promise<Float32Array> =>
      await Promise.resolve(expectDefined(this.#hidden.get(text), 'hidden states'));
    this.#session = new ModelSession(definition, executor, { cut, read: readingWindows(read, limits.width) });
    this.#generator = new TextGenerator(definition, executor, { from: cut, to: definition.config.layers });
  }

  /** @throws ChannelError message-unexpected if the request exceeds the model's limits, or its hidden states do not match its metadata. */
  async answer(hospital: string, question: SplitQuestion, tensors: NamedTensors | null): Promise<SplitAnswer> {
    const hidden = tensors?.get('hidden')?.values ?? new Float32Array();
    return await this.#inTurn(async () => {
      switch (question.kind) {
        case 'predict':
          return await this.#predict(question.texts, hidden);
        case 'write':
          return await this.#write(hospital, question, hidden);
        case 'go-on':
          return await this.#advance(hospital, hidden);
      }
    });
  }

  #expectRows(hidden: Float32Array, rows: number): void {
    expectPeer(hidden.length === rows * this.#definition.config.hiddenSize, 'message-unexpected');
  }

  async #predict(about: Parameters<typeof textsBehindCut>[0], hidden: Float32Array): Promise<SplitAnswer> {
    const { hiddenSize } = this.#definition.config;
    expectPeer(areWithin(about, this.#limits), 'message-unexpected');
    this.#expectRows(
      hidden,
      about.reduce((sum, { tokens }) => sum + tokens, 0),
    );
    const texts = textsBehindCut(about);
    let at = 0;
    for (const text of texts) {
      const end = at + text.ids.length * hiddenSize;
      this.#hidden.set(text, hidden.subarray(at, end));
      at = end;
    }
    const { logits, rowLosses } = await this.#session.predict(texts, texts.length, this.#parameters);
    const tensors = new Map([['rowLosses', named(rowLosses, [rowLosses.length])]]);
    if (logits.length > 0)
      tensors.set('logits', named(calibrated(logits, this.#limits.classes, this.#decision), [logits.length]));
    return { message: { kind: 'predicted' }, tensors };
  }

  async #write(
    hospital: string,
    { prompts: lengths, ...options }: Extract<SplitQuestion, { kind: 'write' }>,
    hidden: Float32Array,
  ): Promise<SplitAnswer> {
    const { config, virtualTokens } = this.#definition;
    // Limit the key-value cache to the size that one text of the model's maximum length needs.
    const longest = virtualTokens + Math.max(options.promptTokens, ...lengths);
    const tokens = Math.min(longest + options.maxNewTokens, config.maxPositions);
    const isRoom =
      longest < config.maxPositions && Math.max(options.batch, lengths.length) * tokens <= config.maxPositions;
    expectPeer(isRoom, 'message-unexpected');
    const prompts = lengths.map((length) => Array.from({ length }, () => 0));
    const texts = this.#generator.open(prompts, this.#parameters, options);
    this.#expectRows(hidden, texts.shape[0] * texts.shape[1]);
    const choose = chooseFromLogits(prompts.length, config.vocabSize, {
      ...options,
      stopIds: new Set(options.stopIds),
    });
    const writing = { texts, choose, last: choose(await texts.read(hidden)), left: texts.limit };
    this.#writings.set(hospital, writing);
    return this.#next(hospital, writing);
  }

  async #advance(hospital: string, hidden: Float32Array): Promise<SplitAnswer> {
    const writing = this.#writings.get(hospital);
    expectPeer(writing !== undefined && writing.last !== null, 'message-unexpected');
    this.#expectRows(hidden, writing.texts.shape[0]);
    writing.last = writing.choose(await writing.texts.advance(writing.last, hidden));
    return this.#next(hospital, writing);
  }

  #next(hospital: string, writing: Writing): SplitAnswer {
    const { last } = writing;
    if (last === null || --writing.left === 0) this.forget(hospital);
    return { message: { kind: 'next', tokens: last === null ? null : [...last] }, tensors: null };
  }

  forget(hospital: string): void {
    this.#writings.delete(hospital);
  }

  async dispose(): Promise<void> {
    await this.#session.dispose();
    await this.#generator.dispose();
  }
}
