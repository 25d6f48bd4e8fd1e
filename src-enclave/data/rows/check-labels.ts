// Checks that a file's labels can be learned and match the expected ones, and explains how to fix the file if they do not.

import { Failure } from '../../common/base/failure.ts';
import type { TargetSpec } from '../../common/schemas/tasks/spec.ts';
import { specOf, hasLabelSets } from '../../common/schemas/tasks/index.ts';
import { areListClasses } from '../../common/schemas/tasks/multi-label/label-lists.ts';
import { mapTemplate } from './match-labels.ts';
import type { Parts } from './split.ts';
import type { RowOptions } from './task-rows.ts';
import { maxLabels } from '../../common/schemas/tasks/max-labels.ts';

/** What the labels are checked for. `study` is set if the expected labels come from a study. */
type Purpose = Pick<RowOptions, 'path' | 'task'> & { readonly isForEvaluation?: boolean; readonly study?: object };
type Outcome = { readonly row: number; readonly outcome: string };

/**
 * If there are more distinct labels than this and each occurs less than twice on average, the column holds measurements, IDs or free text
 * rather than classes.
 */
const maxUniqueLabels = 20;

// Sorts by UTF-16 code unit, so that the order is the same on every machine.
export function distinctLabels(raws: readonly Outcome[], target: TargetSpec): string[] {
  return [...new Set(raws.flatMap(({ outcome }) => target.labelsIn(outcome)))].sort((left, right) =>
    left < right ? -1 : 1,
  );
}

async function unknownLabelsFailure(
  path: string,
  found: readonly string[],
  labels: readonly string[],
): Promise<Failure> {
  const { isSafeToQuote, quoteIfSafe } = await import('../readers/safe-to-quote.ts');
  const foreign = found.filter((label) => !labels.includes(label));
  return new Failure(
    'label-unknown',
    `${path} has labels that this study does not use: ${quoteIfSafe(foreign)}. The study's labels are: ` +
      `${quoteIfSafe(labels)}. Map your labels to the study's with ` +
      `${mapTemplate(foreign.filter(isSafeToQuote).slice(0, 30))}, or choose the correct column with --label.`,
  );
}

/** @throws Failure option-invalid, data-invalid, label-unknown, data-single-class. */
export async function checkLabels(
  { path, task, isForEvaluation = false, study }: Purpose,
  parts: Parts<readonly Outcome[]>,
  labels: readonly string[],
  areGiven: boolean,
): Promise<void> {
  if (new Set(labels).size !== labels.length)
    throw new Failure('option-invalid', 'The list of labels contains a duplicate. List each label once.');
  const rows = Object.values(parts).flat();
  const { target } = specOf(task);
  const found = distinctLabels(rows, target);
  if (!areGiven && target.kind === 'class' && areListClasses(found))
    throw new Failure(
      'data-invalid',
      `The label column of ${path} contains lists of labels, and each list would become a separate class. For ` +
        'multi-label classification, use --task multi-label. If each cell really is one class, list the classes ' +
        'with --labels.',
    );
  if (labels.length > maxLabels)
    throw new Failure(
      'data-invalid',
      `${path} has more than ${maxLabels} different labels. Check that --label names the correct column.${hasLabelSets(task) ? ' List the labels to train on with --labels, or shorten the codes to their categories.' : ''}`,
    );
  const answers = areGiven ? 0 : found.length;
  if (answers > maxUniqueLabels && 2 * answers > rows.flatMap(({ outcome }) => target.labelsIn(outcome)).length)
    throw new Failure(
      'data-invalid',
      `The label column of ${path} has ${answers} different labels in ${rows.length} rows, which leaves too ` +
        'few examples of each. Use --label to choose a column with only a few different values.',
    );
  const known = new Set(labels);
  const unknownOf = ({ outcome }: Outcome) => target.labelsIn(outcome).find((label) => !known.has(label));
  for (const [part, raws] of Object.entries(parts)) {
    const unknown = raws.find((raw) => unknownOf(raw) !== undefined);
    if (unknown === undefined) continue;
    if (study !== undefined) throw await unknownLabelsFailure(path, found, labels);
    const { isSafeToQuote, quoteIfSafe } = await import('../readers/safe-to-quote.ts');
    const name = unknownOf(unknown) ?? '';
    const label = areGiven && isSafeToQuote(name) ? `the label "${name}", which` : 'a label that';
    const all = areGiven ? ` (${quoteIfSafe(labels)})` : '';
    if (isForEvaluation)
      throw new Failure(
        'label-unknown',
        `Row ${unknown.row} of ${path} (counted from 0) has ${label} is not among the adapter's ` +
          `labels${all}. Correct the row, or choose the correct column with --label.`,
      );
    throw new Failure(
      'label-unknown',
      `Row ${unknown.row} of ${path} (counted from 0, in the ${part === 'train' ? 'training' : part} set) has ${label} is not among the ` +
        `${labels.length} known labels${all}. List every label with --labels, correct the row, or include every ` +
        'label in the training set.',
    );
  }
  if (!isForEvaluation && study === undefined && new Set(parts.train.map(({ outcome }) => outcome)).size < 2)
    throw new Failure(
      'data-single-class',
      `All training rows of ${path} have the same label, so there is nothing to learn. Add rows with other labels.`,
    );
}
