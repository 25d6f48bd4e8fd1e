// Prefills the import wizard from a study's terms.

import {
  hasTarget,
  supports,
  type ImportForms,
  type StudyRecipe,
  type SourceFacts,
} from '../../../src-main/contract/index.ts';
import { usesFor, withLabelling } from '../dataset-import/import-forms.ts';

type Column = Pick<SourceFacts['columns'][number], 'name' | 'distinct' | 'identifier'>;

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/\p{L}{3,}/gu) ?? [];

type Described = {
  readonly title: string;
  readonly purpose: string;
  readonly recipe: Pick<StudyRecipe, 'labels'>;
};

/**
 * Returns the only column that has as few values as the study has labels, and whose name shares a word with the study's title. If the title
 * names no such column, the study's purpose and labels are searched instead.
 */
export function likelyLabelColumn(
  { title, purpose, recipe }: Described,
  columns: readonly Column[],
): string | undefined {
  const fitting = columns.filter(
    ({ distinct, identifier }) => identifier === null && distinct >= 2 && distinct <= recipe.labels.length,
  );
  const namedIn = (text: string): readonly Column[] =>
    fitting.filter(({ name }) => wordsOf(name).some((word) => wordsOf(text).includes(word)));
  const inTitle = namedIn(title);
  const [found, other] = inTitle.length > 0 ? inTitle : namedIn([purpose, ...recipe.labels].join(' '));
  return other === undefined ? found?.name : undefined;
}

/**
 * Sets the study's task. If the file has no label column, its rows are to be labelled with the study's labels. The permission is deferred,
 * because the invitation asks for it.
 * @param columns The file's columns. Those that are named like a field of the study's form become label columns.
 */
export function formsForStudy(
  forms: ImportForms,
  { task, labels, form }: StudyRecipe,
  columns: readonly string[] = [],
): ImportForms {
  const suggested = Object.entries(forms.fields.columns).filter(([, use]) => usesFor(task).includes(use));
  const fields = columns.filter((name) => labels.some((label) => label.toLowerCase() === name.toLowerCase()));
  const uses =
    form === undefined
      ? suggested
      : [...suggested.filter(([, use]) => use !== 'answer'), ...fields.map((name) => [name, 'answer'] as const)];
  const typed = { ...forms.typed, labels: labels.join(labels.some((label) => label.includes(',')) ? '; ' : ', ') };
  const filled: ImportForms = {
    ...forms,
    task: { ...forms.task, task },
    fields: { columns: Object.fromEntries(uses), recordId: forms.fields.recordId },
    permission: { ...forms.permission, when: 'later' },
    typed,
  };
  const needsLabels = hasTarget(task) && supports(task, 'labelling') && uses.every(([, use]) => use !== 'answer');
  return needsLabels ? { ...filled, ...withLabelling(filled, typed.labels) } : filled;
}
