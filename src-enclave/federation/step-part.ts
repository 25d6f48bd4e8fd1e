// A hospital's part in steps, for one connection: from the server's question to the frame that answers it, as it is or under masks.

import { expectDefined } from '../base/expect.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { encodeFrame, type Sender } from '../protocol/wire/federation-messages.ts';
import type { Draw } from '../training/federated/step-gradients.ts';
import type { MessageOf } from './common-coordinator.ts';
import type { LinearOptions } from './linear/linear-part.ts';
import { MaskedPart, type MaskingOptions } from './masked-part.ts';
import type { ExpectedShapes } from './tensor-checks.ts';

/** What a hospital is asked for in one step: its batch number `part` over all passes, at these values (not to be written to). */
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
> & {
  readonly values: NamedTensors;
  /** Under masks: which rows, in place of `batch`. */
  readonly draw?: Draw;
};

/** Their mean gradient and loss; under noise the sum of their clipped gradients. The same question must have the same answer, to the bit. */
export type StepAnswer = { readonly gradient: NamedTensors; readonly examples: number; readonly loss: number };

export type Stepping<TrainingEvent> = {
  readonly rows: number;
  /** How many of them have each label, where the plan asks for it. */
  readonly labels?: readonly number[];
  /** Where the server learns sums only. */
  readonly masking?: MaskingOptions | undefined;
  /** Given if the terms have a linear stage. */
  readonly linear?: LinearOptions<TrainingEvent> | undefined;
  readonly answer: (question: StepQuestion, signal?: AbortSignal) => AsyncGenerator<TrainingEvent, StepAnswer, void>;
};

/** What is left to do for a question. `frameOf` takes the answer to `asked`, and none where that is null. */
type StepTask = {
  readonly asked: StepQuestion | null;
  readonly frameOf: (answer: StepAnswer | null) => Promise<Uint8Array>;
};

type Counted = { readonly round: number; readonly examples: number; readonly loss: number };

export class StepPart {
  readonly #stepping: Omit<Stepping<unknown>, 'answer'>;
  readonly #sender: Sender;
  readonly #masked: MaskedPart | null;
  /** Under masks, where the server cannot count for it: by step of the open round. */
  readonly #answered = new Map<number, Counted>();
  #countedRound = 0;

  constructor(stepping: Omit<Stepping<unknown>, 'answer'>, sender: Sender, shapes: ExpectedShapes) {
    this.#stepping = stepping;
    this.#sender = sender;
    const own = { ...stepping, hasLinearStage: stepping.linear !== undefined };
    this.#masked = stepping.masking ? new MaskedPart(stepping.masking, sender, own, shapes) : null;
  }

  get joining(): Pick<MessageOf<'join'>, 'rows' | 'labels' | 'member'> {
    const { rows, labels } = this.#stepping;
    return this.#masked ? { member: this.#masked.member } : { rows, ...(labels && { labels: [...labels] }) };
  }

  /** Null: nobody waits for the answer. @throws Failure contribution-refused for a question that could give its part away. */
  taskOf(question: MessageOf<'step'>, values: NamedTensors): StepTask | null {
    const { round, step } = question;
    if (this.#masked === null) {
      const frameOf: StepTask['frameOf'] = async (answer) => {
        const { gradient, examples, loss } = expectDefined(answer, 'gradient');
        return encodeFrame({ kind: 'gradient', round, step, ...this.#sender, examples, loss }, gradient);
      };
      return { asked: { ...question, values }, frameOf };
    }
    const task = this.#masked.taskOf(question, values);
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

  /** With secure aggregation, returns what the hospital contributes to a round that has only the sums of the linear stage. */
  countSums({ round, rounds, query }: MessageOf<'linear-question'>): Counted | null {
    const { rows, linear } = this.#stepping;
    const hasOwnRound = rounds > 1 || linear?.terms.isFinal === true;
    return this.#masked && hasOwnRound && query.kind === 'counts' ? { round, examples: rows, loss: 0 } : null;
  }

  /** Under masks, once for a round: what this connection gave to it. */
  count(round: number): Counted | null {
    const answers = [...this.#answered.values()].filter((answer) => answer.round === round);
    const examples = answers.reduce((sum, answer) => sum + answer.examples, 0);
    if (examples === 0) return null;
    this.#countedRound = round;
    this.#answered.clear();
    // Who was drawn, and their loss, have no noise.
    if (this.#stepping.masking?.noise) return { round, examples: this.#stepping.rows, loss: 0 };
    return { round, examples, loss: answers.reduce((sum, one) => sum + one.loss * one.examples, 0) / examples };
  }
}
