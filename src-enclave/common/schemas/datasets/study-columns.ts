// Proposes the label columns of a file that is imported for a study, in the app and on the command line.

import type { StudyRecipe } from '../study/stored-terms.ts';
import type { SourceFacts } from './import-facts.ts';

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

/** Returns the columns that are named like a field of the study's form. */
export const columnsOfForm = (labels: readonly string[], columns: readonly string[]): readonly string[] =>
  columns.filter((name) => labels.some((label) => label.toLowerCase() === name.toLowerCase()));
