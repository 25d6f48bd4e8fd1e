// How long a simulation would take, from a run like it that this computer finished; nothing is guessed. Pure.

import { samples, type RunSummary, type SimulationChoice } from '../../../src-main/contract/index.ts';

type Estimate = {
  readonly measured: RunSummary;
  readonly measuredSeconds: number;
  readonly seconds: number;
};

/**
 * Scales the newest finished run with the same sample, method, model and adapter by its rounds. Null where none was like it: same number
 * of hospitals, same comparison with training alone, as all rows are trained on once a round whatever their hospital.
 * @param runs newest first.
 */
export function estimateOf(choice: SimulationChoice, runs: readonly RunSummary[]): Estimate | null {
  // How long the rows of one's own take is not known from the sample.
  if (choice.compare || choice.dataset !== null) return null;
  const measured = runs.find(
    (run) =>
      run.kind === 'simulate' &&
      run.state === 'finished' &&
      run.dataset === samples.letters.file &&
      run.model === choice.model &&
      run.adapter === choice.adapter &&
      run.method === choice.method.kind &&
      (choice.adapter !== 'lora' || run.rank === choice.rank) &&
      run.centralised === null &&
      (run.hiding === null) === (choice.epsilon === null) &&
      (run.localOnly !== null) === choice.local &&
      run.roundsDone > 0 &&
      run.seconds !== null,
  );
  if (measured?.seconds == null) return null;
  return {
    measured,
    measuredSeconds: measured.seconds,
    seconds: (measured.seconds * choice.rounds) / measured.roundsDone,
  };
}
