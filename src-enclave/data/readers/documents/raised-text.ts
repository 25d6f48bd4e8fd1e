// Raised and lowered text in letters that say so themselves: 10⁹ is not 109.

export type Shift = 'up' | 'down';

/** Of text that is moved by hand. Less than two points is typesetting. */
export const shiftBy = (points: number): Shift | null => (points >= 2 ? 'up' : points <= -2 ? 'down' : null);

const figures = '0123456789+-−–=()';
const shiftedFigures: Readonly<Record<Shift, string>> = { up: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾', down: '₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎' };
/** Raised for their looks alone, in English and French. */
const ordinal = /^(?:st|nd|rd|th|e|er|re|ère|ème|eme|nde)s?$/i;
/** Anything longer is small print. */
const longestIndex = 16;

/** @param before What it follows. Letters stay letters (Tmax, 2nd), but for those that would be read as a unit (10^m). */
export function raisedText(text: string, shift: Shift, before: string): string {
  const index = text.trim();
  if (index === '') return text;
  const start = text.indexOf(index);
  const isAfterFigure = start === 0 && /\d/.test(before.slice(-1));
  return text.slice(0, start) + written(index, shift, isAfterFigure) + text.slice(start + index.length);
}

function written(index: string, shift: Shift, isAfterFigure: boolean): string {
  const sign = shift === 'up' ? '^' : '_';
  if (index.length > longestIndex) return isAfterFigure ? ` ${index}` : index;
  // Unicode has no raised comma, point or stroke.
  if (/\d[.,/]\s?\d/.test(index)) return `${sign}(${index})`;
  if (isAfterFigure && /^\p{L}/u.test(index) && !ordinal.test(index))
    return index === 'o' && shift === 'up' ? 'º' : sign + index;
  if (/^\p{L}\D*\p{L}$/u.test(index)) return index;
  return index.replaceAll(/[\d+\-−–=()]/g, (figure) => shiftedFigures[shift].charAt(figures.indexOf(figure)));
}
