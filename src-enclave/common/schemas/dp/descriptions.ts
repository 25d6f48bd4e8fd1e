// The rules for label descriptions that the app's forms share with training (runs/label-descriptions.ts).

import { affirmativeLabel } from '../results/decision.ts';
import { classifiesOneText, hasLabelSets, type Task } from '../tasks/index.ts';

export type Descriptions = Readonly<Record<string, string>>;

type Planned = { readonly descriptions?: Descriptions | undefined };

/** Returns the descriptions that a run's plan records. */
export const descriptionsOf = ({
  adapter,
  privacy,
}: {
  readonly adapter: Planned;
  readonly privacy?: Planned | undefined;
}): Descriptions | undefined => privacy?.descriptions ?? adapter.descriptions;

/**
 * Returns the labels whose descriptions training can use. In a yes/no task that is only "yes". A description of "no", such as "no
 * thrombosis" or "all others", resembles either the positive texts or nothing in particular.
 */
export function describableLabels(task: Task, labels: readonly string[]): readonly string[] {
  const affirmative = hasLabelSets(task) ? null : affirmativeLabel(labels);
  return labels.filter((_, index) => (affirmative ?? index) === index);
}

/** Returns what the user looked for while labelling, such as "pleural effusion", as the description of "yes". Other tasks get none. */
export function soughtDescriptions(
  { task, labels }: { readonly task: Task; readonly labels: readonly string[] },
  sought: string | undefined,
): Descriptions {
  const yes = hasLabelSets(task) || !classifiesOneText(task) ? undefined : labels[affirmativeLabel(labels) ?? -1];
  return yes === undefined || sought === undefined ? {} : { [yes]: sought };
}

/** Writes descriptions as the value of `--meanings`, or returns undefined if all are blank. No label may contain ";" or "=". */
export function meaningsFlag(descriptions: Descriptions = {}): string | undefined {
  const pairs = Object.entries(descriptions)
    .filter(([, description]) => description.trim() !== '')
    .map(([label, description]) => `${label}=${description.replaceAll(';', ',')}`);
  return pairs.length === 0 ? undefined : pairs.join('; ');
}
