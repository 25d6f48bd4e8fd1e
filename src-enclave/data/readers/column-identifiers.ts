// Finds the columns of a sample that look like identifiers. Each value is checked with its column name as a label, so that a bare number
// under "phone" or "mrn" is recognised. Only classes and counts are kept, never a value.

import { isNamedLikeId, maxRecordIdLength } from '../../common/schemas/datasets/id-column.ts';
import { findIdentifiers } from '../identifiers/find-identifiers.ts';
import type { IdentifierClass } from '../identifiers/identifier-class.ts';
import { RecordIdCheck, type CheckedText } from '../identifiers/record-id-check.ts';

const maxRows = 60;
const maxValueLength = 2000;
/** The minimum share of a column's values that must contain a class for the column to be reported. */
const minShare = 0.2;
/** A shorter cell is not a text, and may simply repeat the row's ID. */
const minTextLength = 20;

export const columnLabel = (name: string): string => `${name.replaceAll(/[_\s]+/g, ' ').trim()}: `;

export class ColumnIdentifiers {
  readonly #filled = new Map<string, number>();
  readonly #found = new Map<string, Map<IdentifierClass, number>>();
  readonly #idChecks = new Map<string, RecordIdCheck>();
  #rows = 0;

  add(fields: ReadonlyMap<string, string>): void {
    if (this.#rows++ >= maxRows) return;
    const texts: CheckedText[] = [];
    for (const [name, value] of fields) {
      if (value.trim() === '') continue;
      this.#filled.set(name, (this.#filled.get(name) ?? 0) + 1);
      const label = columnLabel(name);
      const classes = this.#found.get(name) ?? new Map<IdentifierClass, number>();
      this.#found.set(name, classes);
      const findings = findIdentifiers(label + value.slice(0, maxValueLength));
      if (!isNamedLikeId(name) && value.length >= minTextLength && /[\s\p{Script=Han}]/u.test(value))
        texts.push({ text: label + value, findings });
      for (const found of new Set(findings.filter(({ end }) => end > label.length).map((finding) => finding.class)))
        classes.set(found, (classes.get(found) ?? 0) + 1);
    }
    for (const [name, value] of fields) {
      if (!isNamedLikeId(name) || value.trim() === '') continue;
      const check = this.#idChecks.get(name) ?? new RecordIdCheck(name);
      this.#idChecks.set(name, check);
      check.add(value.trim().slice(0, maxRecordIdLength), texts);
    }
  }

  hasIdentifyingIds(name: string): boolean {
    return Boolean(this.#idChecks.get(name)?.result());
  }

  /** Returns the column's most frequent identifier class and the share of values that contain it. Null if no class reaches `minShare`. */
  of(name: string): { readonly class: IdentifierClass; readonly share: number } | null {
    const [most] = [...(this.#found.get(name) ?? [])].toSorted(([, a], [, b]) => b - a);
    if (most === undefined) return null;
    const share = most[1] / (this.#filled.get(name) ?? 1);
    return share < minShare ? null : { class: most[0], share };
  }
}
