// Lists the performance measures of a model, each with its confidence interval if there is one.

import { intervalOf, type Interval } from '../../common/schemas/results/confidence-intervals.ts';
import type { Figures } from '../../common/schemas/study/counts.ts';
import { aurocIntervalOf } from '../../common/schemas/results/auroc.ts';
import type { Wording } from './wording.ts';
import { reviewCost, wholeForms } from '../../common/i18n/form-messages.ts';

export type Estimate = { readonly value: number; readonly range: Interval | null };

const plain = (value: number | null | undefined, range: Interval | null = null): Estimate | null =>
  typeof value === 'number' ? { value, range } : null;
const ranged = (estimate: (Interval & { readonly value: number }) | null | undefined): Estimate | null =>
  estimate ? { value: estimate.value, range: estimate } : null;

/** The measures in the order of a table's rows: how each is written, and how it is read from a model's results. */
const measures = {
  documents: ['count', ({ examples }) => plain(examples)],
  patients: ['count', ({ patients }) => plain(patients)],
  positives: ['count', ({ finding }) => plain(finding?.cases)],
  threshold: ['threshold', ({ finding }) => plain(finding?.threshold)],
  found: ['count', ({ finding }) => plain(finding?.found)],
  falseAlarms: ['count', ({ finding }) => plain(finding?.falseAlarms)],
  sensitivity: ['share', ({ finding }) => ranged(finding?.sensitivity)],
  specificity: ['share', ({ finding }) => ranged(finding?.specificity)],
  ppv: ['share', ({ finding }) => ranged(finding?.ppv)],
  npv: ['share', ({ finding }) => ranged(finding?.npv)],
  accuracy: [
    'share',
    ({ accuracy, examples, designEffect }) =>
      plain(accuracy, intervalOf({ share: accuracy ?? 0, examples, designEffect })),
  ],
  forms: ['share', ({ form, examples }) => (form ? plain(form.right / examples, wholeForms(form, examples)) : null)],
  marked: ['share', ({ form, examples }) => plain(form && reviewCost(form, examples).marked)],
  unmarkedErrors: ['share', ({ form, examples }) => plain(form && reviewCost(form, examples).errorRate)],
  f1: ['share', ({ finding }) => plain(finding?.f1)],
  microF1: ['share', ({ microF1, microF1Interval }) => plain(microF1, microF1Interval)],
  precision: ['share', ({ microPrecision }) => plain(microPrecision)],
  recall: ['share', ({ microRecall }) => plain(microRecall)],
  macroF1: ['share', ({ macroF1, finding }) => (finding ? null : plain(macroF1))],
  auroc: ['score', (figures) => plain(figures.auroc, aurocIntervalOf(figures))],
  within: ['score', ({ withinHospitals }) => plain(withinHospitals?.auroc, withinHospitals?.interval)],
  averagePrecision: ['score', ({ finding }) => plain(finding?.averagePrecision)],
  // The stored score is summed over the classes. With two classes, journals and scikit-learn report half of that.
  brier: ['score', ({ brier, finding }) => plain(brier === undefined || !finding ? brier : brier / 2)],
  answers: ['count', ({ answers }) => plain(answers)],
  exactMatch: ['share', ({ exactMatch }) => plain(exactMatch)],
  rouge1: ['share', ({ rouge1 }) => plain(rouge1)],
  rougeL: ['share', ({ rougeL }) => plain(rougeL)],
  perplexity: ['perplexity', ({ perplexity }) => plain(perplexity)],
} satisfies Record<
  string,
  readonly ['count' | 'threshold' | 'share' | 'score' | 'perplexity', (figures: Figures) => Estimate | null]
>;
export type MeasureName = keyof typeof measures;

const isMeasure = (name: string): name is MeasureName => name in measures;
export const measureNames = Object.keys(measures).filter(isMeasure);

export const estimateOf = (name: MeasureName, figures: Figures): Estimate | null => measures[name][1](figures);

/** Returns the measure as text, or null if the results do not include it. */
export function measureText(name: MeasureName, figures: Figures, wording: Wording): string | null {
  const estimate = estimateOf(name, figures);
  if (estimate === null) return null;
  const { value, range } = estimate;
  const [kind] = measures[name];
  // A count is fractional in a mean over hospitals.
  if (kind === 'count') return wording.number(value, Number.isInteger(value) ? 0 : 1);
  if (kind === 'threshold') return wording.percent(value);
  return kind === 'perplexity' ? wording.perplexity(value) : wording[kind](value, range);
}

/** Returns the measures that summarise a model in the text, in the table by hospital and in the forest plot. */
export function mainMeasures(figures: Figures): readonly MeasureName[] {
  const wanted: readonly MeasureName[] = figures.finding
    ? ['sensitivity', 'specificity', 'auroc']
    : ['forms', 'accuracy', 'microF1', 'macroF1', 'rouge1', 'perplexity'];
  return wanted.filter((name) => estimateOf(name, figures) !== null);
}
