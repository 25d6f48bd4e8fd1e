// The specification of a task: its input shape, target, defaults, unsupported features and display texts. The code that encodes, trains and
// evaluates each task is in src-enclave/ml/tasks, and docs/developing.md explains how to add one.

import type { ResultLanguage } from '../../i18n/result-numbers.ts';
import type { Edit } from './spans/offsets.ts';
import type { Remark, WordCuts } from './spans/span-cell.ts';
import type { FieldValue } from './fields/form.ts';

/** The role of a column, named after the flag that selects it. */
export type ColumnRole = 'text' | 'pair' | 'label' | 'answer';

/** One of a text's several labels, as an index into the task's labels. A span also has offsets, and a field its value. */
export type Annotation = {
  readonly label: number;
  readonly start?: number;
  readonly end?: number;
  readonly value?: FieldValue;
};

/** The training target of one row. */
export type RowTarget = {
  /** The index of the row's class. Null unless the task has exactly one class per row. */
  readonly label: number | null;
  /** The completion to generate. Null if the row has none. */
  readonly answer: string | null;
  readonly annotations?: readonly Annotation[];
};

/** Converts a table cell to a target. The intermediate form is the "outcome", the single string that a dataset's rows store. */
export type TargetSpec = {
  readonly kind: 'class' | 'labels' | 'text' | 'spans' | 'fields';
  /** The number of different labels without which there is nothing to learn. */
  readonly minLabels: number;
  /** True if several columns of a table can make up one target. */
  readonly takesSeveralColumns: boolean;
  /** Converts a cell to an outcome, which is empty if the row has no target. */
  readonly read: (cell: string) => string;
  readonly labelsIn: (outcome: string) => readonly string[];
  readonly renamed: (outcome: string, rename: (label: string) => string) => string;
  readonly numbered: (outcome: string, numberOf: (label: string) => number) => RowTarget;
  /** Present if the target holds offsets into the text, which must then be read unaltered. */
  readonly offsets?: {
    /**
     * Replaces `read`, and validates the cell against its text. `wrong` is an error message without a subject; `remarks` are note codes.
     */
    readonly checked: (
      cell: string,
      text: string,
    ) =>
      | { readonly outcome: string; readonly remarks: readonly Remark[]; readonly cuts: WordCuts }
      | { readonly wrong: string };
    /** Returns the text with the outcome marked up in it. */
    readonly shown: (outcome: string, text: string) => string;
    readonly moved: (outcome: string, edits: readonly Edit[]) => string;
  };
};

/** The features that not every task supports. */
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
  | 'fine-tuning'
  | 'system-prompt';

type TaskWords = {
  /** The task's name in reports. */
  readonly name: string;
  /** The task's entry in the choice "What should be learned?" */
  readonly choice: string;
  /** A one-line example, shown below that entry. */
  readonly example: string;
  /** Says what the model learned, on the page for colleagues. `labels` is a list joined with "or". */
  readonly learned: (labels: string) => string;
  readonly use: string;
};

export type TaskSpec = {
  /** The input shape. For `pair`, the longer of the two texts is truncated first. For `context`, only the context is truncated. */
  readonly input: 'text' | 'question' | 'conversation' | 'pair' | 'context';
  readonly target: TargetSpec;
  readonly columns: readonly ColumnRole[];
  /** The default column names, used if the user gives none. */
  readonly usualColumns?: Readonly<Partial<Record<ColumnRole, string>>>;
  /** The window size in tokens. Null if a text is always read as one sequence. */
  readonly window: number | null;
  /** What every new model of this task records about how it reads texts (common/options/reading.ts). */
  readonly reading?: { readonly truncation?: 'middle'; readonly tagger?: 'window' };
  /** The kind of base model that the task needs, if it cannot use both. */
  readonly needs?: 'encoder' | 'decoder';
  /** What a trained model can be exported as, besides its adapter. Null if only Cloister can apply it. */
  readonly exportsAs: 'classifier' | 'generator' | null;
  readonly defaults: {
    /** The batch size for a large dataset. The learning rate assumes this batch size. */
    readonly batch: number;
    readonly learningRate: number;
    /** The minimum number of steps. With fewer, an adapter stays close to its initial values whatever the batch size. */
    readonly enoughSteps: number;
    /** The maximum number of epochs for a small dataset. With more, the model memorises the rows. */
    readonly maxEpochs: number;
    /** A prefix or a split model learns more slowly than LoRA on all layers. This factor multiplies their `enoughSteps` and `maxEpochs`. */
    readonly slowLearnerFactor?: number | undefined;
    /** The default LoRA targets. If absent, they are the query and value projections. */
    readonly targets?: 'all';
    /** The LoRA targets where more parameters cost little: in a small model, and on the server of a split study. */
    readonly targetsIfCheap?: 'all' | undefined;
    /** If set, a small dataset gets the smallest batches before it gets more epochs, which would overfit. */
    readonly shrinksBatchesFirst?: true;
    /** If set, a loss that stays level shows that fine-tuning has diverged, as a rising one always does. */
    readonly canPlateau?: true;
    /** The epochs over a large dataset. The default is 3. */
    readonly epochs?: number;
    /** The learning rate of P-tuning v2, if the task has its own. */
    readonly prefixRate?: number;
    /** The virtual tokens of P-tuning v2, if the task has its own number. Runs and studies record it. */
    readonly prefixTokens?: number;
    /**
     * If set, LoRA's steps under secure aggregation grow up to `maxRows` rows, so that a large dataset needs only `ampleSteps` of them.
     * Every hospital sends a whole gradient in each step, so this limits the traffic.
     */
    readonly secureSteps?: { readonly maxRows: number; readonly ampleSteps: number } | undefined;
  };
  readonly lacks: readonly Feature[];
  /** A one-line description for the terminal. */
  readonly summary: string;
  readonly words: Readonly<Record<ResultLanguage, TaskWords>>;
};
