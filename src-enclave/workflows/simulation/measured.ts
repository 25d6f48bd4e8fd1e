// Wraps an evaluation as an event of a simulation.

import type { RunEvent, Setting } from '../../common/schemas/results/run-events.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';

/** `hospital` is null if the model does not belong to a single hospital, and `round` is null if it does not belong to a round. */
export function evaluationEvent(
  setting: Setting,
  hospital: string | null,
  round: number | null,
  split: 'validation' | 'test',
  evaluation: Evaluation,
): RunEvent {
  return { kind: 'evaluation', setting, hospital, round, split, ...evaluation };
}
