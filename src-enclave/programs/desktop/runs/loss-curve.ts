// Collects the training and validation loss of a generative model that is trained on this computer alone.

import { sumOf } from '../../../common/base/sums.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RunRecord } from '../../../common/schemas/results/run-record.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';

/** Longer runs are averaged down to about this many points, because every patch carries the whole curve. */
const maxPoints = 100;

export class LossCurve {
  #isGenerative = false;
  #steps = 0;
  /** The losses by step, starting with step 1. */
  readonly #losses: { readonly training: number; validation: number | null }[] = [];

  apply(event: RunEvent): void {
    if (event.kind === 'started') this.#isGenerative = isGenerative(event.plan.recipe.task);
    if (!this.#isGenerative || !('setting' in event) || event.setting !== 'train') return;
    if (event.kind === 'step') {
      this.#steps = event.steps;
      // A run that resumes or restarts repeats steps, which replace the earlier ones.
      this.#losses.length = event.step - 1;
      this.#losses.push({ training: event.loss, validation: null });
    }
    const last = this.#losses.at(-1);
    if (event.kind === 'evaluation' && event.split === 'validation' && last) last.validation = event.metrics.loss;
  }

  get record(): Pick<RunRecord, 'losses'> {
    const every = Math.ceil(this.#steps / maxPoints);
    const since: number[] = [];
    const points = this.#losses.flatMap(({ training, validation }, index) => {
      const step = index + 1;
      since.push(training);
      if (step % every !== 0 && validation === null && step < this.#losses.length) return [];
      const averaged = since.splice(0);
      return [{ step, training: sumOf(averaged) / averaged.length, validation }];
    });
    return points.length === 0 ? {} : { losses: { steps: this.#steps, points } };
  }
}
