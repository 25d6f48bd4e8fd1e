// Accumulates a run's events, from which the app's record and the report are built. A resumed run repeats events, and the latest one for
// each position wins. Step events make up most of a run and are not kept.

import { isDeepStrictEqual } from 'node:util';
import type { Protection, RunEvent, RunResult } from '../common/schemas/results/run-events.ts';
import type { RunPlan } from '../common/schemas/results/run-plan.ts';
import { resultOfRun, type ResultModel } from '../common/schemas/results/result-model.ts';
import type { Participation } from '../common/schemas/results/stage-record.ts';
import { participationOfSimulation, participationOfSite } from './run-participation.ts';
import { EpochsRead, type EpochsRun } from './epochs-read.ts';

export type EventOf<Kind extends RunEvent['kind']> = Extract<RunEvent, { kind: Kind }>;

/**
 * An evaluation event. `afterStep` distinguishes the evaluations that a single training run makes at several steps, and is 0 for models
 * that are evaluated once per round.
 */
export type EvaluationEvent = EventOf<'evaluation'> & { readonly afterStep: number };

type Place = Pick<EvaluationEvent, 'setting' | 'hospital' | 'round' | 'split'>;

const placeOf = ({ setting, hospital, round, split }: Place, afterStep = 0): string =>
  JSON.stringify([setting, hospital, round, split, afterStep]);

export class RunHistory {
  startedAt: string | null = null;
  plan: RunPlan | null = null;
  /** True if any part of the run was resumed after a stop. */
  isResumed = false;
  roundsDone = 0;
  result: RunResult | null = null;
  /** The stages that ran. Undefined until the run has finished. */
  participation: Participation | undefined;
  links: EventOf<'links'>['links'] | null = null;
  sampleConsent: EventOf<'started'>['sampleConsent'];
  /** The protections that a simulation was seen to use. */
  readonly protections = new Set<Protection>();
  readonly evaluations = new Map<string, EvaluationEvent>();
  /** The contributions, by round and then by hospital. */
  readonly contributions = new Map<number, Map<string, EventOf<'contribution'>>>();
  readonly rounds = new Map<number, EventOf<'round'>>();
  readonly warnings = new Map<string, EventOf<'warning'>>();
  /** Counts the changes to the four maps above. */
  version = 0;
  /** The last version at which an existing entry was replaced. */
  replacedVersion = 0;
  #step = 0;
  readonly #epochs = new EpochsRead();

  apply(event: RunEvent): void {
    this.#epochs.apply(event);
    switch (event.kind) {
      case 'started':
        this.startedAt ??= event.startedAt;
        this.plan = event.plan;
        this.sampleConsent ??= event.sampleConsent;
        this.isResumed ||= event.resumed;
        return;
      case 'step':
        this.#step = event.step;
        return;
      case 'evaluation': {
        const afterStep = event.setting === 'train' ? this.#step : 0;
        return this.#keep(this.evaluations, placeOf(event, afterStep), { ...event, afterStep });
      }
      case 'contribution': {
        const ofRound = this.contributions.get(event.round) ?? new Map<string, typeof event>();
        this.contributions.set(event.round, ofRound);
        return this.#keep(ofRound, event.hospital, event);
      }
      case 'round':
        this.roundsDone = Math.max(this.roundsDone, event.round);
        return this.#keep(this.rounds, event.round, event);
      case 'warning':
        return this.#keep(this.warnings, JSON.stringify([event.code, event.message]), event);
      case 'result':
        this.result = event;
        if (this.plan !== null) this.participation = this.#participationIn(this.plan);
        this.isResumed ||= event.resumed === true;
        return;
      case 'links':
        this.links = event.links;
        for (const { attestation, pad } of event.links.hospitals) {
          if (attestation === 'accepted') this.protections.add('attestation');
          if (pad !== null) this.protections.add('pads');
        }
        return;
      case 'status':
        if (event.protection) this.protections.add(event.protection);
        return;
      case 'states':
        return;
    }
  }

  /** The test set evaluation of the run's main model, which is the federated one or the single trained one. Null if there is none. */
  get test(): EvaluationEvent | null {
    const isMain = ({ setting, hospital, split }: EvaluationEvent): boolean =>
      (setting === 'federated' || setting === 'train') && hospital === null && split === 'test';
    return [...this.evaluations.values()].findLast(isMain) ?? null;
  }

  /** The epochs that the main model trained for, apart from a linear stage. They are unknown until the run has finished. */
  get epochs(): EpochsRun {
    return this.plan && this.result ? this.#epochs.ofFinished(this.plan, this.roundsDone) : {};
  }

  get epochsRun(): number | undefined {
    return this.epochs.epochsRun;
  }

  /** The run's result model. Null before the run has started. */
  get outcome(): ResultModel | null {
    const { plan, result, roundsDone, participation } = this;
    return plan && resultOfRun(plan, { ...result, localOnly: result?.localOnly ?? null, roundsDone, participation });
  }

  #participationIn(plan: RunPlan): Participation {
    const warned = new Set([...this.warnings.values()].map(({ code }) => code));
    if (plan.federation === null) return participationOfSite(plan, this.#step, warned.has('linear-sample'));
    const all = plan.federation.hospitals.map(({ id }) => id);
    const rounds = [...this.rounds.values()].map(({ round, hospitals }) => ({
      round,
      hospitals: hospitals === all.length ? all : [...(this.contributions.get(round)?.keys() ?? [])],
    }));
    return participationOfSimulation(plan, rounds, warned.has('linear-stage-abandoned'));
  }

  isMeasured(place: Place): boolean {
    return this.evaluations.has(placeOf(place));
  }

  #keep<Key, Kept>(events: Map<Key, Kept>, key: Key, event: Kept): void {
    const before = events.get(key);
    if (isDeepStrictEqual(before, event)) return;
    this.version += 1;
    if (before !== undefined) this.replacedVersion = this.version;
    events.set(key, event);
  }
}
