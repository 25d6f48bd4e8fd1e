// Runs the server's layers of a split model. It collects hidden states from the hospitals and, once all have arrived or the deadline has
// passed, trains on them as the only participant of the study's rounds. Late hospitals join the next round. Hospitals receive progress and
// results, and can afterwards query a model that the server keeps.
// This is step 3 of 4 of the paper's method 2 (docs/architecture.md#the-paper). Next, federation/local/split-trainer.ts does the training.

import type { Clock } from '../../common/base/clock.ts';
import { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { memoryTransport } from '../../security/channel/transport.ts';
import { isCancelled } from '../coordinators/coordinator-snapshot.ts';
import type { FedAvgCoordinator } from '../coordinators/fedavg-coordinator.ts';
import { Participant, type TrainingResult } from '../participants/participant.ts';
import { shapesOf } from '../shared/tensor-checks.ts';
import {
  decodeSplitMessage,
  encodeSplitMessage,
  type SplitMessage,
  type SplitQuestion,
} from '../../common/wire/split-messages.ts';
import type { StudyTerms, TermsIn } from '../../common/schemas/study/study.ts';
import { FrameError } from '../../common/wire/tensor-frame.ts';
import { areSealedRecords } from '../../security/storage/sealed-records.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import type { CutLimits } from '../../ml/training/activations/cut-parts.ts';
import type { BackModel } from '../../ml/training/activations/split-answers.ts';
import { describeServerLayers, describeKeptModel } from './server-layers-status.ts';
import type { HiddenStates, CutExamples, Offer } from './hidden-states.ts';
import { hospitalNameIn } from '../../common/i18n/hospital-names.ts';
import type { ChargeQuery } from './query-budget.ts';

/** The participant id of the server, which is the only participant in the rounds of a split study. */
export const serverLayersId = 'server';

type ServerLayersStep = Omit<Extract<SplitMessage, { kind: 'step' }>, 'kind' | 'round'>;

/** A round's result with its evaluation on the hospitals' held-out rows. That is null if they sent none, or under differential privacy. */
type ServerLayersResult = TrainingResult & { readonly evaluation: Evaluation | null };

/** Trains one round on all examples, after the round that produced `published`. After a restart it resumes from its own journal. */
type TrainServerLayers = (
  examples: CutExamples,
  round: number,
  adapters: Readonly<Record<'published' | 'initial', NamedTensors>>,
  signal?: AbortSignal,
) => AsyncGenerator<ServerLayersStep, ServerLayersResult, void>;

export type ServerLayersWork = {
  /** The limits on the hidden states that are accepted from a hospital. */
  readonly limits: CutLimits;
  readonly train: TrainServerLayers;
  readonly model: (adapter: NamedTensors) => Pick<BackModel, 'answer' | 'forget'>;
  /** Deletes what only further training would need. */
  readonly endTraining?: () => Promise<void>;
};

type ServerLayersOptions = {
  readonly terms: Pick<StudyTerms, 'hospitals' | 'names' | 'minimumHospitals' | 'deadlineSeconds'>;
  readonly termsHash: string;
  readonly split: TermsIn<'split'>['split'];
  readonly initialAdapter: NamedTensors;
  readonly cache: HiddenStates;
  readonly work: ServerLayersWork;
  readonly clock: Clock;
  readonly charge: ChargeQuery;
  readonly send: (hospital: string, frame: Uint8Array) => void;
  readonly rounds: () => Pick<FedAvgCoordinator, 'state' | 'adapter'>;
  /** Delivers a frame to the coordinator of the rounds. */
  readonly deliver: (frame: Uint8Array) => void;
  /** Ends the study with its last completed round, because these hospitals have left. */
  readonly endRounds: (left: readonly string[]) => void;
  readonly withdrawn: readonly string[];
  /** Durably records that a hospital has withdrawn its hidden states, or is sending them again. */
  readonly onWithdrawal: (hospital: string, hasWithdrawn: boolean) => void;
  /** Called when training has ended with an error, after the hospitals have been notified. */
  readonly onFault: (error: unknown) => void;
};

type Received = Offer & { readonly missing: Set<string> };
type Chosen = { readonly offers: ReadonlyMap<string, Offer>; readonly examples: CutExamples };

const maxTimerMs = 2 ** 31 - 1;

export class ServerLayers {
  readonly #options: ServerLayersOptions;
  readonly #offers = new Map<string, Received>();
  readonly #withdrawn: Set<string>;
  #training: { readonly stop: AbortController; readonly take: (frame: Uint8Array) => void } | null = null;
  /** Resolves when the previous training has ended, so that two never run at once. */
  #ended: Promise<void> = Promise.resolve();
  #chosen: Chosen | null = null;
  /** The offers whose hidden states the training is using or reading. */
  #taken: Chosen['offers'] | null = null;
  #evaluation: Evaluation | null = null;
  #model: ReturnType<ServerLayersWork['model']> | null = null;
  readonly #asking = new Set<string>();
  /** When the first offer arrived after this process started. Earlier offers do not count, because hospitals must send their keys again. */
  #sinceMs: number | null = null;
  #timer: NodeJS.Timeout | null = null;
  #isFinished: boolean;

  constructor(options: ServerLayersOptions, isFinished: boolean) {
    this.#options = options;
    this.#withdrawn = new Set(options.withdrawn);
    this.#isFinished = isFinished;
  }

  /** Returns the status in one sentence, or null if training has finished and the server keeps no model. */
  status(round: number, rounds: number): string | null {
    const { terms, clock, split } = this.#options;
    const named = (ids: Iterable<string>): string[] => [...ids].map((id) => hospitalNameIn(terms, id));
    if (this.#isFinished) return split.keepsModel === true ? describeKeptModel(rounds, named(this.#asking)) : null;
    return describeServerLayers({
      partners: named(this.#partners()),
      ready: named(this.#ready()),
      trained: this.#training === null ? null : named(this.#chosen?.offers.keys() ?? []),
      minimum: terms.minimumHospitals,
      sinceMs: this.#sinceMs,
      deadlineMs: this.#deadlineMs(),
      nowMs: clock.now(),
      round,
      rounds,
    });
  }

  take(frame: Uint8Array): void {
    this.#training?.take(frame);
  }

  /** Returns the message for hospitals with the last completed round's result, or null before the first round has completed. */
  lastResult(): Uint8Array | null {
    const { split, rounds } = this.#options;
    const { state, adapter } = rounds();
    if (state.previous === null) return null;
    const { round, adapterHash, loss } = state.previous;
    const hospitals = [...(this.#chosen?.offers.keys() ?? this.#partners())];
    const facts = { round, rounds: state.rounds, adapterHash, hospitals, loss, evaluation: this.#evaluation };
    return encodeSplitMessage({ kind: 'result', ...facts }, split.keepsModel === true ? null : adapter);
  }

  async finish(): Promise<void> {
    this.#isFinished = true;
    for (const hospital of this.#options.terms.hospitals) await this.#options.cache.remove(hospital);
    await this.#options.work.endTraining?.();
  }

  /** Handles a frame from a hospital. @throws ChannelError for an invalid or unexpected one; Failure plan-mismatch, disk-full. */
  async receive(hospital: string, frame: Uint8Array): Promise<void> {
    const { cache, send } = this.#options;
    if (areSealedRecords(frame)) {
      // The last round ended while this part was in transit.
      if (this.#isFinished) return;
      const offer = this.#offers.get(hospital);
      if (offer === undefined) throw new ChannelError('message-unexpected');
      offer.missing.delete(await cache.keep(hospital, offer, frame));
      return this.#trainWhenReady();
    }
    const { message, tensors } = read(frame);
    switch (message.kind) {
      case 'offer':
        await this.#receiveOffer(hospital, message);
        return this.#trainWhenReady();
      case 'withdraw':
        this.#offers.delete(hospital);
        this.#options.onWithdrawal(hospital, true);
        this.#withdrawn.add(hospital);
        if (this.#taken?.has(hospital)) this.#stopTraining();
        await cache.remove(hospital);
        this.#notifyIfTooFew();
        // The confirmation comes last, so that the hospital learns whether its departure has ended the study.
        this.recheck();
        return send(hospital, encodeSplitMessage({ kind: 'withdrawn' }));
      case 'predict':
      case 'write':
      case 'go-on':
        return await this.#answer(hospital, message, tensors);
      default:
        throw new ChannelError('message-unexpected');
    }
  }

  forget(hospital: string): void {
    this.#asking.delete(hospital);
    this.#model?.forget(hospital);
  }

  close(): void {
    this.#stopTraining();
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  async #receiveOffer(hospital: string, message: Extract<SplitMessage, { kind: 'offer' }>): Promise<void> {
    const { cache, termsHash, send } = this.#options;
    if (message.planHash !== termsHash)
      throw new Failure('plan-mismatch', 'The terms that the hospital approved differ from this study’s terms.');
    const offer = { key: new Uint8Array(Buffer.from(message.key, 'base64')), parts: message.parts };
    // A changed offer means that the hospital has removed rows, so training on the old ones must stop.
    const trained = this.#taken?.get(hospital);
    if (trained !== undefined && !isSame(trained, offer)) this.#stopTraining();
    // Drop the old offer first, so that no round starts with parts that are about to be deleted.
    if (!isSame(this.#offers.get(hospital) ?? offer, offer)) this.#offers.delete(hospital);
    const missing = this.#isFinished ? [] : await cache.missing(hospital, offer);
    if (this.#withdrawn.delete(hospital)) this.#options.onWithdrawal(hospital, false);
    this.#offers.set(hospital, { ...offer, missing: new Set(missing.map((index) => offer.parts[index] ?? '')) });
    this.#sinceMs ??= this.#options.clock.now();
    send(hospital, encodeSplitMessage({ kind: 'want', parts: [...missing] }));
    const result = this.lastResult();
    if (result !== null) send(hospital, result);
  }

  /**
   * Answers one inference request. Hospitals take turns per message, so their responses are generated side by side, one token at a time.
   */
  async #answer(hospital: string, question: SplitQuestion, tensors: NamedTensors | null): Promise<void> {
    const { send, charge, clock } = this.#options;
    const model = this.#keptModel(hospital);
    if (model === null) return;
    const reason = charge(hospital, question, clock.now());
    if (reason !== null) return send(hospital, encodeSplitMessage({ kind: 'failed', reason }));
    this.#asking.add(hospital);
    const others = this.#asking.size - 1;
    if (question.kind !== 'go-on' && others > 0) send(hospital, encodeSplitMessage({ kind: 'busy', others }));
    const answer = await model.answer(hospital, question, tensors);
    if (answer.message.kind !== 'next' || answer.message.tokens === null) this.#asking.delete(hospital);
    send(hospital, encodeSplitMessage(answer.message, answer.tensors));
  }

  /** Returns the model that the server keeps. If the hospital cannot query one, it is sent the reason and null is returned. */
  #keptModel(hospital: string): ReturnType<ServerLayersWork['model']> | null {
    const { split, rounds, send, work } = this.#options;
    const hasModel = split.keepsModel === true && this.#isFinished && !isCancelled(rounds().state);
    if (hasModel && !this.#withdrawn.has(hospital)) return (this.#model ??= work.model(rounds().adapter));
    const reason = this.#withdrawn.has(hospital)
      ? 'This hospital has left the study. Join again to query the study’s model.'
      : 'The server has no model to query. Either training is still in progress, or this study sends its adapter to the hospitals.';
    send(hospital, encodeSplitMessage({ kind: 'failed', reason }));
    return null;
  }

  awaited(): readonly string[] {
    const { steering } = this.#options.rounds().state;
    if (this.#isFinished || this.#training !== null) return [];
    const ready = this.#ready();
    return this.#partners().filter((hospital) => !ready.includes(hospital) && !steering.excused.includes(hospital));
  }

  /** Returns the number of examples that each hospital contributed to the current or just finished training. */
  contributions(): { hospital: string; examples: number; loss: number }[] {
    const loss = this.#options.rounds().state.previous?.loss ?? 0;
    return [...(this.#chosen?.examples.counts ?? [])].map(([hospital, examples]) => ({ hospital, examples, loss }));
  }

  /** Starts training if it can. If the study office has ended the study or too few hospitals remain, the last result becomes final. */
  recheck(): void {
    const { terms, rounds, endRounds, send, onFault } = this.#options;
    const { round, rounds: last, previous, steering } = rounds().state;
    const isShort = this.#partners().length < terms.minimumHospitals && previous !== null && !steering.isPaused;
    const isOver = round > last || isCancelled(rounds().state);
    if (this.#isFinished || (!isOver && !isShort)) return this.#trainWhenReady();
    if (!isOver) endRounds([...this.#withdrawn].toSorted());
    const result = this.lastResult();
    this.#stopTraining();
    this.finish().catch(onFault);
    if (result === null) return this.#notifyFailure('The study office has cancelled the study.');
    for (const hospital of this.#partners()) send(hospital, result);
  }

  #partners(): readonly string[] {
    return this.#options.terms.hospitals.filter((hospital) => !this.#withdrawn.has(hospital));
  }

  /** Returns the hospitals whose hidden states have all arrived, in the study's order rather than in order of arrival. */
  #ready(): readonly string[] {
    return this.#partners().filter((hospital) => this.#offers.get(hospital)?.missing.size === 0);
  }

  #deadlineMs(): number | null {
    const { deadlineSeconds } = this.#options.terms;
    const { waitUntilMs } = this.#options.rounds().state.steering;
    if (waitUntilMs !== null) return waitUntilMs;
    return deadlineSeconds === null || this.#sinceMs === null ? null : this.#sinceMs + deadlineSeconds * 1000;
  }

  #mayTrain(): boolean {
    const { clock, terms } = this.#options;
    const [ready, awaited, deadline] = [this.#ready(), this.awaited(), this.#deadlineMs()];
    if (ready.length < terms.minimumHospitals || this.#options.rounds().state.steering.isPaused) return false;
    return awaited.length === 0 || (deadline !== null && clock.now() >= deadline);
  }

  #trainWhenReady(): void {
    if (this.#training !== null || this.#isFinished) return;
    if (!this.#mayTrain()) return this.#armDeadline();
    const stop = new AbortController();
    const { client, server } = memoryTransport();
    this.#training = { stop, take: (frame) => void server.send(frame) };
    const deliver = async (): Promise<void> => {
      for (;;) this.#options.deliver(await server.receive(stop.signal));
    };
    this.#ended = this.#ended.then(async () => {
      const work = [this.#train(client, stop.signal), deliver()];
      try {
        await Promise.race(work);
      } catch (error) {
        if (!stop.signal.aborted) this.#failed(error);
      }
      stop.abort();
      await Promise.allSettled(work);
    });
  }

  #armDeadline(): void {
    const leftMs = (this.#deadlineMs() ?? 0) - this.#options.clock.now();
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (leftMs > 0) this.#timer = setTimeout(() => this.#trainWhenReady(), Math.min(leftMs + 1, maxTimerMs)).unref();
  }

  #stopTraining(): void {
    this.#training?.stop.abort();
    this.#training = null;
    this.#chosen = null;
    this.#taken = null;
  }

  #notifyIfTooFew(): void {
    const { minimumHospitals } = this.#options.terms;
    const { length } = this.#partners();
    if (length < minimumHospitals && this.#options.rounds().state.previous === null)
      this.#notifyFailure(`Other hospitals have left: ${length} remain and the study needs ${minimumHospitals}.`);
  }

  #notifyFailure(reason: string): void {
    const message = encodeSplitMessage({ kind: 'failed', reason });
    for (const hospital of this.#partners()) this.#options.send(hospital, message);
  }

  #failed(error: unknown): void {
    this.#stopTraining();
    this.#notifyFailure(error instanceof Failure ? error.message : 'See the server’s log for the cause.');
    // Training starts again once the hospitals have sent new offers.
    this.#offers.clear();
    this.#sinceMs = null;
    this.#options.onFault(error);
  }

  async #train(transport: ReturnType<typeof memoryTransport>['client'], signal: AbortSignal): Promise<void> {
    const { termsHash, initialAdapter, work, send } = this.#options;
    const oneRound = async function* (this: ServerLayers, round: number, _rounds: number, adapter: NamedTensors) {
      const adapters = { published: adapter, initial: initialAdapter };
      const result = yield* work.train(await this.#examples(signal), round, adapters, signal);
      this.#evaluation = result.evaluation;
      return result;
    };
    const participant = new Participant<ServerLayersStep>({
      id: serverLayersId,
      transport,
      termsHash,
      expectedShapes: shapesOf(initialAdapter),
      isSplit: true,
      train: oneRound.bind(this),
    });
    for await (const event of participant.run(signal)) {
      if (event.kind !== 'training') continue;
      const step = encodeSplitMessage({ kind: 'step', round: event.round, ...event.event });
      for (const hospital of this.#partners()) send(hospital, step);
    }
  }

  /** Returns the examples of all hospitals that are ready. If their offers have not changed, it returns the same object as before. */
  async #examples(signal: AbortSignal): Promise<CutExamples> {
    const { cache, split } = this.#options;
    const offers = new Map(
      this.#ready().flatMap((name) => [...this.#offers].filter(([hospital]) => hospital === name)),
    );
    const before = this.#chosen;
    if (before !== null && before.offers.size === offers.size) {
      const isUnchanged = [...offers].every(([hospital, offer]) => {
        const known = before.offers.get(hospital);
        return known !== undefined && isSame(known, offer);
      });
      if (isUnchanged) return before.examples;
    }
    this.#taken = offers;
    const examples = await cache.examples(offers, split.cut);
    signal.throwIfAborted();
    this.#chosen = { offers, examples };
    return examples;
  }
}

function isSame(one: Offer, other: Offer): boolean {
  return one.parts.length === other.parts.length && one.parts.every((part, index) => part === other.parts[index]);
}

function read(frame: Uint8Array): ReturnType<typeof decodeSplitMessage> {
  try {
    return decodeSplitMessage(frame);
  } catch (error) {
    if (error instanceof FrameError) throw new ChannelError('message-malformed', { cause: error });
    throw error;
  }
}
