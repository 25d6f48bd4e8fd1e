// Converts superscripts and subscripts to plain characters that keep their meaning, so that 10⁹ does not become 109.

export type Shift = 'up' | 'down';

/** Classifies a manual baseline offset. Less than two points is only a typographic adjustment. */
export const shiftBy = (points: number): Shift | null => (points >= 2 ? 'up' : points <= -2 ? 'down' : null);

const figures = '0123456789+-−–=()';
const shiftedFigures: Readonly<Record<Shift, string>> = { up: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾', down: '₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎' };
/** Matches English and French ordinal suffixes, which are raised only for appearance. */
const ordinal = /^(?:st|nd|rd|th|e|er|re|ère|ème|eme|nde)s?$/i;
/** The maximum length of a superscript or subscript. Longer text is just small print. */
const maxShiftedLength = 16;

/**
 * Renders raised or lowered text. Letters are left as they are (Tmax, 2nd), unless they would be misread as a unit after a number (10^m).
 * @param before The preceding text.
 */
export function raisedText(text: string, shift: Shift, before: string): string {
  const index = text.trim();
  if (index === '') return text;
  const start = text.indexOf(index);
  const isAfterFigure = start === 0 && /\d/.test(before.slice(-1));
  return text.slice(0, start) + written(index, shift, isAfterFigure) + text.slice(start + index.length);
}

function written(index: string, shift: Shift, isAfterFigure: boolean): string {
  const sign = shift === 'up' ? '^' : '_';
  if (index.length > maxShiftedLength) return isAfterFigure ? ` ${index}` : index;
  // Unicode has no superscript comma, point or slash.
  if (/\d[.,/]\s?\d/.test(index)) return `${sign}(${index})`;
  if (isAfterFigure && /^\p{L}/u.test(index) && !ordinal.test(index))
    return index === 'o' && shift === 'up' ? 'º' : sign + index;
  if (/^\p{L}\D*\p{L}$/u.test(index)) return index;
  return index.replaceAll(/[\d+\-−–=()]/g, (figure) => shiftedFigures[shift].charAt(figures.indexOf(figure)));
}
