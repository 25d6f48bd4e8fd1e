// Counts from a run's events how often its main model read the training rows. The plan cannot say so, because early stopping, restarts,
// an adaptive length and the turns of small hospitals all change it.

import { sumBy, sumOf } from '../common/base/sums.ts';
import type { RunEvent } from '../common/schemas/results/run-events.ts';
import { modeOf, type RunPlan } from '../common/schemas/results/run-plan.ts';
import { linearStageOf } from '../common/schemas/recipe.ts';

type Step = Extract<RunEvent, { kind: 'step' }>;

/** `epochsRun` is the mean over all rows. `maxEpochsRun` is present if some hospital's rows were read more often than that. */
export type EpochsRun = { readonly epochsRun?: number | undefined; readonly maxEpochsRun?: number | undefined };

const rounded = (epochs: number): number => Math.round(10 * epochs) / 10;

export class EpochsRead {
  #last: Step | null = null;
  #hasRestarted = false;
  /** The steps of each attempt that collapsed, by its last learning rate, which a resumed run repeats. */
  readonly #discarded = new Map<number, number>();
  /** `epochs` is NaN if a step did not record its rows. */
  readonly #byHospital = new Map<string, { readonly step: number; readonly epochs: number }>();

  apply(event: RunEvent): void {
    if (event.kind === 'warning' && event.code === 'begun-again') this.#hasRestarted = true;
    if (event.kind !== 'step' || (event.setting !== 'train' && event.setting !== 'federated')) return;
    if (this.#hasRestarted && this.#last?.hospital === null)
      this.#discarded.set(this.#last.learningRate, this.#last.step - event.step + 1);
    this.#hasRestarted = false;
    this.#last = event;
    if (event.hospital === null) return;
    const { step = 0, epochs = 0 } = this.#byHospital.get(event.hospital) ?? {};
    if (event.step > step)
      this.#byHospital.set(event.hospital, { step: event.step, epochs: epochs + (event.passes ?? NaN) });
  }

  /** Returns nothing if the events do not tell, and under DP-SGD, which samples its rows. */
  ofFinished(plan: RunPlan, roundsDone: number): EpochsRun {
    const { data, recipe, privacy } = plan;
    const [mode, linear] = [modeOf(plan), linearStageOf(recipe)];
    if (privacy || (this.#last === null && !linear)) return {};
    if (mode === 'rounds') return { epochsRun: roundsDone * recipe.epochs };
    const steps = (this.#last?.step ?? 0) + sumOf([...this.#discarded.values()]);
    const bySteps = { epochsRun: rounded(steps / Math.ceil(data.train / recipe.batch)) };
    return mode === 'steps' ? (this.#ofHospitals(plan) ?? (linear ? bySteps : {})) : bySteps;
  }

  #ofHospitals({ federation }: RunPlan): EpochsRun | null {
    const hospitals = (federation?.hospitals ?? []).map(({ id, examples }) => ({
      examples,
      epochs: this.#byHospital.get(id)?.epochs ?? 0,
    }));
    const mean =
      sumBy(hospitals, ({ examples, epochs }) => examples * epochs) / sumBy(hospitals, ({ examples }) => examples);
    if (Number.isNaN(mean)) return null;
    const maxEpochsRun = rounded(Math.max(...hospitals.map(({ epochs }) => epochs)));
    return { epochsRun: rounded(mean), ...(maxEpochsRun > rounded(mean) && { maxEpochsRun }) };
  }
}
