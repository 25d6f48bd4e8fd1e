// What a person may say about the rows of a run: a file and its columns, or a registered dataset. What does not go together is told
// before anything is read.

import { z } from 'zod';
import { datasetNameSchema } from '../datasets/dataset.ts';
import { complainTo, labels, name, oneOf, split, whole, type PartitionChoice } from './option-values.ts';
import { recordIdSchema } from '../datasets/records.ts';
import { taskSchema } from '../results/run-events.ts';
import { encodings, hiddenRowsChoices } from '../datasets/source-kinds.ts';
import { hospitalsOfLetters, sampleNames, samples } from '../datasets/samples.ts';
import { specOf } from '../tasks/index.ts';

export const dataFields = {
  /** A file or folder of rows; null is a sample. */
  data: name().nullable().default(null),
  /** Taken where nothing else names rows or a task: no file, no dataset, no run that is continued. */
  sample: oneOf(sampleNames).default('pairs'),
  /** Of its text; null is to be found out. */
  encoding: oneOf(encodings).nullable().default(null),
  /** Of a workbook; null is the first that holds a table. */
  sheet: name().nullable().default(null),
  /** Of a workbook; null leaves them out, and says so. */
  hiddenRows: oneOf(hiddenRowsChoices).nullable().default(null),
  /** A registered dataset instead of a file: its card says task, columns and split. */
  dataset: datasetNameSchema.nullable().default(null),
  study: recordIdSchema.nullable().default(null),
  task: oneOf(taskSchema.options).nullable().default(null),
  text: name().nullable().default(null),
  /** Column of the second text (pair) or of the context (context). */
  pair: name().nullable().default(null),
  label: name().nullable().default(null),
  answer: name().nullable().default(null),
  /** Column that says whose each row is, so that a person counts once however many rows there are. */
  person: name().nullable().default(null),
  split: split.nullable().default(null),
  /** Order of the classes; null is the order found in the data. */
  labels: labels.nullable().default(null),
  /** Labels that differ in case only are one. */
  ignoreCase: z.boolean().default(false),
  /** Names, dates and numbers of people are masked in the texts before anything is learned from them. */
  maskIdentifiers: z.boolean().default(false),
  /** So many rows, drawn at random where there are more; null is all of them. */
  mostRows: whole(1, 100_000_000).nullable().default(null),
};

export type DataChoice = { readonly [Field in keyof typeof dataFields]: z.output<(typeof dataFields)[Field]> };

const readingFields = ['encoding', 'sheet', 'hiddenRows'] as const;
const rowFields = ['text', 'pair', 'label', 'answer', 'person', 'split', 'labels', 'mostRows'] as const;

/** Columns without a file, or a file without its columns, are told before anything is read. */
export function checkData(
  options: DataChoice & { readonly resume?: { readonly kind: string } },
  context: z.RefinementCtx,
): void {
  const complain = complainTo(context);
  if (options.dataset !== null) {
    if (options.study === null) complain('study', 'is needed with --dataset: the study that the data is used in');
    for (const field of ['data', ...readingFields, 'task', ...rowFields] as const)
      if (options[field] !== null)
        complain(field, 'does not go with --dataset: the dataset was registered with its own');
    return;
  }
  if (options.study !== null) complain('study', 'goes with --dataset: a file has no records');
  if (options.data === null) {
    const { task } = samples[options.sample];
    if (options.task !== null && options.task !== samples.pairs.task && options.task !== task)
      complain('task', `needs --data: the embedded sample is a ${task} task, it has no ${options.task}`);
    for (const field of [...readingFields, ...rowFields])
      if (options[field] !== null) complain(field, 'needs --data: it describes a file of your own');
    return;
  }
  // A run that is continued knows its columns.
  if (options.resume !== undefined && options.resume.kind !== 'no') return;
  if (options.task === null) {
    complain('task', `is needed with --data: one of ${taskSchema.options.join(', ')}`);
    return;
  }
  for (const field of specOf(options.task).columns)
    if (options[field] === null) complain(field, `is needed for the task ${options.task}: the name of that column`);
}

/** The sample letters stay with the hospitals that wrote them, unless another partition or number is asked for. */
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
