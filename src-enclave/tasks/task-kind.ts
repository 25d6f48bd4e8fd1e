// What a task does its own way. The floors below own the types of these parts and are handed them; what a task is, as data, stands in
// protocol/tasks.

import type { Example } from '../data/task-data.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import type { ModelConfig } from '../model/config.ts';
import type { PoolingChoice } from '../model/heads/published-classifier.ts';
import type { HeadConfig } from '../model/model-definition.ts';
import type { Target } from '../model/objectives/objective.ts';
import type { TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import type { Decision } from '../protocol/results/decision.ts';
import type { ModelFacts } from '../protocol/results/tried-models.ts';
import type { Edit, FoundSpan } from '../protocol/tasks/spans/offsets.ts';
import type { DecidingPassage } from '../training/attribution/passage.ts';
import type { EncodedText, EncodeOptions, FreshText } from '../training/batching/encode.ts';
import type { Evaluator } from '../training/evaluation/evaluation.ts';
import type { ModelSession } from '../training/model-session.ts';

export type TrainedModel = ModelFacts & {
  readonly checkpoint: Checkpoint;
  readonly session: ModelSession;
  readonly parameters: Float32Array;
  /** Calibration and thresholds of `parameters`. */
  readonly decision: Decision | null;
};

export type Case = { readonly text: string; readonly pair: string | null };

/** A case as the model reads it: masked as in training. */
export type ReadCase = Case & {
  readonly encoded: EncodedText;
  readonly isTruncated: boolean;
  /** What masking made of `text`. */
  readonly edits: readonly Edit[];
};

/** What a model makes of a case; the table of predictions and the screens draw each kind. */
export type Answer =
  | {
      readonly kind: 'label';
      readonly label: number;
      readonly probabilities: readonly number[];
      readonly passage: DecidingPassage;
    }
  /** In the text as it was read. */
  | { readonly kind: 'spans'; readonly spans: readonly FoundSpan[] }
  | { readonly kind: 'labels'; readonly labels: readonly number[]; readonly probabilities: readonly number[] }
  | { readonly kind: 'written'; readonly answer: string };

export type TaskKind = {
  /** `unread` says what was cut off. @throws Failure data-invalid, model-unsupported. */
  readonly encode: (
    example: Example,
    tokenizer: TextTokenizer,
    config: ModelConfig,
    options: EncodeOptions,
  ) => FreshText;
  /** Of a made-up text of so many tokens, with which a step is timed. */
  readonly anyTarget: (tokens: number) => Target;
  /** Creates a new, untrained head. */
  readonly head: (checkpoint: Checkpoint, labels: number, pooling: PoolingChoice) => HeadConfig;
  readonly evaluator: (labels: readonly string[]) => Evaluator;
  /** One for each case of a batch. */
  readonly predict: (model: TrainedModel, batch: readonly ReadCase[], signal?: AbortSignal) => Promise<Answer[]>;
};
