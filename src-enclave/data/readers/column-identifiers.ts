// Finds the columns of a sample that look like identifiers. Each value is checked with its column name as a label, so that a bare number
// under "phone" or "mrn" is recognised. Only classes and counts are kept, never a value.

import { findIdentifiers } from '../identifiers/find-identifiers.ts';
import type { IdentifierClass } from '../identifiers/identifier-class.ts';

const maxRows = 60;
const maxValueLength = 2000;
/** The minimum share of a column's values that must contain a class for the column to be reported. */
const minShare = 0.2;

export const columnLabel = (name: string): string => `${name.replaceAll(/[_\s]+/g, ' ').trim()}: `;

export class ColumnIdentifiers {
  readonly #filled = new Map<string, number>();
  readonly #found = new Map<string, Map<IdentifierClass, number>>();
  #rows = 0;

  add(fields: ReadonlyMap<string, string>): void {
    if (this.#rows++ >= maxRows) return;
    for (const [name, value] of fields) {
      if (value.trim() === '') continue;
      this.#filled.set(name, (this.#filled.get(name) ?? 0) + 1);
      const label = columnLabel(name);
      const classes = this.#found.get(name) ?? new Map<IdentifierClass, number>();
      this.#found.set(name, classes);
      const findings = findIdentifiers(label + value.slice(0, maxValueLength));
      for (const found of new Set(findings.filter(({ end }) => end > label.length).map((finding) => finding.class)))
        classes.set(found, (classes.get(found) ?? 0) + 1);
    }
  }

  /** Returns the column's most frequent identifier class and the share of values that contain it. Null if no class reaches `minShare`. */
  of(name: string): { readonly class: IdentifierClass; readonly share: number } | null {
    const [most] = [...(this.#found.get(name) ?? [])].toSorted(([, a], [, b]) => b - a);
    if (most === undefined) return null;
    const share = most[1] / (this.#filled.get(name) ?? 1);
    return share < minShare ? null : { class: most[0], share };
  }
}
