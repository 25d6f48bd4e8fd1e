// The leakage check of imports, runs and studies: it finds the test rows that share a patient or a text with a training row. Each test row
// is compared with a bounded number of others, so the time is linear in the rows however similar they are.

import { bands, NearDuplicates } from './near-duplicates.ts';
import type { RowIndex } from './row-index.ts';
import { mixed } from './text-signatures.ts';

/** The bits of a test row's flags. A duplicate is not also a near-duplicate. */
export const leaks = { samePatient: 1, duplicate: 2, nearDuplicate: 4 } as const;
export const copiedText = leaks.duplicate | leaks.nearDuplicate;

/** The maximum number of training rows with one key that a test row is compared with. */
const maxComparisons = 8;

export const countFlagged = (flags: Uint8Array, bits: number): number =>
  flags.reduce((count, flag) => count + ((flag & bits) === 0 ? 0 : 1), 0);

/** Returns the flags of each test row, in order. `train` and `test` are row numbers in the index. */
export function findLeakage(index: RowIndex, train: Uint32Array, test: Uint32Array): Uint8Array {
  const flags = new Uint8Array(test.length);
  // An open-addressing hash table leads from a key to the last training row with that key, and `earlier` from there to the others.
  const slots = 2 ** Math.ceil(Math.log2(1.5 * train.length + 2));
  const [keys, last, earlier] = [new Uint32Array(slots), new Int32Array(slots), new Int32Array(train.length)];
  const slotOf = (key: number): number => {
    let slot = mixed(key) & (slots - 1);
    while (last[slot] !== -1 && keys[slot] !== key) slot = (slot + 1) & (slots - 1);
    return slot;
  };
  /** Sets `flag` on the test rows that match a training row with the same key. Rows with the key 0 are skipped. */
  const mark = (flag: number, keyOf: (row: number) => number, matches: (a: number, b: number) => boolean): void => {
    last.fill(-1);
    for (let at = 0; at < train.length; at++) {
      const key = keyOf(train[at] ?? 0);
      if (key === 0) continue;
      const slot = slotOf(key);
      earlier[at] = last[slot] ?? -1;
      keys[slot] = key;
      last[slot] = at;
    }
    for (let at = 0; at < test.length; at++) {
      const row = test[at] ?? 0;
      let other = last[slotOf(keyOf(row))] ?? -1;
      for (let left = maxComparisons; left > 0 && other !== -1 && ((flags[at] ?? 0) & copiedText) === 0; left--) {
        if (matches(row, train[other] ?? 0)) flags[at] = (flags[at] ?? 0) | flag;
        other = earlier[other] ?? -1;
      }
    }
  };
  // Patients come first, because a row is not examined further once its text has been found.
  mark(leaks.samePatient, (row) => (index.personHigh[row] ?? 0) || (index.personLow[row] ?? 0), index.isSamePerson);
  mark(leaks.duplicate, (row) => index.high[row] ?? 0, index.isSameText);
  const near = new NearDuplicates(index);
  const areNear = (a: number, b: number): boolean => near.matches(a, b);
  for (let band = 0; band < bands; band++) mark(leaks.nearDuplicate, (row) => near.keyOf(row, band), areNear);
  return flags;
}
