// The training loop with journalling that runs, hospitals' rounds and the server of a split model all use. A trainer that is restored from
// the journal's last snapshot continues bit for bit, so a crash costs time but never changes the result.

import type { Trainer, TrainerSnapshot, TrainingStep } from './trainer.ts';

export type TimedStep = TrainingStep & { readonly seconds: number };

/** What to do after a step: continue, write a snapshot and continue, or write a snapshot and stop. */
export type Next = 'continue' | 'journal' | 'stop';

/**
 * A snapshot is written after the first step that ends at least this long after the previous snapshot. Progress must be saved in advance,
 * because sleep or log-off leaves a program about two seconds, less than one step on long documents.
 */
const maxUnsavedMs = 10_000;

/** Returns a function that says whether to write a snapshot after a step: every `every` steps, or sooner if they take long. */
export function journalPace(every: number, nowMs = (): number => performance.now()): (step: number) => boolean {
  let savedMs: number | null = null;
  return (step) => {
    const atMs = nowMs();
    savedMs ??= atMs;
    const isDue = step % every === 0 || atMs - savedMs >= maxUnsavedMs;
    if (isDue) savedMs = atMs;
    return isDue;
  };
}

/** Snapshots of more parameters than this take seconds to write, so they are spaced by at least `msPerParameter`. */
const manyParameters = 25e6;
const msPerParameter = maxUnsavedMs / manyParameters;
/** On a slow disk, training continues this many times as long as the last such snapshot took to write. */
const workPerWrite = 10;

export type TrainingJournal = {
  readonly isDue: (step: number) => boolean;
  readonly write: (snapshot: TrainerSnapshot, next: Next) => Promise<unknown>;
};

/**
 * Trains to the end or until stopped, writing snapshots to the journal.
 * @param tell Reports a step. It runs before the snapshot is written, so a crash in between reports a step twice instead of never. The time
 * that it takes is not counted in any step's duration.
 */
export async function* trainResumably<Event>(
  trainer: Trainer,
  journal: TrainingJournal,
  tell: (step: TimedStep) => AsyncGenerator<Event, Next, void> | Generator<Event, Next, void>,
  signal?: AbortSignal,
): AsyncGenerator<Event, void, void> {
  const { length } = trainer.parameters;
  const intervalAfter = (writeMs: number): number =>
    length > manyParameters ? Math.max(length * msPerParameter, workPerWrite * writeMs) : 0;
  let minIntervalMs = intervalAfter(0);
  let since = performance.now();
  let savedMs = since;
  for await (const step of trainer.run(signal)) {
    const next = yield* tell({ ...step, seconds: (performance.now() - since) / 1000 });
    if (next !== 'continue' || (performance.now() - savedMs >= minIntervalMs && journal.isDue(step.step))) {
      const startedMs = performance.now();
      await journal.write(trainer.snapshot(), next);
      savedMs = performance.now();
      minIntervalMs = intervalAfter(savedMs - startedMs);
    }
    if (next === 'stop') return;
    since = performance.now();
  }
}
