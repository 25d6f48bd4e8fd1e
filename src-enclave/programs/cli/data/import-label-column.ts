// Helps with the label column of an answers file, for which no prompt asks.

import { z } from 'zod';
import { consentHeadingOf } from '../../../common/schemas/datasets/consent-headings.ts';
import type { SourceFacts } from '../../../common/schemas/datasets/import-facts.ts';
import type { ImportAnswers } from '../../../common/schemas/datasets/import-steps.ts';
import { hasTarget } from '../../../common/schemas/tasks/index.ts';
import { quoteIfSafe } from '../../../data/readers/safe-to-quote.ts';

const withColumnsSchema = z.looseObject({ fields: z.looseObject({ columns: z.record(z.string(), z.unknown()) }) });

/** Accepts `label` as a column's role, as `--label` and the screens call it. It is stored as `answer`. */
export function withStoredRoles(answers: unknown): unknown {
  const { data } = withColumnsSchema.safeParse(answers);
  if (data === undefined) return answers;
  const columns = Object.entries(data.fields.columns).map(([name, use]) => [name, use === 'label' ? 'answer' : use]);
  return { ...data, fields: { ...data.fields, columns: Object.fromEntries(columns) } };
}

/**
 * If no column is named like a label, proposes the only unused one that holds yes and no, or else names the unused columns.
 * @returns The answers, and what to tell the user about them.
 */
export function withLabelColumn(
  answers: ImportAnswers,
  source: SourceFacts | null,
): readonly [ImportAnswers, string | null] {
  const { task, fields } = answers;
  if (!task || !fields || source === null || !hasTarget(task.task)) return [answers, null];
  if (fields.toLabel || fields.labelTable || fields.schema || Object.values(fields.columns).includes('answer'))
    return [answers, null];
  const unused = source.columns.filter(
    ({ name, filled }) =>
      filled > 0 && !Object.hasOwn(fields.columns, name) && name !== fields.recordId && consentHeadingOf(name) === null,
  );
  const [only, ...others] = unused.filter(({ type, distinct }) => type === 'boolean' && distinct > 1);
  if (only !== undefined && others.length === 0)
    return [
      { ...answers, fields: { ...fields, columns: { ...fields.columns, [only.name]: 'answer' } } },
      `The only column of yes and no, ${quoteIfSafe([only.name])}, is proposed as the label. Check "columns" under "fields".`,
    ];
  const choices = unused.length === 0 ? '' : ` The unused columns are: ${quoteIfSafe(unused.map(({ name }) => name))}.`;
  return [
    answers,
    `No label column was recognised. Add "COLUMN": "label" to "columns" under "fields", or pass --labels to label the rows in the app.${choices}`,
  ];
}
