// Interprets stored letters that a file brings under another patient ID. Either the two IDs were merged, or the letters were misfiled.
// The file can rule out a merge but cannot prove one, so the user confirms either.

import type { AdditionChoices, AdditionSummary } from '../../../common/schemas/datasets/additions.ts';
import type { PooledRow } from '../stored-rows.ts';
import type { Merge, MergedPatients } from './merged-patients.ts';
import type { IncomingRow } from './read-addition.ts';

export type KnownLetter = { readonly incoming: IncomingRow; readonly stored: PooledRow };

/** `isCopy` means that only the text is the same, so that it may also be another letter. */
export type DifferingLetter = KnownLetter & { readonly isCopy: boolean };

/** @param differing The letters whose patient differs. @param file All rows of the file. */
export function changedPatients(
  differing: readonly DifferingLetter[],
  file: readonly IncomingRow[],
  patients: MergedPatients,
  { mergesPatients = false, movesLetters = false, keepsCopies = false, separateRows = [] }: AdditionChoices,
): { merges: Merge[]; moved: KnownLetter[]; summary: AdditionSummary['otherPatients'] } {
  const letters = differing.filter(
    ({ isCopy, incoming }) => !(isCopy && separateRows.includes(incoming.row.sourceRow)),
  );
  const [first] = letters;
  if (first === undefined) return { merges: [], moved: [], summary: undefined };
  const inFile = new Set(file.map(({ row }) => patients.keyOf(row)));
  // After a merge, the old ID no longer occurs, and all its letters have the same new one.
  const mergeable = [...Map.groupBy(letters, ({ stored }) => patients.keyOf(stored))].flatMap(([old, own]) => {
    const targets = new Set(own.map(({ incoming }) => patients.keyOf(incoming.row)));
    return !inFile.has(old) && targets.size === 1 ? own.filter(({ stored }) => stored.person !== null) : [];
  });
  const merged = new Set(mergesPatients ? mergeable : []);
  const rest = letters.filter((one) => !merged.has(one));
  const open = movesLetters ? [] : rest.filter(({ isCopy }) => !(isCopy && keepsCopies));
  return {
    merges: [...merged].map(({ stored, incoming }) => [stored, incoming.row]),
    moved: movesLetters ? rest : [],
    summary: {
      mergeable: mergeable.length,
      misfiled: letters.length - mergeable.length,
      firstRow: (open[0] ?? first).incoming.row.sourceRow,
      isOpen: open.length > 0,
      hasCopies: letters.some(({ isCopy }) => isCopy),
    },
  };
}
