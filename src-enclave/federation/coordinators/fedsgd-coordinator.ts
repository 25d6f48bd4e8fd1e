// Coordinates synchronous training without secure aggregation, so the server sees each hospital's gradient. Each step asks at least two
// hospitals for a gradient at the latest weights, clips outliers and takes the mean.

import { assertNever, expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { maxHeadRows } from '../../common/schemas/study/study.ts';
import { combineStep, outliersOf, type Gradient } from './combine-step.ts';
import type { MessageOf } from './common-coordinator.ts';
import { combineHeadStep, isHeadStep } from './head-steps.ts';
import { describeOutliers } from './outliers.ts';
import { readSent } from './decode-participant-frame.ts';
import { beginShares, minHospitalsInStep, nextTurn, withRows } from './batch-schedule.ts';
import { heardFrom } from './office-orders.ts';
import { withAway } from './adaptive-schedule.ts';
import { FedSgdBase, type RoundTotals } from './fedsgd-base.ts';
import { hasOnlyFiniteValues, hasShapes, inOrderOf, shapesOf } from '../shared/tensor-checks.ts';
import type { StatusTerms } from './coordinator-status.ts';
import { recordSums } from './record-stages.ts';

export class FedSgdCoordinator extends FedSgdBase {
  readonly #shapes = shapesOf(this.values);
  readonly #gradients = new Map<string, Gradient>();

  override status(terms: StatusTerms = {}): string {
    return `${super.status(terms)}${describeOutliers(this.state, terms)}`;
  }

  protected hasAnswered(participant: string): boolean {
    return this.#gradients.has(participant);
  }

  protected handle(participant: string, frame: Uint8Array): void {
    const sent = readSent(participant, frame, ['join', 'gradient', 'linear-answer', 'leave'], this.state, this.outbox);
    if (sent === null) return;
    const { message, tensors } = sent;
    switch (message.kind) {
      case 'leave':
        return this.#leave(participant);
      case 'join':
        return this.#join(message);
      case 'gradient':
        return this.#take(message, expectDefined(tensors, 'tensors'));
      case 'linear-answer':
        return this.takeSum(message, tensors);
      default:
        return assertNever(message);
    }
  }

  #join(message: MessageOf<'join'>): void {
    const { participant, rows, labels } = message;
    if (rows === undefined || !this.joinSums(message)) return this.refuse(participant, 'malformed');
    this.connect(participant);
    this.#setAway([participant], false);
    if (!this.welcome(participant)) return;
    const { stepping } = this.state;
    this.change({
      shares: withRows(
        stepping.shares,
        { participant, rows: Math.min(rows, this.aggregation?.mostRows ?? rows), labels },
        { ...this.plan, ...stepping },
      ),
    });
    if (stepping.asked.includes(participant) && !this.#gradients.has(participant)) this.#ask(participant);
  }

  #leave(participant: string): void {
    const { left, stepping } = this.state;
    if (!left.includes(participant)) {
      this.#gradients.delete(participant);
      this.change({ asked: stepping.asked.filter((id) => id !== participant) });
    }
    this.state = this.outbox.takeOut(participant, this.state, this.joined);
  }

  #take({ participant, round, step, examples, loss }: MessageOf<'gradient'>, tensors: NamedTensors): void {
    const { stepping, round: openRound } = this.state;
    const ahead = round === openRound ? step - stepping.step : round - openRound;
    // Even a late response shows that the hospital is connected again.
    this.#setAway([participant], false);
    if (ahead > 0) return this.refuse(participant, 'wrong-round', round);
    // The current step may have been restarted with other hospitals.
    const isInTime = ahead === 0 && stepping.asked.includes(participant);
    this.noteResponse(participant, `${round} ${step}`, isInTime);
    if (!isInTime) return this.refuse(participant, 'late', round);
    if (!hasShapes(tensors, this.#shapes)) return this.refuse(participant, 'malformed');
    if (!hasOnlyFiniteValues(tensors)) {
      // Stop waiting for this hospital until it is heard from again.
      this.#setAway([participant], true);
      this.noteOutlier({ participant, round, what: 'not-finite', times: 0 });
      return this.refuse(participant, 'not-finite');
    }
    // A hospital that is asked again after reconnecting sends an identical gradient, so the first is kept.
    if (!this.#gradients.has(participant))
      this.#gradients.set(participant, { examples, loss, tensors: inOrderOf(this.#shapes, tensors) });
  }

  protected begin(): void {
    this.planLength();
    const { shares, batch } = this.state.stepping;
    this.change({ shares: beginShares(shares, { ...this.plan, batch }) });
    this.openStep(1);
  }

  protected endStep(): void {
    const { round, stepping, quorum } = this.state;
    const missing = this.missing();
    if ((missing.length > 0 && !this.isOverdue) || !this.hasQuorumWithout(missing)) return;
    this.noteMissed(missing);
    this.#setAway(missing, true);
    if (this.#gradients.size < Math.min(minHospitalsInStep, quorum)) return this.openStep(stepping.step);
    const combine = isHeadStep(stepping, round) ? combineHeadStep : combineStep;
    const { mean, loss, shares } = combine(this.state.stepping.shares, this.#gradients, this.aggregation?.clip);
    this.change({ shares });
    this.state = recordSums(this.state, 'steps', [...this.#gradients.keys()]);
    this.#gradients.clear();
    this.learn(mean, loss);
    this.nextStep();
  }

  /** Reports the same loss for every hospital, because secure aggregation in the linear stage reveals only their pooled loss. */
  protected countSums(members: readonly string[], loss: number): void {
    for (const { participant, rows } of this.state.stepping.shares)
      if (members.includes(participant)) this.#reportCounted(participant, rows, loss);
  }

  #reportCounted(participant: string, examples: number, loss: number): void {
    const own = { round: this.state.round, examples, loss };
    if (this.joined.has(participant)) this.outbox.send([participant], { kind: 'counted', ...own }, null);
    const { bytesUp, bytesDown } = this.outbox.exchangeOf(participant);
    this.outbox.tell({ kind: 'contribution-accepted', participant, ...own, bytesUp, bytesDown });
  }

  protected closeRound(): RoundTotals {
    const { round, stepping } = this.state;
    const counted = stepping.shares.filter(({ examples }) => examples > 0);
    const examples = counted.reduce((sum, share) => sum + share.examples, 0);
    const loss = counted.reduce((sum, share) => sum + share.lossSum, 0) / examples;
    for (const share of counted) this.#reportCounted(share.participant, share.examples, share.lossSum / share.examples);
    for (const found of outliersOf(stepping.shares, round, this.aggregation?.clip)) this.noteOutlier(found);
    this.change({ shares: stepping.shares.map((share) => ({ ...share, examples: 0, lossSum: 0 })) });
    return { hospitals: counted.length, examples, loss };
  }

  protected openStep(step: number): void {
    const { stepping } = this.state;
    this.#gradients.clear();
    const present = new Set(this.startStepClock(step));
    const isOfAll = isHeadStep({ ...stepping, step }, this.state.round);
    const turn = isOfAll ? { asked: [...present] } : nextTurn(stepping.shares, present, stepping.batch);
    this.change({ step, ...turn });
    for (const participant of this.state.stepping.asked) if (this.joined.has(participant)) this.#ask(participant);
  }

  #ask(participant: string): void {
    const question = this.question();
    const own = this.state.stepping.shares.find((share) => share.participant === participant);
    const { parts, batch, rows } = expectDefined(own, 'share');
    const taken = question.isHeadOnly
      ? { part: question.step - 1, batch: Math.min(rows, maxHeadRows) }
      : { part: parts, batch };
    this.noteRequest([participant], `${question.round} ${question.step}`);
    this.outbox.send([participant], { ...question, ...taken }, this.values);
  }

  #setAway(participants: readonly string[], isAway: boolean): void {
    if (!isAway) for (const id of participants) this.state = heardFrom(this.state, id);
    this.change({ shares: withAway(this.state.stepping.shares, participants, isAway) });
  }
}
