// The table of tasks, and the predicates through which the rest of the program asks about a task. Every list of tasks is derived from it,
// and a lint rule forbids comparing a task with its name anywhere else.

import { chat } from './chat.ts';
import { fields } from './fields/index.ts';
import { generation } from './generation.ts';
import { pretraining } from './pretraining.ts';
import { classification, context, pair } from './single-label.ts';
import { spans } from './spans/index.ts';
import type { Feature, TaskSpec } from './spec.ts';
import { multiLabel } from './multi-label/index.ts';

/** The task names. They are plain data so that `--help` can list them without loading zod. */
export const taskNames = [
  'classification',
  'pair',
  'context',
  'generation',
  'chat',
  'pretraining',
  'multi-label',
  'spans',
  'fields',
] as const;
export type Task = (typeof taskNames)[number];

const specs: Readonly<Record<Task, TaskSpec>> = {
  classification,
  pair,
  context,
  generation,
  chat,
  pretraining,
  'multi-label': multiLabel,
  spans,
  fields,
};

export const specOf = (task: Task): TaskSpec => specs[task];

/** The task names as a phrase for messages: "a, b or c". */
export const taskList = taskNames.join(', ').replace(/, (?!.*,)/, ' or ');

export const hasPair = (task: Task): boolean => specs[task].columns.includes('pair');

/** Returns the role of the column that holds the task's target, or undefined if the text itself is the target. */
export const targetColumnOf = (task: Task): 'label' | 'answer' | undefined =>
  specs[task].columns.find((role) => role === 'label' || role === 'answer');

export const hasTarget = (task: Task): boolean => targetColumnOf(task) !== undefined;

/** True if the task is generative, so that its target is text. The targets of all other tasks consist of labels. */
export const isGenerative = (task: Task): boolean => specs[task].target.kind === 'text';

/** True if the model learns to respond to a question or in a conversation. */
export const responds = (task: Task): boolean => isGenerative(task) && hasTarget(task);

/** True if the target holds character offsets into the text, so file readers must not alter the text. */
export const hasOffsets = (task: Task): boolean => specs[task].target.offsets !== undefined;

/** True if a row can have any number of labels, which may come from several columns or from a second table. */
export const hasLabelSets = (task: Task): boolean => specs[task].target.kind === 'labels';

/** True if each label applies to a row as a whole, so that the model gives one score for it. */
export const labelsWholeTexts = (task: Task): boolean => ['class', 'labels'].includes(specs[task].target.kind);

/** True if one text gets one or more labels, so that a patient's notes can be joined into that text. */
export const classifiesOneText = (task: Task): boolean => !hasPair(task) && labelsWholeTexts(task);

/** True if a model generates text: its task is generative, or it fills a form by decoding. */
export const generatesText = (model: { readonly task: Task; readonly extractor?: 'generative' | undefined }): boolean =>
  isGenerative(model.task) || model.extractor !== undefined;

/** True if the target is a form of typed fields. */
export const hasFields = (task: Task): boolean => specs[task].target.kind === 'fields';

export const supports = (task: Task, feature: Feature): boolean =>
  !specs[task].lacks.includes(feature) && (feature !== 'system-prompt' || isGenerative(task));

export const hasTwoClasses = ({
  task,
  labels,
}: {
  readonly task: Task;
  readonly labels: readonly unknown[];
}): boolean => specOf(task).target.kind === 'class' && labels.length === 2;
