// Checks a hospital's training labels against the linear models that the server sends while it fits them, so that a swap is known before
// any model is published. The requests contain a model for each cross-validation fold, so the check needs no message of its own.

import { evenlySpread } from '../../ml/training/evaluation/evaluation.ts';
import { onePerPerson, swappedLabels } from '../../ml/training/evaluation/swapped-labels.ts';
import { isSoftmax, outputCount, toClasses, type Outputs } from '../../ml/training/linear/outputs.ts';
import { foldOf, type SiteOptions } from '../../ml/training/linear/site.ts';
import { LinearSite } from '../../ml/training/linear/text-site.ts';
import type { Question } from '../../ml/training/linear/sums.ts';

/** More rows would hardly add to the test's power. */
const maxRows = 2000;

/** Recovers each label's share in the study from the balanced weights of the loss (`labelWeightsOf` in fit-parts.ts). */
function sharesIn(outputs: Outputs, weights: Float32Array | undefined): ArrayLike<number> {
  if (weights === undefined || isSoftmax(outputs)) return [];
  const shares = weights.map((weight) => 0.5 / weight);
  if (outputs.isMultiLabel) return shares.subarray(outputs.classes);
  return outputs.positive === 1 ? shares : shares.toReversed();
}

/**
 * Returns a function that is given each request, and returns the labels that seem to be swapped. It looks once, after the first step, when
 * a model is the difference between the labels' mean features. Later steps also fit the wrong labels.
 */
export function labelCheck(options: SiteOptions) {
  const { classes, isMultiLabel } = options;
  let hasLooked = false;
  return async ({ query, tensors }: Question): Promise<readonly number[]> => {
    if (hasLooked || query.kind !== 'gradient') return [];
    // The character n-grams show whatever the two models of whole words show.
    const parts = query.parts.filter((part) => part === 'head' || part === 'chars');
    hasLooked = parts.some((part) => tensors.get(`${part}/weights`)?.values.some(Boolean));
    if (!hasLooked) return [];
    const outputs = { classes, isMultiLabel, positive: query.positive };
    const [count, train] = [outputCount(outputs), evenlySpread(onePerPerson(options.train), maxRows)];
    const scored = await new LinearSite({ ...options, train }).scoreOutOfFold(outputs, parts, tensors);
    const rows = train.map((text, row) => ({
      target: text.target,
      fold: foldOf(text),
      logits: parts.map((_, at) =>
        toClasses(outputs, scored[row]?.scores.subarray(at * count, (at + 1) * count) ?? []),
      ),
    }));
    return swappedLabels(rows, classes, sharesIn(outputs, tensors.get('labelWeights')?.values));
  };
}
