// Recognises the codes with which a table marks missing data. REDCap exports them literally in fields of any type, and its dictionary does
// not list them (https://kb.wisc.edu/smph/informatics/108107). Only these fixed patterns are recognised, so a note may quote a code.

import type { Field } from '../../common/schemas/tasks/fields/form.ts';
import { findNumbers } from '../../common/schemas/tasks/fields/numbers.ts';

/** These HL7 null flavours, and the marks of Excel, SPSS, SAS, R and SQL, are no answer even in a text field. */
const certain = /^(?:NI|UNK|NASK|ASKU|NAVU?|#N\/A|#NV|#NULL!|\.|<NA>|NaT|\\N)$/;
/** These could be answers, such as MSK for musculoskeletal, so they count only where they do not fit the field. */
const unlessAnswer =
  /^(?:ni|unk|nask|asku|navu?|inv|msk|np|oth|n\.?[adkr]\.?|\?+|-{2,}|—|missing|unknown|no information|asked but unknown|temporarily unavailable|masked|invalid|not[ _]?(?:asked|available|applicable|done|known|recorded|documented|measured)|unbekannt|fehlt|keine angabe|nicht erhoben)$/i;

/** Returns the code in a cell, which may follow its label, as in "Unknown (UNK)". */
const codeIn = (cell: string): string => /^[\p{L} ]+\(([A-Z]{2,4}|-?\d{2,6})\)$/u.exec(cell)?.[1] ?? cell;

/** Returns the number in a cell, which a spreadsheet's format may have given a unit, an exponent or a typographic minus sign. */
export const numberIn = (cell: string): number =>
  /^[-−]?[\d.,]+(?:e[+-]?\d+)?(?: ?[\p{L}%°]\S*)?$/iu.test(cell)
    ? Number.parseFloat(cell.replace(',', '.').replace('−', '-'))
    : Number.NaN;

const numeric = /^(?:-[1789]|-?(?:9{1,7}[5-9]|8{2,8}|7{2,8}|6{3,8}))(?:[.,](?:0+|9+))?$/;

/** True for a number such as -1, -98, 888 or 999.9. */
export const looksLikeCode = (cell: string): boolean => numeric.test(String(numberIn(cell)));

/** Returns the code for missing data that a cell holds. @param isUnfit True if the cell is no value of its field. */
export function missingCode(cell: string, isUnfit: boolean): string | undefined {
  const code = codeIn(cell);
  return certain.test(code) || (isUnfit && (unlessAnswer.test(code) || numeric.test(code))) ? code : undefined;
}

export type Sampled = { readonly cell: string; readonly letter?: string | undefined };

/** Returns the numbers of a column that are codes: they look like one, lie far from the other values, and their letters do not state them. */
export function numericCodes(rows: readonly Sampled[], field: Field | undefined): ReadonlySet<string> {
  const others = rows.flatMap(({ cell }) => (looksLikeCode(cell) ? [] : numberIn(cell))).filter(Number.isFinite);
  const [lowest, highest] = [Math.min(...others), Math.max(...others)];
  const { minimum, maximum } = field?.type === 'number' ? field : {};
  const isOutside = (value: number): boolean =>
    value < (minimum ?? Math.min(0, 3 * lowest)) || value > (maximum ?? 3 * Math.abs(highest));
  // With a unit, 888 may be grams among kilograms.
  const isSuspect = (cell: string): boolean =>
    looksLikeCode(cell) && /^[-−]|\d$/.test(cell) && isOutside(numberIn(cell));
  const suspects = rows.filter(({ cell }) => isSuspect(cell));
  const isStated = ({ cell, letter = '' }: Sampled): boolean =>
    findNumbers(letter).some(({ value }) => value === numberIn(cell));
  const stated = new Set(suspects.filter(isStated).map(({ cell }) => cell));
  return new Set(suspects.map(({ cell }) => cell).filter((cell) => !stated.has(cell)));
}
