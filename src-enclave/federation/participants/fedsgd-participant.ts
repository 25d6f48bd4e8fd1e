// A hospital's side of synchronous training, for one connection. It turns the server's request into a response frame, with or without
// secure aggregation.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { encodeFrame, type Sender } from '../../common/wire/federation-messages.ts';
import type { Draw } from '../../ml/training/federated/step-gradients.ts';
import type { MessageOf } from '../coordinators/common-coordinator.ts';
import type { LinearOptions } from './linear-participant.ts';
import { SecureFedSgdParticipant, type MaskingOptions } from './secure-fedsgd-participant.ts';
import type { ExpectedShapes } from '../shared/tensor-checks.ts';

/**
 * The request for one step: the gradient of the hospital's batch number `part`, counted over all epochs, at the read-only weights `values`.
 */
type StepQuestion = Pick<
  MessageOf<'step'>,
  | 'round'
  | 'step'
  | 'steps'
  | 'before'
  | 'ahead'
  | 'part'
  | 'batch'
  | 'rate'
  | 'labelWeights'
  | 'labelOffsets'
  | 'isHeadOnly'
  | 'readsKeyPassages'
> & {
  readonly values: NamedTensors;
  /** Under secure aggregation, this selects the rows instead of `batch`. */
  readonly draw?: Draw;
};

/**
 * The batch's mean gradient and loss or, under DP-SGD, the sum of its clipped gradients. The same request must give a bit-identical result.
 */
export type StepAnswer = { readonly gradient: NamedTensors; readonly examples: number; readonly loss: number };

export type Stepping<TrainingEvent> = {
  readonly rows: number;
  /** The number of rows with each label, if the plan requires it. */
  readonly labels?: readonly number[];
  /** Given if the study uses secure aggregation. */
  readonly masking?: MaskingOptions | undefined;
  /** Given if the terms have a linear stage or validation sums. */
  readonly linear?: LinearOptions<TrainingEvent> | undefined;
  readonly answer: (question: StepQuestion, signal?: AbortSignal) => AsyncGenerator<TrainingEvent, StepAnswer, void>;
};

/** The work for one request. `frameOf` encodes the result of computing `asked`. If `asked` is null, pass null to `frameOf`. */
type StepTask = {
  readonly asked: StepQuestion | null;
  readonly frameOf: (answer: StepAnswer | null) => Promise<Uint8Array>;
};

type Counted = { readonly round: number; readonly examples: number; readonly loss: number };

export class FedSgdParticipant {
  readonly #stepping: Omit<Stepping<unknown>, 'answer'>;
  readonly #sender: Sender;
  readonly #masked: SecureFedSgdParticipant | null;
  /**
   * The example count and loss of each step in the current round. The hospital tracks them under secure aggregation, because the server
   * cannot.
   */
  readonly #answered = new Map<number, Counted>();
  #countedRound = 0;

  constructor(stepping: Omit<Stepping<unknown>, 'answer'>, sender: Sender, shapes: ExpectedShapes) {
    this.#stepping = stepping;
    this.#sender = sender;
    const own = { ...stepping, hasLinearStage: stepping.linear?.terms !== undefined };
    this.#masked = stepping.masking ? new SecureFedSgdParticipant(stepping.masking, sender, own, shapes) : null;
  }

  get joining(): Pick<MessageOf<'join'>, 'rows' | 'labels' | 'member'> {
    const { rows, labels } = this.#stepping;
    return this.#masked ? { member: this.#masked.member } : { rows, ...(labels && { labels: [...labels] }) };
  }

  exactSumIn(question: MessageOf<'step'>): ReturnType<SecureFedSgdParticipant['exactSumIn']> {
    return this.#masked?.exactSumIn(question) ?? null;
  }

  /**
   * Returns the work for a request, or null if it was meant for an earlier connection.
   * @throws Failure contribution-refused for a request that could reveal this hospital's contribution.
   */
  taskOf(question: MessageOf<'step'>, values: NamedTensors, isSubtractable = false): StepTask | null {
    const { round, step, isQuantised } = question;
    if (this.#masked === null) {
      const frameOf: StepTask['frameOf'] = async (answer) => {
        const { gradient, examples, loss } = expectDefined(answer, 'gradient');
        return encodeFrame({ kind: 'gradient', round, step, isQuantised, ...this.#sender, examples, loss }, gradient);
      };
      return { asked: { ...question, values }, frameOf };
    }
    const task = this.#masked.taskOf(question, values, isSubtractable);
    if (task === null) return null;
    return {
      asked: task.draw && { ...question, values, draw: task.draw },
      frameOf: async (answer) => {
        if (answer !== null && round > this.#countedRound)
          this.#answered.set(step, { round, examples: answer.examples, loss: answer.loss });
        return await task.frameOf(answer);
      },
    };
  }

  /**
   * Under secure aggregation, returns the row count to report as this hospital's contribution to a round that consists only of the linear
   * stage. Returns null in every other case.
   */
  countSums({ round, rounds, query }: MessageOf<'linear-question'>): Counted | null {
    const { rows, linear } = this.#stepping;
    const hasOwnRound = rounds > 1 || linear?.terms?.isFinal === true;
    return this.#masked && hasOwnRound && query.kind === 'counts' ? { round, examples: rows, loss: 0 } : null;
  }

  /**
   * Under secure aggregation, returns this hospital's training rows, which are its part of the server's total, and the mean loss of this
   * connection's steps in a round. Returns null if there were none, or if they were already reported.
   */
  count(round: number): Counted | null {
    const answers = [...this.#answered.values()].filter((answer) => answer.round === round);
    const examples = answers.reduce((sum, answer) => sum + answer.examples, 0);
    if (examples === 0) return null;
    this.#countedRound = round;
    this.#answered.clear();
    const { rows, masking } = this.#stepping;
    // The loss is not protected by differential privacy, so it is not reported.
    const loss = masking?.noise ? 0 : answers.reduce((sum, one) => sum + one.loss * one.examples, 0) / examples;
    return { round, examples: rows, loss };
  }
}
