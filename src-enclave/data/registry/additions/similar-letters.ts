// Finds the new rows that nearly equal a stored letter of the same patient, where no record ID tells them apart. Such a row may be a
// correction or a later letter from the same template, so the user decides.

import type { AdditionChoices, AdditionSummary } from '../../../common/schemas/datasets/additions.ts';
import { readableMarks } from '../consent/known-patients.ts';
import { textMark } from '../row-marks.ts';
import { nearEquality, wordPairsOf } from '../same-letter.ts';
import type { KnownLetter } from './changed-patients.ts';
import { fileOfRow, filesOf, sourceRowOf } from './dataset-files.ts';
import type { AdditionContext, Matched } from './match-addition.ts';
import type { IncomingRow } from './read-addition.ts';
import { ancestorsOf } from './table-lineage.ts';

/** Pairs each new row with at most one stored letter, the most similar ones first. */
function similarPairs({ patients }: AdditionContext, matched: Matched, rows: Matched['rows']): KnownLetter[] {
  const taken = new Set(rows.values());
  const storedOf = Map.groupBy(
    [...matched.unmatched].filter((stored) => stored.person !== null && !taken.has(stored)),
    (stored) => patients.keyOf(stored),
  );
  const added = [...rows].flatMap(([incoming, stored]) => (stored ? [] : incoming));
  const pairs: (KnownLetter & { readonly shared: number })[] = [];
  for (const [patient, own] of Map.groupBy(added, ({ row }) => patients.keyOf(row))) {
    const candidates = (storedOf.get(patient) ?? []).map((stored) => ({ stored, words: wordPairsOf(stored) }));
    for (const incoming of candidates.length === 0 ? [] : own) {
      const incomingWords = wordPairsOf(incoming.row);
      for (const { stored, words } of candidates) {
        const isOtherResource = stored.resource !== undefined && incoming.row.resource !== undefined;
        const shared = isOtherResource || matched.differInId(stored, incoming) ? 0 : nearEquality(words, incomingWords);
        if (shared > 0) pairs.push({ incoming, stored, shared });
      }
    }
  }
  const paired = new Set<object>();
  return pairs
    .toSorted((one, other) => other.shared - one.shared)
    .filter(({ incoming, stored }) => {
      if (paired.has(incoming) || paired.has(stored)) return false;
      paired.add(incoming).add(stored);
      return true;
    })
    .toSorted((one, other) => one.incoming.row.sourceRow - other.incoming.row.sourceRow);
}

/** Returns the rows with a text that their stored letter had before it was corrected, as they come when an old file is added again. */
async function outdatedRows({ data, card }: AdditionContext, pairs: readonly KnownLetter[]): Promise<Set<IncomingRow>> {
  const outdated = new Set<IncomingRow>();
  for (const { card: earlier, positionOf } of pairs.length === 0 ? [] : await ancestorsOf(data, card)) {
    const marks = await readableMarks(data, earlier);
    for (const { incoming, stored } of pairs)
      if (marks?.[positionOf(stored.row) ?? -1]?.text === textMark(incoming.row)) outdated.add(incoming);
  }
  return outdated;
}

/**
 * @param rows The file's usable rows.
 * @returns `rows` without the outdated ones, and with the stored letter of each confirmed correction.
 */
export async function withCorrections(
  context: AdditionContext,
  matched: Matched,
  rows: Matched['rows'],
  { similarLetters: answer, separateRows = [] }: AdditionChoices,
) {
  const pairs = similarPairs(context, matched, rows);
  const outdated = await outdatedRows(context, pairs);
  const similar = pairs.filter(({ incoming }) => !outdated.has(incoming));
  const undecided = similar.filter(({ incoming }) => !separateRows.includes(incoming.row.sourceRow));
  const corrections = answer === 'replace' ? undecided : [];
  const corrected = new Map([...rows].filter(([incoming]) => !outdated.has(incoming)));
  for (const { incoming, stored } of corrections) corrected.set(incoming, stored);
  const files = filesOf(context.data, context.card);
  const letters = similar.map(({ incoming, stored }) => ({
    row: incoming.row.sourceRow,
    storedRow: sourceRowOf(context.card, stored),
    storedFile: fileOfRow(files, stored)?.fileName ?? '',
  }));
  const summary: AdditionSummary['similarLetters'] =
    letters.length === 0 ? undefined : { letters, isOpen: undecided.length > 0 && answer === undefined };
  return { rows: corrected, outdated: outdated.size, replaced: corrections.length, summary };
}
