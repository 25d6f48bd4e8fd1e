// Everything that a run needs, as ../prepare-run.ts returns it.

import type { DataNote } from '../../../common/i18n/note-messages.ts';
import type { Decoding } from '../../../common/schemas/results/generation-metrics.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import type { OpenDataset } from '../../../data/registry/dataset-access.ts';
import type { DatasetLeakage } from '../../../data/rows/leakage/dataset-leakage.ts';
import type { TaskDataset } from '../../../data/rows/task-data.ts';
import type { Computing } from '../../../ml/engine/choose-engine.ts';
import type { Executor } from '../../../ml/engine/executor.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import type { TextTokenizer } from '../../../ml/model/tokenizer/text-tokenizer.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import type { Evaluator } from '../../../ml/training/evaluation/evaluation.ts';
import type { Proposal } from '../../../ml/training/federated/recommend-mode.ts';
import type { FrozenModel } from '../../../ml/training/head-first/frozen-model.ts';
import type { ModelSession } from '../../../ml/training/model-session.ts';
import type { HeldOutFile } from '../evaluation/held-out-file.ts';
import type { TextToAnswer } from '../evaluation/score-generation.ts';

export type Parts<T> = { readonly train: T; readonly validation: T; readonly test: T };

export type PreparedRun = {
  readonly plan: RunPlan;
  readonly recipe: Recipe;
  /** Explains the choice between synchronous training and training in rounds, if the user left it open. */
  readonly proposal: Proposal | null;
  /** See `usesServerEvaluation`. */
  readonly usesServerEvaluation: boolean;
  readonly definition: ModelDefinition;
  readonly session: ModelSession;
  readonly executor: Executor;
  readonly computing: Computing;
  readonly baseModel: string;
  readonly texts: Parts<readonly EncodedText[]>;
  readonly labels: readonly string[];
  /** The main languages of the training texts. It is empty if they are not clear. */
  readonly languages: readonly string[];
  readonly evaluator: Evaluator;
  /** The training texts of each hospital, by hospital id. Null for centralised training. */
  readonly hospitals: ReadonlyMap<string, readonly EncodedText[]> | null;
  /** The same assignment as `hospitals`, as indices into `texts.train`. */
  readonly hospitalRows: ReadonlyMap<string, readonly number[]> | null;
  readonly initial: Float32Array;
  /** The test rows for which a generative model will generate responses. */
  readonly toAnswer: readonly TextToAnswer[];
  readonly decoding: Decoding;
  readonly tokenizer: TextTokenizer;
  /** The frozen model for the linear stage. Null if the plan has no linear stage. */
  readonly frozen: FrozenModel | null;
  /** A fingerprint of all tokens and labels, their order and their assignment to hospitals. A run can resume only if it is unchanged. */
  readonly inputsSha256: string;
  /** The fingerprint by which `evaluate` verifies that it has reproduced the run's split. */
  readonly splitSha256: string;
  readonly plainFile: TaskDataset['plainFile'];
  readonly sampleConsent: TaskDataset['sampleConsent'];
  readonly leakage: DatasetLeakage;
  /** The registered dataset. Null if the data is a file or a sample. */
  readonly registered: OpenDataset | null;
  /** The file for the predictions of the tested rows. Null unless the user has asked for it. */
  readonly heldOutFile: HeldOutFile | null;
  /** Notes about anything unusual that was found while the data and the model were read. */
  readonly dataNotes: readonly DataNote[];
  /** Frees the session's programs and, unless something else uses the engine, its weights. They are loaded again when needed. */
  releaseEngine(): Promise<void>;
  dispose(): Promise<void>;
};
