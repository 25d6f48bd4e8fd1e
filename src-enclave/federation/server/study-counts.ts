// Coordinates the statistics that a study's server collects outside its rounds. Feasibility counts come first and hold back training until
// the study office releases it. Evaluation figures come afterwards, from the hospitals that trained and from those that only validate. Only
// sums and summary figures are stored.

import { z } from 'zod';
import type { Clock } from '../../common/base/clock.ts';
import { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { isCancelled } from '../coordinators/coordinator-snapshot.ts';
import { CountSum, keptSumSchema, unopened } from '../counts/count-sum.ts';
import { sumTensor, fixedPointOf } from '../shared/sum-tensor.ts';
import { minContributors } from '../../common/schemas/study/contributors.ts';
import { countTopics, namedFor, resultsWaitSeconds, type CountTopic } from '../../common/schemas/study/count-terms.ts';
import { countStatus, isCalledOff, pendingCount, type CountView } from '../../common/schemas/study/counts.ts';
import type { KeyGroup } from '../../common/schemas/study/members.ts';
import type { OfficeOrder, OfficeView } from '../../common/schemas/study/office.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import {
  decodeCountFrame,
  encodeCountFrame,
  isCountFrame,
  type CountMessage,
} from '../../common/wire/count-messages.ts';
import { renderMessage } from '../../common/i18n/sentence.ts';
import type { DurableRounds } from './durable-rounds.ts';
import type { StudyDatabase } from './study-database.ts';
import { withHospitalNames } from '../../common/i18n/hospital-names.ts';
import { countForLabel } from '../../common/schemas/study/positive-label.ts';
import { positiveLabelOf } from '../counts/model-label.ts';

const names = z.array(z.string());
const keptSchema = z.object({
  training: z.enum(['held', 'begun', 'called-off']),
  /** The validators that were invited after the study was created. */
  validators: names,
  excused: names,
  sums: z.partialRecord(z.enum(countTopics), keptSumSchema),
});
type Kept = z.infer<typeof keptSchema>;

const tickMs = 1000;

type Place = { readonly hospital: string; readonly isTaken: boolean; readonly hasLeft: boolean };

type StudyCountsOptions = {
  readonly terms: StudyTerms;
  readonly clock: Clock;
  readonly database: Pick<StudyDatabase, 'history' | 'withdraw'>;
  readonly rounds: Pick<DurableRounds, 'state' | 'coordinator' | 'isFinished'>;
  readonly places: () => readonly Place[];
  readonly send: (hospital: string, frame: Uint8Array) => void;
};

export class StudyCounts {
  readonly #options: StudyCountsOptions;
  readonly #sums: ReadonlyMap<CountTopic, CountSum>;
  /** For each hospital that is waiting for updates, the topic and the state that it was last sent. */
  readonly #listeners = new Map<string, { readonly topic: CountTopic | 'model'; told: string }>();
  readonly #timer: NodeJS.Timeout | null;
  #kept: Kept;

  constructor(options: StudyCountsOptions) {
    this.#options = options;
    const { terms, database, clock } = options;
    const saved = terms.counts === undefined ? null : database.history.kept('counts');
    const fresh: Kept = {
      training: terms.counts?.feasibility ? 'held' : 'begun',
      validators: [],
      excused: [],
      sums: {},
    };
    this.#kept = saved === null ? fresh : keptSchema.parse(JSON.parse(saved));
    const isOfStudy = (topic: CountTopic): boolean =>
      topic === 'validation' ? terms.counts?.results !== undefined : namedFor(terms, topic).length > 0;
    const sumOf = (topic: CountTopic): CountSum =>
      new CountSum({
        terms,
        topic,
        nowMs: () => clock.now(),
        kept: () => this.#kept.sums[topic] ?? unopened,
        keep: (kept) => this.#keep({ sums: { ...this.#kept.sums, [topic]: kept } }),
        expected: () => this.#expected(topic),
        missed: () => (topic === 'results' ? this.#missedInResults() : []),
        send: (hospital, message) => this.#send(hospital, message),
      });
    this.#sums = new Map(countTopics.filter(isOfStudy).map((topic) => [topic, sumOf(topic)]));
    this.#timer = this.#sums.size === 0 ? null : setInterval(() => this.#tickSafely(), tickMs).unref();
  }

  validates(hospital: string): boolean {
    return [...namedFor(this.#options.terms, 'validation'), ...this.#kept.validators].includes(hospital);
  }

  /** True if the group may still be asked for a secure sum, in training or of counts. */
  hasSumsAhead({ name, fewest }: KeyGroup): boolean {
    if (this.#training === 'called-off') return false;
    if (name === 'training') return this.#model === null || this.#sums.get('results')?.isOpen === true;
    return this.#sums.get(name)?.isOpen === true && this.#expected(name).length >= fewest;
  }

  addValidator(hospital: string): void {
    if (!this.validates(hospital)) this.#keep({ validators: [...this.#kept.validators, hospital] });
  }

  /** Handles a frame. Returns false if it belongs to training and must be passed on. @throws Failure disk-full, no-permission. */
  receive(hospital: string, frame: Uint8Array): boolean {
    if (this.#sums.size === 0 || !isCountFrame(frame)) return this.validates(hospital);
    const { message, tensors } = decodeCountFrame(frame) ?? {};
    if (message !== undefined) this.#take(hospital, message, fixedPointOf(tensors?.get(sumTensor)));
    this.#tick();
    return true;
  }

  /** Drops a hospital's per-connection state when its connection ends or is replaced. */
  forget(hospital: string): void {
    this.#listeners.delete(hospital);
    for (const sum of this.#sums.values()) sum.forget(hospital);
  }

  /** Applies an order to the counts. Returns true if it needs no further handling by the rounds. @throws Failure option-invalid. */
  applyOrder(order: OfficeOrder): boolean {
    if (order.kind === 'free' && this.validates(order.hospital)) this.#options.database.withdraw(order.hospital, false);
    if (this.#sums.size === 0 || order.kind === 'policy' || order.kind === 'free') return false;
    const isTraining = this.#training === 'begun' && this.#model === null;
    const open = [...this.#sums].flatMap(([topic, sum]) => (this.#viewOf(topic, sum).state === 'open' ? sum : []));
    if (order.kind === 'without') {
      this.#keep({ excused: [...this.#kept.excused, order.hospital] });
      for (const sum of open) sum.leaveOut(order.hospital);
    } else if (isTraining) return false;
    else if (order.kind === 'wait' && open.length > 0) this.#waitUntil(open, Date.parse(order.until));
    else if (this.#training === 'held' && (order.kind === 'resume' || order.kind === 'end')) {
      for (const sum of open) sum.close(null);
      if (order.kind === 'end') return false;
      this.#keep({ training: 'begun' });
    } else
      throw new Failure('option-invalid', 'The study is not training at the moment, so this command does not apply.');
    this.#tick();
    return order.kind !== 'without' || this.#model !== null || this.validates(order.hospital);
  }

  views(): readonly CountView[] {
    const { places, rounds } = this.#options;
    // No hospital tests the model of a study whose terms are retired.
    const isTested = rounds.state.earlyEnd?.isRetired !== true;
    const hasValidators = places().some(({ hospital }) => this.validates(hospital));
    const isShown = { feasibility: true, results: isTested, validation: isTested && hasValidators };
    return [...this.#sums].flatMap(([topic, sum]) => (isShown[topic] ? this.#viewOf(topic, sum) : []));
  }

  /** Returns a status sentence about the counts, or null if the status of the rounds applies instead. */
  status(): string | null {
    const views = this.views();
    const isOver = isCalledOff(views) || this.#options.terms.counts?.given !== undefined;
    const count = pendingCount(views) ?? (isOver ? views[0] : undefined);
    return count === undefined ? null : renderMessage(countStatus(withHospitalNames(this.#options.terms, count)));
  }

  /**
   * Adds the counts to the office's view of the rounds.
   * @param keysAwaited The hospitals that the key exchange is waiting for. The others cannot send counts until then, and are not to blame.
   */
  within(view: OfficeView, keysAwaited: readonly string[] | null): OfficeView {
    if (this.#sums.size === 0) return view;
    const counts = this.views().map((count) => {
      const missing = count.awaited.filter((hospital) => keysAwaited?.includes(hospital));
      return missing.length === 0 ? count : { ...count, awaited: missing };
    });
    const awaited = new Set(counts.flatMap((count) => count.awaited));
    const isTraining = this.#training === 'begun' && this.#model === null;
    return {
      ...view,
      ...(!isTraining && this.#training !== 'held' && { state: 'finished' }),
      hospitals: view.hospitals.map((one) => ({
        ...one,
        isAwaited: isTraining ? one.isAwaited : awaited.has(one.hospital),
        ...(this.validates(one.hospital) && { validates: true }),
      })),
      counts,
    };
  }

  close(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
  }

  #waitUntil(open: readonly CountSum[], untilMs: number): void {
    const able = open.filter((sum) => !sum.isOpen || sum.hasEnough || untilMs > this.#options.clock.now());
    if (able.length === 0)
      throw new Failure(
        'option-invalid',
        'Too few hospitals have sent counts for secure aggregation to hide each hospital’s numbers. Wait for more hospitals.',
      );
    for (const sum of able) sum.change({ untilMs });
  }

  #take(hospital: string, message: CountMessage, words: Uint32Array | null): void {
    const { terms, clock, database } = this.#options;
    const validates = this.validates(hospital);
    if (message.kind === 'model-wanted' && validates) this.#listeners.set(hospital, { topic: 'model', told: '' });
    if (message.kind === 'leave' && validates) {
      database.withdraw(hospital, true);
      this.#send(hospital, message);
    }
    if (!('topic' in message) || validates !== (message.topic === 'validation')) return;
    const { topic } = message;
    const sum = this.#sums.get(topic);
    if (sum === undefined || !this.#isDue(topic)) return;
    if (message.kind === 'answer') sum.answer(hospital, message, words);
    if (message.kind === 'own') sum.own(hospital, words);
    if (message.kind !== 'offer') return;
    this.#listeners.set(hospital, { topic, told: '' });
    if (this.#kept.excused.includes(hospital))
      this.#keep({ excused: this.#kept.excused.filter((other) => other !== hospital) });
    if (topic === 'results' && terms.deadlineSeconds !== null && (this.#kept.sums[topic]?.untilMs ?? null) === null)
      sum.change({ untilMs: clock.now() + 1000 * resultsWaitSeconds });
    sum.offer(hospital, message.gives);
  }

  /** The study's final model, or the given one in a study that only validates. Null until it is available. */
  get #model(): { readonly round: number; readonly adapter: NamedTensors } | null {
    const { terms, rounds } = this.#options;
    const isThere = rounds.isFinished || terms.counts?.given !== undefined;
    return isThere ? { round: rounds.state.rounds, adapter: rounds.coordinator.adapter } : null;
  }

  /** Earlier releases stored a cancellation here, and now the coordinator does. */
  get #training(): Kept['training'] {
    return isCancelled(this.#options.rounds.state) ? 'called-off' : this.#kept.training;
  }

  #missedInResults(): string[] {
    const { terms, places } = this.#options;
    const trainers = places().filter(({ hospital }) => !this.validates(hospital));
    const left = trainers.flatMap(({ hospital, hasLeft }) => (hasLeft ? hospital : []));
    return trainers.length - left.length < minContributors(terms, 'results') ? left : [];
  }

  #isDue(topic: CountTopic): boolean {
    return topic === 'feasibility' || this.#model !== null;
  }

  #expected(topic: CountTopic): readonly string[] {
    const excused = new Set([...this.#kept.excused, ...this.#options.rounds.state.steering.excused]);
    return this.#options.places().flatMap(({ hospital, isTaken, hasLeft }) => {
      const belongs = this.validates(hospital) ? topic === 'validation' : topic !== 'validation';
      return belongs && !hasLeft && !excused.has(hospital) && (isTaken || topic !== 'results') ? hospital : [];
    });
  }

  #viewOf(topic: CountTopic, sum: CountSum): CountView {
    const training = this.#training;
    const model = this.#model;
    const positive = model ? positiveLabelOf(this.#options.terms.recipe.labels, model.adapter) : undefined;
    const view = {
      ...countForLabel(sum.view(), positive),
      ...((topic === 'feasibility' || training === 'called-off') && { training }),
    };
    return this.#isDue(topic) ? view : { ...view, state: 'later', awaited: [] };
  }

  /** Runs the periodic tick. If the state cannot be saved now, the next tick tries again. */
  #tickSafely(): void {
    try {
      this.#tick();
    } catch (error) {
      if (!(error instanceof Error) || error instanceof TypeError) throw error;
    }
  }

  #tick(): void {
    for (const [topic, sum] of this.#sums) {
      if (this.#isDue(topic)) sum.tick();
      const listeners = [...this.#listeners].filter(
        ([, one]) => topic === (one.topic === 'model' ? 'validation' : one.topic),
      );
      if (listeners.length === 0) continue;
      const view = { ...this.#viewOf(topic, sum), byHospital: [] };
      for (const [hospital, listener] of listeners) {
        const model = listener.topic === 'model' ? this.#model : null;
        const isOwing = this.#kept.sums[topic]?.owing.includes(hospital) === true;
        const isInSum =
          sum.isOpen && (topic !== 'validation' || namedFor(this.#options.terms, topic).includes(hospital));
        const isWaiting = listener.topic === 'model' || isInSum || view.training === 'held';
        const next = listener.topic !== 'model' && isOwing ? 'own' : isWaiting ? 'wait' : 'over';
        // A hospital that has finished need not wait for others to send their individual results, so it is told that the collection is
        // done.
        const own: CountView =
          model !== null
            ? { ...view, state: 'open', awaited: [hospital] }
            : next === 'over' && view.state === 'open'
              ? { ...view, state: 'done', awaited: [] }
              : view;
        const told = next === 'own' ? next : JSON.stringify([own, next]);
        if (told !== listener.told) this.#send(hospital, { kind: 'state', view: own, next });
        if (model !== null) this.#send(hospital, { kind: 'model', round: model.round }, model.adapter);
        listener.told = told;
        if (model !== null || next === 'over') this.#listeners.delete(hospital);
      }
    }
  }

  #send(hospital: string, message: CountMessage, tensors: NamedTensors | null = null): void {
    this.#options.send(hospital, encodeCountFrame(message, tensors));
  }

  #keep(change: Partial<Kept>): void {
    const kept = { ...this.#kept, ...change };
    this.#options.database.history.keep('counts', JSON.stringify(kept));
    this.#kept = kept;
  }
}
