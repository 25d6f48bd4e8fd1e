// A lead in F1 over a model whose threshold flags few or no rows measures that threshold, and not what the model has learned. Such models
// are compared by AUROC instead, which needs no threshold. This uses only stored metrics, so it needs no predictions.

import { aurocInterval } from './auroc.ts';
import type { CaseFigures, ComparedMeasure, Metrics, Paired, PairedAuroc } from './metrics.ts';
import { differenceBetween } from './confidence-intervals.ts';

/** The other model's `score`, and the main model's lead with its 95% interval. */
export type Lead = Omit<Paired, 'measure'> & { readonly measure: ComparedMeasure };

type Ranked = Pick<Metrics, 'auroc' | 'finding'>;

/** Returns the F1 of predicting the positive label for every row. */
const constantF1 = ({ cases, others }: CaseFigures): number => (2 * cases) / (2 * cases + others);

/**
 * True if the main model leads in F1 over a model that scores less than always predicting the positive label.
 * @param lowestScore If the other score is a mean over several models, the lowest of theirs.
 */
export function isInflated(paired: Paired, { finding }: Ranked, lowestScore = paired.score): boolean {
  return paired.measure === 'f1' && paired.difference > 0 && finding !== undefined && lowestScore < constantF1(finding);
}

/**
 * Compares two AUROCs, or returns null if one is unknown.
 * @param paired If it is absent, the interval is unpaired, and so too wide for correlated models.
 */
export function leadInAuroc(main: Ranked, other: Ranked, paired?: PairedAuroc): Lead | null {
  if (paired !== undefined) return { measure: 'auroc', ...paired };
  if (typeof main.auroc !== 'number' || typeof other.auroc !== 'number' || main.finding === undefined) return null;
  const { cases, others } = other.finding ?? main.finding;
  const ofMain = { value: main.auroc, ...aurocInterval(main.auroc, main.finding.cases, main.finding.others) };
  const ofOther = { value: other.auroc, ...aurocInterval(other.auroc, cases, others) };
  return { measure: 'auroc', score: other.auroc, ...differenceBetween(ofMain, ofOther, 0) };
}

/** True if the other model scores less than the best constant prediction. */
export function isBelowConstant({ measure, score }: Paired, { commonest = 0, finding }: Metrics): boolean {
  if (measure === 'f1') return finding !== undefined && score < constantF1(finding);
  // With two labels, a constant prediction's macro-F1 is half the F1 of the common one. With more, their number is not recorded.
  if (measure === 'macroF1') return finding !== undefined && score < commonest / (1 + commonest);
  return score < commonest;
}
