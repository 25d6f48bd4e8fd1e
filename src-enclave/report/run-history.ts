// What a run has told: the app's record and the report are read from it. A run that is gone on with repeats events: the last of each
// place counts. Steps are most of a run, and are not kept.

import { isDeepStrictEqual } from 'node:util';
import { withConfusion } from '../protocol/results/case-figures.ts';
import type { RunEvent, RunPlan, RunResult } from '../protocol/results/run-events.ts';

export type EventOf<Kind extends RunEvent['kind']> = Extract<RunEvent, { kind: Kind }>;

/** `afterStep`: one training alone is measured at several steps; everything else once a round, where it is 0. */
export type EvaluationEvent = EventOf<'evaluation'> & { readonly afterStep: number };

type Place = Pick<EvaluationEvent, 'setting' | 'hospital' | 'round' | 'split'>;

const placeOf = ({ setting, hospital, round, split }: Place, afterStep = 0): string =>
  JSON.stringify([setting, hospital, round, split, afterStep]);

export class RunHistory {
  startedAt: string | null = null;
  plan: RunPlan | null = null;
  /** Some part of the run was continued after a stop. */
  isResumed = false;
  roundsDone = 0;
  result: RunResult | null = null;
  readonly evaluations = new Map<string, EvaluationEvent>();
  /** By round and hospital. */
  readonly contributions = new Map<number, Map<string, EventOf<'contribution'>>>();
  readonly rounds = new Map<number, EventOf<'round'>>();
  readonly warnings = new Map<string, EventOf<'warning'>>();
  /** Counts the changes of these four. */
  version = 0;
  /** The version that last put something in the place of what was there. */
  replacedVersion = 0;
  #step = 0;

  apply(event: RunEvent): void {
    switch (event.kind) {
      case 'started':
        this.startedAt ??= event.startedAt;
        this.plan = event.plan;
        this.isResumed ||= event.resumed;
        return;
      case 'step':
        this.#step = event.step;
        return;
      case 'evaluation': {
        const afterStep = event.setting === 'train' ? this.#step : 0;
        const metrics = withConfusion(event.metrics, event.confusion);
        return this.#keep(this.evaluations, placeOf(event, afterStep), { ...event, metrics, afterStep });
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
        this.result = this.#withConfusions(event);
        this.isResumed ||= event.resumed === true;
        return;
      case 'states':
      case 'status':
        return;
    }
  }

  /** The model that the run is about, on test rows: the shared one, or the one that was trained. */
  get test(): EvaluationEvent | null {
    const isMain = ({ setting, hospital, split }: EvaluationEvent): boolean =>
      (setting === 'federated' || setting === 'train') && hospital === null && split === 'test';
    return [...this.evaluations.values()].findLast(isMain) ?? null;
  }

  /** Results of older versions lack what follows from the confusion matrices, which their evaluations have. */
  #withConfusions(result: RunResult): RunResult {
    const pooled = [...this.evaluations.values()].findLast(({ setting }) => setting === 'centralised');
    const { federated, test, centralised } = result;
    return {
      ...result,
      ...(federated && { federated: withConfusion(federated, this.test?.confusion) }),
      ...(test && { test: withConfusion(test, this.test?.confusion) }),
      ...(centralised && { centralised: withConfusion(centralised, pooled?.confusion) }),
    };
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
