// Schemas for labelling a dataset that was imported without labels: the settings asked for at import, and the data that the labelling
// screen shows. See docs/label-and-review.md.

import { z } from 'zod';
import { hasTarget, supports, type Task, specOf } from '../tasks/index.ts';
import { maxLabels } from '../tasks/max-labels.ts';
import { mentionStatuses } from '../../notes/mention-status.ts';

const count = z.int().nonnegative();

/** The fraction of people set aside as the test set. Their rows are only ever drawn at random, never proposed by a model. */
export const labellingTestShare = 0.25;

export const labellingSplit = {
  kind: 'ratio',
  train: 1 - labellingTestShare,
  validation: 0,
  test: labellingTestShare,
  seed: 1,
} as const;

/** The keyboard shortcuts for the labels, one key per label. */
export const labelKeys = '1234567890abcdefghijklmnopqrstuvwxyz';

export const maxDescriptionLength = 300;
export const descriptionSchema = z.string().trim().max(maxDescriptionLength);

/** The question that the annotator answers for each row, and the labels in the order of their shortcut keys. */
export const toLabelSchema = z.strictObject({
  question: z.string().trim().max(300).default(''),
  /** What the user is looking for, such as "pleural effusion". The rows are ranked by it until there are enough labels. */
  description: descriptionSchema.min(1).optional(),
  labels: z.array(z.string().trim().min(1).max(2000)).max(maxLabels),
  /** True if a model proposes which rows to label next (active learning). If false, every row is drawn at random. */
  proposes: z.boolean().default(true),
});
export type ToLabel = z.infer<typeof toLabelSchema>;

type AnswerProblem = readonly [
  code: 'no-answer' | 'cannot-label' | 'answer-and-labels' | 'labels-wrong',
  args?: { readonly fewest: number; readonly most: number },
];

/** Validates where an import's labels come from, and returns null if that is valid. @param hasAnswer True if a label column is chosen. */
export function answerProblem(task: Task, hasAnswer: boolean, toLabel: ToLabel | undefined): AnswerProblem | null {
  if (toLabel === undefined) return hasAnswer || !hasTarget(task) ? null : ['no-answer'];
  if (!supports(task, 'labelling')) return ['cannot-label'];
  if (hasAnswer) return ['answer-and-labels'];
  const { size } = new Set(toLabel.labels.map((label) => label.normalize('NFKC').toLowerCase()));
  const fewest = specOf(task).target.minLabels;
  const areRight = size === toLabel.labels.length && size >= fewest && size <= labelKeys.length;
  return areRight ? null : ['labels-wrong', { fewest, most: labelKeys.length }];
}

/** Parses a list of labels typed on one line. They are separated by semicolons if there are any, otherwise by commas. */
export function typedLabels(line: string): string[] {
  const labels = line.split(line.includes(';') ? ';' : ',').map((label) => label.trim());
  return labels.filter((label) => label !== '');
}

export const labellerSchema = z.string().trim().min(1).max(300);

/** Describes a dataset version whose rows were labelled in Cloister. */
export const labelledSchema = z.strictObject({
  /** The unlabelled source version, which has all the rows. */
  of: z.int().positive(),
  /** The hash of the labelling: who gave which labels to which row. */
  sha256: z.string().length(64),
  by: z.array(z.strictObject({ name: labellerSchema, rows: count })),
  /**
   * The number of training rows that a model chose for labelling (active learning). It is 0 once all training rows are done, because they
   * are then no longer a biased selection.
   */
  proposed: count,
  skipped: count,
  /** The number of rows of the source version that are not in this version. */
  without: count,
});

/** The advice on when to stop needs this many positives in the test set, and as many negatives. With fewer, its interval is unreliable. */
export const minCasesForAdvice = 10;
/** More labels count as adding little if doubling them added significantly less AUROC than this. */
export const negligibleGain = 0.05;

const interval = { low: z.number(), high: z.number() };

/** The learning curve of a linear model on the labels, and the advice on whether more labels still help. All intervals are 95% intervals. */
const labelGainSchema = z.object({
  verdict: z.enum(['too-few', 'unclear', 'helping', 'level', 'not-learning']),
  /** The number of labels that the measurement used, including those of the test set. */
  measuredAt: count,
  /** The number of test rows that it used. */
  aside: count,
  /** The number of positives among them, or of negatives if those are rarer. With several labels it is that of the most balanced one. */
  cases: count,
  /** The AUROC after training on the first `labels` training labels. It is empty if there are too few `cases`. */
  curve: z.array(z.object({ labels: count, auroc: z.number(), ...interval })),
  /** The AUROC that the second half of the training labels added. */
  doubling: z.object({ difference: z.number(), ...interval }).nullable(),
});
export type LabelGain = z.infer<typeof labelGainSchema>;

/** How many of the candidates for proposals the model has encoded. */
const rankingProgressSchema = z.object({ read: count, candidates: count, isDone: z.boolean() });
export type RankingProgress = z.infer<typeof rankingProgressSchema>;

export const labellingProgressSchema = z.object({
  given: count,
  skipped: count,
  /** The total number of rows, excluding those of withdrawn people. */
  rows: count,
  /** The number of rows with each label, in the order of the shortcut keys. */
  byLabel: z.array(count),
  /** True if there are enough labels to create a dataset version. */
  isEnough: z.boolean(),
  /** Null until the first measurement. */
  gain: labelGainSchema.nullable(),
  /** The number of labels at which `gain` is next measured. */
  nextMeasuredAt: count,
  ranking: rankingProgressSchema,
  /** True if the model failed to process the texts, so rows are drawn at random. */
  hasModelFailed: z.boolean(),
});
export type LabellingProgress = z.infer<typeof labellingProgressSchema>;

/** The passage of a row that matches the description, as offsets into one of its texts. */
const highlightSchema = z.object({ text: z.enum(['first', 'second']), start: count, end: count });
export type Highlight = z.infer<typeof highlightSchema>;

/** How a text mentions a description. `similar` means that it has none of the keywords, but a statement that the encoder finds close. */
const matchStatusSchema = z.enum([...mentionStatuses, 'similar']);
export type MatchStatus = z.infer<typeof matchStatusSchema>;

/** `found` counts the texts with a mention that is not denied, and `denied` those that have only denied ones. */
const mentionCounts = { found: count, denied: count };
const searchSummarySchema = z.object({
  searched: count,
  ...mentionCounts,
  phrases: z.array(z.object({ phrase: z.string(), ...mentionCounts })),
});
export type SearchSummary = z.infer<typeof searchSummarySchema>;

/** A description that finds fewer texts than this cannot start a model. */
export const minFoundTexts = 5;

/** A row in the ranking. `status` is null if nothing in it resembles the description, and `passage` is then its beginning. */
const rankedRowSchema = z.object({ row: count, passage: z.string(), status: matchStatusSchema.nullable() });
export type RankedRow = z.infer<typeof rankedRowSchema>;

export const rankedPageSize = 50;
export const rankedPageSchema = z.object({ rows: z.array(rankedRowSchema), total: count });

/**
 * The state of the labelling screen, including one redacted text and a few redacted passages. It never holds the model's prediction, and
 * test rows have no highlight and are never among the matches.
 */
export const labellingViewSchema = z.object({
  toLabel: toLabelSchema,
  progress: labellingProgressSchema,
  /** The most recent annotator or, if there is none, the person who signed the import. */
  by: labellerSchema,
  canUndo: z.boolean(),
  /** The description that the rows are ranked by. The user may have changed it since the import. */
  description: z.string().nullable(),
  /** The unlabelled rows that match the description best, each with its matching passage. */
  matches: z.array(rankedRowSchema),
  /** What the description's keywords find in the training rows that have been searched. */
  search: searchSummarySchema.nullable(),
  /** The current row, or null when all rows are done. `labels` holds the indices of the labels ticked so far. */
  shown: z
    .object({
      row: count,
      first: z.string(),
      second: z.string().nullable(),
      labels: z.array(count),
      highlight: highlightSchema.nullable(),
    })
    .nullable(),
});
export type LabellingView = z.infer<typeof labellingViewSchema>;

/** `open` means that some labels are ticked but the row is not finished, so it stays on the screen. */
export const labelStateSchema = z.enum(['open', 'given', 'skipped']);

export const labelAnswerSchema = z.strictObject({
  row: count,
  state: labelStateSchema,
  labels: z.array(count).max(labelKeys.length),
  by: labellerSchema,
});
export type LabelAnswer = z.infer<typeof labelAnswerSchema>;
