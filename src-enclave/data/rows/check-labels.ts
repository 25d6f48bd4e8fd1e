// Checks that a file's labels can be learned and match the expected ones, and explains how to fix the file if they do not.

import type { Failure } from '../../common/base/failure.ts';
import { failureFor, terminalOr } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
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
  const { isSafeToQuote, listIfSafe } = await import('../readers/safe-to-quote.ts');
  const foreign = found.filter((label) => !labels.includes(label));
  return failureFor('label-unknown', 'foreignLabels', {
    name: path,
    foreign: listIfSafe(foreign),
    labels: listIfSafe(labels),
    map: terminalOr(mapTemplate(foreign.filter(isSafeToQuote).slice(0, 30))),
  });
}

/** @throws Failure option-invalid, data-invalid, label-unknown, data-single-class. */
export async function checkLabels(
  { path, task, isForEvaluation = false, study }: Purpose,
  parts: Parts<readonly Outcome[]>,
  labels: readonly string[],
  areGiven: boolean,
): Promise<void> {
  if (new Set(labels).size !== labels.length) throw failureFor('option-invalid', 'labelListedTwice');
  const rows = Object.values(parts).flat();
  const { target } = specOf(task);
  const found = distinctLabels(rows, target);
  if (!areGiven && target.kind === 'class' && areListClasses(found))
    throw failureFor('data-invalid', 'labelLists', { name: path });
  if (labels.length > maxLabels)
    throw failureFor('data-invalid', 'tooManyLabels', {
      name: path,
      limit: String(maxLabels),
      advice: hasLabelSets(task) && sentence('failures.fewerLabelSets'),
    });
  const answers = areGiven ? 0 : found.length;
  if (answers > maxUniqueLabels && 2 * answers > rows.flatMap(({ outcome }) => target.labelsIn(outcome)).length)
    throw failureFor('data-invalid', 'labelsTooRare', {
      name: path,
      labels: String(answers),
      rows: String(rows.length),
    });
  const known = new Set(labels);
  const unknownOf = ({ outcome }: Outcome) => target.labelsIn(outcome).find((label) => !known.has(label));
  for (const [part, raws] of Object.entries(parts)) {
    const unknown = raws.find((raw) => unknownOf(raw) !== undefined);
    if (unknown === undefined) continue;
    if (study !== undefined) throw await unknownLabelsFailure(path, found, labels);
    const { isSafeToQuote, listIfSafe } = await import('../readers/safe-to-quote.ts');
    const name = unknownOf(unknown) ?? '';
    const label =
      areGiven && isSafeToQuote(name) ? sentence('failures.namedLabel', { name }) : sentence('failures.someLabel');
    const all = areGiven ? sentence('failures.inBrackets', { text: listIfSafe(labels) }) : '';
    if (isForEvaluation)
      throw failureFor('label-unknown', 'labelNotOfAdapter', { row: String(unknown.row), name: path, label, all });
    throw failureFor('label-unknown', 'labelUnknown', {
      row: String(unknown.row),
      name: path,
      part: sentence(
        part === 'train' ? 'failures.trainingSet' : part === 'test' ? 'failures.testSet' : 'failures.validationSet',
      ),
      label,
      labels: String(labels.length),
      all,
    });
  }
  if (!isForEvaluation && study === undefined && new Set(parts.train.map(({ outcome }) => outcome)).size < 2)
    throw failureFor('data-single-class', 'oneLabel', { name: path });
}
