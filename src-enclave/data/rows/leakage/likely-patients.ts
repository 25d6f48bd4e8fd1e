// Collects the values of a likely patient column while a file is read without `--person`. Only hashes are kept, and only in memory.

import {
  patientColumns,
  repeatsLikePatients,
  type PatientColumn,
} from '../../../common/schemas/datasets/patient-column.ts';
import { findColumn } from '../../readers/column-names.ts';
import { idHash } from './text-signatures.ts';

/** `ids` has the hash of each row's ID by its row number in the file, or 0 if the row has none. */
export type LikelyPatients = { readonly column: string; readonly ids: Float64Array };

const maxColumns = 4;
/** Rows of a JSON file can differ in their keys, so this many rows are searched for the columns. */
const searchedRows = 100;

/** True if a trimmed cell is empty or holds a placeholder instead of a patient ID. */
export const isMissingId = (id: string): boolean => /^(?:n\/?a|nan|null|none|unknown|unbekannt|[-?.]*)$/i.test(id);

export class PatientColumnWatch {
  readonly #used: readonly string[];
  readonly #columns: (PatientColumn & { ids: Float64Array })[] = [];
  #rows = 0;

  /** @param used The columns that hold the texts and the label. */
  constructor(used: readonly (string | null)[]) {
    this.#used = used.filter((name) => name !== null);
  }

  add(row: number, fields: ReadonlyMap<string, string>): void {
    if (this.#rows++ < searchedRows) this.#search([...fields.keys()]);
    for (const column of this.#columns) {
      const id = fields.get(column.name)?.trim() ?? '';
      if (isMissingId(id)) continue;
      if (row >= column.ids.length) {
        const grown = new Float64Array(2 * row + 1);
        grown.set(column.ids);
        column.ids = grown;
      }
      column.ids[row] = idHash(id);
    }
  }

  #search(names: readonly string[]): void {
    const known = new Set([
      ...this.#used.map((name) => findColumn(names, name)),
      ...this.#columns.map(({ name }) => name),
    ]);
    for (const column of patientColumns(names))
      if (!known.has(column.name) && this.#columns.length < maxColumns)
        this.#columns.push({ ...column, ids: new Float64Array(0) });
  }

  /** Returns the best column whose values repeat as patient IDs do. */
  found(): LikelyPatients | undefined {
    for (const column of this.#columns) {
      const sorted = column.ids.filter((id) => id !== 0).sort();
      const distinct = sorted.reduce((count, id, at) => count + (id === sorted[at - 1] ? 0 : 1), 0);
      if (repeatsLikePatients(column, { filled: sorted.length, distinct }))
        return { column: column.name, ids: column.ids };
    }
    return undefined;
  }
}
