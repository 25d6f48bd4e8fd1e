// Corrects the split on a card from release 0.2.0 or earlier, which says "by patient" for any split file. The stored card is signed and stays
// as it is. The check reads only the per-row hashes (row-marks.ts).

import { Failure } from '../common/base/failure.ts';
import { splitUnitOf, type DatasetCard } from '../common/schemas/datasets/dataset.ts';
import type { DatasetRegistry } from '../data/registry/datasets.ts';
import type { RowMark } from '../data/registry/row-marks.ts';

function isAnyoneInSeveralSets(marks: Iterable<RowMark>): boolean {
  const sets = new Map<number, RowMark['part']>();
  for (const { person, part } of marks) {
    if (person === null) continue;
    if ((sets.get(person) ?? part) !== part) return true;
    sets.set(person, part);
  }
  return false;
}

/** Returns the card to show. Its split stays unchecked if the rows were erased or cannot be read. */
export async function withCheckedSplit(card: DatasetCard, { marks }: DatasetRegistry): Promise<DatasetCard> {
  if (splitUnitOf(card.split) !== 'unchecked') return card;
  try {
    const hasOverlap = isAnyoneInSeveralSets(await marks.of(card));
    return { ...card, split: { ...card.split, isByPerson: !hasOverlap, hasOverlap } };
  } catch (error) {
    if (error instanceof Failure) return card;
    throw error;
  }
}
