// Coordinates training in rounds with secure aggregation, as a state machine like fedavg-coordinator.ts. Hospitals report when they have trained,
// and the server then runs SecAgg+ over their updates (secagg/sum-server.ts). After a restart an unfinished sum starts again, unless it was
// ready to be unmasked, in which case it resumes from disk.

import { combineRound } from '../../ml/aggregation/combine-round.ts';
import { memoryOf, stateOf } from '../../ml/aggregation/server-state.ts';
import { assertNever } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { contextOf, type SumParameters } from '../../security/secagg/sum-hospital.ts';
import { SecureSum } from '../../security/secagg/sum-server.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import type { MessageOf } from './common-coordinator.ts';
import type { RoundCoordinatorOptions } from './coordinator-options.ts';
import {
  damagedSnapshot,
  type CoordinatorSnapshot,
  type CoordinatorState,
  type Summing,
} from './coordinator-snapshot.ts';
import { describeSums, type StatusTerms } from './coordinator-status.ts';
import { initialState } from './initial-state.ts';
import { FedAvgBase } from './fedavg-base.ts';
import { readSent } from './decode-participant-frame.ts';
import { awaitedIn, heardFrom, isOverdue, openedAt } from './office-orders.ts';
import { sumTensor, tensorOf, fixedPointOf } from '../shared/sum-tensor.ts';
import { readTotals, summandLength, maxRowsOf, unattestedParameters, type Totals } from '../shared/summand.ts';
import { hasOnlyFiniteValues } from '../shared/tensor-checks.ts';

type State = CoordinatorState & { readonly summing: Summing };

/** If rounds have a deadline, each stage of secure aggregation waits for a tenth of a round's time limit, but at least a minute. */
const [shareOfDeadline, minWaitMs] = [0.1, 60_000];
const maskedSum = 'masked sum';

export type SumCoordinatorOptions = Omit<RoundCoordinatorOptions, 'contributions'>;

export class SecureFedAvgCoordinator extends FedAvgBase<State> {
  /** The hospitals that have trained in the current round and are available for secure aggregation. */
  readonly #ready = new Set<string>();
  #sum: SecureSum | null = null;
  readonly #isUnattested: boolean;

  constructor(options: SumCoordinatorOptions) {
    super(options, { ...initialState(options), summing: { attempt: 0, isAdding: false, usual: null, closed: null } });
    this.#isUnattested = options.isUnattested ?? false;
  }

  /** Resumes from a snapshot. Participants must join again. @throws Failure run-invalid if the snapshot is damaged. */
  static restore(
    { state, adapter, memory = new Map() }: Pick<CoordinatorSnapshot, 'state' | 'adapter' | 'memory'>,
    options: Pick<SumCoordinatorOptions, 'clock' | 'aggregation' | 'isUnattested' | 'linear'>,
  ): SecureFedAvgCoordinator {
    const { summing, quorum } = state;
    const words = fixedPointOf(memory.get(maskedSum));
    const closed = summing?.closed ?? null;
    if (summing === undefined || adapterHash(adapter) !== state.adapterHash || (closed !== null && words === null))
      throw damagedSnapshot();
    const coordinator = new SecureFedAvgCoordinator({ ...state, ...options, initialAdapter: adapter });
    coordinator.resumeFrom({ ...state, summing }, new Map([...memory].filter(([name]) => name !== maskedSum)));
    if (closed?.proof !== undefined && words !== null)
      coordinator.#sum = SecureSum.restore(closed, words.slice(), quorum);
    // The sum starts again, with a new deadline so that the hospitals have time to reconnect.
    else if (summing.isAdding) coordinator.#gather();
    for (const participant of state.left) coordinator.#sum?.drop(participant);
    return coordinator;
  }

  protected override discardRound(): void {
    this.#sum = null;
    this.#change({ isAdding: false, closed: null });
  }

  protected advanceRound(): void {
    while (this.canAdvance && this.isTraining && (this.#sum === null ? this.#begin() : this.#advance(this.#sum)));
  }

  protected describeRound(terms: StatusTerms): string {
    const adding = { stage: this.#sum?.stage, awaited: this.awaited() };
    return describeSums(this.state, this.#ready, adding, this.clock.now(), terms);
  }

  protected missingUpdates(): readonly string[] {
    if (this.#sum !== null) return this.#sum.awaited();
    return this.punctual(awaitedIn(this.state)).filter((id) => !this.#ready.has(id));
  }

  /** Includes the masked sum if it is waiting to be unmasked. */
  override get memory(): NamedTensors | undefined {
    const words = this.state.summing.closed === null ? null : (this.#sum?.sum ?? null);
    const memory = new Map([
      ...(super.memory ?? []),
      ...(words === null ? [] : [[maskedSum, tensorOf(words)] as const]),
    ]);
    return memory.size === 0 ? undefined : memory;
  }

  protected handle(participant: string, frame: Uint8Array): void {
    const sent = readSent(
      participant,
      frame,
      ['join', 'trained', 'sum-answer', 'linear-answer', 'leave'],
      this.state,
      this.outbox,
    );
    if (sent === null) return;
    const { message, tensors } = sent;
    switch (message.kind) {
      case 'join':
        this.joinSums(message);
        return this.#join(participant);
      case 'linear-answer':
        return this.takeSum(message, tensors);
      case 'trained':
        return this.#trained(message);
      case 'sum-answer':
        return this.#answered(message, fixedPointOf(tensors?.get(sumTensor)));
      case 'leave':
        return this.#leave(participant);
      default:
        return assertNever(message);
    }
  }

  #join(participant: string): void {
    this.connect(participant);
    this.#ready.delete(participant);
    if (!this.welcome(participant)) return;
    // Announce the round even to a hospital that has sent its masked update. It still has its result, and may be needed to unmask the sum.
    this.announce([participant]);
  }

  #trained({ participant, round }: MessageOf<'trained'>): void {
    const { round: openRound, aggregated } = this.state;
    this.noteTrained(participant, round, round === openRound && !aggregated && this.#sum?.has(participant) !== false);
    if (round < openRound || (round === openRound && aggregated)) return this.refuse(participant, 'late', round);
    if (round > openRound || !this.isTraining) return this.refuse(participant, 'wrong-round', round);
    this.#ready.add(participant);
    if (this.#sum === null) return;
    if (this.#sum.has(participant)) return this.#ask([participant]);
    this.refuse(participant, 'late', round);
  }

  #answered({ participant, round, attempt, answer }: MessageOf<'sum-answer'>, words: Uint32Array | null): void {
    this.state = heardFrom(this.state, participant);
    if (round !== this.state.round || !this.isTraining) return;
    if (this.#sum === null || attempt !== this.state.summing.attempt) {
      // The response belongs to an abandoned attempt. Only a hospital that has trained is asked, so it is ready for the next attempt. That
      // also holds for `forgotten`, which it sends if it has trained again on other rows.
      this.#ready.add(participant);
      return;
    }
    if (answer.kind === 'forgotten' && this.#sum.stage === 'keys') this.#ready.delete(participant);
    const refusal = this.#sum.take(participant, answer, words);
    if (refusal === 'late' || refusal === 'malformed') this.refuse(participant, refusal);
  }

  /** Removes a participant. An update that it has already added to the sum cannot be separated from the others, and stays in it. */
  #leave(participant: string): void {
    if (!this.state.left.includes(participant)) this.#sum?.drop(participant);
    this.#ready.delete(participant);
    this.state = this.outbox.takeOut(participant, this.state, this.joined);
  }

  /** Starts secure aggregation once all hospitals have trained, or the deadline has passed and a quorum has. Returns true if it started. */
  #begin(): boolean {
    const { quorum, round, planHash, summing } = this.state;
    const isWhole = this.awaited().length === 0;
    if (this.#ready.size < quorum || !(isWhole || isOverdue(this.state, this.clock.now()))) return false;
    this.noteMissed(this.awaited());
    const attempt = summing.attempt + 1;
    this.#sum = new SecureSum({
      context: contextOf(planHash, { round, attempt }),
      hospitals: [...this.#ready].toSorted(),
      fewest: quorum,
      length: summandLength(this.values),
      ...this.#parameters,
    });
    this.#change({ attempt, isAdding: true, closed: null });
    this.#askNext();
    return true;
  }

  get #parameters(): Omit<SumParameters, 'parties'> {
    if (this.#isUnattested) return unattestedParameters;
    return { mostRows: maxRowsOf(this.aggregation, this.state.previous), usual: this.state.summing.usual };
  }

  #advance(sum: SecureSum): boolean {
    const awaited = new Set(awaitedIn(this.state));
    const isWhole = !sum.awaited().some((id) => awaited.has(id));
    const isLate = isOverdue(this.state, this.clock.now());
    if (sum.stage === 'open') {
      const total = sum.open();
      if (total !== null) this.#complete(sum, total);
      else if (sum.canStillComplete()) return false;
      else this.#giveUp(sum);
      return true;
    }
    // A hospital that has sent its masked update is in the sum whether or not it confirms, so the `agree` stage waits only for a majority.
    const isWaiting = sum.stage === 'agree' ? !sum.canProceed() : !isWhole && !isLate;
    if (isWaiting && sum.canStillComplete()) return false;
    if (!sum.canProceed()) this.#giveUp(sum);
    else {
      if (sum.stage !== 'agree') this.noteMissed(sum.awaited().filter((id) => awaited.has(id)));
      sum.advance();
      this.#change({ closed: sum.closed });
      this.#askNext();
    }
    return true;
  }

  /**
   * Abandons the attempt, which has revealed nothing about any hospital. The remaining hospitals try again, together with any that
   * reconnect.
   */
  #giveUp(sum: SecureSum): void {
    const missing = sum.awaited();
    for (const participant of missing) this.#ready.delete(participant);
    this.outbox.tell({ kind: 'sum-given-up', round: this.state.round, missing: [...missing] });
    this.#gather();
  }

  #gather(): void {
    this.#sum = null;
    this.#wait();
    this.#change({ isAdding: false, closed: null });
  }

  #askNext(): void {
    this.#wait();
    this.#ask(this.#sum?.awaited() ?? []);
  }

  /** Starts the deadline of one stage. It is a fraction of a round's time limit, because the hospitals have already trained. */
  #wait(): void {
    const { deadlineMs } = this.state;
    const waitMs = deadlineMs === null ? null : Math.max(minWaitMs, shareOfDeadline * deadlineMs);
    this.state = openedAt(this.state, this.clock.now(), waitMs);
  }

  /** Sends the current stage's request to these participants. One that has lost its connection is asked when it is back. */
  #ask(participants: readonly string[]): void {
    const { round, summing } = this.state;
    for (const participant of participants) {
      const question = this.#ready.has(participant) ? this.#sum?.questionFor(participant) : null;
      if (question)
        this.outbox.send([participant], { kind: 'sum-question', round, attempt: summing.attempt, question }, null);
    }
  }

  #complete(sum: SecureSum, words: Uint32Array): void {
    const { round, summing } = this.state;
    const hospitals = sum.hospitals.length;
    const rounding = {
      hospitals: summing.closed?.joined.length ?? hospitals,
      mostRows: this.#parameters.mostRows,
    };
    const totals = readTotals(this.values, words, hospitals, rounding);
    const adapter = this.#combine(totals);
    if (!hasOnlyFiniteValues(adapter)) throw new TypeError('secure aggregation produced non-finite values');
    const { examples, loss, usual } = totals;
    for (const participant of sum.hospitals) {
      const { bytesUp, bytesDown } = this.outbox.exchangeOf(participant);
      this.outbox.tell({ kind: 'part-counted', round, participant, bytesUp, bytesDown });
    }
    this.#sum = null;
    this.#ready.clear();
    this.#change({ isAdding: false, closed: null, usual: usual ?? summing.usual });
    this.concludeRound(adapter, { hospitals, examples, loss, receipts: [] }, sum.hospitals.toSorted());
  }

  /** Applies the server optimiser, if there is one. It needs only the mean of the updates. */
  #combine({ adapter, examples }: Totals): NamedTensors {
    const { aggregation } = this;
    if (aggregation?.server === undefined) return adapter;
    const { clip: _clip, ...how } = aggregation;
    const state = stateOf(this.optimiser, this.state.round - 1);
    const combined = combineRound(this.values, [{ participant: 'all', examples, tensors: adapter }], how, state);
    this.optimiser = combined.state === null ? new Map() : memoryOf(combined.state);
    return combined.adapter;
  }

  #change(change: Partial<Summing>): void {
    this.state = { ...this.state, summing: { ...this.state.summing, ...change } };
  }
}
