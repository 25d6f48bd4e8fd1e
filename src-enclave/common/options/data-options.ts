// Validates and completes the options that select a run's data: a file and its columns, or a registered dataset. Conflicts are reported
// before any data is read.

import type { Chosen } from './option-schemas.ts';
import type { dataOptions, heldOutOptions, registeredOptions } from './table.ts';
import type { z } from 'zod';
import { complainTo, type PartitionChoice } from './option-values.ts';
import { taskSchema } from '../schemas/recipe.ts';
import { hospitalsOfLetters, samples } from '../schemas/datasets/samples.ts';
import { specOf, hasLabelSets } from '../schemas/tasks/index.ts';

export type DataChoice = Chosen<typeof dataOptions & typeof registeredOptions>;

const readingFields = ['encoding', 'sheet', 'hiddenRows'] as const;
const rowFields = [
  'text',
  'pair',
  'label',
  'labelValues',
  'labelTable',
  'join',
  'answer',
  'person',
  'id',
  'consentColumn',
  'consentValues',
  'notConsent',
  'idKind',
  'split',
  'labels',
  'mostRows',
] as const;

/** Reports inconsistent data options, such as columns without a file or a file without its required columns. */
export function checkData(
  options: DataChoice & Chosen<typeof heldOutOptions> & { readonly resume?: { readonly kind: string } },
  context: z.RefinementCtx,
): void {
  const complain = complainTo(context);
  if (options.id !== null && options.predictions === null) complain('id', 'needs --predictions');
  if (options.dataset !== null) {
    if (options.study === null) complain('study', 'is required with --dataset. Specify the project that uses the data');
    for (const field of ['data', ...readingFields, 'task', ...rowFields] as const)
      if (options[field] !== null && field !== 'labels')
        complain(field, 'cannot be combined with --dataset: this setting was fixed when the dataset was registered');
    return;
  }
  if (options.study !== null)
    complain('study', 'needs --dataset: only a registered dataset can be linked to a project');
  if (options.data === null) {
    const { task } = samples[options.sample];
    if (options.task !== null && options.task !== samples.pairs.task && options.task !== task)
      complain('task', `needs --data: the built-in sample is for the task ${task}, not ${options.task}`);
    for (const field of [...readingFields, ...rowFields])
      if (options[field] !== null) complain(field, 'needs --data: this option applies only to your own file');
    return;
  }
  if (options.withoutPerson && options.person !== null) complain('withoutPerson', 'cannot be combined with --person');
  if (options.keepIdentifiers && options.maskIdentifiers)
    complain('keepIdentifiers', 'cannot be combined with --mask-identifiers');
  // A resumed run takes its columns from its saved options.
  if (options.resume !== undefined && options.resume.kind !== 'no') return;
  if (options.task === null) {
    complain('task', `is required with --data. Choose one of ${taskSchema.options.join(', ')}`);
    return;
  }
  if (options.labels?.length === 1 && specOf(options.task).target.kind === 'class')
    complain('labels', 'must be at least two different labels, separated by commas');
  if (options.labelValues !== null && !hasLabelSets(options.task)) complain('labelValues', 'needs --task multi-label');
  for (const field of specOf(options.task).columns)
    if (options[field] === null && specOf(options.task).usualColumns?.[field] === undefined)
      complain(field, `is required for the task ${options.task}. Specify the name of the column`);
}

/**
 * Returns the partition for a simulation. The sample letters stay with the hospitals that wrote them, unless the user chooses another
 * partition or number of hospitals.
 */
export function partitionOf(
  {
    data,
    dataset,
    hospitals,
    partition,
  }: DataChoice & { readonly hospitals: number; readonly partition: PartitionChoice },
  { task, given }: { readonly task: string; readonly given: readonly string[] },
): PartitionChoice {
  const isLetters = data === null && dataset === null && task === samples.letters.task;
  return isLetters && hospitals === hospitalsOfLetters && !given.includes('partition')
    ? { kind: 'hospital' }
    : partition;
}

/**
 * Returns the text and answer columns, filling in the task's defaults. For a conversation, a text column named `messages` or
 * `conversations` also selects the default, which reads the conversation's turns.
 */
export function columnsOf({ data, task, text, answer }: DataChoice): Pick<DataChoice, 'text' | 'answer'> {
  if (data === null || task === null) return { text, answer };
  const { usualColumns: usual, input } = specOf(task);
  const named = input === 'conversation' && (text === 'messages' || text === 'conversations') ? null : text;
  return { text: named ?? usual?.text ?? null, answer: answer ?? usual?.answer ?? null };
}
