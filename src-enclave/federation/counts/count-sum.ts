// The server's side of adding up one kind of counts, such as row counts or test results. It tracks which hospitals have offered counts,
// runs SecAgg+ among them (secagg/sum-server.ts) and stores the result. A sum in progress is held only in memory, so it starts again as a
// new attempt if a hospital drops out too early or the server restarts.

import { z } from 'zod';
import { termsHash } from '../../security/channel/invitation.ts';
import { isolatesBySubtraction, minContributors } from '../../common/schemas/study/contributors.ts';
import { countsAlone, type CountTopic } from '../../common/schemas/study/count-terms.ts';
import { countViewSchema, type CountView, type Pooled } from '../../common/schemas/study/counts.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import type { CountMessage } from '../../common/wire/count-messages.ts';
import { contextOf } from '../../security/secagg/sum-hospital.ts';
import { SecureSum } from '../../security/secagg/sum-server.ts';
import { pooledFigures } from './pooled-figures.ts';
import { feasibilityIn, rowCountsLength } from './row-counts.ts';
import { countedIn, testCountsLength } from './test-counts.ts';

const names = z.array(z.string());

export const keptSumSchema = z.object({
  attempt: z.int().nonnegative(),
  untilMs: z.number().nullable(),
  /** The hospitals that contribute no counts. */
  abstained: names,
  /** The result, or null while the sum is still open. Its list of hospitals is empty if there were too few. */
  outcome: countViewSchema.pick({ hospitals: true, left: true, feasibility: true, pooled: true }).nullable(),
  /** The hospitals that allowed per-hospital results when the first sum began. Every request carries this list, and it never changes. */
  named: names.optional(),
  /** The hospitals that have been asked for their individual counts and have not yet sent them. */
  owing: names,
  byHospital: countViewSchema.shape.byHospital,
});
export type KeptSum = z.infer<typeof keptSumSchema>;

export const unopened: KeptSum = { attempt: 0, untilMs: null, abstained: [], outcome: null, owing: [], byHospital: [] };

/** How long a hospital that lost its connection has to reconnect, even past the deadline. */
const reconnectGraceMs = 60_000;

type CountSumOptions = {
  readonly terms: StudyTerms;
  readonly topic: CountTopic;
  readonly nowMs: () => number;
  readonly kept: () => KeptSum;
  /** Persists the state. It is on disk when the call returns. */
  readonly keep: (kept: KeptSum) => void;
  /** Returns the hospitals that could still offer counts and should be waited for. */
  readonly expected: () => readonly string[];
  /** Returns the hospitals that have left, if so few remain that there can be no sum. Otherwise it returns none. */
  readonly missed: () => string[];
  readonly send: (hospital: string, message: CountMessage) => void;
};

export class CountSum {
  readonly #options: CountSumOptions;
  /** The offers made over the current connections, by hospital. */
  readonly #offers = new Map<string, 'masked' | 'own'>();
  #sum: SecureSum | null = null;
  #graceUntilMs: number;

  constructor(options: CountSumOptions) {
    this.#options = options;
    this.#graceUntilMs = options.kept().untilMs === null ? 0 : options.nowMs() + reconnectGraceMs;
  }

  get isOpen(): boolean {
    return this.#options.kept().outcome === null && this.#minHospitals > 1;
  }

  get hasEnough(): boolean {
    return this.#offers.size >= this.#minHospitals;
  }

  offer(hospital: string, gives: 'none' | 'masked' | 'own'): void {
    const { terms, topic, kept } = this.#options;
    const { abstained, owing, byHospital } = kept();
    const without = (all: readonly string[]): string[] => all.filter((other) => other !== hospital);
    this.forget(hospital, false);
    if (gives === 'none') return this.change({ abstained: [...without(abstained), hospital], owing: without(owing) });
    if (abstained.includes(hospital)) this.change({ abstained: without(abstained) });
    if (!countsAlone(terms, topic, hospital)) this.#offers.set(hospital, gives);
    else if (!byHospital.some((one) => one.hospital === hospital))
      this.change({ owing: [...without(owing), hospital] });
  }

  /** Withdraws a hospital's offer, because its connection has ended or it is making a new offer. */
  forget(hospital: string, mayReturn = true): void {
    if (this.#offers.delete(hospital) && mayReturn) this.#graceUntilMs = this.#options.nowMs() + reconnectGraceMs;
    if (this.#sum?.has(hospital) !== true) return;
    // Once all masked inputs have arrived, the other hospitals can unmask the sum without this one.
    if (this.#sum.isClosed) this.#sum.drop(hospital);
    if (!this.#sum.isClosed || !this.#sum.canStillComplete()) this.#sum = null;
  }

  answer(
    hospital: string,
    { attempt, answer }: Extract<CountMessage, { kind: 'answer' }>,
    words: Uint32Array | null,
  ): void {
    const sum = this.#sum;
    if (sum === null || attempt !== this.#options.kept().attempt || !sum.has(hospital)) return;
    // The hospital's rows have changed since it helped to unmask a sum, or its response is malformed. Treat it as abstaining.
    if (answer.kind === 'forgotten' || sum.take(hospital, answer, words) === 'malformed') this.offer(hospital, 'none');
  }

  own(hospital: string, words: Uint32Array | null): void {
    const { owing, byHospital } = this.#options.kept();
    if (!owing.includes(hospital)) return;
    const pooled = words?.length === this.#length ? this.#figuresOf(words, 1) : null;
    if (pooled === null) return this.offer(hospital, 'none');
    const all = [...byHospital, { hospital, pooled }].toSorted((a, b) => (a.hospital < b.hospital ? -1 : 1));
    this.change({ owing: owing.filter((other) => other !== hospital), byHospital: all });
  }

  /** Advances the protocol if it is not waiting for any hospital. */
  tick(): void {
    if (!this.isOpen) return;
    const sum = this.#sum;
    if (sum === null) return this.#begin();
    if (sum.awaited().length > 0) return;
    if (sum.stage !== 'open' && sum.canProceed()) {
      sum.advance();
      return this.#ask(sum);
    }
    const words = sum.open();
    this.#sum = null;
    this.close(words && { words, hospitals: sum.hospitals });
  }

  /** Records the outcome. @param added The unmasked sum and its hospitals, or null if no sum was obtained. */
  close(added: { readonly words: Uint32Array; readonly hospitals: readonly string[] } | null): void {
    if (added === null) return this.change({ outcome: { hospitals: [] } });
    const { terms, topic, kept } = this.#options;
    const hospitals = added.hospitals.toSorted();
    const pooled = topic === 'feasibility' ? null : this.#figuresOf(added.words, hospitals.length);
    const feasibility = topic === 'feasibility' ? feasibilityIn(terms, added.words) : null;
    const allowing = new Set(kept().named ?? this.#allowingOwn());
    const willing = hospitals.filter((hospital) => allowing.has(hospital));
    // Subtracting the per-hospital results from the total reveals the sum of the remaining hospitals, so these must not be too few.
    const named = isolatesBySubtraction(hospitals, willing, this.#minHospitals) ? [] : willing;
    const outcome = { hospitals, ...(pooled && { pooled }), ...(feasibility && { feasibility }) };
    this.change({ outcome, owing: [...kept().owing, ...named] });
  }

  change(change: Partial<KeptSum>): void {
    this.#options.keep({ ...this.#options.kept(), ...change });
  }

  /** Stops waiting for a hospital. */
  leaveOut(hospital: string): void {
    this.forget(hospital, false);
    this.#graceUntilMs = 0;
  }

  view(): CountView {
    const { topic, kept } = this.#options;
    const { outcome, untilMs, byHospital } = kept();
    const awaited = this.#awaited();
    const isEmpty = (outcome?.hospitals.length ?? 0) + byHospital.length === 0;
    return {
      topic,
      state: this.isOpen || awaited.length > 0 ? 'open' : isEmpty ? 'too-few' : 'done',
      fewest: this.#minHospitals,
      awaited,
      deadline: untilMs === null || !this.isOpen ? null : new Date(untilMs).toISOString(),
      hospitals: [],
      ...outcome,
      byHospital,
    };
  }

  #awaited(): string[] {
    const { terms, topic, kept, expected, nowMs } = this.#options;
    const { abstained, owing, byHospital, untilMs } = kept();
    const isPast = untilMs !== null && nowMs() >= Math.max(untilMs, this.#graceUntilMs);
    return expected().filter((hospital) => {
      if (abstained.includes(hospital) || isPast) return false;
      if (countsAlone(terms, topic, hospital)) return !byHospital.some((one) => one.hospital === hospital);
      return this.isOpen ? !this.#offers.has(hospital) : owing.includes(hospital);
    });
  }

  #allowingOwn(): string[] {
    return [...this.#offers].flatMap(([hospital, gives]) => (gives === 'own' ? hospital : [])).toSorted();
  }

  #figuresOf(words: Uint32Array, hospitals: number): Pooled | null {
    const { terms } = this.#options;
    return pooledFigures(countedIn(terms), words, terms.counts?.hidesSmallCounts ? hospitals : 0);
  }

  #begin(): void {
    const { terms, topic, kept, missed } = this.#options;
    const left = missed();
    if (left.length > 0) return this.change({ outcome: { hospitals: [], left } });
    if (this.#awaited().some((hospital) => !countsAlone(terms, topic, hospital))) return;
    if (!this.hasEnough) return this.close(null);
    const attempt = kept().attempt + 1;
    const hasNames = topic !== 'feasibility' && terms.counts?.results === 'by-hospital';
    this.change({ attempt, ...(hasNames && { named: kept().named ?? this.#allowingOwn() }) });
    const context = contextOf(`${termsHash(terms)} ${topic}`, { round: 1, attempt });
    const sizes = { fewest: this.#minHospitals, length: this.#length, usual: null, mostRows: 1 };
    this.#sum = new SecureSum({ context, hospitals: [...this.#offers.keys()], ...sizes });
    this.#ask(this.#sum);
  }

  #ask(sum: SecureSum): void {
    const { topic, kept, send } = this.#options;
    const { attempt, named } = kept();
    for (const hospital of sum.awaited()) {
      const question = sum.questionFor(hospital);
      if (question !== null) send(hospital, { kind: 'question', topic, attempt, question, ...(named && { named }) });
    }
  }

  get #minHospitals(): number {
    return minContributors(this.#options.terms, this.#options.topic);
  }

  get #length(): number {
    const { terms, topic } = this.#options;
    return topic === 'feasibility' ? rowCountsLength(terms) : testCountsLength(countedIn(terms));
  }
}
