// Computes the metrics of generated text against references. Import this module only when it is needed, because name detection is slow to
// load.

import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import type { UnsupportedCounts, WrittenScores } from '../../../common/schemas/results/generation-metrics.ts';
import { fieldCounts, jsonScores } from './json-fields.ts';
import { exactMatch, rougeL, rougeN } from './text-metrics.ts';
import { unsupportedIn } from './unsupported.ts';

/** A generated text (`written`) and its reference (`wanted`). `input` is the whole prompt, including the chat template. */
export type Answered = { readonly input: string; readonly wanted: string; readonly written: string };

function countUnsupported(rows: readonly Answered[], side: 'written' | 'wanted'): UnsupportedCounts {
  const found = rows.map((row) => unsupportedIn(row[side], row.input));
  const count = (wanted: string): number => found.flat().filter(({ kind }) => kind === wanted).length;
  return {
    answers: found.filter(({ length }) => length > 0).length,
    numbers: count('number'),
    doses: count('dose'),
    names: count('name'),
  };
}

function writtenScores(rows: readonly Answered[], fields: readonly string[]): WrittenScores {
  const mean = (score: (written: string, wanted: string) => number): number =>
    rows.reduce((sum, { written, wanted }) => sum + score(written, wanted), 0) / rows.length;
  const json = jsonScores(rows);
  return {
    exactMatch: mean((written, wanted) => exactMatch(written, [wanted])),
    rouge1: mean((written, wanted) => rougeN(written, wanted, 1).f1),
    rouge2: mean((written, wanted) => rougeN(written, wanted, 2).f1),
    rougeL: mean((written, wanted) => rougeL(written, wanted).f1),
    unsupported: countUnsupported(rows, 'written'),
    ...(json && { json }),
    ...(fields.length > 0 && { fieldCounts: fieldCounts(rows, fields) }),
  };
}

/**
 * @param before The untrained model's output for the same rows, or null if there is none.
 * @param fields The JSON fields whose counts a study adds up.
 */
export function writtenMetrics(
  rows: readonly Answered[],
  before: readonly Answered[] | null,
  fields: readonly string[] = [],
): Partial<Metrics> {
  return {
    answers: rows.length,
    ...writtenScores(rows, fields),
    unsupportedInWanted: countUnsupported(rows, 'wanted'),
    ...(before && { untrained: writtenScores(before, fields) }),
  };
}
