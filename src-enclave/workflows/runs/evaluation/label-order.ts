// Matches a classifier's outputs to labels. PEFT adapters do not record their label order, so one is assumed and shown to the user. It is
// rejected if another order fits the predictions better, so that no accuracy is reported that is only an artefact of the order.

import type { TaskDataset } from '../../../data/rows/task-data.ts';
import { Failure } from '../../../common/base/failure.ts';
import { inOrderOfClassifier, type PublishedClassifier } from '../../../ml/model/heads/published-classifier.ts';
import type { Confusion } from '../../../common/schemas/results/run-events.ts';
import { formatPercent } from '../../../reports/format.ts';
import { withLabels } from '../run-data.ts';

/** The maximum number of labels for which all permutations are compared. */
const maxPermutedLabels = 7;

/**
 * Returns the dataset with its labels in the order of a published classifier.
 * @param isNamed True if the user gave the labels in this order.
 * @throws Failure label-unknown if the labels do not match the classifier's.
 */
export function inPublishedOrder(dataset: TaskDataset, published: PublishedClassifier, isNamed: boolean): TaskDataset {
  const labels = inOrderOfClassifier(dataset.labels, published);
  if (labels !== null) return withLabels(dataset, labels);
  if (isNamed && dataset.labels.length === published.labels.length) return dataset;
  throw new Failure(
    'label-unknown',
    `The model’s labels are ${published.labels.slice(0, 20).join(', ')}, but the data’s labels are ` +
      `${dataset.labels.slice(0, 20).join(', ')}. Pass the data’s labels with --labels, in the same order as ` +
      'the model’s.',
  );
}

export function assumedOrder({ labels, examples }: TaskDataset): string {
  const rows = [...examples.train, ...examples.validation, ...examples.test];
  const order = labels.map((label, number) => {
    const example = rows.find((row) => row.label === number);
    return `${number + 1} ${label}${example === undefined ? '' : ` (as in row ${example.row + 1})`}`;
  });
  return `The adapter does not store its label names, so this order is assumed: ${order.join(', ')}. If the order is wrong, pass the correct one with --labels.`;
}

/** @throws Failure label-unknown if another label order would make more of the predictions correct. */
export function expectLikeliestOrder({ labels, counts }: Confusion): void {
  if (labels.length > maxPermutedLabels) return;
  const rows = counts.flat().reduce((sum, count) => sum + count, 0);
  // order[answer] is the label that the output with index `answer` is taken to mean.
  const agreeing = (order: readonly number[]): number =>
    order.reduce((sum, label, answer) => sum + (counts[label]?.[answer] ?? 0), 0);
  const assumed = labels.map((_, label) => label);
  let best: readonly number[] = assumed;
  for (const order of permutationsOf(assumed)) if (agreeing(order) > agreeing(best)) best = order;
  if (best === assumed) return;
  const named = best.map((label) => labels[label] ?? '');
  const share = (order: readonly number[]): string => formatPercent(agreeing(order) / rows);
  throw new Failure(
    'label-unknown',
    `The adapter does not store its label names. Its predictions match ${share(assumed)} of the rows with the order ${labels.join(', ')}, but ${share(best)} with the order ${named.join(', ')}. Pass the order used in training with --labels.`,
  );
}

function* permutationsOf(values: readonly number[]): Generator<readonly number[]> {
  if (values.length <= 1) yield values;
  for (const [index, first] of values.entries())
    if (values.length > 1) for (const rest of permutationsOf(values.toSpliced(index, 1))) yield [first, ...rest];
}
