// Counts the good and bad rows of one read, and keeps the first bad ones with their line numbers. More than 1% bad rows stop the import,
// because omitting them could bias the data.

import type { Phrase, Wording } from '../../common/base/failure.ts';
import { englishOr, inEnglish } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { keptRowErrors, maximumBadShare } from './limits.ts';
import { invalid } from './source-failure.ts';
import type { ReadSummary, RowError, RowErrorKind, SourceNote, SourceNoteCode } from './source-types.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';

// Once this many rows are bad, the limit on their share is checked after each further one, without waiting for the end of the file.
const earlyCheckBadRows = 1000;

export class RowLog {
  rows = 0;
  #passed = 0;
  readonly #onRowError: 'stop' | 'skip';
  readonly #kept: RowError[] = [];
  readonly #counts = new Map<SourceNoteCode, { count: number; more: string }>();
  readonly #sourceWideNotes: SourceNote[] = [];
  /** The problem of the first bad row. */
  #firstProblem: Wording;
  #bad = 0;
  #joined = 0;
  #formulaCells = 0;

  readonly #maximumShare: number;

  constructor(onRowError: 'stop' | 'skip', maximumShare = maximumBadShare) {
    this.#onRowError = onRowError;
    this.#maximumShare = maximumShare;
  }

  /**
   * Records a bad row.
   * @param said The translatable form of `message`. Without it, translations name only the kind of the problem.
   * @throws Failure data-invalid if bad rows must not be skipped, or if there are too many.
   */
  reject(file: string, line: number, kind: RowErrorKind, message: string, said?: Phrase): void {
    const general =
      kind === 'annotation' ? sentence('failures.badAnnotation') : { code: `importProblems.rows.${kind}` };
    this.#firstProblem ??= englishOr(message, said ?? general);
    this.#bad++;
    this.#passed++;
    if (this.#kept.length < keptRowErrors) this.#kept.push({ file, line, kind, message });
    if (this.#onRowError === 'stop') throw invalid('atLine', { name: file, line, problem: this.#firstProblem });
    if (this.#bad >= earlyCheckBadRows) this.#checkShare();
  }

  get firstProblem(): Wording {
    return this.#firstProblem;
  }

  /** Records a good row and returns its row number, counted from 0. */
  accept(fields: ReadonlyMap<string, string>): number {
    this.rows++;
    for (const value of fields.values()) {
      const first = value.charCodeAt(0);
      if (first === 0x3d || first === 0x40) this.#formulaCells++;
    }
    return this.#passed++;
  }

  /** Skips a row that is not a record, while still advancing the row number. */
  skipRow(): void {
    this.#passed++;
  }

  /** Records a good row of a joined table, which is not a record itself. That table's bad rows count like any others. */
  countJoinedRow(): void {
    this.#joined++;
  }

  /**
   * Adds to the count of a note.
   * @param more Extra text, as for `noteOf`. Only that of the first call is used.
   */
  note(code: SourceNoteCode, count = 1, more = ''): void {
    const known = this.#counts.get(code);
    if (known === undefined) this.#counts.set(code, { count, more });
    else known.count += count;
  }

  /** Adds a note that applies once to the whole source. */
  tell(note: SourceNote): void {
    if (!this.#sourceWideNotes.some(({ message }) => message === note.message)) this.#sourceWideNotes.push(note);
  }

  /**
   * Call this at the end of the source. The caller is responsible for `data-empty`.
   * @throws Failure data-invalid if over 1% of the rows were bad.
   */
  finish(): void {
    this.#checkShare();
  }

  summary(isComplete: boolean, sourceNotes: readonly SourceNote[] = []): ReadSummary {
    const notes = [...this.#counts].map(([code, { count, more }]) => noteOf(code, { count }, more));
    notes.push(...this.#sourceWideNotes);
    if (this.#formulaCells > 0) notes.push(noteOf('formula-cells', { count: this.#formulaCells }));
    if (this.#bad > 0) notes.push(noteOf('row-errors', { count: this.#bad }, `See ${inEnglish(this.#places())}.`));
    return {
      rows: this.rows,
      rowErrors: this.#bad,
      firstRowErrors: [...this.#kept],
      formulaCells: this.#formulaCells,
      notes,
      sourceNotes,
      isComplete,
    };
  }

  #checkShare(): void {
    const [first] = this.#kept;
    const seen = this.rows + this.#joined + this.#bad;
    if (first === undefined || this.#bad <= seen * this.#maximumShare) return;
    throw invalid('tooManyBadRows', {
      bad: this.#bad,
      rows: seen,
      places: this.#places(),
      line: first.line,
      name: first.file,
      problem: this.#firstProblem,
    });
  }

  #places(): Wording {
    const lines = this.#kept.slice(0, 5).map(({ line }) => sentence('failures.line', { line }));
    return this.#bad > lines.length ? sentence('failures.andOtherLines', { lines }) : lines;
  }
}
