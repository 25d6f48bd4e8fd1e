// Finds the position of the letter that a steward names by its record ID, or by its row in a file.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { fileOfRow, filesOf, sourceRowOf } from '../additions/dataset-files.ts';
import { type Store, tableVersions } from '../versions/earlier-imports.ts';
import { rowValues } from '../row-values.ts';

/** `file` is a name or a number, as in the list of the dataset's files. Null matches any letter. */
type LetterName = { readonly id: string | null; readonly file: string | null; readonly sourceRow: number | null };

/** @throws Failure dataset-missing, dataset-damaged, or option-invalid unless exactly one letter in use fits. */
export async function findLetter(store: Store, dataset: string, { id, file, sourceRow }: LetterName): Promise<number> {
  store.datasets.version(dataset, null);
  const [card] = tableVersions(store, dataset);
  if (card === undefined) throw failureFor('option-invalid', 'letterUnknown');
  const ids = rowValues(store.vault, 'row_id', card);
  const files = filesOf(store, card);
  const found: number[] = [];
  for await (const letter of store.datasets.rows(card)) {
    const { number, fileName } = fileOfRow(files, letter) ?? {};
    const isInFile = file === null || file === String(number) || file.normalize() === fileName?.normalize();
    const isAtRow = sourceRow === null || sourceRow === sourceRowOf(card, letter);
    if (isInFile && isAtRow && (id === null || id === ids.get(letter.row))) found.push(letter.row);
  }
  const [row, ...others] = found;
  if (row === undefined) throw failureFor('option-invalid', 'letterUnknown');
  if (others.length > 0) throw failureFor('option-invalid', 'letterAmbiguous', { rows: found.length });
  return row;
}
