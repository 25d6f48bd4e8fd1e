// Estimates a run's remaining time from the work left in its plan and its recent speed. Times are those at which the events were
// received.

import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import type { RunEnd } from '../../../common/schemas/results/run-record.ts';
import { expectedWork, shapeOfPlan, stages, type Stage, type Work } from './expected-work.ts';
import type { EventOf } from '../../../reports/run-history.ts';
import { linearStageOf } from '../../../common/schemas/recipe.ts';

type Place = { readonly stage: Stage; readonly share: number };

/** The time constant with which older speed measurements decay. */
const memorySeconds = 30;
/** The same in measurements, if that is longer. A large model's step can take half a minute, and varies with the length of its texts. */
const memoryMeasurements = 20;
/** The minimum time to measure. A shorter measurement reflects start-up compilation more than the actual speed. */
const minMeasuredSeconds = 2;

/** Returns the share of a stage that is done when hospitals train in turn. Each turn is weighted by the hospital's number of rows. */
function shareOfTurns({ federation }: RunPlan, hospital: string | null, own: number): number {
  const hospitals = federation?.hospitals ?? [];
  const turn = hospitals.findIndex(({ id }) => id === hospital);
  const rowsUpTo = (end: number): number => hospitals.slice(0, end).reduce((sum, { examples }) => sum + examples, 0);
  return turn === -1 ? own : ((1 - own) * rowsUpTo(turn) + own * rowsUpTo(turn + 1)) / rowsUpTo(hospitals.length);
}

function placeOfStep(plan: RunPlan, { setting, hospital, round, step, steps }: EventOf<'step'>): Place {
  const share = step / steps;
  if (setting === 'localOnly' || setting === 'centralised')
    return { stage: setting, share: shareOfTurns(plan, hospital, share) };
  const { federation } = plan.recipe;
  if (federation === null || round === null) return { stage: 'training', share };
  const [{ mode, rounds }, linear] = [federation, linearStageOf(plan.recipe)];
  // Steps that train only the head take almost no time.
  const quick = linear ? 0 : (federation.steps?.head?.steps ?? 0);
  if (mode === 'steps') return { stage: 'training', share: Math.max(0, step - quick) / Math.max(1, steps - quick) };
  return {
    stage: 'training',
    share: (round - 1 + shareOfTurns(plan, hospital, share * rounds - (round - 1))) / rounds,
  };
}

function placeOf(plan: RunPlan, event: RunEvent): Place | null {
  if (event.kind === 'step') return placeOfStep(plan, event);
  if (event.kind === 'states') return { stage: 'reading', share: event.doneBytes / Math.max(1, event.totalBytes) };
  if (event.kind === 'status' && event.fold) return { stage: 'folds', share: event.fold.done / event.fold.of };
  return null;
}

export class TimeLeft {
  readonly #isLocal: boolean;
  #planned: { readonly plan: RunPlan; readonly work: Work } | null = null;
  #last: (Place & { readonly atMs: number }) | null = null;
  #pace = { rows: 0, seconds: 0 };

  /** @param isLocal True if each hospital also trains a local-only model. */
  constructor(isLocal: boolean) {
    this.#isLocal = isLocal;
  }

  /** The earliest and latest expected end. Null until the speed has been measured. */
  get ends(): RunEnd | null {
    const { rows, seconds } = this.#pace;
    if (
      this.#planned === null ||
      this.#last === null ||
      rows === 0 ||
      (seconds < minMeasuredSeconds && this.#last.stage !== 'folds')
    )
      return null;
    const { work } = this.#planned;
    const { stage, share, atMs } = this.#last;
    const at = (end: 'least' | 'most'): number => {
      // A stage that has started is extrapolated at its measured speed, which is based on its maximum work.
      const own = (1 - share) * work[stage][share > 0 ? 'most' : end];
      const left = stages.slice(stages.indexOf(stage) + 1).reduce((sum, next) => sum + work[next][end], own);
      return Math.round(atMs + (1000 * left * seconds) / rows);
    };
    return { soonestMs: at('least'), latestMs: at('most') };
  }

  /** The seconds until the current stage ends. Null until the speed has been measured. */
  get secondsInStage(): number | null {
    if (this.#planned === null || this.#last === null || this.ends === null) return null;
    const [{ stage, share }, { rows, seconds }] = [this.#last, this.#pace];
    return ((1 - share) * this.#planned.work[stage].most * seconds) / rows;
  }

  /** Restarts the clock after a pause, so that the pause does not count as working time. */
  wake(nowMs: number): void {
    this.#last &&= { ...this.#last, atMs: nowMs };
  }

  apply(event: RunEvent, nowMs: number): void {
    if (event.kind === 'started')
      this.#planned = { plan: event.plan, work: expectedWork(shapeOfPlan(event.plan, this.#isLocal)) };
    if (this.#planned === null) return;
    const place = placeOf(this.#planned.plan, event);
    const last = this.#last;
    // Ignore events of an earlier stage: rows that are read for a later stage count towards that stage.
    if (place === null || (last !== null && stages.indexOf(place.stage) < stages.indexOf(last.stage))) return;
    this.#last = { ...place, atMs: nowMs };
    // Skip the measurement if progress went backwards (training restarted or was extended), or if only the head has been trained so far.
    if (last?.stage !== place.stage || place.share < last.share || place.share === 0) return;
    const seconds = (nowMs - last.atMs) / 1000;
    // Cross-validation folds get a fresh speed measurement, because they are fast if only the head is fitted.
    const decay = Math.min(seconds / memorySeconds, 1 / memoryMeasurements);
    const kept = place.stage === 'folds' && last.share === 0 ? 0 : Math.exp(-decay);
    const rows = (place.share - last.share) * this.#planned.work[place.stage].most;
    this.#pace = { rows: kept * this.#pace.rows + rows, seconds: kept * this.#pace.seconds + seconds };
  }
}
