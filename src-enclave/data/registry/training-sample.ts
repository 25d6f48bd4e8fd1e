// Samples an import's texts as training would see them, in order to estimate the training time. They stay in this process.

import { throwIfCancelled } from '../../common/base/failure.ts';
import type { FindingDecisions } from '../import/finding-decisions.ts';
import { readStaging, type Staged } from '../import/staging.ts';
import type { Example } from '../rows/task-data.ts';
import type { TrainingProbe } from '../../common/schemas/datasets/import-facts.ts';
import type { Task } from '../../common/schemas/results/run-events.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';

type TrainingSample = {
  readonly task: Task;
  readonly labels: readonly string[];
  readonly examples: readonly Example[];
};

/**
 * Trains for a few steps on a sample.
 * @throws Failure model-missing, engine-failed, cancelled.
 */
export type TryTraining = (sample: TrainingSample, signal?: AbortSignal) => Promise<TrainingProbe>;

const sampleRows = 512;
/** A large source is sampled from this many rows at its start. */
const maxScannedRows = 50_000;

/**
 * Returns rows spread evenly over the first 50,000.
 * @throws Failure cancelled, dataset-damaged.
 */
export async function trainingSample(
  staged: Staged,
  decisions: FindingDecisions,
  { task, rows, signal }: { readonly task: Task; readonly rows: number; readonly signal: AbortSignal | undefined },
): Promise<TrainingSample> {
  const every = Math.max(1, Math.floor(Math.min(rows, maxScannedRows) / sampleRows));
  const labels: string[] = [];
  const numberOf = (label: string): number => (labels.includes(label) ? labels.indexOf(label) : labels.push(label) - 1);
  const examples: Example[] = [];
  let index = -1;
  for await (const row of readStaging(staged.path, staged.key)) {
    throwIfCancelled(signal);
    if (examples.length === sampleRows) break;
    index++;
    if (index % every !== 0) continue;
    const { first, second, outcome } = decisions.masked(row, task);
    examples.push({ row: index, first, second, ...specOf(task).target.numbered(outcome, numberOf) });
  }
  return { task, labels, examples };
}
