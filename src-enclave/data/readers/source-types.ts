// Types for reading a data source: the options, the report from inspecting it, and the records and summary from reading it. Everything here
// except a record's `fields`, `stored` and `identifiers` may be shown to the user, since it holds only file and column names, counts and line numbers.

import type { FileJoin } from '../../common/schemas/datasets/file-join.ts';
import type { ReaderVersion } from '../../common/schemas/datasets/reader-version.ts';
import type { RedcapPlace } from '../../common/schemas/datasets/redcap-keys.ts';
import type { Encoding, HiddenRows, SourceKind } from '../../common/schemas/datasets/source-kinds.ts';
import type { OwnIdentifier } from './own-identifiers.ts';

export type { Encoding, SourceKind } from '../../common/schemas/datasets/source-kinds.ts';

export type ReadOptions = {
  readonly kind?: SourceKind | undefined;
  readonly encoding?: Encoding | undefined;
  /** The field delimiter, which must be one character. */
  readonly delimiter?: string | undefined;
  readonly hasHeader?: boolean | undefined;
  /** The workbook sheet to read. Defaults to the first that holds a table. */
  readonly sheet?: string | undefined;
  /** How to treat workbook rows that are hidden by a filter or manually. By default they are skipped and counted. */
  readonly hiddenRows?: HiddenRows | undefined;
  /** The table to join to a folder of documents, by its absolute path or its path within the folder. */
  readonly fileTable?: string | undefined;
  /** The table's column that names the documents. Null says that none of the uncertain columns does. */
  readonly fileColumn?: string | null | undefined;
  /** The rules by which a resumed run read the file when it began. Defaults to the current ones. */
  readonly readerVersion?: ReaderVersion | undefined;
  /** If set, only these columns are returned. The Parquet reader then skips columns that it does not need. */
  readonly columns?: readonly string[] | undefined;
  /** If true, each record lists its `identifiers`, including those in columns that are not returned. */
  readonly listsIdentifiers?: boolean | undefined;
  /** Column names that the user typed. A leading row that contains them is the header, however it looks. */
  readonly named?: readonly string[] | undefined;
  /** The columns with the fields of a form. Their values belong to the letter of their own REDCap event. */
  readonly formColumns?: readonly string[] | undefined;
  /** The columns whose values may be codes. A JSON number in them keeps its trailing zeros. */
  readonly codes?: readonly string[] | undefined;
  /**
   * If true, texts are returned exactly as written, with their markup, escapes and accents, because span offsets refer to them. The
   * first of the `named` columns, or else of `columns`, must be that text.
   */
  readonly isVerbatim?: boolean | undefined;
  /**
   * If true, a conversation that ends with a user turn is kept whole, to be answered. Otherwise the turns after the last assistant response
   * are dropped.
   */
  readonly isToAnswer?: boolean;
  /** The column with the responses that a generative model learns. They keep their HTML, and rows marked as bad are left out. */
  readonly response?: string | undefined;
  /** True if an empty cell of a label or a form field means that the value is unknown, and false if it means that none applies. */
  readonly isEmptyUnknown?: boolean | undefined;
  /** Returns true for a record that must not be yielded. It still has its row number. */
  readonly skips?: ((record: SourceRecord, row: number) => boolean) | undefined;
  /** Whether an unreadable row stops the import, or is counted and skipped (the default). More than 1% of them stop it in either case. */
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

/** An unreadable row. `message` is shown after the file name and line number, and says what is wrong and what to do. */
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
  'field-copied',
  'empty-parts',
  'parts-without-names',
  'scans',
  'scanned-pages',
  'hidden-text',
  'unknown-signs',
  'parts-left-out',
  'pictures',
  'page-heads',
  'text-cut',
  'other-files',
  'files-not-read',
  'file-table',
  'extension',
  'formula-cells',
  'conversations-flattened',
  'rows-excluded',
  'responses-excluded',
  'earlier-reading',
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
  'spans-unlabelled',
  'other-layers',
  'features-left-out',
  'span-columns',
  'tags-unnamed',
  'offsets-bytes',
  'offsets-graphemes',
  'annotators-agree',
  'annotators-one',
  'annotators-differ',
  'annotators-curated',
] as const;
export type SourceNoteCode = (typeof sourceNoteCodes)[number];

/** A note about a source. `message` is for the terminal; screens build their own text from `code` and the names and counts in `args`. */
export type SourceNote = {
  readonly code: SourceNoteCode;
  readonly message: string;
  readonly args: Readonly<Record<string, string | number>>;
};

export type ReadSummary = {
  readonly rows: number;
  readonly rowErrors: number;
  /** The first twenty row errors. */
  readonly firstRowErrors: readonly RowError[];
  /** The number of cells that begin with = or @. They are treated as text and never evaluated. */
  readonly formulaCells: number;
  /** The notes that arose while reading; `sourceNotes` are those from identifying the source. */
  readonly notes: readonly SourceNote[];
  readonly sourceNotes: readonly SourceNote[];
  /** False if reading was stopped early, by a failure or by the consumer of the rows. */
  readonly isComplete: boolean;
};

export type OtherSheet = { readonly sheet: string; readonly column: string };

/** Receives what a source says about its patients' consent (consent-watch.ts). */
export type ConsentObserver = {
  /** Receives each record before its columns are selected. */
  addRecord(record: SourceRecord, row: number): void;
  /** Receives a row of a folder's table whose letter is missing or has no text. */
  addWithoutLetter?(fields: SourceRecord['fields']): void;
  /** Receives a hidden row of a workbook, which is skipped. */
  addHidden?(record: SourceRecord): void;
  /** Receives a sheet of a workbook that is not read, but may record decisions. */
  addOtherSheet?(found: OtherSheet): void;
  /** Receives the number of rows of a folder's table that cannot be read. */
  addUnreadableRows?(count: number): void;
  /** Receives the Consent and Patient resources of a FHIR export, among others, before the first record. */
  addResource(resource: object): void;
  /** Receives a line of a FHIR export that may hold a Consent, but cannot be parsed. */
  addUnreadable?(): void;
  /** True if a column must be read although it was not selected. */
  needs(column: string): boolean;
};

/** One version of a FHIR resource. `reference` is such as `DocumentReference/n2`, and fhir-versions.ts defines `recency`. */
export type ResourceVersion = { readonly reference: string; readonly recency: number };

/** Receives what a FHIR export says about the letters and patients of earlier exports. All links arrive before the first record. */
export type RevisionObserver = {
  /** Receives a resource that was entered in error, deleted or replaced. */
  addRetraction(resource: ResourceVersion): void;
  /** Receives two IDs of one patient. */
  addLink(patientId: string, otherId: string): void;
  /** Receives another value by which a patient is known, possibly several times. */
  addIdentifier?(patientId: string, value: string): void;
};

export type ReadControls = {
  readonly revisions?: RevisionObserver | undefined;
  readonly consent?: ConsentObserver | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called after each chunk, with byte counts as on disk. */
  readonly onProgress?: ((bytesDone: number, bytesTotal: number, rows: number) => void) | undefined;
  /** Called once, however the reading ends. */
  readonly onFinish?: ((summary: ReadSummary) => void) | undefined;
};

/**
 * One record of a source. `line` counts from 1 within `file`; for CSV it is the line on which the row ends, and for Parquet the row number.
 */
export type SourceRecord = {
  readonly file: string;
  readonly line: number;
  readonly fields: ReadonlyMap<string, string>;
  /** The group heading above each column that has one. */
  readonly groups?: ReadonlyMap<string, string>;
  /** For workbook cells that display something other than their stored integer, that integer by column. */
  readonly stored?: ReadonlyMap<string, string>;
  /** Set if the line of a text table ended early (`short`) or had empty fields after the last column (`long`). */
  readonly uneven?: 'short' | 'long';
  /** Present for a FHIR resource with an ID. It must never be shown. */
  readonly resource?: ResourceVersion;
  /** Present in a REDCap export with events or repeating instruments. */
  readonly place?: RedcapPlace;
  /** The cells of all rows of the same REDCap record. They must never be shown. */
  readonly recordRows?: readonly ReadonlyMap<string, string>[];
  /** What decides whether a FHIR resource is covered by its patient's consent. It must never be shown. */
  readonly document?: { readonly patientId: string; readonly date: string; readonly isRestricted: boolean };
  /** The other IDs of the record's patient, from FHIR's `Patient.link`. They must never be shown. */
  readonly linkedIds?: readonly string[];
  /** The names and numbers to redact from the record's texts, if `listsIdentifiers` is set. */
  readonly identifiers?: readonly OwnIdentifier[];
};
/** A record with its row number, by which split files refer to it. `row` counts from 0 and includes unreadable rows. */
export type NumberedRecord = SourceRecord & {
  readonly row: number;
  /** The labels or form fields whose own cells are empty. It is set only if an empty cell means that the value is unknown. */
  readonly unknown?: string[];
};

export type ColumnType = 'text' | 'number' | 'date' | 'boolean' | 'list' | 'empty';
export type SourceColumn = {
  readonly name: string;
  /** The number of sampled rows that have a value in this column. */
  readonly examples: number;
  readonly type: ColumnType;
  /** The number of distinct values in those rows. */
  readonly distinct: number;
  readonly averageCharacters: number;
  /** The number of distinct labels, if the cells are lists of labels. */
  readonly listed?: number;
  /** The length of the lists, if they are multi-hot vectors. */
  readonly positions?: number;
  readonly hasSpans?: true;
};

export type SourceReport = {
  readonly kind: SourceKind;
  /** The text encoding. Null for Parquet and workbooks, where there is none to choose. */
  readonly encoding: Encoding | null;
  readonly delimiter?: string;
  readonly hasHeader?: boolean;
  /** A workbook's sheet names, starting with the one that is read. Empty for other sources. */
  readonly sheets: readonly string[];
  /** True if several sheets have the same columns and can be read as one table. */
  readonly hasAlikeSheets: boolean;
  readonly columns: readonly (SourceColumn & {
    /** The column's most frequent identifier class. Null unless at least a fifth of its values contain it. */
    readonly identifier: { readonly class: string; readonly share: number } | null;
    /** Present if the column is named like a record ID, but its values are identifiers. */
    readonly hasIdentifyingIds?: true;
  })[];
  readonly join?: FileJoin;
  /** The number of rows. It is exact for Parquet and small files, and otherwise estimated from the sample. */
  readonly rowsEstimate: number;
  readonly rowsSampled: number;
  readonly sizeBytes: number;
  readonly confidence: 'high' | 'medium' | 'low';
  readonly notes: readonly SourceNote[];
};
