// The tasks as a server knows them. It creates heads and evaluates logits, but never runs the extractors that fill forms from letters.

import type { Task } from '../../common/schemas/tasks/index.ts';
import type { Evaluator } from '../training/evaluation/evaluation.ts';
import { chat, generation, pretraining } from './generation/index.ts';
import { singleLabel } from './single-label/index.ts';
import { spans } from './spans/index.ts';
import type { TaskKind } from './task-kind.ts';
import { multiLabel } from './multi-label/index.ts';
import { fieldsHead } from './fields/head.ts';
import { targetedEvaluator } from './single-label/target-sensitivity.ts';

export const logitKinds: Readonly<Record<Exclude<Task, 'fields'>, TaskKind>> = {
  classification: singleLabel,
  pair: singleLabel,
  context: singleLabel,
  generation,
  chat,
  pretraining,
  'multi-label': multiLabel,
  spans,
};

const heads = { ...logitKinds, fields: fieldsHead };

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
