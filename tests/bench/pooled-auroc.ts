// Measures how far the pooled AUROC of grouped scores lies from the exact one, and how often its interval contains the true AUROC, on
// simulated scores (docs/reference/accuracy.md). Run it with: node tests/bench/pooled-auroc.ts

import { createRandom, type Random } from '../../src-enclave/common/base/random.ts';
import { meanOf, sumOf } from '../../src-enclave/common/base/sums.ts';
import { binOf, groupedScores, groupingError } from '../../src-enclave/federation/counts/score-histogram.ts';
import { aurocIntervalOf, histogramAuroc } from '../../src-enclave/common/schemas/results/auroc.ts';
import { caseFigures } from '../../src-enclave/common/schemas/results/case-figures.ts';
import { intervalFromVariance } from '../../src-enclave/common/schemas/results/confidence-intervals.ts';

const [repeats, bins] = [500, 4096];
type Row = { readonly isCase: boolean; readonly score: number };

/** The scores of cases and other rows are normal and `distance` apart, with an offset for the hospital. */
function hospitalRows(size: number, prevalence: number, distance: number, random: Random): Row[] {
  const offset = 0.3 * random.normal() + Math.log(prevalence / (1 - prevalence));
  return Array.from({ length: size }, () => {
    const isCase = random.uniform() < prevalence;
    const logit = distance * (random.normal() + (isCase ? distance : -distance) / 2) + offset;
    return { isCase, score: 1 / (1 + Math.exp(-logit)) };
  });
}

function exactAuroc(rows: readonly Row[]): number {
  const sorted = rows.toSorted((left, right) => left.score - right.score);
  const cases = sorted.map(({ isCase }) => Number(isCase));
  return histogramAuroc({ cases, others: cases.map((one) => 1 - one) })?.area ?? NaN;
}

function measure(hospitals: readonly (readonly Row[])[], truth: number) {
  const [cases, others] = [Array.from({ length: bins }, () => 0), Array.from({ length: bins }, () => 0)];
  for (const rows of hospitals)
    for (const [row, score] of groupedScores(rows.map((one) => one.score)).entries()) {
      const [cells, bin] = [rows[row]?.isCase ? cases : others, binOf(score, bins)];
      cells[bin] = (cells[bin] ?? 0) + 1;
    }
  const pooled = histogramAuroc({ cases, others });
  if (pooled === null) return [];
  const all = hospitals.flat();
  const covers = (aurocError: number): number => {
    const range = aurocIntervalOf({
      auroc: pooled.area,
      aurocInterval: intervalFromVariance(pooled.area, pooled.variance) ?? undefined,
      finding: caseFigures({ label: '', cases: sumOf(cases), others: sumOf(others), found: 0, falseAlarms: 0 }),
      aurocError,
    });
    return Number(range !== null && range.low <= truth && truth <= range.high);
  };
  const widened = covers(Math.max(pooled.error, groupingError(all.length, hospitals.length)));
  return [{ difference: pooled.area - exactAuroc(all), plain: covers(0), widened }];
}

for (const [hospitals, size] of [
  [3, 20],
  [3, 33],
  [20, 15],
  [3, 100],
  [3, 1000],
] as const) {
  const random = createRandom(1, hospitals, size);
  const measured = [0.05, 0.3].flatMap((prevalence) =>
    [1, 2.5].map((distance) => {
      const draw = (length: number, rows: number): Row[][] =>
        Array.from({ length }, () => hospitalRows(rows, prevalence, distance, random));
      const truth = exactAuroc(draw(20_000, 10).flat());
      return Array.from({ length: repeats }, () => measure(draw(hospitals, size), truth)).flat();
    }),
  );
  const settings = measured.map((all) => all.map(({ difference }) => difference));
  const within = settings.map((all) => all.map(Math.abs).toSorted((a, b) => a - b)[Math.floor(0.95 * all.length)] ?? 0);
  const figures = [
    Math.min(...settings.map((all) => meanOf(all))),
    Math.max(...within),
    groupingError(hospitals * size, hospitals),
    ...(['plain', 'widened'] as const).map((kind) =>
      Math.min(...measured.map((all) => meanOf(all.map((one) => one[kind])))),
    ),
  ];
  process.stdout.write(`| ${[hospitals, size, ...figures.map((figure) => figure.toFixed(4))].join(' | ')} |\n`);
}
