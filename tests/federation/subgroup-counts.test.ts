// A study's pooled results by subgroup.

import { expect, it } from 'vitest';
import { renderMessage } from '../../src-enclave/common/i18n/sentence.ts';
import { sayOmissions } from '../../src-enclave/common/i18n/unit-messages.ts';
import { countsProblem } from '../../src-enclave/common/schemas/study/count-terms.ts';
import { countViewSchema } from '../../src-enclave/common/schemas/study/counts.ts';
import { countForLabel } from '../../src-enclave/common/schemas/study/positive-label.ts';
import { decodeTerms } from '../../src-enclave/common/schemas/study/study.ts';
import { termRows } from '../../src-enclave/common/schemas/study/term-rows.ts';
import { readTestCounts } from '../../src-enclave/federation/counts/test-counts.ts';
import { subgroupNote } from '../../src-enclave/programs/hospital/describe-rows.ts';
import { counted, countScores, poolScores, type ScoredRow } from '../support/pooled-scores.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

const subgroups = [['female', 'F'], ['male'], ['other']];
const layout = { ...counted, subgroups };
const counts = { results: 'pooled', countsUnits: true, hidesSmallCounts: true, subgroups } as const;

/** The last row is a false positive. */
const rowsOf = (group: string, cases: number, found: number, length = 30): ScoredRow[] =>
  Array.from({ length }, (_, row) => ({
    group,
    isCase: row < cases,
    score: row < found || row === length - 1 ? 2 : -2,
  }));
const hospitals = [
  [...rowsOf('Female', 10, 9), ...rowsOf('male', 8, 2)],
  [...rowsOf('f', 6, 6), ...rowsOf('male', 5, 0)],
  rowsOf('unknown', 7, 7),
];

it('pools each subgroup under all its spellings, and counts the rows that are missing', () => {
  const { model, alone } = poolScores(hospitals, [], layout);
  expect(model.groups).toMatchObject([
    { group: 'female', examples: 60, right: 57, finding: { label: 'yes', cases: 16, found: 15, falseAlarms: 2 } },
    { group: 'male', examples: 60, right: 47, finding: { label: 'yes', cases: 13, found: 2, falseAlarms: 2 } },
  ]);
  expect(alone?.groups).toBeUndefined();
  expect(sayOmissions(model, 'en').join()).toContain('leave out 30 of the 150 rows');
});

it('states subgroups for the study’s positive label', () => {
  const rest = {
    topic: 'results',
    state: 'done',
    fewest: 3,
    awaited: [],
    deadline: null,
    hospitals: [],
    byHospital: [],
  };
  const { pooled } = countForLabel(countViewSchema.parse({ ...rest, pooled: poolScores(hospitals, [], layout) }), 'no');
  expect(pooled?.model.groups?.[0]?.finding).toMatchObject({ label: 'no', cases: 44, found: 42, falseAlarms: 1 });
});

it('sends neither a small count nor the subgroup from which it would follow', () => {
  const rows = [...rowsOf('female', 10, 9, 40), ...rowsOf('male', 8, 2), ...rowsOf('other', 2, 1)];
  const { bySubgroup } = readTestCounts(layout, countScores(rows, 0, layout), 'model');
  expect(bySubgroup.slice(0, 4)).toEqual([10, 30, 9, 1]);
  expect(new Set(bySubgroup.slice(bySubgroup.length / 3))).toEqual(new Set([0]));
});

it.each([
  ['positive', 'other', true],
  ['negative', 'other', false],
  ['positive', 'unlisted', true],
])('counts patients when one has all the %s rows of the group "%s"', (_, group, isCase) => {
  const few = rowsOf(group, 5, 4).map((row) => (row.isCase === isCase ? Object.assign(row, { person: 'one' }) : row));
  const rows = [...rowsOf('female', 10, 9, 40), ...rowsOf('male', 8, 2), ...few];
  const { bySubgroup } = readTestCounts(layout, countScores(rows, 0, layout), 'model');
  expect(bySubgroup.slice(0, 4)).toEqual([10, 30, 9, 1]);
  expect(new Set(bySubgroup.slice(bySubgroup.length / 3))).toEqual(new Set([0]));
});

it('does not narrow an interval for copies of a patient’s row', () => {
  const lowestWith = (copies: number) => {
    const copied = hospitals.map((rows) =>
      rows.flatMap((row, at) => Array.from({ length: copies }, () => ({ ...row, person: String(at) }))),
    );
    return poolScores(copied, [], layout).model.groups?.[0]?.finding?.sensitivity?.low;
  };
  expect(lowestWith(5)).toBeCloseTo(Number(lowestWith(1)), 6);
});

it('declares the sums in the terms, and refuses other tasks and ambiguous spellings', () => {
  const terms = { ...sampleTerms(), hospitals: ['ash', 'birch', 'cedar'], counts };
  expect(
    termRows(terms)
      .map(({ says }) => renderMessage(says))
      .join(),
  ).toContain('subgroups female | F, male');
  expect(countsProblem(decodeTerms(terms))).toBeNull();
  expect(countsProblem(decodeTerms({ ...terms, recipe: { ...terms.recipe, labels: ['a', 'b', 'c'] } }))).toContain(
    'two labels',
  );
  expect(countsProblem(decodeTerms({ ...terms, counts: { ...counts, subgroups: [...subgroups, ['f']] } }))).toContain(
    'one subgroup',
  );
});

it('warns a hospital whose rows do not match the subgroups', () => {
  expect(subgroupNote({ counts }, [{ group: 'f' }])).toBeNull();
  expect(subgroupNote({ counts }, [{ group: 'f' }, { group: 'w' }])).toContain('1 of the 2 test rows');
  expect(subgroupNote({ counts }, [{}])).toContain('no subgroup column');
});
