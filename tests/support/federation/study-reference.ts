// A reference model of a study, against which the parties' accounts are checked. It knows only what the test has done and which training
// messages were sent, and shares no rule with the product.

import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import type { FederationMessage } from '../../../src-enclave/common/wire/federation-messages.ts';

/** `dry`: the process is running, but its pad books are used up. `reset`: the office has voided the hospital's invitation. */
export type Place = 'invited' | 'running' | 'stopped' | 'dry' | 'left' | 'reset';

export type RowUse = { readonly isInLinearStage: boolean; readonly steps: number; readonly rounds: number };

type Step = { readonly round: number; readonly step: number; readonly members: readonly string[] };
type End = { readonly cause: 'completed' | 'office' | 'departure' | 'cancelled'; readonly left: readonly string[] };

const isBefore = (one: Step, other: Step): boolean =>
  one.round < other.round || (one.round === other.round && one.step < other.step);

export class StudyReference {
  readonly places: Map<string, Place>;
  /** The hospitals that have sent anything that was computed from their training rows. */
  readonly senders = new Set<string>();
  /** True until the office starts training after the feasibility counts. */
  isHeld: boolean;
  isPaused = false;
  /** True after a restart that may have lost steps, until the server shows where it resumes. */
  mayHaveLostSteps = false;
  end: End | null = null;
  /** The last round that has a model. */
  published = 0;
  /** The number of rounds that were completed. */
  completed = 0;

  readonly #terms: StudyTerms;
  /** The steps that the server has applied to the model. */
  #steps: readonly Step[] = [];
  #openStep: Step | null = null;
  #askedInLinearStage: readonly string[] = [];
  #linearStage: readonly string[] = [];
  readonly #contributors = new Map<number, Set<string>>();

  constructor(terms: StudyTerms) {
    this.#terms = terms;
    this.places = new Map(terms.hospitals.map((hospital) => [hospital, 'invited']));
    this.isHeld = terms.counts?.feasibility !== undefined;
  }

  whoIs(...places: readonly Place[]): string[] {
    return [...this.places].flatMap(([hospital, place]) => (places.includes(place) ? hospital : []));
  }

  /** The number of hospitals that could leave without stopping the study. It is negative if too few remain. */
  get spare(): number {
    return this.places.size - this.whoIs('left').length - this.#terms.minimumHospitals;
  }

  get hasModel(): boolean {
    return this.published > 0 || this.#linearStage.length > 0 || this.#steps.length > 0;
  }

  get isBlocked(): boolean {
    return this.end === null && this.spare < 0;
  }

  get isTraining(): boolean {
    return this.end === null && !this.isHeld && !this.isPaused && !this.isBlocked;
  }

  /** Returns the use of a hospital's rows in the result or, before the end, in the model so far. */
  useOf(hospital: string): RowUse {
    const last = this.end === null ? Infinity : this.published;
    const rounds = [...this.#contributors].filter(([round, all]) => round <= this.published && all.has(hospital));
    return {
      isInLinearStage: this.#linearStage.includes(hospital),
      steps: this.#steps.filter(({ round, members }) => round <= last && members.includes(hospital)).length,
      rounds: rounds.length,
    };
  }

  endByOffice(): void {
    this.end = { cause: this.hasModel ? 'office' : 'cancelled', left: this.whoIs('left') };
  }

  restartServer(): void {
    // Only a study with differential privacy saves every step.
    this.mayHaveLostSteps ||= this.isTraining && this.#terms.recipe.privacy === undefined && this.#steps.length > 0;
  }

  hear(message: FederationMessage): void {
    if (message.kind === 'linear-answer' || message.kind === 'masked-gradient' || message.kind === 'contribute')
      this.senders.add(message.participant);
    if (message.kind === 'leave') this.#leave(message.participant);
    if (message.kind === 'contribute' && message.round > this.published)
      this.#contributorsOf(message.round).add(message.participant);
    if (message.kind === 'linear-question') this.#askLinear(message.members.map(({ id }) => id));
    if (message.kind === 'announce' && message.afterLinear) this.#fitLinearStage();
    if (message.kind === 'step' && !message.sum?.isCount) {
      if (message.labelOffsets) this.#fitLinearStage();
      this.#askStep({ ...message, members: message.sum?.members.map(({ id }) => id) ?? [] });
    }
    if (message.kind === 'publish' && message.round > this.published) this.#publish(message.round);
  }

  #contributorsOf(round: number): Set<string> {
    const all = this.#contributors.get(round) ?? new Set();
    this.#contributors.set(round, all);
    return all;
  }

  #leave(hospital: string): void {
    this.places.set(hospital, 'left');
    this.#contributorsOf(this.published + 1).delete(hospital);
    if (this.isBlocked && !this.isPaused && this.hasModel) this.end = { cause: 'departure', left: this.whoIs('left') };
  }

  /** After training has begun, these questions compare models on the validation sets. */
  #askLinear(members: readonly string[]): void {
    if (!this.hasModel && this.#openStep === null) this.#askedInLinearStage = members;
    this.#applyOpenStep();
  }

  #fitLinearStage(): void {
    this.#linearStage = this.#askedInLinearStage;
  }

  /** A step that is requested again replaces the earlier request, and all steps that followed it. */
  #askStep(step: Step): void {
    this.#applyOpenStep();
    this.#steps = this.#steps.filter((earlier) => isBefore(earlier, step));
    this.#openStep = step;
    this.mayHaveLostSteps = false;
  }

  #applyOpenStep(): void {
    if (this.#openStep !== null) this.#steps = [...this.#steps, this.#openStep];
    this.#openStep = null;
  }

  #publish(round: number): void {
    this.published = round;
    this.mayHaveLostSteps = false;
    if (this.end !== null) return;
    if (!this.#steps.length && !this.#openStep && !this.#contributors.get(round)?.size) this.#fitLinearStage();
    this.#applyOpenStep();
    this.completed = round;
    if (round === this.#terms.recipe.federation.rounds) this.end = { cause: 'completed', left: [] };
  }
}
