// Measures how far the pooled AUROC of grouped scores lies from the exact one, on simulated scores (docs/study-results.md).
// Run it with: node tests/bench/pooled-auroc.ts

import { createRandom, type Random } from '../../src-enclave/base/random.ts';
import { meanOf } from '../../src-enclave/base/sums.ts';
import {
  histogramAuroc,
  binOf,
  groupedScores,
  groupingError,
} from '../../src-enclave/federation/counts/score-histogram.ts';

const [repeats, bins] = [200, 4096];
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

function difference(hospitals: readonly (readonly Row[])[]): number[] {
  const sorted = hospitals.flat().toSorted((left, right) => left.score - right.score);
  const exact = histogramAuroc({
    cases: sorted.map(({ isCase }) => Number(isCase)),
    others: sorted.map(({ isCase }) => Number(!isCase)),
  });
  const [cases, others] = [Array.from({ length: bins }, () => 0), Array.from({ length: bins }, () => 0)];
  for (const rows of hospitals)
    for (const [row, score] of groupedScores(rows.map((one) => one.score)).entries()) {
      const [cells, bin] = [rows[row]?.isCase ? cases : others, binOf(score, bins)];
      cells[bin] = (cells[bin] ?? 0) + 1;
    }
  const pooled = histogramAuroc({ cases, others });
  return exact && pooled ? [pooled.area - exact.area] : [];
}

for (const [hospitals, size] of [
  [3, 20],
  [20, 15],
  [3, 100],
  [3, 1000],
] as const) {
  const random = createRandom(1, hospitals, size);
  const settings = [0.05, 0.3].flatMap((prevalence) =>
    [1, 2.5].map((distance) =>
      Array.from({ length: repeats }, () =>
        difference(Array.from({ length: hospitals }, () => hospitalRows(size, prevalence, distance, random))),
      ).flat(),
    ),
  );
  const within = settings.map((all) => all.map(Math.abs).toSorted((a, b) => a - b)[Math.floor(0.95 * all.length)] ?? 0);
  const figures = [
    Math.min(...settings.map((all) => meanOf(all))),
    Math.max(...within),
    groupingError(hospitals * size, hospitals),
  ];
  process.stdout.write(`| ${[hospitals, size, ...figures.map((figure) => figure.toFixed(4))].join(' | ')} |\n`);
}
