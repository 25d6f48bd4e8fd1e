// Pure functions that list the columns which a task needs and guess them from a table's column names.

import { specOf, type ColumnChoice, type StudyRecipe } from '../../../src-main/contract/index.ts';

export type ColumnUse = keyof ColumnChoice;

export const columnsOfTask = (task: StudyRecipe['task']): readonly ColumnUse[] => specOf(task).columns;

/** The typical column names for each role. A column is suggested only if it is the sole match. */
const hints: Readonly<Record<ColumnUse, RegExp>> = {
  text: /^(text|note|letter|question|chq|sentence|sentence1|premise|input)$/i,
  pair: /^(pair|text2|faq|sentence2|hypothesis|context|long_answer)$/i,
  label: /^(label|class|answer|entails|category|target|gold_label|final_decision)$/i,
  answer: /^(answer|output|response|summary|target)$/i,
};

export function suggestColumns(task: StudyRecipe['task'], columns: readonly string[]): ColumnChoice {
  const choice: Record<ColumnUse, string | null> = { text: null, pair: null, label: null, answer: null };
  for (const use of columnsOfTask(task)) {
    const fitting = columns.filter((name) => hints[use].test(name));
    if (fitting.length === 1) choice[use] = fitting[0] ?? null;
  }
  return choice;
}

export function usedColumns(columns: ColumnChoice): number {
  return new Set(Object.values(columns).filter((name) => name !== null)).size;
}

/** Returns true if every role of the task has a column and no column is used twice. */
export function isComplete(task: StudyRecipe['task'], columns: ColumnChoice): boolean {
  const wanted = columnsOfTask(task);
  return wanted.every((use) => columns[use] !== null) && usedColumns(columns) === wanted.length;
}
