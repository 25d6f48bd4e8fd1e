// The names of a table's columns: as they stand there, with names of their own for those that have none or share one; and how a
// name that a person typed is found among them.

import type { SourceNote } from './source-types.ts';
import { noteOf } from '../../protocol/words/note-words.ts';

/** Alike for tables that have the same columns: a program may write them in another order. */
export const columnsKey = (columns: readonly string[]): string => JSON.stringify(columns.toSorted());

export const numberedColumn = (index: number): string => `column ${index + 1}`;

type NamedColumns = {
  readonly names: readonly string[];
  /** Of columns that got their name here. */
  readonly renamed: number;
};

/** `column 3` for the third column without a name, `text (2)` for the second that is called text. */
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
    'They are called column 1, column 2 …, or have a number behind the name.',
  );

/**
 * The column that is meant by `asked`: the one of that name, else the only one whose name differs in nothing but case, spaces,
 * signs between words and width of letters. Undefined when there is none, or several.
 */
export function findColumn(names: Iterable<string>, asked: string): string | undefined {
  const all = [...names];
  if (all.includes(asked)) return asked;
  const alike = all.filter((name) => plain(name) === plain(asked));
  return alike.length === 1 ? alike[0] : undefined;
}

const plain = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s_.-]+/g, '');

/** By its name: it may number the pieces of a text. */
export const isLineColumn = (name: string): boolean =>
  /^(?:note|text|doc|report|result|blob|comment)?(?:line|seq|sequence|part|segment|chunk|zeilen?|lfd|ligne|l[ií]nea)(?:no|nr|num|nbr|number|nummer|index|seq)?$/.test(
    plain(name),
  );
