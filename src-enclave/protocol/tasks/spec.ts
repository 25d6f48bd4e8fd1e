// What a task is, as plain data: a shape of input, a target, its defaults, what it cannot do, and its words. The code that encodes,
// trains and judges for it stands in src-enclave/tasks. docs/changing.md says how to add one.

import type { ResultLanguage } from '../words/result-numbers.ts';
import type { Edit } from './spans/offsets.ts';

/** By the flag that names it. */
export type ColumnRole = 'text' | 'pair' | 'label' | 'answer';

/** One of several labels of a text, by its number among the task's labels. */
export type Annotation = { readonly label: number; readonly start?: number; readonly end?: number };

/** What is to be learned of one row. */
export type RowTarget = {
  /** The number of its class; null where it has not exactly one. */
  readonly label: number | null;
  /** The completion; null where none is written. */
  readonly answer: string | null;
  readonly annotations?: readonly Annotation[];
};

/** How a cell becomes a target. Between the two it is an outcome: one string, as the rows of a dataset store it. */
export type TargetSpec = {
  readonly kind: 'class' | 'labels' | 'text' | 'spans';
  /** Blank where the row has none. */
  readonly read: (cell: string) => string;
  readonly labelsIn: (outcome: string) => readonly string[];
  readonly renamed: (outcome: string, rename: (label: string) => string) => string;
  readonly numbered: (outcome: string, numberOf: (label: string) => number) => RowTarget;
  /** Of a target that points into its text, which is then read as it is written. */
  readonly offsets?: {
    /** In the place of `read`. `wrong` is a sentence without a subject; `remarks` are codes of notes. */
    readonly checked: (
      cell: string,
      text: string,
    ) => { readonly outcome: string; readonly remarks: readonly string[] } | { readonly wrong: string };
    /** The text with the outcome marked in it. */
    readonly shown: (outcome: string, text: string) => string;
    readonly moved: (outcome: string, edits: readonly Edit[]) => string;
  };
};

/** What not every task can do. */
export type Feature =
  | 'trial'
  | 'labelling'
  | 'split'
  | 'head-first'
  | 'folds'
  | 'restarts'
  | 'label-counts'
  | 'published-classifier'
  | 'mistakes'
  | 'system-prompt';

type TaskWords = {
  /** In reports. */
  readonly name: string;
  /** An answer to "What should be learned?" */
  readonly choice: string;
  readonly example: string;
  /** For colleagues; `labels` are listed with "or". */
  readonly learned: (labels: string) => string;
  readonly use: string;
};

export type TaskSpec = {
  /** `pair`: two texts, of which the longer is cut first. `context`: a question, and a text that alone is cut. */
  readonly input: 'text' | 'question' | 'conversation' | 'pair' | 'context';
  readonly target: TargetSpec;
  readonly columns: readonly ColumnRole[];
  /** Where nobody names them. */
  readonly usualColumns?: Readonly<Partial<Record<ColumnRole, string>>>;
  /** Tokens of a window; null where a text is always one sequence. */
  readonly window: number | null;
  readonly defaults: {
    /** Rows in a step where there are plenty; the rate is for batches of this size. */
    readonly batch: number;
    readonly learningRate: number;
    /** Fewer leave an adapter near its start, however many rows were in each. */
    readonly enoughSteps: number;
    /** That few rows are worth: with more, a model learns them by heart. */
    readonly mostEpochs: number;
    /** Left out: LoRA acts on the query and the value. */
    readonly targets?: 'all';
  };
  readonly lacks: readonly Feature[];
  /** For the terminal. */
  readonly summary: string;
  readonly words: Readonly<Record<ResultLanguage, TaskWords>>;
};
