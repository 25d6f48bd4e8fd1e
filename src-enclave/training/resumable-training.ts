// The one loop that trains and journals: for a run, a hospital's round and the server of a split model. A trainer that is made
// from the last snapshot in the journal goes on with the same bits, so a crash costs work, never another result.

import type { Trainer, TrainerSnapshot, TrainingStep } from './trainer.ts';

export type TimedStep = TrainingStep & { readonly seconds: number };

/** After a step: on, on once it is journalled, or journalled and no further. */
export type Next = 'continue' | 'journal' | 'stop';

/** Sleep and a log-off leave a program about two seconds, less than a step on letters takes: so long steps are saved beforehand. */
const mostUnsavedMs = 10_000;

/** Says after each step whether it is journalled: every so many are, and sooner ones where they take long. */
export function journalPace(every: number, nowMs = (): number => performance.now()): (step: number) => boolean {
  let savedMs: number | null = null;
  return (step) => {
    const atMs = nowMs();
    savedMs ??= atMs;
    const isDue = step % every === 0 || atMs - savedMs >= mostUnsavedMs;
    if (isDue) savedMs = atMs;
    return isDue;
  };
}

export type TrainingJournal = {
  readonly isDue: (step: number) => boolean;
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
    if (next !== 'continue' || journal.isDue(step.step)) await journal.write(trainer.snapshot(), next);
    if (next === 'stop') return;
    since = performance.now();
  }
}
