import { expect, it } from 'vitest';
import { isLinearRound } from '../../src-enclave/protocol/study/rows-used.ts';
import type { StudyTerms } from '../../src-enclave/protocol/study/study.ts';

type Linear = NonNullable<StudyTerms['steps']>['linear'];
const linear = { words: true, maxBytes: 1000 };

it.each<[Linear, number, readonly boolean[]]>([
  [linear, 2, [true, false]],
  [linear, 1, [false]],
  [{ ...linear, isFinal: true }, 1, [true]],
  [undefined, 2, [false, false]],
])('knows from the terms which round is the linear stage alone: %j in %i rounds', (stage, rounds, expected) => {
  const terms = { rounds, steps: { linear: stage } };
  expect(expected.map((_, index) => isLinearRound(terms, index + 1))).toEqual(expected);
});
