// Evaluates made-up scores of a binary classifier as one computer does, and as a study's hospitals and server do.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { Pooled } from '../../src-enclave/common/schemas/study/counts.ts';
import { pooledFigures } from '../../src-enclave/federation/counts/pooled-figures.ts';
import { testCounts, type Counted } from '../../src-enclave/federation/counts/test-counts.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import { judgeLogits } from '../../src-enclave/ml/tasks/single-label/evaluator.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';

/** `score` is the model's log-odds, and `other` that of a second model. */
export type ScoredRow = Pick<EncodedText, 'person' | 'group'> & {
  readonly isCase: boolean;
  readonly score: number;
  readonly other?: number;
};

export const counted: Counted = { task: 'classification', labels: ['no', 'yes'], countsUnits: true };

export const scoredTexts = (rows: readonly ScoredRow[]): EncodedText[] =>
  rows.map((row) => ({ ids: [], typeIds: [], target: classTarget(Number(row.isCase)), ...row }));

export const judgeScores = (rows: readonly ScoredRow[], name: 'score' | 'other' = 'score') =>
  judgeLogits(
    rows.map((row) => [0, row[name] ?? 0]),
    scoredTexts(rows),
    counted.labels,
    null,
    0,
    1,
  );

export const countScores = (rows: readonly ScoredRow[], leakedRows?: number, terms = counted): Uint32Array =>
  testCounts(
    terms,
    { texts: scoredTexts(rows), lossRows: rows.length, leakedRows },
    { model: judgeScores(rows), alone: judgeScores(rows, 'other') },
    { groupsScores: true, hidden: new Set() },
  );

export function poolScores(
  hospitals: readonly (readonly ScoredRow[])[],
  leakedRows: readonly number[] = [],
  terms = counted,
): Pooled {
  const total = hospitals
    .map((rows, at) => countScores(rows, leakedRows[at], terms))
    .reduce((sum, own) => sum.map((value, at) => value + (own[at] ?? 0)));
  return expectDefined(pooledFigures(terms, total, hospitals.length), 'pooled figures');
}
