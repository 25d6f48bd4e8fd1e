// Undoes what exports and spreadsheets do to a field's column: codes for missing data, thousands separators, dates as serial numbers, and
// labels in place of values. Where a column can be read in two ways, its letters decide.

import { cellReader, statedCells, type ReadCell } from '../../common/schemas/tasks/fields/cells.ts';
import { comparable } from '../../common/schemas/tasks/fields/comparable.ts';
import { findDates } from '../../common/schemas/tasks/fields/dates.ts';
import { unitOfField } from '../../common/schemas/tasks/fields/field-unit.ts';
import { optionsOf, type Field } from '../../common/schemas/tasks/fields/form.ts';
import { inferField, type CellRow } from '../../common/schemas/tasks/fields/infer-field.ts';
import { decimalMarkIn, findNumbers, numberReader } from '../../common/schemas/tasks/fields/numbers.ts';
import { noteOf, type DataNote, type NoteCode } from '../../common/i18n/note-messages.ts';
import { looksLikeCode, missingCode, numberIn, numericCodes, type Sampled } from './missing-codes.ts';
import { boxLabel, plainLabel } from './redcap-dictionary.ts';

type Rewriting = { readonly rewrite: (cell: string) => string; readonly note?: NoteCode };

const twoWays = /^-?[1-9]\d{0,2}[.,]\d{3}$/;

/** Settles whether the column's cells such as 3.450 have decimals or thousands, unless its other cells do. */
function ofSeparators(name: string, unit: string | undefined, rows: readonly Sampled[]): Rewriting | undefined {
  if (decimalMarkIn(rows.map(({ cell }) => cell).join('\n')) !== null) return undefined;
  const read = numberReader({ name, type: 'number', decimals: 3, unit });
  const marked = (mark: string) => (cell: string) => (twoWays.test(cell) ? cell.replace(/[.,]/, mark) : cell);
  const [whole = 0, decimal = 0] = ['', '.'].map(
    (mark) =>
      rows.filter(
        ({ cell, letter = '' }) =>
          twoWays.test(cell) && findNumbers(letter).some((one) => read(one).value === Number(marked(mark)(cell))),
      ).length,
  );
  if (whole > 2 * decimal) return { rewrite: marked(''), note: 'thousands-read' };
  return decimal > 2 * whole ? { rewrite: marked('.') } : undefined;
}

const serial = /^\d{4,5}(?:[.,]\d+)?$/;

/** Reads serial numbers in either of Excel's date systems, if most of their letters state those dates. */
function ofSerials(rows: readonly Sampled[]): Rewriting | undefined {
  const shown = rows.filter(({ cell, letter }) => letter && serial.test(cell));
  const rewrite = [Date.UTC(1899, 11, 30), Date.UTC(1904, 0, 1)]
    .map(
      (originMs) => (cell: string) =>
        serial.test(cell) && !looksLikeCode(cell)
          ? new Date(originMs + Number.parseInt(cell, 10) * 86_400_000).toISOString().slice(0, 10)
          : cell,
    )
    .find((dateOf) => {
      const isStated = ({ cell, letter = '' }: Sampled) =>
        findDates(letter).some(({ value }) => value === dateOf(cell));
      return 2 * shown.filter(isStated).length > shown.length;
    });
  return rewrite && { rewrite, note: 'serials-read' };
}

/** With REDCap's `exportCheckboxLabel`, a checked box holds its label, and an unchecked one is empty. */
function ofBoxLabels(field: Field, rows: readonly Sampled[]): Rewriting | undefined {
  const [label, filled] = [boxLabel(field), rows.filter(({ cell }) => cell !== '')];
  if (label === undefined || label === '0' || filled.length === 0) return undefined;
  const isLabel = (cell: string): boolean => comparable(plainLabel(cell)) === comparable(label);
  if (!filled.every(({ cell }) => isLabel(cell))) return undefined;
  return { rewrite: (cell) => (isLabel(cell) ? '1' : cell || '0') };
}

function rewritingOf(field: Field | string, rows: readonly Sampled[]): Rewriting | undefined {
  if (typeof field === 'string')
    return ofSerials(rows) ?? ofSeparators(field, unitOfField({ name: field }) ?? undefined, rows);
  if (field.type === 'number') return ofSeparators(field.name, field.unit, rows);
  return field.type === 'date' ? ofSerials(rows) : ofBoxLabels(field, rows);
}

function tidied(field: Field | string, column: readonly string[], rows: readonly CellRow[]) {
  const written = column.map((cell, at) => ({ cell: cell.trim(), letter: rows[at]?.letter }));
  const { rewrite = (cell: string) => cell, note } = rewritingOf(field, written) ?? {};
  const sampled = written.map((row) => ({ ...row, cell: rewrite(row.cell) }));
  const codes = numericCodes(sampled, typeof field === 'string' ? undefined : field);
  const cells = sampled.map(({ cell }) => (codes.has(cell) || missingCode(cell, false) ? '' : cell));
  return { rewrite, note, codes, cells };
}

/** Infers a field from the first cells of its column. @throws Failure data-invalid if they are all empty. */
export function fieldOfColumn(name: string, column: readonly string[], rows: readonly CellRow[]): Field {
  const { cells } = tidied(name, column, rows);
  const field = inferField(name, cells, rows);
  if (field.type !== 'text') return field;
  // A few cells that say "unknown" must not turn a category or a yes/no field into a text.
  const known = cells.map((cell) => (!looksLikeCode(cell) && missingCode(cell, true) ? '' : cell));
  return statedCells(known).length === 0 ? field : inferField(name, known, rows);
}

export type TableColumn = {
  /** The column's first cells in plain notation. A missing value is empty. */
  readonly cells: readonly string[];
  /** Reads a cell of the table. `code` is set if the cell is a code for missing data. */
  readonly read: (written: string) => ReadCell & { readonly code?: string };
  readonly notes: readonly DataNote[];
};

export function tableColumn(field: Field, column: readonly string[], rows: readonly CellRow[]): TableColumn {
  const { rewrite, note, codes, cells } = tidied(field, column, rows);
  const hasOptions = optionsOf(field).length > 0;
  const readCell = cellReader(field, statedCells(cells));
  const read: TableColumn['read'] = (written) => {
    const cell = rewrite(written.trim());
    const plain = readCell(cell);
    const found = hasOptions && 'problem' in plain ? readCell(plainLabel(cell)) : plain;
    const isUnfit = 'problem' in found;
    const code =
      hasOptions && !isUnfit ? undefined : codes.has(cell) ? String(numberIn(cell)) : missingCode(cell, isUnfit);
    return code === undefined ? found : { value: null, code };
  };
  return { cells, read, notes: note === undefined ? [] : [noteOf(note, { field: field.name })] };
}
