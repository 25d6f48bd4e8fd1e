// Parses each row's target during one read of a source. Targets with offsets into the text are validated against it, and any warnings are
// reported with the first affected rows.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { TargetSpec } from '../../common/schemas/tasks/spec.ts';
import { type DataNote, type NoteCode, noteOf } from '../../common/i18n/note-messages.ts';
import type { PlausibilityCheck } from './plausibility.ts';
import { hashOf } from '../readers/column-stats.ts';
import type { NumberedRecord } from '../readers/source-types.ts';

const namedRows = 5;
/** The number of texts that are remembered for finding repeats with other spans. No import or run accepts more rows. */
const maxRememberedTexts = 5_000_000;

export class RowOutcomes {
  readonly #target: TargetSpec;
  readonly #remarked = new Map<NoteCode, { count: number; readonly rows: number[] }>();
  readonly #check: PlausibilityCheck | undefined;
  /** The hash of each text's outcome, by a hash of the text. */
  readonly #outcomes = new Map<number, number>();

  constructor(target: TargetSpec, check?: PlausibilityCheck) {
    this.#target = target;
    this.#check = check;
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
      throw failureFor('data-invalid', 'atRow', {
        row: String(row + 1),
        name: file,
        line: String(line),
        problem: checked.wrong,
      });
    this.#check?.addSpans(checked.cuts);
    for (const code of [
      ...checked.remarks,
      ...(this.#isContradicted(text, checked.outcome) ? (['spans-differ'] as const) : []),
    ]) {
      const seen = this.#remarked.get(code) ?? { count: 0, rows: [] };
      if (seen.count++ < namedRows) seen.rows.push(row + 1);
      this.#remarked.set(code, seen);
    }
    return checked.outcome;
  }

  /** True if an earlier row has the same text with other spans. */
  #isContradicted(text: string, outcome: string): boolean {
    // One 32-bit hash would collide among this many texts, so the length and a hash of the middle are added.
    const middle = text.length >> 1;
    const key = hashOf(text) * 2 ** 20 + ((hashOf(text.slice(middle, middle + 32)) + text.length) & 0xfffff);
    const [earlier, own] = [this.#outcomes.get(key), hashOf(outcome)];
    if (earlier === undefined && this.#outcomes.size < maxRememberedTexts) this.#outcomes.set(key, own);
    return earlier !== undefined && earlier !== own;
  }

  get notes(): readonly DataNote[] {
    return [...this.#remarked].map(([code, { count, rows }]) => {
      const args = { count, rows: `${rows.join(', ')}${count > rows.length ? ', …' : ''}` };
      return noteOf(code, args);
    });
  }
}
