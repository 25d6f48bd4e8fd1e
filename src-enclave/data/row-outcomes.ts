// Parses each row's target during one read of a source. Targets with offsets into the text are validated against it, and any warnings are
// reported with the first affected rows.

import { Failure } from '../base/failure.ts';
import type { TargetSpec } from '../protocol/tasks/spec.ts';
import { type DataNote, noteOf } from '../protocol/words/note-words.ts';
import type { NumberedRecord } from './readers/source-types.ts';

const namedRows = 5;

export class RowOutcomes {
  readonly #target: TargetSpec;
  readonly #remarked = new Map<string, { count: number; readonly rows: number[] }>();

  constructor(target: TargetSpec) {
    this.#target = target;
  }

  /**
   * Returns a row's target, which is blank if the row has none.
   * @throws Failure data-invalid.
   */
  of(cell: string, text: string, { row, file, line }: NumberedRecord): string {
    const { offsets, read } = this.#target;
    if (offsets === undefined || cell.trim() === '' || text.trim() === '') return read(cell);
    const checked = offsets.checked(cell, text);
    if ('wrong' in checked)
      throw new Failure('data-invalid', `Row ${row + 1} (${file}, line ${line}): ${checked.wrong}`);
    for (const code of checked.remarks) {
      const seen = this.#remarked.get(code) ?? { count: 0, rows: [] };
      if (seen.count++ < namedRows) seen.rows.push(row + 1);
      this.#remarked.set(code, seen);
    }
    return checked.outcome;
  }

  get notes(): readonly DataNote[] {
    return [...this.#remarked].map(([code, { count, rows }]) => {
      const args = { count, rows: `${rows.join(', ')}${count > rows.length ? ', …' : ''}` };
      return noteOf(code, args);
    });
  }
}
