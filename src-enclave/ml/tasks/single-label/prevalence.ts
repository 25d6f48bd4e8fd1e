// Adjusts a calibrated binary classifier to another prevalence by Bayes' rule (Saerens et al., Neural Computation 14, 2002, equation 2.4).

import { Failure } from '../../../common/base/failure.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { sigmoid } from '../../model/objectives/label-set.ts';

const logOdds = (share: number): number => Math.log(share / (1 - share));

/**
 * Returns a rule for predictions whose probabilities suit this share of positives. The threshold moves with them, so sensitivity and
 * specificity stay as they were tested.
 * @throws Failure option-invalid if the model is not a calibrated binary classifier.
 */
export function atPrevalence(decision: Decision | null, prevalence: number): Decision {
  if (!decision?.finding)
    throw new Failure(
      'option-invalid',
      '--prevalence needs a calibrated classifier with two labels. A model that was trained with --epsilon is not calibrated.',
    );
  const { finding, rows } = decision;
  const change = logOdds(prevalence) - logOdds(finding.cases / rows);
  const moved = (threshold: number): number => sigmoid(logOdds(threshold) + change);
  return {
    ...decision,
    finding: {
      ...finding,
      shift: finding.shift + change,
      threshold: moved(finding.threshold),
      fitted: moved(finding.fitted),
    },
  };
}
