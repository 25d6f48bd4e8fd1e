// Reads the cells of a filled form's table, and infers a field from its column. Messages name the field and never quote a cell.

import { groupBy } from '../../../base/group-by.ts';
import { dateOrderIn, findDates, type DateOrder } from './dates.ts';
import { comparable } from './comparable.ts';
import { fieldFailure, maxDecimals, type Field, type FieldValue } from './form.ts';
import { decimalMarkIn, findNumbers, numberReader, type DecimalMark, type NumberMention } from './numbers.ts';
import { parseUnit, unitInName } from './units.ts';

const notStated = /^(?:|-|–|na|n\/a|nan|null|not stated|k\. ?a\.|nicht angegeben)$/i;
const yes = /^(?:1(?:\.0)?|y|yes|true|j|ja|wahr)$/i;
const no = /^(?:0(?:\.0)?|n|no|false|nein|falsch)$/i;

/**
 * A column of words is a category if it has at most this many values, and each occurs for at least `minPeople` people. The options are
 * stored in models and study terms, so a rarer value could identify a patient.
 */
const [maxInferredOptions, minPeople] = [20, 5];
const maxTextLength = 200;

export const statedCells = (cells: readonly string[]): readonly string[] =>
  cells.map((cell) => cell.trim()).filter((cell) => !notStated.test(cell));

/** How a column writes numbers and dates. A cell such as 1,250 or 03/04/2021 is read as the column's other cells are. */
type Notation = { readonly mark: DecimalMark | null; readonly order: DateOrder | null };

function notationOf(cells: readonly string[]): Notation {
  const all = cells.join('\n');
  return { mark: decimalMarkIn(all) ?? (all.includes(',') ? null : '.'), order: dateOrderIn(all) };
}

/** Returns the readings of a cell that holds one number, with or without a unit. */
function numbersIn(cell: string, { mark }: Notation): readonly NumberMention[] {
  const plain = cell.replace(/^-/, '−').replace(/^\+/, '');
  return findNumbers(plain, [], mark).filter(({ start, unitEnd }) => start === 0 && unitEnd === plain.length);
}

/** Returns the readings of a cell that holds one date. A time of day after it is ignored. */
const datesIn = (cell: string, { order }: Notation) =>
  findDates(cell, order).filter(({ start, end }) => start === 0 && /^(?:$|[T ]\d\d?:\d\d)/.test(cell.slice(end)));

function mostDecimals(numbers: readonly NumberMention[]): number | null {
  const places = numbers.map(({ value }) => String(Number(value.toFixed(maxDecimals))).split('.')[1]?.length ?? 0);
  return places.length === 0 ? null : places.reduce((most, one) => Math.max(most, one));
}

/** Returns the largest number of decimal places in a column of numbers, or null if it has no numbers. */
export function decimalsIn(cells: readonly string[]): number | null {
  const notation = notationOf(cells);
  return mostDecimals(cells.flatMap((cell) => numbersIn(cell, notation)));
}

/** What else is known about a cell's row. A row without a patient ID counts as one person. */
export type CellRow = { readonly person?: string | undefined; readonly letter?: string | undefined };

const peopleIn = (rows: readonly CellRow[]): number => new Set(rows.map(({ person }, at) => person || at)).size;

/** Returns the unit that the letters write after a column's values, if at least half of them have one and nearly all of those agree. */
function unitInLetters(
  rows: readonly (CellRow & { readonly numbers: readonly NumberMention[] })[],
): string | undefined {
  const read = rows.filter(({ letter }) => letter !== undefined);
  const found = read.flatMap(({ letter = '', numbers: [own], person }) => {
    const mention = findNumbers(letter).find(({ value, end, unitEnd }) => value === own?.value && unitEnd > end);
    const written = letter.slice(mention?.end ?? 0, mention?.unitEnd ?? 0).replace(/^[\s‐‑–-]+/u, '');
    const unit = parseUnit(written);
    return unit ? { person, written, size: `${unit.dimension} ${unit.factor.toPrecision(6)}` } : [];
  });
  const [usual = []] = [...groupBy(found, ({ size }) => size).values()].toSorted((a, b) => b.length - a.length);
  if (peopleIn(usual) < minPeople || 2 * usual.length < read.length || usual.length < 0.8 * found.length)
    return undefined;
  return [...groupBy(usual, ({ written }) => written)].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0];
}

/**
 * Infers a field from its column. If most of the stated cells are numbers or dates, that is the type, and `cellReader` then refuses the
 * others.
 * @throws Failure data-invalid if the column is empty.
 */
export function inferField(name: string, column: readonly string[], rows: readonly CellRow[] = []): Field {
  const stated = column
    .map((cell, at) => ({ ...rows[at], cell: cell.trim() }))
    .filter(({ cell }) => !notStated.test(cell));
  const cells = stated.map(({ cell }) => cell);
  if (cells.length === 0)
    throw fieldFailure(
      name,
      'is empty in every row, so its type is unknown. Leave it out, or define it in a schema.',
      'data-invalid',
    );
  if (cells.every((cell) => yes.test(cell) || no.test(cell))) return { name, type: 'boolean' };
  const notation = notationOf(cells);
  if (2 * cells.filter((cell) => datesIn(cell, notation).length > 0).length >= cells.length)
    return { name, type: 'date' };
  const numeric = stated
    .map((row) => ({ ...row, numbers: numbersIn(row.cell, notation) }))
    .filter(({ numbers }) => numbers.length > 0);
  if (2 * numeric.length >= cells.length) {
    const [written] = numeric.flatMap(({ cell, numbers }) =>
      numbers.flatMap(({ unit, end }) => (unit ? cell.slice(end).trim() : [])),
    );
    const unit = unitInName(name) ?? written ?? unitInLetters(numeric);
    const decimals = mostDecimals(numeric.flatMap(({ numbers }) => numbers)) ?? 0;
    return { name, type: 'number', ...(unit !== undefined && { unit }), decimals };
  }
  const groups = [...groupBy(stated, ({ cell }) => comparable(cell)).values()];
  if (groups.length > maxInferredOptions || groups.some((group) => peopleIn(group) < minPeople))
    return { name, type: 'text' };
  const labels = groups.map(([first]) => first?.cell ?? '');
  return { name, type: 'category', options: labels.toSorted((a, b) => (a < b ? -1 : 1)).map((label) => ({ label })) };
}

/** A cell's value, or what is wrong with the cell and how to correct it. */
type ReadCell = { readonly value: FieldValue } | { readonly problem: string };

const mixed = (expected: string): ReadCell => ({
  problem: `has values of mixed types: this one is not ${expected}. Correct or empty the cell, or set the field’s type in a schema (--schema).`,
});

function statedReader(field: Field, notation: Notation): (cell: string) => ReadCell {
  switch (field.type) {
    case 'number': {
      const [read, exact] = [numberReader(field), numberReader({ ...field, decimals: maxDecimals })];
      return (cell) => {
        const [number, other] = numbersIn(cell, notation);
        if (number === undefined) return mixed('a single number with a known unit');
        if (other)
          return {
            problem:
              'has a number whose separator may mark decimals or thousands. Write it without a thousands separator, and with a decimal point.',
          };
        const { value, unit } = exact(number);
        if (unit === 'other')
          return { problem: `has a unit that cannot be converted to ${field.unit}. Convert the value.` };
        return { value: unit === 'converted' ? read(number).value : value };
      };
    }
    case 'date':
      return (cell) => {
        const [date] = datesIn(cell, notation);
        if (date === undefined) return mixed('a complete date');
        return date.doubt === null
          ? date
          : { problem: 'has a date whose day, month or century is unclear. Write dates as YYYY-MM-DD.' };
      };
    case 'boolean':
      return (cell) => (yes.test(cell) || no.test(cell) ? { value: yes.test(cell) } : mixed('yes or no'));
    case 'category':
      return () => ({
        problem: 'has a value that is not one of its options. Correct the cell, or add the option to the schema.',
      });
    case 'text':
      return (cell) =>
        cell.length <= maxTextLength
          ? { value: cell }
          : {
              problem: `has more than ${maxTextLength} characters, but a text field holds a short quotation. Shorten the cell, or leave the field out.`,
            };
  }
}

/** Returns a function that reads a field's cells. @param column The stated cells of the column, which show its notation. */
export function cellReader(field: Field, column: readonly string[]): (cell: string) => ReadCell {
  const read = statedReader(field, notationOf(column));
  const options = field.type === 'category' ? field.options : [];
  // REDCap exports either codes or labels. A column that holds only labels is read as labels, even if one equals another option's code.
  const byLabel = options.map(({ label }) => [comparable(label), label] as const);
  const byCode = options.map(({ label, code = label }) => [comparable(code), label] as const);
  const codes = new Map(byCode);
  const isCoded = column.every((cell) => codes.has(comparable(cell)));
  const labels = new Map(isCoded ? [...byLabel, ...byCode] : [...byCode, ...byLabel]);
  return (written) => {
    const cell = written.trim();
    const value = labels.get(comparable(cell));
    return value !== undefined ? { value } : notStated.test(cell) ? { value: null } : read(cell);
  };
}
