// Maps each task to its implementation. Tasks are looked up only here and, by code that a server runs, in heads.ts.

import { expectDefined } from '../../common/base/expect.ts';
import type { Example } from '../../data/rows/task-data.ts';
import type { ModelConfig } from '../model/config.ts';
import type { TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import { type Task, hasTwoClasses } from '../../common/schemas/tasks/index.ts';
import type { EncodeOptions, FreshText } from '../training/batching/encode.ts';
import type { Evaluator } from '../training/evaluation/evaluation.ts';
import type { TaskKind } from './task-kind.ts';
import { fields } from './fields/index.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import { chat, generation, pretraining } from './generation/index.ts';
import { logitKinds } from './heads.ts';
import { positiveByName } from '../../common/schemas/study/positive-label.ts';
import { singleLabelEvaluator } from './single-label/evaluator.ts';
import { targetedEvaluator } from './single-label/target-sensitivity.ts';

const kinds: Readonly<Record<Task, TaskKind>> = { ...logitKinds, generation, chat, pretraining, fields };

export const kindOf = (task: Task): TaskKind => kinds[task];

/** Returns a task's `decide`, which only a task that neither generates text nor fills a form has. */
export const deciderOf = (task: Task) => expectDefined(kinds[task].decide, 'a task with labels');

type Evaluated = { readonly task: Task; readonly labels: readonly string[]; readonly form?: Form | undefined };

export const evaluatorOf = ({ task, labels, form }: Evaluated): Evaluator => kinds[task].evaluator(labels, form);

/** Returns the evaluator for a study's model, whose positive label is the same at every hospital. */
export function studyEvaluatorOf(evaluated: Evaluated, targetSensitivity?: number): Evaluator {
  const { labels } = evaluated;
  if (targetSensitivity !== undefined) return targetedEvaluator(labels, targetSensitivity);
  return hasTwoClasses(evaluated) ? singleLabelEvaluator(labels, positiveByName(labels)) : evaluatorOf(evaluated);
}

/** Encodes the examples, and also returns how many were truncated. @throws Failure data-invalid, model-unsupported. */
export function encodeExamples(
  examples: readonly Example[],
  tokenizer: TextTokenizer,
  config: ModelConfig,
  options: EncodeOptions,
): { readonly texts: readonly FreshText[]; readonly truncated: number } {
  const texts = examples.map((example): FreshText => {
    const { person, group } = example;
    return {
      ...kinds[options.task].encode(example, tokenizer, config, options),
      ...(person === undefined ? {} : { person }),
      ...(group === undefined ? {} : { group }),
    };
  });
  return { texts, truncated: texts.filter(({ unread }) => unread !== undefined).length };
}
