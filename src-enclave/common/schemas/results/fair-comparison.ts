// A lead in F1 over a model whose threshold flags few or no rows measures that threshold, and not what the model has learned. Such models
// are compared by AUROC instead, which needs no threshold. This uses only stored metrics, so it applies to earlier runs too.

import { aurocInterval } from './auroc.ts';
import type { CaseFigures, ComparedMeasure, Metrics, Paired } from './metrics.ts';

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
 * Compares two AUROCs, or returns null if one is unknown. The interval combines their score intervals (MOVER; Zou and Donner, Statistics
 * in Medicine 27, 2008). It is unpaired, and so too wide for models whose scores are positively correlated.
 */
export function leadInAuroc(main: Ranked, other: Ranked): Lead | null {
  if (typeof main.auroc !== 'number' || typeof other.auroc !== 'number' || main.finding === undefined) return null;
  const { cases, others } = other.finding ?? main.finding;
  const ofMain = aurocInterval(main.auroc, main.finding.cases, main.finding.others);
  const ofOther = aurocInterval(other.auroc, cases, others);
  const difference = main.auroc - other.auroc;
  return {
    measure: 'auroc',
    score: other.auroc,
    difference,
    low: difference - Math.hypot(main.auroc - ofMain.low, ofOther.high - other.auroc),
    high: difference + Math.hypot(ofMain.high - main.auroc, other.auroc - ofOther.low),
  };
}
