// The table of tasks. Every list of tasks comes from it, and all that the rest of the program asks about one: lint refuses a
// comparison of a task with its name anywhere else.

import { Failure } from '../../base/failure.ts';
import { chat } from './chat.ts';
import { generation } from './generation.ts';
import { pretraining } from './pretraining.ts';
import { classification, context, pair } from './single-label.ts';
import { spans } from './spans/index.ts';
import type { Feature, TaskSpec } from './spec.ts';
import { multiLabel } from './multi-label/index.ts';

/** Plain data: `--help` lists them, and loads no zod. */
export const taskNames = [
  'classification',
  'pair',
  'context',
  'generation',
  'chat',
  'pretraining',
  'multi-label',
  'spans',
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
};

export const specOf = (task: Task): TaskSpec => specs[task];

/** For a sentence. */
export const taskList = taskNames.join(', ').replace(/, (?!.*,)/, ' or ');

export const hasPair = (task: Task): boolean => specs[task].columns.includes('pair');

/** A column says what is to be learned; else the text itself does. */
export const hasTarget = (task: Task): boolean =>
  specs[task].columns.some((role) => role === 'label' || role === 'answer');

/** Its target is text that a decoder writes; that of all others is made of labels. */
export const writes = (task: Task): boolean => specs[task].target.kind === 'text';

/** Its target counts characters of the text: readers must leave them as they are. */
export const hasOffsets = (task: Task): boolean => specs[task].target.offsets !== undefined;

/** A row has any number of labels, which may stand in several columns or in a second table. */
export const hasLabelSets = (task: Task): boolean => specs[task].target.kind === 'labels';

export const supports = (task: Task, feature: Feature): boolean =>
  !specs[task].lacks.includes(feature) && (feature !== 'system-prompt' || writes(task));

/** The features that a person can ask for. The others are left out by themselves. */
const refusals = {
  split: (task) => `A split model cannot learn the task ${task}. Let the hospitals train it themselves.`,
  'system-prompt': (task) => `--system does not go with the task ${task}. Leave it out.`,
  folds: (task) => `--folds does not go with the task ${task}. Leave it out.`,
  mistakes: (task) => `Mistakes can be read of models whose answers are right or wrong, not for the task ${task}.`,
} satisfies Partial<Record<Feature, (task: Task) => string>>;

/** @throws Failure option-invalid. */
export function expectSupport(task: Task, feature: keyof typeof refusals): void {
  if (!supports(task, feature)) throw new Failure('option-invalid', refusals[feature](task));
}
