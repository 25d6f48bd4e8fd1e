// Adapts a Flower federation to the transport that a hospital's participant uses for training in rounds. A `train` message announces a
// round, an `evaluate` message publishes a round's result, and the participant's contribution is sent as the reply.

import type { Transport } from '../../security/channel/transport.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import { hasOnlyFiniteValues } from '../shared/tensor-checks.ts';
import { decodeFrame, encodeFrame, type FederationMessage } from '../../common/wire/federation-messages.ts';
import { refusalCodes, type FlowerMessage, type FlowerNode } from './flower-node.ts';
import { challengeSchema, type Prove } from './node-identity.ts';
import type { Reply } from './records.ts';

/** The metrics of the shared adapter on this hospital's own held-out rows. */
export type EvaluationMetrics = {
  readonly examples: number;
  readonly loss: number;
  readonly accuracy?: number | undefined;
};

type FlowerStudy = {
  /** The hash of the terms that this hospital approved. Training and evaluation messages from the server app must carry the same hash. */
  readonly termsHash: string;
  readonly rounds: number;
  readonly quorum: number;
  /** The hash of the adapter that round 1 starts from. */
  readonly initialAdapter: string;
  /** Answers the server app's challenge. Absent if the invitation has no member key. */
  readonly prove?: Prove | undefined;
};

const integerAtLeast = (value: unknown, least: number): number | null =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= least ? value : null;

export class FlowerTransport implements Transport {
  readonly #node: FlowerNode;
  readonly #study: FlowerStudy;
  /** The pending `train` message. The participant's next contribution is sent as the reply to it. */
  #training: FlowerMessage | null = null;
  /** The pending `evaluate` message with a round's result. It is answered after the adapter has been evaluated locally. */
  #result: { readonly message: FlowerMessage; readonly round: number } | null = null;
  #evaluationMetrics: EvaluationMetrics | null = null;
  #hasLeft = false;
  #isClosed = false;

  constructor(node: FlowerNode, study: FlowerStudy) {
    this.#node = node;
    this.#study = study;
  }

  /** Records the shared adapter's metrics for the pending `evaluate` message. Call this before the next `receive`. */
  reportEvaluation(judged: EvaluationMetrics): void {
    this.#evaluationMetrics = judged;
  }

  async send(frame: Uint8Array): Promise<void> {
    this.#expectOpen();
    const { message, tensors } = decodeFrame(frame);
    if (message.kind === 'leave') {
      await this.#node.leave();
      this.#hasLeft = true;
    }
    // Only contributions are forwarded. A `join` needs no message, because the node has already registered.
    if (message.kind !== 'contribute' || tensors === null || this.#training === null) return;
    const { examples, loss } = message;
    await this.#node.answer(this.#training.taken, {
      arrays: tensors,
      metrics: { 'num-examples': examples, loss },
    });
    this.#training = null;
  }

  async receive(signal: AbortSignal = new AbortController().signal): Promise<Uint8Array> {
    this.#expectOpen();
    if (this.#hasLeft) return encodeFrame({ kind: 'left' }, null);
    if (this.#result !== null) {
      const { round } = this.#result;
      await this.#answerResult(this.#result.message);
      this.#result = null;
      if (round === this.#study.rounds) return encodeFrame({ kind: 'finished', rounds: round }, null);
    }
    for (;;) {
      const asked = await this.#node.next(signal);
      const frame = await this.#frameOf(asked);
      if (frame !== null) return frame;
    }
  }

  async #answerResult({ taken }: FlowerMessage): Promise<void> {
    const { examples, loss, accuracy } = this.#evaluationMetrics ?? { examples: 0, loss: 0 };
    this.#evaluationMetrics = null;
    const metrics = { 'num-examples': examples, loss, ...(accuracy !== undefined && { accuracy }) };
    await this.#node.answer(taken, { metrics });
  }

  /** Converts a Flower message into a frame. Returns null if the message was answered or refused here instead. */
  async #frameOf(asked: FlowerMessage): Promise<Uint8Array | null> {
    const { termsHash, rounds, quorum } = this.#study;
    const { type, config, arrays, taken } = asked;
    if (type === 'query') {
      await this.#node.answer(taken, this.#replyToQuery(asked));
      return null;
    }
    const problem = this.#problemOf(asked);
    const round = integerAtLeast(config.get('server-round'), 1);
    if (problem !== null || arrays === null || round === null) {
      const reason = problem ?? 'The message has no round number or no adapter.';
      await this.#node.refuse(taken, { code: refusalCodes.failedPrecondition, reason });
      return null;
    }
    const hash = adapterHash(arrays);
    let message: FederationMessage;
    if (type === 'train') {
      this.#training = asked;
      message = { kind: 'announce', round, rounds, planHash: termsHash, adapterHash: hash, quorum, deadline: null };
    } else {
      this.#result = { message: asked, round };
      const loss = config.get('cloister-loss');
      message = {
        kind: 'publish',
        round,
        adapterHash: hash,
        hospitals: integerAtLeast(config.get('cloister-hospitals'), 1) ?? 1,
        examples: integerAtLeast(config.get('cloister-examples'), 1) ?? 1,
        loss: typeof loss === 'number' && Number.isFinite(loss) ? loss : 0,
      };
    }
    return encodeFrame(message, arrays);
  }

  #replyToQuery({ config, taken }: FlowerMessage): Reply {
    const { rounds, prove } = this.#study;
    const { data: challenge } = challengeSchema.safeParse(config.get('cloister-challenge'));
    if (challenge === undefined || prove === undefined)
      return { metrics: { 'num-examples': 0, 'cloister-rounds': rounds } };
    const { hospital, proof } = prove({ node: taken.metadata.dst_node_id, challenge });
    return { config: { 'cloister-hospital': hospital, 'cloister-proof': proof } };
  }

  /** Returns the reason to refuse a message, worded for the operator of the server app, or null if there is none. */
  #problemOf({ type, config, arrays }: FlowerMessage): string | null {
    const { termsHash, rounds, initialAdapter } = this.#study;
    if (type !== 'train' && type !== 'evaluate')
      return `This node accepts only train, evaluate and query messages, not ${type.slice(0, 40)}.`;
    if (config.get('cloister-terms') !== termsHash)
      return 'The message refers to terms that this hospital has not approved. Start the Flower app with this study’s folder.';
    const round = integerAtLeast(config.get('server-round'), 1);
    if (round !== null && round > rounds) return `The terms allow ${rounds} rounds, so round ${round} is not approved.`;
    if (type === 'train' && round === 1 && arrays !== null && adapterHash(arrays) !== initialAdapter)
      return 'The initial adapter of round 1 differs from the adapter in the terms. Start the Flower app with this study’s folder.';
    return arrays !== null && !hasOnlyFiniteValues(arrays) ? 'The adapter contains NaN or infinite values.' : null;
  }

  #expectOpen(): void {
    if (this.#isClosed) throw failureFor('transport-closed', 'flowerClosed');
  }

  close(): void {
    this.#isClosed = true;
  }
}
