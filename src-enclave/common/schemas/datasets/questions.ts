// Schemas for questions that share their letters (docs/import.md#add-letters). Each question is a dataset of its own.

import { z } from 'zod';
import { formSchema } from '../tasks/fields/form.ts';
import { specOf, type Task } from '../tasks/index.ts';
import { datasetIdSchema } from './dataset.ts';
import { toLabelSchema } from './labelling.ts';

const count = z.int().nonnegative();
const title = z.string().trim().min(1).max(300);

/** People give the values of a new question in the app, unless they come from a file's `column`. */
export const newQuestionSchema = z.union([
  z.strictObject({
    title,
    task: z.enum(['classification', 'multi-label', 'spans']),
    labels: toLabelSchema.shape.labels,
  }),
  z.strictObject({ title, task: z.enum(['classification', 'multi-label']), column: z.string().min(1).max(300) }),
  z.strictObject({ title, task: z.literal('fields'), form: formSchema }),
]);
export type NewQuestion = z.infer<typeof newQuestionSchema>;

/** `notStored` counts the letters of the file with the labels that the dataset lacks. */
export const askedQuestionSchema = z.object({
  dataset: datasetIdSchema,
  rows: count,
  withValue: count,
  notStored: count,
});
export type AskedQuestion = z.infer<typeof askedQuestionSchema>;

export const valueColumnSchema = z.object({
  name: z.string(),
  task: z.enum(['classification', 'multi-label']),
  /** The number of different labels among the first rows. */
  labels: count,
});
export type ValueColumn = z.infer<typeof valueColumnSchema>;

/** False if a row is not one letter, but a pair of texts or a conversation. */
export const hasLetters = (task: Task): boolean => ['text', 'question'].includes(specOf(task).input);

/** What redacting a missed identifier does in all questions that share the letters. */
export const redactionSchema = z.object({
  questions: z.array(z.object({ title: z.string(), rows: count })),
  /** The runs that trained on the identifier, and those of them that are stopped. */
  runs: z.array(z.string()),
  runsStopped: z.array(z.string()),
});
export type Redaction = z.infer<typeof redactionSchema>;
