// Infers a field from the cells of its column. Messages name the field and never quote a cell.

import { failureFor } from '../../../i18n/failure-messages.ts';
import { datesIn, notationOf, numbersIn, statedCells, yesOrNo } from './cells.ts';
import { comparable } from './comparable.ts';
import { unitInLetters, unitOfField } from './field-unit.ts';
import { maxDecimals, type Field } from './form.ts';
import type { NumberMention } from './numbers.ts';
import { wordsOfName } from './units.ts';

/**
 * A column of words is a category if it has at most this many values, and each occurs for at least `minPeople` people. The options are
 * stored in models and study terms, so a rarer value could identify a patient.
 */
const [maxInferredOptions, minPeople] = [20, 5];

function decimalsNeeded(numbers: readonly NumberMention[]): number | null {
  const places = numbers.map(({ value }) => String(Number(value.toFixed(maxDecimals))).split('.')[1]?.length ?? 0);
  return places.length === 0 ? null : places.reduce((most, one) => Math.max(most, one));
}

/** Returns the largest number of decimal places in a column of numbers, or null if it has no numbers. */
export function decimalsIn(cells: readonly string[]): number | null {
  const notation = notationOf(cells);
  return decimalsNeeded(cells.flatMap((cell) => numbersIn(cell, notation)));
}

/** What else is known about a cell's row. A row without a patient ID counts as one person. */
export type CellRow = { readonly person?: string | undefined; readonly letter?: string | undefined };

const peopleIn = (rows: readonly CellRow[]): number => new Set(rows.map(({ person }, at) => person || at)).size;

/** True if digits are codes, such as 008.45, which would lose their zeros as numbers. The letters must write them as the cells do. */
function areCodes(name: string, rows: readonly (CellRow & { readonly cell: string })[]): boolean {
  if (unitOfField({ name }) !== null) return false;
  const isNamed = wordsOfName(name).some((word) => /^(?:icd\w*|ops|cpt|snomed|code|kode)$/.test(word));
  const telling = rows.filter(({ cell }) => isNamed || /^0\d[\d.]*$/.test(cell));
  const shown = telling.filter(({ letter }) => letter);
  const quoted = shown.filter(({ cell, letter = '' }) => letter.match(/\d+(?:\.\d+)*/g)?.some((one) => one === cell));
  return telling.length > 0 && 2 * quoted.length >= shown.length;
}

/**
 * Infers a field from its column. If most of the stated cells are numbers or dates, that is the type, and `cellReader` then refuses the
 * others.
 * @throws Failure data-invalid if the column is empty.
 */
export function inferField(name: string, column: readonly string[], rows: readonly CellRow[] = []): Field {
  const cells = statedCells(column);
  const answers = new Set(cells);
  const stated = column.map((cell, at) => ({ ...rows[at], cell: cell.trim() })).filter(({ cell }) => answers.has(cell));
  if (cells.length === 0) throw failureFor('data-invalid', 'fieldAlwaysEmpty', { name });
  if (cells.every((cell) => yesOrNo(cell) !== undefined)) return { name, type: 'boolean' };
  const notation = notationOf(cells);
  if (2 * cells.filter((cell) => datesIn(cell, notation).length > 0).length >= cells.length)
    return { name, type: 'date' };
  const numeric = stated
    .map((row) => ({ ...row, numbers: numbersIn(row.cell, notation) }))
    .filter(({ numbers }) => numbers.length > 0);
  if (2 * numeric.length >= cells.length && !areCodes(name, numeric)) {
    const [written] = numeric.flatMap(({ numbers }) => numbers.flatMap(({ unit, unitText }) => (unit ? unitText : [])));
    const values = numeric.map((row) => ({ ...row, value: row.numbers[0]?.value ?? 0 }));
    const unit = unitOfField({ name }) ?? written ?? unitInLetters(values);
    const decimals = decimalsNeeded(numeric.flatMap(({ numbers }) => numbers)) ?? 0;
    return { name, type: 'number', ...(unit !== undefined && { unit }), decimals, hasFreeDecimals: true };
  }
  const groups = [...Map.groupBy(stated, ({ cell }) => comparable(cell)).values()];
  if (groups.length > maxInferredOptions || groups.some((group) => peopleIn(group) < minPeople))
    return { name, type: 'text' };
  const labels = groups.map(([first]) => first?.cell ?? '');
  return { name, type: 'category', options: labels.toSorted((a, b) => (a < b ? -1 : 1)).map((label) => ({ label })) };
}
