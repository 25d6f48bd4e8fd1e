// Names a table's columns, generating names for those that are unnamed or duplicated, and finds the column that a user means by a typed
// name.

import type { SourceNote } from './source-types.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';

/** Returns a key that is equal for tables with the same columns, in whatever order they were written. */
export const columnsKey = (columns: readonly string[]): string => JSON.stringify(columns.toSorted());

export const numberedColumn = (index: number): string => `column ${index + 1}`;

type NamedColumns = {
  readonly names: readonly string[];
  /** The number of columns that received a generated name. */
  readonly renamed: number;
};

/** Makes the column names unique. An unnamed third column becomes `column 3`, and a second column called text becomes `text (2)`. */
export function nameColumns(cells: readonly string[]): NamedColumns {
  const taken = new Set<string>();
  let renamed = 0;
  const names = cells.map((cell, index) => {
    const own = cell
      .replace(/^\uFEFF/, '')
      .trim()
      .replaceAll(/\s*[\r\n]+\s*/g, ' ');
    let name = own === '' ? numberedColumn(index) : own;
    for (let count = 2; taken.has(name); count++) name = `${own === '' ? numberedColumn(index) : own} (${count})`;
    if (name !== own) renamed++;
    taken.add(name);
    return name;
  });
  return { names, renamed };
}

export const renamedNote = (renamed: number): SourceNote =>
  noteOf(
    'columns-renamed',
    { count: renamed },
    'Unnamed columns become column 1, column 2 and so on, and a number is added to duplicate names.',
  );

/**
 * Returns the column named `asked`, or else the only one whose name differs just in case, spaces, separators or character width. Undefined
 * if there is no such column, or more than one.
 */
export function findColumn(names: Iterable<string>, asked: string): string | undefined {
  const all = [...names];
  if (all.includes(asked)) return asked;
  const alike = all.filter((name) => plain(name) === plain(asked));
  return alike.length === 1 ? alike[0] : undefined;
}

/** Returns a row's cell in the column that `findColumn` finds. */
export const cellIn = (fields: ReadonlyMap<string, string>, asked: string): string | undefined =>
  fields.get(asked) ?? fields.get(findColumn(fields.keys(), asked) ?? asked);

const plain = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s_.-]+/g, '');

/** True if the name suggests that the column numbers the lines or parts of a text. */
export const isLineColumn = (name: string): boolean =>
  /^(?:note|text|doc|report|result|blob|comment)?(?:line|seq|sequence|part|segment|chunk|zeilen?|lfd|ligne|l[ií]nea)(?:no|nr|num|nbr|number|nummer|index|seq)?$/.test(
    plain(name),
  );
