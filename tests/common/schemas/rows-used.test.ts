import { expect, it } from 'vitest';
import { describeRowsUsed } from '../../../src-enclave/programs/cli/study/describe-rows-used.ts';
import { isLinearRound } from '../../../src-enclave/common/schemas/study/rows-used.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { changedTerms } from '../../support/federation/changed-terms.ts';

type Linear = StudyTerms['recipe']['federation']['linear'];
const linear = { words: true, maxBytes: 1000 };
const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };

it.each<[Linear, number, readonly boolean[]]>([
  [linear, 2, [true, false]],
  [linear, 1, [false]],
  [{ ...linear, isFinal: true }, 1, [true]],
  [undefined, 2, [false, false]],
])('derives from the terms which round has only the linear stage: %j in %i rounds', (stage, rounds, expected) => {
  const terms = changedTerms(sampleTerms(), { rounds, steps: { ...steps, linear: stage } });
  expect(expected.map((_, index) => isLinearRound(terms, index + 1))).toEqual(expected);
});

it('reports epochs only if the rows were used beyond the linear stage', () => {
  const terms = changedTerms(sampleTerms(), { rounds: 1, steps: { ...steps, linear: { ...linear, isFinal: true } } });
  expect(describeRowsUsed(terms, { rounds: [1], passes: 0 }, 1)).toMatch(/1 of 1 rounds \(linear stage only\)\.$/);
  expect(describeRowsUsed(terms, { rounds: [1], passes: 2 }, 1)).toMatch(/1 of 1 rounds \(2 epochs\)\.$/);
});
