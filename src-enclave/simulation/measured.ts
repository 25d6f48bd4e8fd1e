// An evaluation as an event of a simulation.

import type { RunEvent, Setting } from '../protocol/results/run-events.ts';
import type { Evaluation } from '../training/evaluation/evaluation.ts';

/** `hospital` and `round`: null where it is of all, or of no round. */
export function measured(
  setting: Setting,
  hospital: string | null,
  round: number | null,
  split: 'validation' | 'test',
  evaluation: Evaluation,
): RunEvent {
  return { kind: 'evaluation', setting, hospital, round, split, ...evaluation };
}
