// The one loop that trains and journals: for a run, a hospital's round and the server of a split model. A trainer that is made
// from the last snapshot in the journal goes on with the same bits, so a crash costs work, never another result.

import type { Trainer, TrainerSnapshot, TrainingStep } from './trainer.ts';

export type TimedStep = TrainingStep & { readonly seconds: number };

/** After a step: on, on once it is journalled, or journalled and no further. */
export type Next = 'continue' | 'journal' | 'stop';

export type TrainingJournal = {
  /** Steps between two entries. */
  readonly every: number;
  readonly write: (snapshot: TrainerSnapshot, next: Next) => Promise<unknown>;
};

/** @param tell Comes before the journal: a crash in between has a step told twice, never not at all. Its time is not the step's. */
export async function* trainResumably<Event>(
  trainer: Trainer,
  journal: TrainingJournal,
  tell: (step: TimedStep) => AsyncGenerator<Event, Next, void> | Generator<Event, Next, void>,
  signal?: AbortSignal,
): AsyncGenerator<Event, void, void> {
  let since = performance.now();
  for await (const step of trainer.run(signal)) {
    const next = yield* tell({ ...step, seconds: (performance.now() - since) / 1000 });
    if (next !== 'continue' || step.step % journal.every === 0) await journal.write(trainer.snapshot(), next);
    if (next === 'stop') return;
    since = performance.now();
  }
}
