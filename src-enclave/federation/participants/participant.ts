// One hospital in a federated run, as a state machine over a transport. It trains each announced round or responds to each step with a
// gradient, and receives the published results. The caller supplies the training code, and nothing is trained unless the server's plan has
// the approved hash.

import { assertNever, expectDefined } from '../../common/base/expect.ts';
import { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import {
  decodeFrame,
  encodeFrame,
  type FederationFrame,
  type FederationMessage,
  senderOf,
  type Sender,
} from '../../common/wire/federation-messages.ts';
import { capturing } from '../../common/base/capturing.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { FrameError } from '../../common/wire/tensor-frame.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import { LinearParticipant, type LinearOptions } from './linear-participant.ts';
import {
  describeNotice,
  invalid,
  linearStageAbandoned,
  planMismatch,
  tooFewRemain,
  warningOf,
  type Warning,
} from './participant-notices.ts';
import { FedSgdParticipant, type StepAnswer, type Stepping } from './fedsgd-participant.ts';
import { SecureParticipant, type SummingOptions } from './secure-participant.ts';
import { hasOnlyFiniteValues, hasShapes, type ExpectedShapes } from '../shared/tensor-checks.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { adapterIn } from '../../ml/training/linear/published-model.ts';
import { beginsAgain, notLearning } from '../../ml/training/collapse-detection.ts';
import type { MayBeExact } from '../../common/schemas/study/exact-sums.ts';

/**
 * `examples` is the number of training examples behind the adapter, which is its weight in the average. `loss` is their mean training loss.
 */
export type TrainingResult = {
  readonly adapter: NamedTensors;
  readonly examples: number;
  readonly loss: number;
  /** The number of examples with each label, if the plan requires it. */
  readonly labels?: readonly number[];
};

/**
 * Trains one round from `adapter`, which it must not modify, and yields progress events. The same arguments must give a bit-identical
 * result, even if it resumes from its own journal.
 */
export type Train<TrainingEvent> = (
  round: number,
  rounds: number,
  adapter: NamedTensors,
  signal?: AbortSignal,
  /** The label counts of all hospitals in the previous round, if the plan requires them. */
  allLabels?: readonly number[],
  afterLinear?: Of<'announce'>['afterLinear'],
) => AsyncGenerator<TrainingEvent, TrainingResult, void>;

export type ParticipantOptions<TrainingEvent> = {
  readonly id: string;
  readonly transport: Transport;
  /** The hexadecimal SHA-256 of the terms that this hospital approved. */
  readonly termsHash: string;
  readonly expectedShapes: ExpectedShapes;
  readonly train: Train<TrainingEvent> | Stepping<TrainingEvent>;
  /** Given for training in rounds with a linear stage or validation sums. It is null if this hospital takes no part in those sums. */
  readonly linear?: LinearOptions<TrainingEvent> | null | undefined;
  /** Given for training in rounds with secure aggregation. */
  readonly summing?: SummingOptions;
  /** Checks the sums of the linear stage and of synchronous steps against other studies. Absent if there are none to protect. */
  readonly mayBeExact?: MayBeExact;
  /**
   * True if the coordinator echoes a final `farewell` message. Waiting for that echo ensures that a refusal of the last contribution is not
   * missed.
   */
  readonly hasFarewell?: boolean;
  /** True for the server of a split model, whose results may be complete models. */
  readonly isSplit?: boolean;
};

export type ParticipantEvent<TrainingEvent> =
  | { readonly kind: 'training'; readonly round: number; readonly event: TrainingEvent }
  | Warning
  /** A round was announced. `deadline` is in ISO 8601, UTC. */
  | {
      readonly kind: 'announced';
      readonly round: number;
      readonly rounds: number;
      readonly quorum: number;
      readonly deadline: string | null;
    }
  /** This hospital's contribution has been sent, or is about to be. */
  | { readonly kind: 'contributed'; readonly round: number; readonly examples: number; readonly loss: number }
  /** The round is complete. The adapter shares memory with the participant, so treat it as read-only. It is null if the server keeps it. */
  | {
      readonly kind: 'round-completed';
      readonly round: number;
      readonly hospitals: number;
      readonly loss: number;
      readonly adapter: NamedTensors | null;
      readonly adapterHash: string;
    }
  /** `order` is present if the notice is about an order of the study office. */
  | { readonly kind: 'notice'; readonly message: string; readonly order?: Of<'notice'>['what'] }
  /** The hospital has nothing to do until the coordinator's next message. */
  | { readonly kind: 'waiting'; readonly message: string };

/** A protocol that runs over one connection, from the first message to the last. */
export type Conversation<TrainingEvent, Result> = (
  transport: Transport,
  signal: AbortSignal,
) => AsyncGenerator<ParticipantEvent<TrainingEvent>, Result, void>;

export class Participant<TrainingEvent> {
  readonly #options: ParticipantOptions<TrainingEvent>;
  #adapter: NamedTensors | null = null;
  readonly #sumPart: SecureParticipant | null;
  readonly #stepPart: FedSgdParticipant | null;
  readonly #linear: ParticipantOptions<TrainingEvent>['linear'];
  #linearPart: LinearParticipant<TrainingEvent> | null = null;
  readonly #sender: Sender;

  constructor(options: ParticipantOptions<TrainingEvent>) {
    this.#options = options;
    this.#sender = senderOf(options);
    this.#sumPart = options.summing === undefined ? null : new SecureParticipant(options.summing, this.#sender);
    const { train, expectedShapes } = options;
    this.#stepPart = typeof train === 'function' ? null : new FedSgdParticipant(train, this.#sender, expectedShapes);
    this.#linear = typeof train === 'function' ? options.linear : train.linear;
  }

  /**
   * Takes part until the coordinator has finished, and returns the final adapter. It stops on `return()`, and does not close the transport.
   * @throws Failure `plan-mismatch`, `adapter-mismatch`, `contribution-refused`, `message-invalid`, `study-too-small`, `engine-failed`
   * (non-finite numbers) or `transport-closed`; the signal's reason if aborted.
   */
  async *run(signal?: AbortSignal): AsyncGenerator<ParticipantEvent<TrainingEvent>, NamedTensors, void> {
    const { id, transport, mayBeExact } = this.#options;
    if (this.#linear) this.#linearPart = await LinearParticipant.open({ ...this.#linear, mayBeExact }, this.#sender);
    const joining = { ...this.#stepPart?.joining, ...(this.#linearPart && { linear: this.#linearPart.member }) };
    await transport.send(encodeFrame({ kind: 'join', ...this.#sender, ...joining }, null));
    let waitingFor = 'the coordinator to start a round';
    let begunRound = 0;
    let begunAfter = 0;
    let isOver = false;
    for (;;) {
      yield { kind: 'waiting', message: `${id} is waiting for ${waitingFor}.` };
      const frame = await this.#next(isOver, signal);
      if (frame === null) return this.#result();
      const { message, tensors } = this.#read(frame);
      switch (message.kind) {
        case 'announce': {
          const adapter = this.#announced(message, tensors);
          const { round, rounds, quorum, deadline } = message;
          yield { kind: 'announced', round, rounds, quorum, deadline };
          if (this.#linear?.terms && round === 1 && !message.afterLinear) yield linearStageAbandoned;
          yield* this.#contribute(message, adapter, signal);
          waitingFor = `the result of round ${message.round}`;
          break;
        }
        case 'linear-question':
        case 'step': {
          const { round, rounds, quorum } = message;
          // The message's deadline applies to one step, so none is reported for the round.
          if (round > begunRound && this.#stepPart) yield { kind: 'announced', round, rounds, quorum, deadline: null };
          begunRound = round;
          if (message.kind === 'linear-question') {
            yield* this.#addToSum(message, tensors, signal);
            waitingFor = 'the next secure aggregation request';
            break;
          }
          if (this.#linearPart && message.isHeadOnly && message.step === 1) yield linearStageAbandoned;
          if ((message.begunAfter ?? 0) > begunAfter) {
            begunAfter = message.begunAfter ?? 0;
            yield { kind: 'warning', code: 'begun-again', message: `${notLearning(begunAfter)} ${beginsAgain}` };
          }
          yield* this.#answer(message, tensors, signal);
          waitingFor = 'the next training step';
          break;
        }
        case 'sum-question': {
          if (this.#sumPart === null) throw invalid('it requested secure aggregation, which the plan does not use');
          const { frame: answer, sent } = await this.#sumPart.answer(message);
          await transport.send(answer, sent === null ? undefined : 'adapters');
          if (sent !== null)
            yield { kind: 'contributed', round: message.round, examples: sent.examples, loss: sent.loss };
          break;
        }
        case 'counted': {
          const { round, examples, loss } = message;
          yield { kind: 'contributed', round, examples, loss };
          break;
        }
        case 'publish': {
          const adapter = this.#verified(message.adapterHash, tensors);
          this.#adapter = adapter;
          const { round, hospitals, loss, adapterHash: hash } = message;
          yield* this.#counted(round);
          yield { kind: 'round-completed', round, hospitals, loss, adapter, adapterHash: hash };
          waitingFor = 'the next round';
          break;
        }
        case 'refuse':
          yield warningOf(message, id);
          break;
        case 'finished':
          if (this.#options.hasFarewell !== true || isOver) return this.#result();
          isOver = true;
          await transport.send(encodeFrame({ kind: 'farewell', ...this.#sender }, null));
          waitingFor = 'the coordinator to confirm the end of the study';
          break;
        case 'farewell':
          return this.#result();
        case 'notice':
          yield { kind: 'notice', message: describeNotice(message), order: message.what };
          break;
        case 'too-few':
          throw tooFewRemain(message);
        case 'join':
        case 'contribute':
        case 'trained':
        case 'sum-answer':
        case 'gradient':
        case 'masked-gradient':
        case 'linear-answer':
        case 'leave':
        case 'left':
        case 'own-key':
        case 'member-keys':
        case 'secret-boxes':
          throw invalid(`unexpected message type ${message.kind}`);
        default:
          return assertNever(message);
      }
    }
  }

  /** Returns the next frame, or null if the connection closes after the study has finished. */
  async #next(isOver: boolean, signal: AbortSignal | undefined): Promise<Uint8Array | null> {
    try {
      return await this.#options.transport.receive(signal);
    } catch (error) {
      if (isOver && error instanceof Failure && error.code === 'transport-closed') return null;
      throw error;
    }
  }

  #result(): NamedTensors {
    if (this.#adapter === null) throw invalid('the run finished, but the final adapter was not sent');
    return this.#adapter;
  }

  async *#contribute(
    { round, rounds, labels: allLabels, afterLinear }: Of<'announce'>,
    adapter: NamedTensors,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<ParticipantEvent<TrainingEvent>, void, void> {
    const { transport, train } = this.#options;
    if (typeof train !== 'function')
      throw invalid('it requested a round of local training, but the study uses synchronous training');
    const outcome: { result: TrainingResult | null } = { result: null };
    for await (const event of capturing(train(round, rounds, adapter, signal, allLabels, afterLinear), outcome))
      yield { kind: 'training', round, event };
    const result = expectDefined(outcome.result, 'training result');
    this.#expectNumbers(result.adapter, result.loss, round);
    const { examples, loss, labels } = result;
    if (this.#sumPart !== null) {
      this.#sumPart.keep(round, adapter, result);
      return await transport.send(encodeFrame({ kind: 'trained', round, ...this.#sender }, null));
    }
    const told = { examples, loss, ...(labels === undefined ? {} : { labels: [...labels] }) };
    const contribution = { kind: 'contribute', round, ...this.#sender, ...told } as const;
    await transport.send(encodeFrame(contribution, result.adapter), 'adapters');
    yield { kind: 'contributed', round, examples, loss };
  }

  async *#answer(
    message: Of<'step'>,
    tensors: NamedTensors | null,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<ParticipantEvent<TrainingEvent>, void, void> {
    const { transport, train } = this.#options;
    if (typeof train === 'function' || this.#stepPart === null)
      throw invalid('it requested a gradient, but the study trains in rounds');
    if (message.planHash !== this.#sender.planHash) throw planMismatch(this.#options.id);
    const exact = this.#stepPart.exactSumIn(message);
    const isSubtractable = exact !== null && (await this.#options.mayBeExact?.(exact.sum, exact.members)) === false;
    const task = this.#stepPart.taskOf(message, this.#fitting(tensors), isSubtractable);
    if (task === null) return;
    const { round, step, steps } = message;
    const outcome: { result: StepAnswer | null } = { result: null };
    if (task.asked !== null)
      for await (const event of capturing(train.answer(task.asked, signal), outcome))
        yield { kind: 'training', round, event };
    const { result } = outcome;
    if (result !== null) this.#expectNumbers(result.gradient, result.loss, round);
    const frame = await task.frameOf(result);
    if (step === steps) yield* this.#counted(round);
    await transport.send(frame, 'adapters');
  }

  async *#addToSum(
    message: Of<'linear-question'>,
    tensors: NamedTensors | null,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<ParticipantEvent<TrainingEvent>, void, void> {
    if (this.#linearPart === null)
      throw invalid('it requested a sum for a linear stage, which the plan does not include');
    if (message.planHash !== this.#sender.planHash) throw planMismatch(this.#options.id);
    const outcome: { result: Uint8Array | null } = { result: null };
    for await (const event of capturing(this.#linearPart.answer(message, tensors, signal), outcome))
      yield { kind: 'training', round: message.round, event };
    if (outcome.result === null) return;
    const counted = this.#stepPart?.countSums(message);
    if (counted) yield { kind: 'contributed', ...counted };
    await this.#options.transport.send(outcome.result, 'adapters');
  }

  *#counted(round: number): Generator<ParticipantEvent<TrainingEvent>, void, void> {
    const counted = this.#stepPart?.count(round);
    if (counted) yield { kind: 'contributed', ...counted };
  }

  /** Checks the shapes and finiteness of a result that was computed locally. */
  #expectNumbers(tensors: NamedTensors, loss: number, round: number): void {
    if (!hasShapes(this.#options.isSplit ? adapterIn(tensors) : tensors, this.#options.expectedShapes))
      throw new TypeError('training produced tensors that do not match the adapter');
    if (!Number.isFinite(loss) || !hasOnlyFiniteValues(tensors))
      throw failureFor('engine-failed', 'updateNotFinite', { hospital: this.#options.id, round: String(round) });
  }

  #read(frame: Uint8Array): FederationFrame {
    try {
      return decodeFrame(frame);
    } catch (error) {
      if (error instanceof FrameError) throw invalid(error.message, { cause: error });
      throw error;
    }
  }

  #announced(message: Of<'announce'>, tensors: NamedTensors | null): NamedTensors {
    if (message.planHash !== this.#sender.planHash) throw planMismatch(this.#options.id);
    return this.#verified(message.adapterHash, tensors ?? this.#adapter);
  }

  #verified(hash: string, tensors: NamedTensors | null): NamedTensors {
    const adapter = this.#fitting(tensors);
    if (adapterHash(adapter) !== hash) throw invalid('the adapter does not match its hash');
    return adapter;
  }

  #fitting(tensors: NamedTensors | null): NamedTensors {
    if (tensors === null) throw invalid('a round was announced without its adapter');
    const adapter = this.#linear !== undefined || this.#options.isSplit ? adapterIn(tensors) : tensors;
    if (!hasShapes(adapter, this.#options.expectedShapes) || !hasOnlyFiniteValues(tensors))
      throw failureFor('adapter-mismatch', 'coordinatorTensorsDiffer');
    return tensors;
  }
}

type Of<Kind extends FederationMessage['kind']> = Extract<FederationMessage, { kind: Kind }>;
