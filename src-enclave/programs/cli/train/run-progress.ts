// Computes a run's progress from its events alone: for each setting, the steps done and expected, and their rate. The
// steps of a hospital that has not started are estimated from the plan until it reports its own total.

import { sumBy } from '../../../common/base/sums.ts';
import type { RunEvent, Setting } from '../../../common/schemas/results/run-events.ts';
import { hasServerOptimiser, type RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { TimeLeft } from '../../../workflows/runs/plan/time-left.ts';
import { passesOf } from '../../../common/schemas/recipe.ts';

export type SettingProgress = {
  readonly setting: Setting;
  readonly done: number;
  /** The expected number of steps, which is never less than `done`. */
  readonly total: number;
  readonly loss: number;
  /** Null until two steps have been seen. */
  readonly stepsPerSecond: number | null;
  readonly secondsLeft: number | null;
};

type Counted = { readonly done: number; readonly total: number };
type Tally = { readonly hospitals: Map<string, Counted>; readonly firstDone: number; readonly firstMs: number };

type RunProgress = {
  /** Call this with every event. Returns the setting's progress for a step event, and null for any other event. */
  observe(event: RunEvent): SettingProgress | null;
  /** Returns the progress of the model's pass over the run's texts. Call it after `observe`. Null for unrelated events, and until some texts have been read. */
  reading(event: RunEvent): (Counted & { readonly secondsLeft: number | null }) | null;
};

export function createRunProgress(nowMs: () => number): RunProgress {
  const tallies = new Map<Setting, Tally>();
  let plan: RunPlan | null = null;
  // The terminal shows the time of one stage, so the stages after it do not matter.
  const timeLeft = new TimeLeft(true);

  function observeStep(event: Extract<RunEvent, { kind: 'step' }>): SettingProgress {
    const known = tallies.get(event.setting);
    const hospitals = known?.hospitals ?? new Map<string, Counted>();
    // When training is synchronous, all hospitals report the same steps, and the reports may arrive out of order.
    const isShared = hasSingleOptimiser(plan, event.setting);
    const who = isShared ? '' : (event.hospital ?? '');
    const earlier = isShared ? (hospitals.get(who)?.done ?? 0) : 0;
    hospitals.set(who, { done: Math.max(event.step, earlier), total: event.steps });
    const done = [...hospitals.values()].reduce((sum, hospital) => sum + hospital.done, 0);
    const total = Math.max(done, expectedSteps(plan, event.setting, hospitals));
    const tally = known ?? { hospitals, firstDone: done, firstMs: nowMs() };
    tallies.set(event.setting, tally);
    const seconds = (nowMs() - tally.firstMs) / 1000;
    const stepsPerSecond = done > tally.firstDone && seconds > 0 ? (done - tally.firstDone) / seconds : null;
    return {
      setting: event.setting,
      done,
      total,
      loss: event.loss,
      stepsPerSecond,
      secondsLeft: timeLeft.secondsInStage,
    };
  }

  return {
    reading(event) {
      if (event.kind !== 'states' || event.hospital !== null) return null;
      const { doneBytes: done, totalBytes: total } = event;
      return done === 0 ? null : { done, total, secondsLeft: timeLeft.secondsInStage };
    },
    observe(event) {
      timeLeft.apply(event, nowMs());
      if (event.kind === 'started') plan = event.plan;
      return event.kind === 'step' ? observeStep(event) : null;
    },
  };
}

/** True if a single optimiser takes all steps, as in synchronous training and in split training. */
function hasSingleOptimiser(plan: RunPlan | null, setting: Setting): boolean {
  return setting === 'federated' && hasServerOptimiser(plan);
}

function expectedSteps(plan: RunPlan | null, setting: Setting, hospitals: ReadonlyMap<string, Counted>): number {
  const known = [...hospitals.values()].reduce((sum, hospital) => sum + hospital.total, 0);
  const federation = plan?.federation;
  if (!plan || !federation || (setting !== 'federated' && setting !== 'localOnly')) return known;
  if (hasSingleOptimiser(plan, setting)) return known;
  // The linear stage decides the epochs of a local-only model, so the hospitals that have started are a better guide than the plan.
  const startedRows = sumBy(federation.hospitals, ({ id, examples }) => (hospitals.has(id) ? examples : 0));
  if (setting === 'localOnly' && plan.recipe.headFirst && startedRows > 0)
    return Math.round((known * sumBy(federation.hospitals, ({ examples }) => examples)) / startedRows);
  const passes = passesOf(plan.recipe);
  // With DP-SGD the plan fixes each hospital's number of steps. Local-only training does not use DP-SGD.
  const noisy = setting === 'federated' ? plan.privacy?.parties : undefined;
  return federation.hospitals
    .filter((hospital) => !hospitals.has(hospital.id))
    .reduce(
      (sum, { id, examples }) => sum + (noisy?.[id]?.steps ?? Math.ceil(examples / plan.recipe.batch) * passes),
      known,
    );
}
