// The interface that each task implements: encoding, head, evaluation and prediction. Lower-level folders define the types of these parts
// and receive them as arguments. The tasks are described as data in common/schemas/tasks.

import type { Example } from '../../data/rows/task-data.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import type { ModelConfig } from '../model/config.ts';
import type { PoolingChoice } from '../model/heads/published-classifier.ts';
import type { HeadConfig } from '../model/model-definition.ts';
import type { Target } from '../model/objectives/objective.ts';
import type { TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import type { Decision } from '../../common/schemas/results/decision.ts';
import type { CheckedResponse, Decoding, Unfinished } from '../../common/schemas/results/generation-metrics.ts';
import type { ModelFacts, Unlikeness } from '../../common/schemas/results/tried-models.ts';
import type { Edit, FoundSpan } from '../../common/schemas/tasks/spans/offsets.ts';
import type { DecidingPassage } from '../training/attribution/passage.ts';
import type { EncodedText, EncodeOptions, FreshText } from '../training/batching/encode.ts';
import type { Evaluator } from '../training/evaluation/evaluation.ts';
import type { ModelSession } from '../training/model-session.ts';
import type { Extracted, Form } from '../../common/schemas/tasks/fields/form.ts';
import type { Reading } from '../../common/options/reading.ts';

export type TrainedModel = ModelFacts & {
  /** True to find further passages for a reviewer, which takes longer. */
  readonly findsPassages?: boolean;
  readonly checkpoint: Checkpoint;
  readonly session: ModelSession;
  readonly parameters: Float32Array;
  /** The calibration and thresholds that belong to `parameters`, or null if none were fitted. */
  readonly decision: Decision | null;
  /** The token limit of a generated response, if the user or the adapter determines one. */
  readonly maxNewTokens?: number | undefined;
  readonly decoding?: Decoding | undefined;
};

export type Case = { readonly text: string; readonly pair: string | null };

/** An input as the model reads it, with identifiers redacted as in training. */
export type ReadCase = Case & {
  readonly encoded: EncodedText;
  readonly isTruncated: boolean;
  readonly unlikeTraining?: Unlikeness | undefined;
  /** Set if the text should be redacted but is in a language that redaction does not support. A prediction then has no text. */
  readonly isUnredactable?: true;
  /** The edits that redaction made to `text`. */
  readonly edits: readonly Edit[];
};

/** A model's prediction for one input. The predictions table and the screens render each kind. */
export type Answer =
  | {
      readonly kind: 'label';
      readonly label: number;
      readonly probabilities: readonly number[];
      readonly passage: DecidingPassage;
      /** Present if the model `findsPassages`, and one speaks more clearly for the second label (attribution/passage.ts). */
      readonly rival?: { readonly label: number; readonly text: string };
    }
  /** The spans' offsets refer to the text as the model read it. */
  | { readonly kind: 'spans'; readonly spans: readonly FoundSpan[] }
  | {
      readonly kind: 'labels';
      readonly labels: readonly number[];
      readonly probabilities: readonly number[];
      /** The deciding passage of each of the `labels`, if the model `findsPassages` and read the text in several windows. */
      readonly passages?: readonly string[];
    }
  /** One result for each field of the form. Quotations refer to the text as the model read it. */
  | { readonly kind: 'fields'; readonly fields: readonly Extracted[] }
  | {
      readonly kind: 'written';
      readonly answer: string;
      readonly unfinished?: Unfinished | undefined;
      /** Set if the response replaces a draft that looped or had a mark. */
      readonly isRedrafted?: true | undefined;
      /** Absent if the response is not expected to follow from its input. */
      readonly checked?: CheckedResponse | undefined;
    };

/** The part of a prediction that follows from the logits alone. */
export type Decided =
  | Omit<Extract<Answer, { kind: 'label' }>, 'passage' | 'rival'>
  | Omit<Extract<Answer, { kind: 'labels' }>, 'passages'>
  | Extract<Answer, { kind: 'spans' }>;

export type TaskKind = {
  /** Encodes an example. `unread` in the result counts the truncated tokens. @throws Failure data-invalid, model-unsupported. */
  readonly encode: (
    example: Example,
    tokenizer: TextTokenizer,
    config: ModelConfig,
    options: EncodeOptions,
  ) => FreshText;
  /** Returns a placeholder target for a synthetic text of this many tokens, which is used to time a step. */
  readonly anyTarget: (tokens: number) => Target;
  /** Creates a new, untrained head. */
  readonly head: (
    checkpoint: Checkpoint,
    labels: number,
    choice: PoolingChoice & Pick<Reading, 'tagger'>,
  ) => HeadConfig;
  readonly evaluator: (labels: readonly string[], form?: Form) => Evaluator;
  /** Turns one text's logits into a prediction. Absent if the model generates text or fills a form. */
  readonly decide?: (
    model: Pick<TrainedModel, 'labels' | 'checkpoint' | 'decision'>,
    read: Pick<ReadCase, 'text' | 'encoded'>,
    logits: Float32Array,
  ) => Decided;
  /** Returns a logit that gives this probability. Present if the task labels whole texts. */
  readonly logitOf?: (probability: number) => number;
  /** Returns one prediction for each input in the batch. Absent for a generative task, which has generation/predict.ts. */
  readonly predict?: (model: TrainedModel, batch: readonly ReadCase[], signal?: AbortSignal) => Promise<Answer[]>;
};
