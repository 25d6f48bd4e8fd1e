// Computes the metrics of generated text against references. Import this module only when it is needed, because name detection is slow to
// load.

import { meanOf } from '../../../common/base/sums.ts';
import type { Interval } from '../../../common/schemas/results/confidence-intervals.ts';
import type {
  OverlapScores,
  Unsupported,
  UnsupportedCounts,
  WrittenScores,
} from '../../../common/schemas/results/generation-metrics.ts';
import { jackknifed, marginOf } from '../../../common/schemas/results/jackknife.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import { addedDetails } from '../grounding/added-details.ts';
import { checkResponse } from '../grounding/check-response.ts';
import { fieldCounts, jsonScores } from './json-fields.ts';
import { exactMatch, rougeL, rougeN } from './text-metrics.ts';

/** The responses to a row that need no model. `commonest` is null if no reference occurs twice. */
export type Trivial = { readonly copy: string; readonly commonest: string | null };

type Side = 'written' | 'wanted';

/** A generated text (`written`) and its reference (`wanted`). `input` is the whole prompt, including the chat template. */
export type Answered = Readonly<Record<'input' | Side, string>> & {
  readonly isRedrafted?: true;
  /** Absent for plain text. */
  readonly trivial?: Trivial | undefined;
  /** The marks from checking whole statements. Without them, only numbers, doses and names are compared with the input. */
  readonly marks?: Partial<Readonly<Record<Side, readonly Unsupported[]>>>;
};

/** Checks the statements of one side of each row against the row's input. */
export async function withMarks(
  rows: readonly Answered[],
  side: Side,
  onHeartbeat?: () => void,
): Promise<readonly Answered[]> {
  const checked: Answered[] = [];
  for (const row of rows) {
    const { unsupported } = await checkResponse(row[side], row.input);
    checked.push({ ...row, marks: { ...row.marks, [side]: unsupported } });
    onHeartbeat?.();
  }
  return checked;
}

function countUnsupported(rows: readonly Answered[], side: Side): UnsupportedCounts {
  const found = rows.map((row) => row.marks?.[side] ?? addedDetails(row[side], row.input));
  const redrafted = side === 'written' ? rows.filter(({ isRedrafted }) => isRedrafted).length : 0;
  const count = (wanted: Unsupported['kind']): number => found.flat().filter(({ kind }) => kind === wanted).length;
  return {
    answers: found.filter(({ length }) => length > 0).length,
    numbers: count('number'),
    doses: count('dose'),
    names: count('name'),
    ...(rows.every(({ marks }) => marks?.[side]) && {
      findings: count('finding'),
      sides: count('side'),
      denials: count('denial'),
      relatives: count('relative'),
    }),
    ...(redrafted > 0 && { redrafted }),
  };
}

const rouge1Of = ({ written, wanted }: Answered): number => rougeN(written, wanted, 1).f1;

const overlapScores = (rows: readonly Answered[]): OverlapScores => ({
  exactMatch: meanOf(rows.map(({ written, wanted }) => exactMatch(written, [wanted]))),
  rouge1: meanOf(rows.map(rouge1Of)),
  rouge2: meanOf(rows.map(({ written, wanted }) => rougeN(written, wanted, 2).f1)),
  rougeL: meanOf(rows.map(({ written, wanted }) => rougeL(written, wanted).f1)),
});

/** Returns the 95% interval of a mean that lies between `lowest` and 1, or undefined if there are too few values. */
function meanInterval(values: readonly number[], lowest: number): Interval | undefined {
  const { score, jackknife } = jackknifed([...values.keys()], (rows) => meanOf(rows.map((row) => values[row] ?? 0)));
  if (jackknife.length === 0) return undefined;
  const margin = marginOf(jackknife);
  return { low: Math.max(lowest, score - margin), high: Math.min(1, score + margin) };
}

/** Returns undefined unless every row has this trivial response. */
function trivialScores(rows: readonly Answered[], name: keyof Trivial) {
  if (rows.some(({ trivial }) => typeof trivial?.[name] !== 'string')) return undefined;
  const answeredSo = (row: Answered): Answered => ({ ...row, written: row.trivial?.[name] ?? '' });
  const leads = rows.map((row) => rouge1Of(row) - rouge1Of(answeredSo(row)));
  const lead = meanInterval(leads, -1);
  return { ...overlapScores(rows.map(answeredSo)), ...(lead && { lead }) };
}

function writtenScores(rows: readonly Answered[], fields: readonly string[]): WrittenScores {
  const json = jsonScores(rows);
  return {
    ...overlapScores(rows),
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
  const rouge1Interval = meanInterval(rows.map(rouge1Of), 0);
  const [copy, commonest] = [trivialScores(rows, 'copy'), trivialScores(rows, 'commonest')];
  return {
    answers: rows.length,
    ...writtenScores(rows, fields),
    ...(rouge1Interval && { rouge1Interval }),
    ...(copy && { trivialResponses: { copy, ...(commonest && { commonest }) } }),
    unsupportedInWanted: countUnsupported(rows, 'wanted'),
    ...(before && { untrained: writtenScores(before, fields) }),
  };
}
