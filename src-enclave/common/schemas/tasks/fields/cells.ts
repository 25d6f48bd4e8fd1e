// Reads the cells of a filled form's table. Messages name the field and never quote a cell.

import { dateOrderIn, findDates, type DateOrder } from './dates.ts';
import { comparable } from './comparable.ts';
import { maxDecimals, optionsOf, type Field, type FieldValue, type Options } from './form.ts';
import { decimalMarkIn, findNumbers, numberReader, type DecimalMark, type NumberMention } from './numbers.ts';

const notStated = /^(?:|-|–|na|n\/a|nan|null|not stated|k\. ?a\.|nicht angegeben)$/i;
const yes = /^(?:1(?:[.,]0+)?|y|yes|true|checked|j|ja|wahr)$/i;
const no = /^(?:0(?:[.,]0+)?|n|no|false|unchecked|nein|falsch)$/i;
const minus = /^[-–−]$/;
const maxTextLength = 200;

export const yesOrNo = (cell: string): boolean | undefined => yes.test(cell) || (no.test(cell) ? false : undefined);

/** Beside cells such as "+" and "2+", a dash is a negative finding and not a missing value. */
const hasSigns = (cells: readonly string[]): boolean =>
  cells.some((cell) => /^\s*(?:\++|[1-4]\+|\(\+\))\s*$/.test(cell));

export function statedCells(cells: readonly string[]): readonly string[] {
  const isSigned = hasSigns(cells);
  return cells.map((cell) => cell.trim()).filter((cell) => !notStated.test(cell) || (isSigned && minus.test(cell)));
}

/** How a column writes numbers and dates. A cell such as 1,250 or 03/04/2021 is read as the column's other cells are. */
type Notation = { readonly mark: DecimalMark | null; readonly order: DateOrder | null };

export function notationOf(cells: readonly string[]): Notation {
  const all = cells.join('\n');
  return { mark: decimalMarkIn(all) ?? (all.includes(',') ? null : '.'), order: dateOrderIn(all) };
}

/** Returns the readings of a cell that holds one number, with or without a unit. */
export function numbersIn(cell: string, { mark }: Notation): readonly NumberMention[] {
  const plain = cell.replace(/^-/, '−').replace(/^\+/, '');
  return findNumbers(plain, [], mark).filter(
    ({ start, unitEnd, role, doubt }) =>
      start === 0 && unitEnd === plain.length && role !== 'largest' && doubt !== 'partial',
  );
}

/** Returns the readings of a cell that holds one date. A time of day after it is ignored. */
export const datesIn = (cell: string, { order }: Notation) =>
  findDates(cell, order).filter(({ start, end }) => start === 0 && /^(?:$|[T ]\d\d?:\d\d)/.test(cell.slice(end)));

/** A cell's value, or what is wrong with the cell and how to correct it. */
export type ReadCell = { readonly value: FieldValue } | { readonly problem: string };

const mixed = (expected: string): ReadCell => ({
  problem: `has values of mixed types: this one is not ${expected}. Correct the cell, or empty it if it is a code for missing data.`,
});

const noOption: ReadCell = {
  problem:
    'has a value that is not one of its options. Correct the cell, empty it if it is a code for missing data, or add the option to the schema.',
};

function statedReader(field: Field, notation: Notation): (cell: string) => ReadCell {
  switch (field.type) {
    case 'number': {
      const read = numberReader({ ...field, minimum: undefined, maximum: undefined });
      const exact = numberReader({ ...field, decimals: maxDecimals, hasFreeDecimals: true });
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
        const fitted = read(number);
        return { value: unit === 'converted' && fitted.doubt !== 'rounded' ? fitted.value : value };
      };
    }
    case 'date':
      return (cell) => {
        const [date] = datesIn(cell, notation);
        if (/^\d{5}(?:[.,]\d+)?$/.test(cell))
          return { problem: 'has a number that may be a spreadsheet’s serial date. Format the column as YYYY-MM-DD.' };
        if (date === undefined) return mixed('a complete date');
        return date.doubt === null
          ? date
          : { problem: 'has a date whose day, month or century is unclear. Write dates as YYYY-MM-DD.' };
      };
    case 'boolean':
      return (cell) => (yes.test(cell) || no.test(cell) ? { value: yes.test(cell) } : mixed('yes or no'));
    case 'category':
      return () => noOption;
    case 'text':
      if (field.options) return () => noOption;
      return (cell) =>
        cell.length <= maxTextLength
          ? { value: cell }
          : {
              problem: `has more than ${maxTextLength} characters, but a text field holds a short quotation. Shorten the cell, or leave the field out.`,
            };
  }
}

/** Spreadsheets and pandas write the code 2 as 2.0 or 2,0, and the code 01 as 1. */
function looseKey(cell: string): string {
  const key = comparable(cell).replaceAll(/[–−]/g, '-');
  return /^-?\d{1,15}(?:[.,]\d+)?$/.test(key) ? String(Number(key.replace(',', '.'))) : key;
}

function optionFinder(options: Options, column: readonly string[]): (cell: string) => string | undefined {
  const by = (keyOf: (option: Options[number]) => string) => {
    const exact = new Map(options.map((option) => [comparable(keyOf(option)), option.label]));
    const loose = Map.groupBy(options, (option) => looseKey(keyOf(option)));
    return (cell: string): string | undefined => {
      const [only, other] = loose.get(looseKey(cell)) ?? [];
      return exact.get(comparable(cell)) ?? (other ? undefined : only?.label);
    };
  };
  const [byLabel, byCode] = [by(({ label }) => label), by(({ label, code = label }) => code)];
  // REDCap exports either codes or labels. A column with a label in it is read as labels, even if one equals another option's code.
  const isCoded = column.every((cell) => byCode(cell) !== undefined || byLabel(cell) === undefined);
  return (cell) => (isCoded ? (byCode(cell) ?? byLabel(cell)) : (byLabel(cell) ?? byCode(cell)));
}

/** Returns a function that reads a field's cells. @param column The stated cells of the column, which show its notation. */
export function cellReader(field: Field, column: readonly string[]): (cell: string) => ReadCell {
  const [read, options] = [statedReader(field, notationOf(column)), optionsOf(field)];
  const [optionOf, isSigned] = [options.length === 0 ? null : optionFinder(options, column), hasSigns(column)];
  return (written) => {
    const cell = written.trim();
    const value = optionOf?.(cell);
    if (value !== undefined) return { value };
    if (isSigned && field.type === 'boolean' && (cell === '+' || minus.test(cell))) return { value: cell === '+' };
    if (notStated.test(cell) && !(isSigned && field.type === 'text' && minus.test(cell))) return { value: null };
    return options.some(({ label, code }) => label === `${cell} (${code})`)
      ? { problem: 'has a label that several of its options share. Export the table with codes instead of labels.' }
      : read(cell);
  };
}
