// The tasks as a server knows them. It creates heads and evaluates logits, but never writes responses or fills forms from letters.

import type { Task } from '../../common/schemas/tasks/index.ts';
import type { Evaluator } from '../training/evaluation/evaluation.ts';
import { languageModelHead } from './generation/head.ts';
import { singleLabel } from './single-label/index.ts';
import { spans } from './spans/index.ts';
import type { TaskKind } from './task-kind.ts';
import { multiLabel } from './multi-label/index.ts';
import { fieldsHead } from './fields/head.ts';
import { targetedEvaluator } from './single-label/target-sensitivity.ts';

export const logitKinds = {
  classification: singleLabel,
  pair: singleLabel,
  context: singleLabel,
  'multi-label': multiLabel,
  spans,
};

const heads = {
  ...logitKinds,
  generation: languageModelHead,
  chat: languageModelHead,
  pretraining: languageModelHead,
  fields: fieldsHead,
};

export const newHeadOf = (task: Task): TaskKind['head'] => heads[task].head;

export const logitEvaluatorOf = ({
  task,
  labels,
  targetSensitivity,
}: {
  readonly task: Task;
  readonly labels: readonly string[];
  readonly targetSensitivity?: number | undefined;
}): Evaluator =>
  targetSensitivity === undefined ? heads[task].evaluator(labels) : targetedEvaluator(labels, targetSensitivity);
