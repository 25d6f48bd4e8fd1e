// Times a model's work on this computer, for estimates of how long a run or a study will take.

import type { EncodedText } from '../../ml/training/batching/encode.ts';

type Repeats = {
  /**
   * The number of initial calls that are not timed. The first call builds the program, and kernels are compiled again during the second.
   */
  readonly warmUps: number;
  readonly timed: number;
};

/** Returns the seconds that each timed call of `work` took. */
export async function timeStep(
  work: () => Promise<unknown>,
  { warmUps, timed }: Repeats,
  nowMs = (): number => performance.now(),
): Promise<number[]> {
  const seconds: number[] = [];
  for (let call = 0; call < warmUps + timed; call++) {
    const startMs = nowMs();
    await work();
    if (call >= warmUps) seconds.push((nowMs() - startMs) / 1000);
  }
  return seconds;
}

/** Returns synthetic texts for timing. Only their number and length affect the time. */
export function madeUpTexts(rows: number, tokens: number, target: EncodedText['target']): EncodedText[] {
  const ids = Array.from({ length: tokens }, (_, index) => index % 100);
  return Array.from({ length: rows }, () => ({ ids, typeIds: ids.map(() => 0), target }));
}
