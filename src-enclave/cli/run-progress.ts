// How far a run is, from its events alone: steps done of all expected, their rate and the time left, for each setting.
// Hospitals that have not begun are estimated from the plan; what they say themselves replaces the estimate.

import type { RunEvent, RunPlan, Setting } from '../protocol/results/run-events.ts';

export type SettingProgress = {
  readonly setting: Setting;
  readonly done: number;
  /** Never less than `done`. */
  readonly total: number;
  readonly loss: number;
  /** null until two steps were seen. */
  readonly stepsPerSecond: number | null;
  readonly secondsLeft: number | null;
};

type Counted = { readonly done: number; readonly total: number };
type Tally = { readonly hospitals: Map<string, Counted>; readonly firstDone: number; readonly firstMs: number };

type RunProgress = {
  /** Takes every event; returns where a setting stands after one of its steps, null after any other event. */
  observe(event: RunEvent): SettingProgress | null;
  /** The same for the run's reading of its texts, once some are read. */
  reading(event: RunEvent): (Counted & { readonly secondsLeft: number }) | null;
};

export function createRunProgress(nowMs: () => number): RunProgress {
  const tallies = new Map<Setting, Tally>();
  let plan: RunPlan | null = null;
  let readsSinceMs = 0;

  function observeStep(event: Extract<RunEvent, { kind: 'step' }>): SettingProgress {
    const known = tallies.get(event.setting);
    const hospitals = known?.hospitals ?? new Map<string, Counted>();
    // Steps that hospitals take together are the same ones for all; they may be told out of order.
    const isShared = isTogether(plan, event.setting);
    const who = isShared ? '' : (event.hospital ?? '');
    const earlier = isShared ? (hospitals.get(who)?.done ?? 0) : 0;
    hospitals.set(who, { done: Math.max(event.step, earlier), total: event.steps });
    const done = [...hospitals.values()].reduce((sum, hospital) => sum + hospital.done, 0);
    const total = Math.max(done, expectedSteps(plan, event.setting, hospitals));
    const tally = known ?? { hospitals, firstDone: done, firstMs: nowMs() };
    tallies.set(event.setting, tally);
    const seconds = (nowMs() - tally.firstMs) / 1000;
    const stepsPerSecond = done > tally.firstDone && seconds > 0 ? (done - tally.firstDone) / seconds : null;
    const secondsLeft = stepsPerSecond === null ? null : (total - done) / stepsPerSecond;
    return { setting: event.setting, done, total, loss: event.loss, stepsPerSecond, secondsLeft };
  }

  return {
    reading(event) {
      if (event.kind !== 'states' || event.hospital !== null) return null;
      const { doneBytes: done, totalBytes: total } = event;
      if (done === 0) readsSinceMs = nowMs();
      return done === 0
        ? null
        : { done, total, secondsLeft: (((nowMs() - readsSinceMs) / 1000) * (total - done)) / done };
    },
    observe(event) {
      if (event.kind === 'started') plan = event.plan;
      return event.kind === 'step' ? observeStep(event) : null;
    },
  };
}

/** Whether one optimiser takes all steps: where the gradients of hospitals meet, or behind a cut. */
function isTogether(plan: RunPlan | null, setting: Setting): boolean {
  const federation = plan?.federation;
  return setting === 'federated' && (federation?.together === 'steps' || federation?.split !== undefined);
}

function expectedSteps(plan: RunPlan | null, setting: Setting, hospitals: ReadonlyMap<string, Counted>): number {
  const known = [...hospitals.values()].reduce((sum, hospital) => sum + hospital.total, 0);
  const federation = plan?.federation;
  if (!plan || !federation || (setting !== 'federated' && setting !== 'localOnly')) return known;
  if (isTogether(plan, setting)) return known;
  const passes = plan.training.epochs * federation.rounds;
  // Noise is planned for so many steps; alone, hospitals train without.
  const noisy = setting === 'federated' ? plan.privacy?.parties : undefined;
  return federation.hospitals
    .filter((hospital) => !hospitals.has(hospital.id))
    .reduce(
      (sum, { id, examples }) => sum + (noisy?.[id]?.steps ?? Math.ceil(examples / plan.training.batchSize) * passes),
      known,
    );
}
