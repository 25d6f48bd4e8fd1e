// What a hospital may choose as a source, what is found out about it before it is read, and what reading it gives.
// Everything here but `fields` may be shown: names of files and columns, counts and line numbers, never a value.

import type { Encoding, HiddenRows, SourceKind } from '../../protocol/datasets/source-kinds.ts';

export type { Encoding, SourceKind } from '../../protocol/datasets/source-kinds.ts';

export type ReadOptions = {
  readonly kind?: SourceKind | undefined;
  readonly encoding?: Encoding | undefined;
  /** One character. */
  readonly delimiter?: string | undefined;
  readonly hasHeader?: boolean | undefined;
  /** Of a workbook; the first that holds a table when none is named. */
  readonly sheet?: string | undefined;
  /** Rows of a workbook that a filter or a person hid; left out and counted unless they are asked for. */
  readonly hiddenRows?: HiddenRows | undefined;
  /** Only these columns are given out. Parquet reads nothing else. */
  readonly columns?: readonly string[] | undefined;
  /** Names of columns that a person typed: a first row that holds them is the header, whatever it looks like. */
  readonly named?: readonly string[] | undefined;
  /** Offsets count the characters of these texts: they are given as they are written, with their markup, escapes and accents. */
  readonly isVerbatim?: boolean | undefined;
  /** A conversation that ends with the user's turn is to be answered; else what follows its last answer is left out. */
  readonly isToAnswer?: boolean;
  /** A row that cannot be read stops the import, or is counted and left out (the default; over 1 % still stop it). */
  readonly onRowError?: 'stop' | 'skip' | undefined;
};

export type RowErrorKind =
  | 'ragged'
  | 'quote'
  | 'letter'
  | 'nul'
  | 'not-json'
  | 'not-an-object'
  | 'too-deep'
  | 'too-many-columns'
  | 'messages'
  | 'repeated-id'
  | 'attachment'
  | 'reference'
  | 'too-long'
  | 'annotation'
  | 'encoding';

/** `message` is a sentence without a subject: what is wrong with the row, and what to do. */
export type RowError = {
  readonly file: string;
  readonly line: number;
  readonly kind: RowErrorKind;
  readonly message: string;
};

export const sourceNoteCodes = [
  'encoding-guessed',
  'no-header',
  'title-rows',
  'columns-renamed',
  'short-rows',
  'footer-rows',
  'header-again',
  'page-rows',
  'quotes-over-lines',
  'wrong-letters',
  'saved-twice',
  'marked-up',
  'no-value',
  'cut-short',
  'sheet',
  'hidden-sheets',
  'hidden-rows',
  'hidden-rows-read',
  'lines-joined',
  'lines-apart',
  'lines-missing',
  'escapes',
  'decoded',
  'blobs-left-out',
  'repeating-forms',
  'empty-parts',
  'parts-without-names',
  'scans',
  'hidden-text',
  'unknown-signs',
  'parts-left-out',
  'pictures',
  'page-heads',
  'text-cut',
  'other-files',
  'file-table',
  'extension',
  'formula-cells',
  'conversations-flattened',
  'nested-left-out',
  'several-kinds',
  'more-pages',
  'links-left-out',
  'without-text',
  'entered-in-error',
  'older-versions',
  'deleted',
  'superseded',
  'without-person',
  'outside-references',
  'attachments-left-out',
  'ids-unchecked',
  'row-errors',
  'not-accepted',
  'spans-rejected',
  'several-annotations',
  'annotations-left-out',
  'spans-in-parts',
] as const;
export type SourceNoteCode = (typeof sourceNoteCodes)[number];

/** `message` is for a terminal; a screen has words of its own for the code, with the names and counts of `args`. */
export type SourceNote = {
  readonly code: SourceNoteCode;
  readonly message: string;
  readonly args: Readonly<Record<string, string | number>>;
};

export type ReadSummary = {
  readonly rows: number;
  readonly rowErrors: number;
  /** The first twenty. */
  readonly firstRowErrors: readonly RowError[];
  /** Cells that begin with = or @. They are text and never run. */
  readonly formulaCells: number;
  /** What was found while reading; `sourceNotes` is what was known before. */
  readonly notes: readonly SourceNote[];
  readonly sourceNotes: readonly SourceNote[];
  /** False when the reading was stopped, by a failure or by the reader of the rows. */
  readonly isComplete: boolean;
};

export type ReadControls = {
  readonly signal?: AbortSignal | undefined;
  /** Bytes as they are on disk; for each piece that was read. */
  readonly onProgress?: ((bytesDone: number, bytesTotal: number, rows: number) => void) | undefined;
  /** Called once, whichever way the reading ends. */
  readonly onFinish?: ((summary: ReadSummary) => void) | undefined;
};

/** `line` counts from 1 in the file called `file`; for CSV it is where the row ends, for Parquet the row's number. */
export type SourceRecord = {
  readonly file: string;
  readonly line: number;
  readonly fields: ReadonlyMap<string, string>;
  /** By column, the whole number that a cell of a workbook stores where it shows something else. */
  readonly stored?: ReadonlyMap<string, string>;
};
/** `row` counts the rows of the source from 0, also those that cannot be read: a split file names rows by it. */
export type NumberedRecord = SourceRecord & { readonly row: number };

export type ColumnType = 'text' | 'number' | 'date' | 'boolean' | 'list' | 'empty';
export type SourceColumn = {
  readonly name: string;
  /** How many of the sampled rows hold something in the column. */
  readonly examples: number;
  readonly type: ColumnType;
  /** Different values among those. */
  readonly distinct: number;
  readonly averageCharacters: number;
  /** Where its cells are lists of labels: how many different ones those have. */
  readonly listed?: number;
  readonly hasSpans?: true;
};

export type SourceReport = {
  readonly kind: SourceKind;
  /** Null for Parquet, whose text is always UTF-8. */
  readonly encoding: Encoding | null;
  readonly delimiter?: string;
  readonly hasHeader?: boolean;
  /** Of a workbook, the one that is read first; else none. */
  readonly sheets: readonly string[];
  /** They have the same columns, and can be read as one table. */
  readonly hasAlikeSheets: boolean;
  readonly columns: readonly (SourceColumn & {
    /** The class of identifier that most of its values hold, where at least every fifth does. */
    readonly identifier: { readonly class: string; readonly share: number } | null;
  })[];
  /** Exact for Parquet and small files, else reckoned from the sample. */
  readonly rowsEstimate: number;
  readonly rowsSampled: number;
  readonly sizeBytes: number;
  readonly confidence: 'high' | 'medium' | 'low';
  readonly notes: readonly SourceNote[];
};
