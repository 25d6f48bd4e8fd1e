// Counts the rows of one reading, good and bad. Every bad row is counted, the first ones are kept with their line;
// over 1 % stop the import: what is left out may be what differs.

import { keptRowErrors, maximumBadShare } from './limits.ts';
import { formatCount, invalid } from './source-failure.ts';
import type { ReadSummary, RowError, RowErrorKind, SourceNote, SourceNoteCode } from './source-types.ts';
import { noteOf } from '../../protocol/words/note-words.ts';

// So many bad rows are waited for before the share is judged in the middle of a file.
const earlyVerdict = 1000;

export class RowLog {
  rows = 0;
  #passed = 0;
  readonly #onRowError: 'stop' | 'skip';
  readonly #kept: RowError[] = [];
  readonly #counts = new Map<SourceNoteCode, { count: number; more: string }>();
  readonly #told: SourceNote[] = [];
  #bad = 0;
  #joined = 0;
  #formulaCells = 0;

  readonly #maximumShare: number;

  constructor(onRowError: 'stop' | 'skip', maximumShare = maximumBadShare) {
    this.#onRowError = onRowError;
    this.#maximumShare = maximumShare;
  }

  /** Throws Failure `data-invalid` when rows are not to be left out, or too many were. */
  reject(file: string, line: number, kind: RowErrorKind, message: string): void {
    this.#bad++;
    this.#passed++;
    if (this.#kept.length < keptRowErrors) this.#kept.push({ file, line, kind, message });
    if (this.#onRowError === 'stop') throw invalid(`${file}, line ${formatCount(line)}: ${message}`);
    if (this.#bad >= earlyVerdict) this.#checkShare();
  }

  /** The number of the row, from 0. */
  accept(fields: ReadonlyMap<string, string>): number {
    this.rows++;
    for (const value of fields.values()) {
      const first = value.charCodeAt(0);
      if (first === 0x3d || first === 0x40) this.#formulaCells++;
    }
    return this.#passed++;
  }

  /** A row that is none, though it looks like one. */
  passOver(): void {
    this.#passed++;
  }

  /** A good row that is no record itself: of a table that is joined. Bad ones of it count like all. */
  passJoined(): void {
    this.#joined++;
  }

  /** @param more As for `noteOf`; that of the first counts. */
  note(code: SourceNoteCode, count = 1, more = ''): void {
    const known = this.#counts.get(code);
    if (known === undefined) this.#counts.set(code, { count, more });
    else known.count += count;
  }

  /** What is said once, of all rows. */
  tell(note: SourceNote): void {
    this.#told.push(note);
  }

  /** At the end of the source. Throws Failure `data-invalid` over 1 %, `data-empty` is the caller's. */
  finish(): void {
    this.#checkShare();
  }

  summary(isComplete: boolean, sourceNotes: readonly SourceNote[] = []): ReadSummary {
    const notes = [...this.#counts].map(([code, { count, more }]) => noteOf(code, { count }, more));
    notes.push(...this.#told);
    if (this.#formulaCells > 0) notes.push(noteOf('formula-cells', { count: this.#formulaCells }));
    if (this.#bad > 0) notes.push(noteOf('row-errors', { count: this.#bad }, `Where: ${this.#places()}.`));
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
    throw invalid(
      `${formatCount(this.#bad)} of ${formatCount(seen)} rows cannot be read, more than 1 %: ${this.#places()}. ` +
        `The first, line ${formatCount(first.line)} of ${first.file}: ${first.message}`,
    );
  }

  #places(): string {
    const lines = this.#kept.slice(0, 5).map(({ line }) => `line ${formatCount(line)}`);
    return this.#bad > lines.length ? `${lines.join(', ')} and others` : lines.join(', ');
  }
}
