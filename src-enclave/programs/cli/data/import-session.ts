// Defines the state and services shared by the steps of an import on the terminal.

import type { ImportAnswers } from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportProgress } from '../../../common/schemas/datasets/import-view.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import type { TryTraining } from '../../../data/registry/training-sample.ts';
import type { Detectors } from '../../../workflows/runs/word-detectors.ts';

export type ImportSession = {
  readonly data: HospitalData;
  /** Applies the command-line flags to a set of answers. */
  readonly flagged: (answers: ImportAnswers) => ImportAnswers;
  /** Applies the flags about the patients' consent. */
  readonly withConsent: (answers: ImportAnswers) => ImportAnswers;
  readonly say: (lines: readonly string[]) => void;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ImportProgress) => void;
  readonly tryTraining: TryTraining;
  readonly detectors: Detectors;
  readonly openDetector: Detectors['open'];
};
