// Defines the state and services shared by the steps of an import on the terminal.

import type { ImportAnswers } from '../protocol/datasets/import-steps.ts';
import type { ImportProgress } from '../protocol/datasets/import-view.ts';
import type { HospitalData } from '../registry/hospital-data.ts';
import type { TryTraining } from '../registry/training-sample.ts';
import type { Detectors } from '../runs/word-detectors.ts';

export type ImportSession = {
  readonly data: HospitalData;
  /** Applies the command-line flags to a set of answers. */
  readonly flagged: (answers: ImportAnswers) => ImportAnswers;
  readonly say: (lines: readonly string[]) => void;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ImportProgress) => void;
  readonly tryTraining: TryTraining;
  readonly detectors: Detectors;
  readonly openDetector: Detectors['open'];
};
