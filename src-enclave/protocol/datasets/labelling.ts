// Labelling the rows of a dataset that came without answers: what is asked at its import, and what the screen is told. See
// docs/labelling.md.

import { z } from 'zod';
import { hasLabelSets, hasTarget, supports, type Task } from '../tasks/index.ts';

const count = z.int().nonnegative();

/** Of the people, whose rows are only ever drawn at random, to measure on. */
export const asideShare = 0.25;

export const labellingSplit = {
  kind: 'ratio',
  train: 1 - asideShare,
  validation: 0,
  test: asideShare,
  seed: 1,
} as const;

/** Each has a key of its own. */
export const labelKeys = '1234567890abcdefghijklmnopqrstuvwxyz';

/** What a person is asked of each row, and the labels in the order of their keys. */
export const toLabelSchema = z.strictObject({
  question: z.string().trim().max(300).default(''),
  labels: z.array(z.string().trim().min(1).max(2000)).max(1000),
  /** False: every row comes at random. */
  proposes: z.boolean().default(true),
});
export type ToLabel = z.infer<typeof toLabelSchema>;

type AnswerProblem = readonly [
  code: 'no-answer' | 'cannot-label' | 'answer-and-labels' | 'labels-wrong',
  args?: { readonly most: number },
];

/** What is wrong with where the answers of an import come from. @param hasAnswer A column is chosen for them. */
export function answerProblem(task: Task, hasAnswer: boolean, toLabel: ToLabel | undefined): AnswerProblem | null {
  if (toLabel === undefined) return hasAnswer || !hasTarget(task) ? null : ['no-answer'];
  if (!supports(task, 'labelling')) return ['cannot-label'];
  if (hasAnswer) return ['answer-and-labels'];
  const { size } = new Set(toLabel.labels.map((label) => label.normalize('NFKC').toLowerCase()));
  const areRight = size === toLabel.labels.length && size >= (hasLabelSets(task) ? 1 : 2) && size <= labelKeys.length;
  return areRight ? null : ['labels-wrong', { most: labelKeys.length }];
}

/** Labels as a person types them into one line. */
export function typedLabels(line: string): string[] {
  const labels = line.split(line.includes(';') ? ';' : ',').map((label) => label.trim());
  return labels.filter((label) => label !== '');
}

export const labellerSchema = z.string().trim().min(1).max(300);

/** Of a version whose labels were given here. */
export const labelledSchema = z.strictObject({
  /** The version that has all rows, without labels. */
  of: z.int().positive(),
  /** Of who gave which row which labels. */
  sha256: z.string().length(64),
  by: z.array(z.strictObject({ name: labellerSchema, rows: count })),
  /** Training rows that a model chose; none once no training row is left to choose. */
  proposed: count,
  skipped: count,
  /** Rows of `of` that are not in this version. */
  without: count,
});

/** AUROC on the rows put aside: with all labels, and `before` with the first half of them. */
const labelGainSchema = z.object({
  verdict: z.enum(['helping', 'level', 'not-learning']),
  auroc: z.number(),
  before: z.number(),
  aside: count,
});
export type LabelGain = z.infer<typeof labelGainSchema>;

export const labellingProgressSchema = z.object({
  given: count,
  skipped: count,
  /** Without those of people who were taken out. */
  rows: count,
  /** Rows with each label, in the order of the keys. */
  byLabel: z.array(count),
  /** There are enough for a version. */
  isEnough: z.boolean(),
  /** Null until enough rows are put aside. */
  gain: labelGainSchema.nullable(),
  /** The model could not read the texts: they come at random. */
  hasModelFailed: z.boolean(),
});
export type LabellingProgress = z.infer<typeof labellingProgressSchema>;

/** Holds a masked text. It does not say whether that was proposed or put aside, nor what the model would answer. */
export const labellingViewSchema = z.object({
  toLabel: toLabelSchema,
  progress: labellingProgressSchema,
  /** Who labelled last; else who signed the import. */
  by: labellerSchema,
  canUndo: z.boolean(),
  /** Null when all are read. `labels`: ticked so far, by their place among the keys. */
  shown: z.object({ row: count, first: z.string(), second: z.string().nullable(), labels: z.array(count) }).nullable(),
});
export type LabellingView = z.infer<typeof labellingViewSchema>;

/** `open`: some labels are ticked, and the row stays. */
export const labelStateSchema = z.enum(['open', 'given', 'skipped']);

export const labelAnswerSchema = z.strictObject({
  row: count,
  state: labelStateSchema,
  labels: z.array(count).max(labelKeys.length),
  by: labellerSchema,
});
export type LabelAnswer = z.infer<typeof labelAnswerSchema>;
