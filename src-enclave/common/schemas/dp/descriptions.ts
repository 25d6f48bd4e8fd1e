// The rules for label descriptions that the app's forms share with training (runs/label-descriptions.ts).

import { affirmativeLabel } from '../results/decision.ts';
import { hasLabelSets, type Task } from '../tasks/index.ts';

export type Descriptions = Readonly<Record<string, string>>;

/**
 * Returns the labels whose descriptions training can use. In a yes/no task that is only "yes". A description of "no", such as "no
 * thrombosis" or "all others", resembles either the positive texts or nothing in particular.
 */
export function describableLabels(task: Task, labels: readonly string[]): readonly string[] {
  const affirmative = hasLabelSets(task) ? null : affirmativeLabel(labels);
  return labels.filter((_, index) => (affirmative ?? index) === index);
}

/** Writes descriptions as the value of `--meanings`, or returns undefined if all are blank. No label may contain ";" or "=". */
export function meaningsFlag(descriptions: Descriptions = {}): string | undefined {
  const pairs = Object.entries(descriptions)
    .filter(([, description]) => description.trim() !== '')
    .map(([label, description]) => `${label}=${description.replaceAll(';', ',')}`);
  return pairs.length === 0 ? undefined : pairs.join('; ');
}
