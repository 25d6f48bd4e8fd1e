// Works out what a table's rows would be without one file, from what the other files said about them.

import { expectDefined } from '../../../common/base/expect.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { hasOffsets } from '../../../common/schemas/tasks/index.ts';
import { rowsOf } from '../card-facts.ts';
import type { Store } from '../versions/earlier-imports.ts';
import { textKey } from '../same-letter.ts';
import type { PooledRow } from '../stored-rows.ts';
import { type Contribution, type ListedFile, recordedContributions } from './dataset-files.ts';
import { mergedOutcome } from './empty-cells.ts';
import type { Ancestor } from './table-lineage.ts';

/** A row that the other files keep in the dataset. */
export type Replayed = {
  /** The first of those files that has the row, and the row's number in it. */
  origin: { readonly file: number; readonly sourceRow: number | undefined };
  /** The row as the last file that gave its text left it, and that file. */
  latest?: { readonly letter: PooledRow; readonly file: ListedFile };
  outcome: string;
  /** The labels or fields that an earlier file may still fill. It is absent until a file gives a value. */
  unknown?: readonly string[];
};

export class FileReplay {
  readonly #store: Store;
  readonly #card: DatasetCard;
  readonly #ancestors: readonly Ancestor[];

  constructor(store: Store, card: DatasetCard, ancestors: readonly Ancestor[]) {
    this.#store = store;
    this.#card = card;
    this.#ancestors = ancestors;
  }

  /** Returns rows of the newest table as they were in a version. */
  async rowsIn(version: number, rows: readonly number[]): Promise<Map<number, PooledRow>> {
    const { card, positionOf } = this.#ancestor(version);
    const wanted = new Map(rows.map((row) => [positionOf(row), row]));
    const found = new Map<number, PooledRow>();
    for await (const stored of rows.length === 0 ? [] : this.#store.datasets.allRows(card)) {
      const row = wanted.get(stored.row);
      if (row !== undefined) found.set(row, stored);
    }
    return found;
  }

  /** Without a record, a file is taken to have brought the rows that are new or different in its version. */
  async contributionsOf({ place, version, changed }: ListedFile): Promise<Map<number, Contribution>> {
    if (place !== null) return recordedContributions(this.#store.vault, place);
    const { positionOf } = this.#ancestor(version);
    const previous = this.#ancestors.findLast(({ card }) => card.version < version);
    const rows = Array.from({ length: rowsOf(this.#card) }, (_, row) => row).filter(
      (row) => positionOf(row) !== undefined,
    );
    const added = rows.filter((row) => previous?.positionOf(row) === undefined);
    const contributions = new Map<number, Contribution>(added.map((row) => [row, { gives: 'value' }]));
    if (previous === undefined || changed === 0) return contributions;
    const after = await this.rowsIn(version, rows);
    for (const [row, before] of await this.rowsIn(previous.card.version, rows)) {
      const now = after.get(row) ?? before;
      if (now.outcome !== before.outcome) contributions.set(row, { gives: 'value' });
      else if (textKey(now) !== textKey(before)) contributions.set(row, { gives: 'text' });
    }
    return contributions;
  }

  /** Returns those of the rows that the files in use keep. It goes back from the newest file, and reads only the versions that it needs. */
  async replay(files: readonly ListedFile[], rows: ReadonlySet<number>): Promise<Map<number, Replayed>> {
    const kept = new Map<number, Replayed>();
    const retracted = new Set<number>();
    for (const file of files.toReversed()) {
      const isInUse = file.state === 'in-use';
      if (!isInUse && file.place === null) continue;
      const contributions = await this.contributionsOf(file);
      const needed: number[] = [];
      for (const [row, { gives, sourceRow }] of contributions) {
        if (gives === 'refusal' || (gives === 'retraction' && isInUse)) retracted.add(row);
        if (!isInUse || !rows.has(row) || retracted.has(row)) continue;
        const state: Replayed = { outcome: unfilled, ...kept.get(row), origin: { file: file.number, sourceRow } };
        kept.set(row, state);
        if (gives === 'value' ? state.unknown?.length !== 0 : gives === 'text' && !state.latest) needed.push(row);
      }
      for (const [row, letter] of await this.rowsIn(file.version, needed)) {
        const state = expectDefined(kept.get(row), 'replayed row');
        const { gives, unknown = [] } = expectDefined(contributions.get(row), 'contribution');
        state.latest ??= { letter, file };
        const fitsText = !hasOffsets(this.#card.task) || letter.first === state.latest.letter.first;
        if (gives === 'value' && letter.outcome !== unfilled && fitsText) this.#fill(state, letter.outcome, unknown);
      }
    }
    return kept;
  }

  #fill(state: Replayed, stored: string, unknown: readonly string[]): void {
    // What the version has in the file's empty cells came from other files.
    const given = mergedOutcome(this.#card, stored, unknown, unfilled);
    state.outcome = state.unknown ? mergedOutcome(this.#card, state.outcome, state.unknown, given) : given;
    state.unknown = state.unknown?.filter((name) => unknown.includes(name)) ?? unknown;
  }

  #ancestor(version: number): Ancestor {
    return expectDefined(
      this.#ancestors.find(({ card }) => card.version === version),
      'version of a file',
    );
  }
}
