// Matches the fields of a form to the columns of a table, whose headings are the fields' names or, as in REDCap's export with labels,
// their titles.

import { comparable } from '../../common/schemas/tasks/fields/comparable.ts';
import { findColumn } from '../readers/column-names.ts';
import type { Named } from './declared.ts';
import { plainLabel } from './redcap-dictionary.ts';

/** Exports and statistics programs change the punctuation of a heading. */
const keyOf = (title: string): string => comparable(plainLabel(title)).replaceAll(/[^\p{L}\p{N}<>≤≥+%]/gu, '');

/**
 * Returns the column of each field that has one, by the field's name. Fields that share a title are matched in their order, and only if the
 * table has as many columns with that heading.
 */
export function columnsOfFields(fields: readonly Named[], heads: readonly string[]): ReadonlyMap<string, string> {
  const [found, free] = [new Map<string, string>(), new Set(heads)];
  const take = (name: string, head: string | undefined): void => {
    if (head !== undefined && free.delete(head)) found.set(name, head);
  };
  const open = (): readonly Named[] => fields.filter(({ name }) => !found.has(name));
  for (const { name } of fields) take(name, name);
  // The table reader calls the second column with a heading "Date (2)".
  const headed = Map.groupBy([...free], (head) => {
    const stem = head.replace(/ \(\d+\)$/, '');
    return keyOf(free.has(stem) && !fields.some(({ title }) => title === head) ? stem : head);
  });
  // Titles precede similar names, because the heading "Weight" need not belong to the field `weight`.
  for (const [key, alike] of Map.groupBy(open(), ({ title = '' }) => keyOf(title))) {
    const own = key === '' ? undefined : headed.get(key);
    if (own?.length === alike.length) for (const [at, { name }] of alike.entries()) take(name, own[at]);
  }
  const rest = open().map(({ name }) => name);
  for (const head of [...free].filter((one) => !heads.includes(`${one} (2)`))) {
    const name = findColumn(rest, head);
    if (name !== undefined && findColumn(heads, name) === head) take(name, head);
  }
  return found;
}
