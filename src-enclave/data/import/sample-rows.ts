// The first rows of a source as they would reach training, for a steward who asks to see them before anything is read: only the
// columns that are used, identifiers masked. Never kept.

import type { ColumnUse } from '../../protocol/datasets/dataset.ts';
import type { FirstRows } from '../../protocol/datasets/import-view.ts';
import { defaultMasked } from '../identifiers/default-masked.ts';
import { readFirst } from '../readers/read-first.ts';
import type { ReadOptions } from '../readers/source-types.ts';

type SampleRow = { readonly first: string; readonly second: string | null; readonly outcome: string };

const mostRows = 3;
const longestText = 2000;

/** @throws Failure as reading the source does. */
export async function sampleRows(
  path: string,
  options: ReadOptions,
  columns: Readonly<Record<string, ColumnUse>>,
): Promise<readonly SampleRow[]> {
  const columnOf = (use: ColumnUse): string | undefined =>
    Object.entries(columns).find(([, value]) => value === use)?.[0];
  const [text, pair, answer] = [columnOf('text'), columnOf('pair'), columnOf('answer')];
  return (await readFirst(path, options, mostRows)).map(({ fields }) => {
    const shown = (name: string | undefined): string => masked((name === undefined ? '' : fields.get(name)) ?? '');
    return { first: shown(text), second: pair === undefined ? null : shown(pair), outcome: shown(answer) };
  });
}

const longestCell = 120;

/** All columns. @throws Failure as reading the source does. */
export async function firstRows(path: string, options: ReadOptions): Promise<FirstRows> {
  const records = await readFirst(path, options, mostRows);
  const columns = [...new Set(records.flatMap(({ fields }) => [...fields.keys()]))];
  const shown = (value: string): string => {
    // A cut could go through a name: it is made after masking.
    const text = masked(value).replaceAll(/\s+/g, ' ');
    return text.length > longestCell ? `${text.slice(0, longestCell)}…` : text;
  };
  return { columns, rows: records.map(({ fields }) => columns.map((name) => shown(fields.get(name) ?? ''))) };
}

function masked(value: string): string {
  return defaultMasked(value.trim().slice(0, longestText));
}
