// Prefills the import wizard from a study's terms.

import {
  columnsOfForm,
  hasTarget,
  supports,
  type ImportForms,
  type StudyRecipe,
} from '../../../src-main/contract/index.ts';
import { usesFor, withLabelling } from '../dataset-import/import-forms.ts';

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
  const fields = columnsOfForm(labels, columns);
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
