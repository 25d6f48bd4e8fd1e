import { expect, it } from 'vitest';
import { sumBy } from '../../../src-enclave/common/base/sums.ts';
import { classTarget, labelsOf } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { linearRows } from '../../../src-enclave/ml/recipe/linear-rows.ts';
import { stratifiedSample } from '../../../src-enclave/ml/training/batching/stratified-sample.ts';
import { weightsByField, widthOf } from '../../../src-enclave/ml/training/fields/extractor.ts';
import { featuresIn, FieldSums, trainingFields } from '../../../src-enclave/ml/training/fields/field-sums.ts';

const windows = Array.from({ length: 20 }, () => 25);
/** Every hundredth letter is a case, so an evenly spaced sample can miss them all. */
const letters = Array.from({ length: 30_000 }, (_, row) => ({
  ids: [row],
  typeIds: [],
  windows,
  target: classTarget(Number(row % 100 === 0)),
}));

it('uses all rows', () => {
  expect(linearRows(letters, {})).toBe(letters);
});

it('keeps the share of a rare label under a study’s row limit', () => {
  const sample = linearRows(letters, { maxRows: 3000 });
  expect([sample.length, sumBy(sample, (text) => labelsOf(text)[0] ?? 0)]).toEqual([3000, 30]);
});

it.each([1, 7, 100, 1999])('samples exactly %i rows, with weights of at most 1', (limit) => {
  const labels = Array.from({ length: 2000 }, (_, row) => (row % 3 === 0 ? [] : [0, Math.floor(Math.log2(row))]));
  const sample = stratifiedSample(labels, limit, 50);
  expect(sample.size).toBe(limit);
  expect([...sample.values()].every((weight) => weight > 0 && weight <= 1)).toBe(true);
});

it('keeps every form with a rare value, without changing the mean gradient', () => {
  const form = { fields: [{ name: 'fever', type: 'boolean' } as const] };
  const all = letters.slice(0, 3000).map((text, row) => ({
    ...text,
    filled: { text: 'Fever was measured.', values: [row % 100 === 0] },
  }));
  const sample = linearRows(all, { form, maxRows: 300 });
  expect([sample.length, sample.filter(({ filled }) => filled?.values[0]).length]).toEqual([300, 30]);
  const terms = Float32Array.from(featuresIn(form, { text: 'Fever was measured.', values: [] }, [])).sort();
  const meanGradient = (texts: typeof sample): readonly number[] => {
    const sums = new FieldSums(weightsByField(form, new Float32Array((terms.length + 1) * widthOf(form))), 1e6);
    for (const { filled } of texts)
      if (filled) sums.add(trainingFields(form, filled, terms, { rare: null, cues: null }));
    return Array.from(sums.gradient, (total) => total / 1e6 / sumBy(texts, ({ filled }) => filled?.weight ?? 1));
  };
  expect(Math.hypot(...meanGradient(all))).toBeGreaterThan(0.1);
  expect(meanGradient(sample)).toEqual(meanGradient(all).map((slope): unknown => expect.closeTo(slope, 4)));
});
