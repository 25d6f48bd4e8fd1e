// Asks on the terminal what the values of coded label columns and the positions of multi-hot vectors mean. No meaning is preselected,
// because it would be a guess.

import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { typedLabels } from '../../../common/schemas/datasets/labelling.ts';
import { openQuestions } from '../../../common/schemas/tasks/multi-label/label-values.ts';
import { formatCount } from '../../../reports/format.ts';
import type { ImportSession } from './import-session.ts';
import type { Prompter } from '../prompter.ts';

const choices = [
  { value: '', name: '(choose a meaning)' },
  { value: 'yes', name: 'yes: the label applies' },
  { value: 'no', name: 'no: the label does not apply' },
  { value: 'skip', name: 'leave the row out' },
  { value: 'label', name: 'the value is itself a label' },
];

/** Asks about each value whose meaning is unknown, and reads the source again with the answers. */
export async function askLabelValues(
  view: ImportView,
  session: ImportSession,
  prompter: Prompter,
): Promise<ImportView> {
  const { fields } = view.answers;
  const open = openQuestions(view.facts.reading?.labelValues, fields?.labelValues);
  if (open.length === 0) return view;
  const hasSeveralColumns = new Set(open.map(({ column }) => column)).size > 1;
  const isShared =
    hasSeveralColumns && (await prompter.confirm('Do the values mean the same in all label columns?', true));
  const answers = new Map<string, string>(Object.entries(fields?.labelValues ?? {}));
  for (const { column, value } of open) {
    const key = isShared ? value : `${column}:${value}`;
    const alike = open.filter((one) => one.value === value && (isShared || one.column === column));
    const places = alike.map((one) => `${one.column} (${formatCount(one.rows)})`).join(', ');
    while (!answers.get(key))
      answers.set(key, await prompter.select(`What does “${value}” mean in ${places}?`, choices));
  }
  const { imports } = session.data;
  await imports.answer(view.id, 'fields', { ...fields, labelValues: Object.fromEntries(answers) }, session.signal);
  return await askLabelValues(await imports.work(view.id, session), session, prompter);
}

/** Returns the names of a multi-hot vector's labels, or undefined to name them by position. */
export async function askLabelNames(positions: number, prompter: Prompter): Promise<readonly string[] | undefined> {
  const typed = await prompter.input(
    `The labels are multi-hot vectors. Names of their ${positions} positions, in order (optional)`,
    '',
    (text) => ([0, positions].includes(typedLabels(text).length) ? null : `Enter ${positions} names, or none.`),
  );
  return typed.trim() === '' ? undefined : typedLabels(typed);
}
