// Coordinates synchronous training with secure aggregation. Every connected hospital responds to each step with one masked message. Masks
// are never recovered: if a hospital misses the deadline, the others' messages are discarded and they are asked again, on newly sampled
// rows. Privacy does not depend on this file, because each hospital makes its own checks (secure-fedsgd-participant.ts).

import { assertNever } from '../../common/base/expect.ts';
import { splitParameters } from '../../ml/engine/parameter-layout.ts';
import type { Member } from '../../common/wire/masked-steps.ts';
import { addTo } from '../../security/secagg/masks.ts';
import { meanOfNoisyFixedPoint } from '../../security/secagg/step-fixed-point.ts';
import type { MessageOf } from './common-coordinator.ts';
import type { Pool } from './coordinator-snapshot.ts';
import { sumId } from '../participants/secure-fedsgd-participant.ts';
import { readSent } from './decode-participant-frame.ts';
import { heardFrom } from './office-orders.ts';
import { withAway } from './adaptive-schedule.ts';
import { FedSgdBase, type RoundTotals } from './fedsgd-base.ts';
import { sumTensor, fixedPointOf, unpackSum } from '../shared/sum-tensor.ts';
import { shapesOf } from '../shared/tensor-checks.ts';
import { recordSums } from './record-stages.ts';
import { StepSumFormat } from '../shared/step-sum.ts';

const emptyPool: Pool = { members: [], rows: 0, labels: [], rowsOf: [], counted: [], sums: 0, lossSum: 0 };

type OpenSum = { readonly id: string; readonly answered: Set<string>; words: Uint32Array | null; isSpent: boolean };

export class SecureFedSgdCoordinator extends FedSgdBase {
  readonly #format = new StepSumFormat(shapesOf(this.values), this.plan.isCompressed === true && !this.plan.hasNoise);
  /** The key of each hospital that has connected since this process started. */
  readonly #keys = new Map<string, Member>();
  /** The sum being collected. Null until every hospital in the current step has joined. */
  #sum: OpenSum | null = null;

  /** Until the request can be sent, every hospital that has joined counts as having responded. */
  protected hasAnswered(participant: string): boolean {
    return (this.#sum?.answered ?? this.#keys).has(participant);
  }

  protected handle(participant: string, frame: Uint8Array): void {
    const sent = readSent(
      participant,
      frame,
      ['join', 'masked-gradient', 'linear-answer', 'leave'],
      this.state,
      this.outbox,
    );
    if (sent === null) return;
    const { message, tensors } = sent;
    switch (message.kind) {
      case 'leave':
        if (this.state.stepping.asked.includes(participant)) this.#sum = null;
        this.#keys.delete(participant);
        this.state = this.outbox.takeOut(participant, this.state, this.joined);
        return;
      case 'join':
        return this.#join(message);
      case 'masked-gradient':
        return this.#take(message, fixedPointOf(tensors?.get(sumTensor)));
      case 'linear-answer':
        return this.takeSum(message, tensors);
      default:
        return assertNever(message);
    }
  }

  #join(message: MessageOf<'join'>): void {
    const { participant, member } = message;
    if (member === undefined || !this.joinSums(message)) return this.refuse(participant, 'malformed');
    this.connect(participant);
    this.#keys.set(participant, member);
    const others = this.#pool.members.filter((known) => known.participant !== participant);
    const members = [...others, { participant, isAway: false }];
    this.#changePool({ members: members.toSorted((left, right) => (left.participant < right.participant ? -1 : 1)) });
    // A new key changes the pairwise masks, so the step is requested again from all its hospitals.
    if (this.welcome(participant) && this.state.stepping.asked.includes(participant)) this.#ask();
  }

  #take({ participant, sum: id }: MessageOf<'masked-gradient'>, sent: Uint32Array | null): void {
    const sum = this.#sum;
    // Even a late response shows that the hospital is connected again.
    this.state = heardFrom(this.state, participant);
    this.#changePool({ members: withAway(this.#pool.members, [participant], false) });
    const { asked } = this.state.stepping;
    this.noteResponse(participant, id, sum?.id === id);
    if (sum?.id !== id || sum.answered.has(participant) || !asked.includes(participant)) return;
    const words = sent && this.#integersIn(sent, sum);
    if (sent === null && this.plan.hasNoise === true) sum.isSpent = true;
    else if (words === null) return this.refuse(participant, 'malformed');
    else if (sum.words === null) sum.words = words;
    else addTo(sum.words, words);
    sum.answered.add(participant);
  }

  /** Returns null if a response has the wrong length. The first response to the count of rows sets the length of that sum. */
  #integersIn(sent: Uint32Array, { words }: OpenSum): Uint32Array | null {
    const { steps, asked } = this.state.stepping;
    if (steps === 0) return unpackSum(sent, (words ?? sent).length, undefined);
    return unpackSum(sent, this.#format.layout.length + 1, this.#format.narrowing(asked.length));
  }

  /**
   * Starts the first step. The rows are counted first, unless the linear stage has counted them or, under DP-SGD, the terms fix the number
   * of steps.
   */
  protected begin(): void {
    const { facts, members = [] } = this.linear ?? {};
    const counts = facts?.counts;
    const labels = this.plan.restarts === undefined ? [] : [...(counts?.labels ?? [])];
    if (counts) this.#changePool({ rows: counts.rows, labels, rowsOf: members });
    if (counts || this.plan.hasNoise === true) this.planLength();
    this.openStep(1);
  }

  protected endStep(): void {
    const { stepping, quorum } = this.state;
    const sum = this.#sum;
    if (sum?.answered.size === stepping.asked.length) return this.#add(sum);
    const late = this.isOverdue ? this.missing() : [];
    const present = this.present();
    const isShort =
      stepping.asked.length < quorum || stepping.asked.some((id) => !present.has(id) && !this.hasAnswered(id));
    if ((late.length === 0 && !isShort) || !this.hasQuorumWithout(late)) return;
    this.noteMissed(late);
    this.#changePool({ members: withAway(this.#pool.members, late, true) });
    this.openStep(stepping.step);
  }

  #add({ words, isSpent }: OpenSum): void {
    const { steps, asked } = this.state.stepping;
    this.#sum = null;
    if (words === null || isSpent) return this.nextStep();
    if (steps === 0) {
      const [rows = 0, ...labels] = words;
      this.#changePool({ rows: Math.max(1, rows), labels, rowsOf: asked });
      this.planLength();
      return this.openStep(1);
    }
    const { gradient, loss } =
      this.plan.hasNoise === true ? meanOfNoisyFixedPoint(words) : this.#format.decode(words, asked.length);
    const { counted, sums, lossSum } = this.#pool;
    this.#changePool({ counted: [...new Set([...counted, ...asked])], sums: sums + 1, lossSum: lossSum + loss });
    this.state = recordSums(this.state, 'steps', asked);
    this.learn(splitParameters(this.#format.layout, gradient), loss);
    this.nextStep();
  }

  protected countSums(members: readonly string[]): void {
    for (const participant of members)
      this.outbox.tell({ kind: 'part-counted', round: this.state.round, ...this.outbox.exchangeOf(participant) });
  }

  protected closeRound(): RoundTotals {
    const { stepping } = this.state;
    const { counted, rows, rowsOf, sums, lossSum } = this.#pool;
    this.countSums(counted);
    this.#changePool({ counted: [], sums: 0, lossSum: 0 });
    const hospitals = counted.length > 0 ? counted : stepping.asked;
    // The total row count is unknown if the set of hospitals has changed. A second total would reveal, by subtraction, the row count of the
    // hospitals that joined or left.
    const isSameSet = hospitals.length === rowsOf.length && rowsOf.every((id) => hospitals.includes(id));
    return { hospitals: hospitals.length, examples: isSameSet ? rows : 0, loss: lossSum / Math.max(1, sums) };
  }

  protected openStep(step: number): void {
    this.change({ step, asked: [...this.startStepClock(step)] });
    this.#ask();
  }

  #ask(): void {
    const { stepping, quorum } = this.state;
    const { asked, before, step, steps, batch } = stepping;
    const members = asked.flatMap((id) => {
      const member = this.#keys.get(id);
      return member === undefined ? [] : [{ id, ...member }];
    });
    this.#sum = null;
    if (members.length < Math.max(quorum, asked.length)) return;
    const sum = { members, ...(steps === 0 && { isCount: true as const }) };
    const question = { ...this.question(), part: before + step - 1, batch, sum };
    this.#sum = { id: sumId(question), answered: new Set(), words: null, isSpent: false };
    this.noteRequest(asked, this.#sum.id);
    this.outbox.send(asked, question, this.values);
  }

  get #pool(): Pool {
    return this.state.stepping.pool ?? emptyPool;
  }

  #changePool(change: Partial<Pool>): void {
    this.change({ pool: { ...this.#pool, ...change } });
  }
}
