// Applies the small-count rule (docs/data-protection.md#small-counts) to tables and test results that are published. It suppresses a small
// number of rows with or without a label, and the figures from which that number follows.

import { sumBy } from '../../base/sums.ts';
import { isSmallCount, minShownCount } from '../study/count-terms.ts';
import type { Figures } from '../study/counts.ts';

/**
 * Replaces small counts with null. The sum of the suppressed counts follows from the total, so the next smallest ones are suppressed too,
 * until that sum covers at least two counts and is not small itself (complementary suppression).
 * @param isRevealing Selects further counts that must be suppressed.
 */
export function suppressSmall(
  counts: readonly number[],
  min: number = minShownCount,
  isRevealing: (count: number, index: number) => boolean = () => false,
): readonly (number | null)[] {
  const cells = counts.map((count, index) => ({ count, index }));
  const hidden = new Set(cells.filter(({ count, index }) => (count > 0 && count < min) || isRevealing(count, index)));
  if (hidden.size === 0) return counts;
  for (const cell of cells.filter(({ count }) => count > 0).toSorted((a, b) => a.count - b.count)) {
    if (hidden.size > 1 && sumBy([...hidden], ({ count }) => count) >= min) break;
    hidden.add(cell);
  }
  return cells.map((cell) => (hidden.has(cell) ? null : cell.count));
}

/** Returns the numbers of rows that follow from the overall measures, such as sensitivity and recall. */
function totalsOf({ examples, finding, byLabel = [] }: Figures, positive = finding?.label): readonly number[] {
  if (finding === undefined) return [examples, sumBy(byLabel, ({ cases }) => cases)];
  const cases = finding.label === positive ? finding.cases : finding.others;
  return [examples, cases, examples - cases];
}

/** Returns true if so few rows have or lack a label that even the overall measures would reveal their number. */
export function hasSmallTotal(figures: Figures): boolean {
  const { examples, accuracy, commonest = 1 } = figures;
  const minority = accuracy === undefined ? 0 : Math.round(examples * (1 - commonest));
  return [...totalsOf(figures), minority].some(isSmallCount);
}

/** Returns true if subtracting the results of some hospitals from the pooled ones leaves a small count. */
export function hasSmallRest(pooled: Figures, parts: readonly Figures[]): boolean {
  const shown = parts.map((part) => totalsOf(part, pooled.finding?.label));
  return totalsOf(pooled).some((total, at) => isSmallCount(total - sumBy(shown, (own) => own[at] ?? 0)));
}

/** Leaves out subgroups with a small count, and then the smallest others until none follows from the whole test set. */
export function withoutSmallGroups(figures: Figures): Figures {
  if (figures.groups === undefined) return figures;
  const shown = figures.groups.filter((group) => !hasSmallTotal(group)).toSorted((a, b) => b.examples - a.examples);
  while (shown.length > 0 && hasSmallRest(figures, shown)) shown.pop();
  return { ...figures, groups: figures.groups.filter((group) => shown.includes(group)) };
}

const casesByName = ({ form, byLabel = [] }: Figures): ReadonlyMap<string, number> =>
  new Map(
    form ? form.fields.map(({ name, stated }) => [name, stated]) : byLabel.map(({ label, cases }) => [label, cases]),
  );

/**
 * Returns the labels, or the fields of a form, whose results must be suppressed.
 * @param pooled Results that are published too, and whose rows include these.
 */
export function suppressedLabels(figures: Figures, pooled?: Figures): ReadonlySet<string> {
  const [own, all] = [casesByName(figures), pooled && casesByName(pooled)];
  const names = [...own.keys()];
  // A field that a letter does not state says nothing about the patient, but a missing label does.
  const isRevealing = (cases: number, at: number): boolean =>
    (figures.form === undefined && isSmallCount(figures.examples - cases)) ||
    isSmallCount((all?.get(names[at] ?? '') ?? 0) - cases);
  const shown = suppressSmall([...own.values()], minShownCount, isRevealing);
  return new Set(names.filter((_, at) => shown[at] === null));
}
