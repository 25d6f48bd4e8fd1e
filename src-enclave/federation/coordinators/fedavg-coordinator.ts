// Coordinates training in rounds (FedAvg) without secure aggregation: each hospital trains locally, and the server aggregates their
// adapters. The same contributions give a bit-identical result in any order of arrival.

import { combineRound, type CombinedRound } from '../../ml/aggregation/combine-round.ts';
import type { Contribution } from '../../ml/aggregation/contribution.ts';
import { federatedAverage } from '../../ml/aggregation/fedavg.ts';
import { memoryOf, stateOf } from '../../ml/aggregation/server-state.ts';
import { sha256Hex } from '../../common/base/digest.ts';
import { assertNever, expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import type { MessageOf } from './common-coordinator.ts';
import type { RoundCoordinatorOptions } from './coordinator-options.ts';
import type { ContributionStore } from './contribution-store.ts';
import {
  damagedSnapshot,
  type CoordinatorSnapshot,
  type CoordinatorState,
  type SavedCoordinator,
  type Receipt,
} from './coordinator-snapshot.ts';
import type { CoordinatorStep } from './coordinator-step.ts';
import { describeRounds } from './coordinator-status.ts';
import { initialState } from './initial-state.ts';
import { nextLabels, withLabels, withoutLabels } from './known-labels.ts';
import { publicationOf } from './outbox.ts';
import { FedAvgBase } from './fedavg-base.ts';
import { readSent } from './decode-participant-frame.ts';
import { describeOutliers } from './outliers.ts';
import { awaitedIn, heardFrom, isOverdue } from './office-orders.ts';
import { hasOnlyFiniteValues, hasShapes, inOrderOf, shapesOf, type ExpectedShapes } from '../shared/tensor-checks.ts';
import type { NamingTerms } from '../../common/i18n/hospital-names.ts';
import { adapterIn } from '../../ml/training/linear/published-model.ts';

export class FedAvgCoordinator extends FedAvgBase<CoordinatorState> {
  readonly #shapes: ExpectedShapes;
  readonly #isSplit: boolean;
  readonly #contributions: ContributionStore;

  constructor(options: RoundCoordinatorOptions) {
    super(options, initialState(options));
    this.#contributions = options.contributions ?? new Map<string, NamedTensors>();
    this.#shapes = shapesOf(adapterIn(options.initialAdapter));
    this.#isSplit = options.isSplit === true;
  }

  /**
   * Resumes from a snapshot. Participants must join again, but those that have contributed to the current round are not asked again. The
   * caller must compare `snapshot.state.planHash` with its own plan.
   * @throws Failure run-invalid if the tensors are damaged.
   */
  static restore(
    { state, adapter, memory, contributions: kept = new Map<string, NamedTensors>() }: SavedCoordinator,
    {
      contributions = new Map(kept),
      ...options
    }: Pick<RoundCoordinatorOptions, 'clock' | 'aggregation' | 'contributions' | 'linear' | 'isSplit'>,
  ): FedAvgCoordinator {
    const isWhole =
      adapterHash(adapter) === state.adapterHash &&
      contributions.size === state.receipts.length &&
      state.receipts.every(({ participant, ...receipt }) => {
        const tensors = contributions.get(participant);
        return tensors !== undefined && receipt.digest === digestOf(receipt.examples, receipt.loss, tensors);
      });
    if (!isWhole) throw damagedSnapshot();
    const coordinator = new FedAvgCoordinator({ ...state, ...options, contributions, initialAdapter: adapter });
    coordinator.resumeFrom(state, memory);
    return coordinator;
  }

  override receive(participant: string, frame: Uint8Array): CoordinatorStep {
    this.advance();
    return super.receive(participant, frame);
  }

  protected override discardRound(): void {
    this.#contributions.clear();
  }

  protected describeRound(terms: NamingTerms): string {
    return `${describeRounds(this.state, this.missingUpdates(), this.clock.now(), terms)}${describeOutliers(this.state, terms)}`;
  }

  protected missingUpdates(): readonly string[] {
    return this.punctual(awaitedIn(this.state)).filter((participant) => !this.#contributions.has(participant));
  }

  override snapshot(): CoordinatorSnapshot {
    const contributions = this.state.receipts.map(
      ({ participant }) => [participant, expectDefined(this.#contributions.get(participant), 'contribution')] as const,
    );
    return { ...super.snapshot(), contributions: new Map(contributions) };
  }

  protected handle(participant: string, frame: Uint8Array): void {
    const sent = readSent(
      participant,
      frame,
      ['join', 'contribute', 'linear-answer', 'leave'],
      this.state,
      this.outbox,
    );
    if (sent === null) return;
    const { message, tensors } = sent;
    switch (message.kind) {
      case 'leave':
        return this.#leave(participant);
      case 'join':
        this.joinSums(message);
        return this.#join(participant);
      case 'linear-answer':
        return this.takeSum(message, tensors);
      case 'contribute':
        return this.#contribute(message, expectDefined(tensors, 'tensors'));
      default:
        return assertNever(message);
    }
  }

  #join(participant: string): void {
    this.connect(participant);
    const { round, rounds, previous } = this.state;
    if (previous !== null && round > rounds) {
      this.outbox.send([participant], publicationOf(previous), this.adapter);
      this.outbox.send([participant], { kind: 'finished', rounds }, null);
      return;
    }
    if (!this.state.isStarted) this.openRound();
    if (this.outbox.reportIfTooFew([participant], this.state)) return;
    if (this.#contributions.has(participant)) return;
    // First send the previous round's result, which the participant may have missed.
    if (previous !== null) this.outbox.send([participant], publicationOf(previous), this.adapter);
    this.announce([participant]);
  }

  /** Removes a participant and its contribution to the current round. Its contributions to earlier rounds remain in the adapter. */
  #leave(participant: string): void {
    const { left, receipts, labels } = this.state;
    if (!left.includes(participant)) {
      this.#contributions.delete(participant);
      this.state = {
        ...this.state,
        receipts: receipts.filter((receipt) => receipt.participant !== participant),
        labels: withoutLabels(labels, participant),
      };
    }
    this.state = this.outbox.takeOut(participant, this.state, this.joined);
  }

  #contribute(message: MessageOf<'contribute'>, tensors: NamedTensors): void {
    const { participant, examples, loss, labels } = message;
    const { round, isStarted, receipts, previous, aggregated } = this.state;
    const digest = digestOf(examples, loss, tensors);
    const isCounted = (list: readonly Receipt[] | undefined): boolean =>
      list?.some((receipt) => receipt.participant === participant && receipt.digest === digest) ?? false;
    if (message.round < round || aggregated) this.noteTrained(participant, message.round, false);
    if (message.round < round) {
      if (previous?.round === message.round && isCounted(previous.receipts)) return;
      return this.refuse(participant, 'late', message.round);
    }
    if (message.round === round && aggregated)
      return isCounted(aggregated.receipts) ? undefined : this.refuse(participant, 'late');
    if (message.round > round || !isStarted || !this.isTraining)
      return this.refuse(participant, 'wrong-round', message.round);
    if (!hasShapes(this.#isSplit ? adapterIn(tensors) : tensors, this.#shapes))
      return this.refuse(participant, 'malformed');
    if (!hasOnlyFiniteValues(tensors)) {
      this.noteOutlier({ participant, round, what: 'not-finite', times: 0 });
      return this.refuse(participant, 'not-finite');
    }
    if (this.#contributions.has(participant)) {
      if (isCounted(receipts)) return;
      return this.refuse(participant, 'duplicate');
    }
    this.#contributions.set(participant, this.#isSplit ? tensors : inOrderOf(this.#shapes, tensors));
    this.state = {
      ...heardFrom(this.state, participant),
      receipts: [...receipts, { participant, examples, loss, digest }],
      labels: withLabels(this.state.labels, participant, labels),
    };
    this.noteTrained(participant, round, true);
    const { bytesUp, bytesDown } = this.outbox.exchangeOf(participant);
    this.outbox.tell({ kind: 'contribution-accepted', round, participant, examples, loss, bytesUp, bytesDown });
  }

  protected advanceRound(): void {
    const { quorum } = this.state;
    const awaited = this.#awaited();
    if (this.#contributions.size < quorum || (awaited.length > 0 && !isOverdue(this.state, this.clock.now()))) return;
    this.noteMissed(awaited);
    this.#completeRound();
  }

  #completeRound(): void {
    const { round } = this.state;
    const receipts = [...this.state.receipts].sort((left, right) => (left.participant < right.participant ? -1 : 1));
    const store = this.#contributions;
    const contributions = receipts.map(({ participant, examples }) => ({
      participant,
      examples: Math.min(examples, this.aggregation?.mostRows ?? examples),
      // The tensors are loaded only when needed, so memory does not grow with the number of hospitals.
      get tensors() {
        return expectDefined(store.get(participant), 'contribution');
      },
    }));
    const { adapter, state, standouts } = this.#combine(contributions);
    if (!hasShapes(adapterIn(adapter), this.#shapes) || !hasOnlyFiniteValues(adapter))
      throw new TypeError('aggregation produced tensors that do not match the adapter, or non-finite values');
    const examples = receipts.reduce((sum, receipt) => sum + receipt.examples, 0);
    const loss = receipts.reduce((sum, receipt) => sum + receipt.loss * (receipt.examples / examples), 0);
    this.optimiser = state === null ? new Map() : memoryOf(state);
    for (const { participant, kind: what, times } of standouts) this.noteOutlier({ participant, round, what, times });
    this.#contributions.clear();
    const outcome = { hospitals: receipts.length, examples, loss, receipts };
    this.state = { ...this.state, receipts: [], labels: nextLabels(this.state.labels) };
    this.concludeRound(
      adapter,
      outcome,
      receipts.map(({ participant }) => participant),
    );
  }

  #combine(contributions: readonly Contribution[]): CombinedRound {
    if (this.aggregation === undefined) return { adapter: federatedAverage(contributions), state: null, standouts: [] };
    return combineRound(this.values, contributions, this.aggregation, stateOf(this.optimiser, this.state.round - 1));
  }

  /** Returns the hospitals that the current round still expects, which excludes those that sent non-finite values. */
  #awaited(): readonly string[] {
    const { round, standouts } = this.state;
    const isBroken = (participant: string): boolean =>
      standouts.some((found) => found.participant === participant && found.round === round);
    return this.missingUpdates().filter((id) => !isBroken(id));
  }
}

function digestOf(examples: number, loss: number, tensors: NamedTensors): string {
  return sha256Hex(`${examples} ${loss} ${adapterHash(tensors)}`);
}
