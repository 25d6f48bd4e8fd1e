// Recognises the split of a run from before runs recorded a fingerprint of it.

import { isDeepStrictEqual } from 'node:util';

type Values = Readonly<Record<string, unknown>>;
type Sizes = { readonly train: number; readonly test: number };
type Split = { readonly sizes: Sizes; readonly options: Values };

/**
 * True if a split has the sizes of the run's and, for a file, was drawn with the same options and columns.
 * @param splitOptions The names of the options that decide a split.
 */
export function resemblesRunSplit(run: Split, drawn: Split, splitOptions: readonly string[]): boolean {
  const [saved, used] = [run.options, drawn.options];
  const names = [...splitOptions, 'text', 'pair', 'label', 'answer'].filter(
    (name) => name in saved && used[name] !== null,
  );
  return (
    run.sizes.train === drawn.sizes.train &&
    run.sizes.test === drawn.sizes.test &&
    (used['data'] === null || names.every((name) => isDeepStrictEqual(saved[name], used[name])))
  );
}
