// Draws the added rows on which people check the model in use. Added rows enter the test set at random, so the latest of them are a sample
// that no model trains on. Neither the app nor an export shows the prediction of such a row before it has a value.

import { textMark } from '../row-marks.ts';
import type { DatasetTable, JoinedRow } from './dataset-table.ts';
import { unseenBy } from './unseen-rows.ts';

const sampleSize = 20;

export class RandomCheck {
  readonly #drawn: ReadonlySet<number>;

  private constructor(drawn: ReadonlySet<number>) {
    this.#drawn = drawn;
  }

  /** @throws Failure dataset-damaged. */
  static async of(table: DatasetTable): Promise<RandomCheck> {
    const { card, data } = table;
    if (card.addition === undefined) return new RandomCheck(new Set());
    const isUnseen = await unseenBy(data, [data.datasets.version(card.dataset, null).card]);
    const rows: { readonly row: number; readonly lot: number }[] = [];
    for await (const source of await table.sources())
      if (source.part === 'test' && source.addedIn !== undefined && isUnseen(source))
        rows.push({ row: source.row, lot: source.addedIn + textMark(source) / 2 ** 52 });
    const latest = rows.sort((a, b) => b.lot - a.lot).slice(0, sampleSize);
    return new RandomCheck(new Set(latest.map(({ row }) => row)));
  }

  includes({ row, predicted, isSkipped }: JoinedRow): boolean {
    return this.#drawn.has(row) && predicted !== null && !isSkipped;
  }

  /** Hides the prediction of a drawn row that has no value yet. */
  applyTo(row: JoinedRow): JoinedRow {
    return this.includes(row) && row.human === null ? { ...row, status: 'sample', predicted: null } : row;
  }
}
