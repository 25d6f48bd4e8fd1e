// Counts the rows that are used for training and testing. A dataset card also counts unfilled forms and added rows without a
// value, because they are stored for review. These counts are shown only on this computer.

import { computedOnce } from '../../common/base/computed-once.ts';
import { mayReadRows } from '../../security/confinement/row-guard.ts';
import type { DatasetCard, DatasetRow, DatasetView } from '../../common/schemas/datasets/dataset.ts';
import { unfilled } from '../../common/schemas/tasks/fields/index.ts';

type Counts = NonNullable<DatasetView['filled']>;

export class FilledForms {
  readonly #rows: (card: DatasetCard) => AsyncIterable<DatasetRow>;
  /** The counts by content hash and revision of the register, so that a version is read again only after a change. */
  readonly #known = new Map<string, Promise<Counts>>();

  constructor(rows: (card: DatasetCard) => AsyncIterable<DatasetRow>) {
    this.#rows = rows;
  }

  /**
   * Returns null if all rows have a value, or if this process may not read rows.
   * @throws Failure dataset-damaged, dataset-missing.
   */
  async of(card: DatasetCard, revision: string): Promise<Counts | null> {
    if (!mayReadRows()) return null;
    const key = `${card.dataset} ${card.contentSha256} ${revision}`;
    const counts = await computedOnce(this.#known, key, async () => await this.#count(card));
    return counts.unfilled === 0 ? null : counts;
  }

  async #count(card: DatasetCard): Promise<Counts> {
    const counts = { rows: { train: 0, validation: 0, test: 0 }, unfilled: 0 };
    // A row without a patient ID counts as one person, as it does in DP-SGD.
    const people = new Set<string | number>();
    for await (const row of this.#rows(card)) {
      if (row.outcome === unfilled) {
        counts.unfilled++;
        continue;
      }
      counts.rows[row.part]++;
      if (row.part === 'train') people.add(row.person ?? counts.rows.train);
    }
    return { ...counts, trainingPeople: people.size };
  }
}
