// Groups the characters of a PDF page into lines of text, in drawing order. Spaces, superscripts and the label that a form value belongs to
// are inferred from positions.

import type { Letter } from './pdf-drawing.ts';
import type { FormValue } from './pdf-visible.ts';
import { raisedText } from './raised-text.ts';
import type { Shift } from './raised-text.ts';

/** Adjacent characters of one size on one baseline. */
type Run = {
  text: string;
  readonly left: number;
  right: number;
  readonly y: number;
  readonly size: number;
  readonly isApart: boolean;
};
/** A line of runs. `y` and `size` are those of its largest characters. */
type Line = { readonly runs: Run[]; readonly angle: number; y: number; size: number };

/**
 * The minimum gap that counts as a space, in ems. Kerning and tracking stay below it, and the narrowest spaces of justified text are above
 * it.
 */
const minSpaceWidth = 0.13;
/** The maximum number of earlier lines that a line is compared with. */
const maxComparedLines = 500;
const rightToLeft = /[\u0590-\u06FF\u0750-\u077F\uFB1D-\uFDFF\uFE70-\uFEFC]/;

export function linesOf(letters: readonly Letter[], answers: readonly FormValue[]): readonly string[] {
  const lines: Line[] = [];
  let drawn: Letter[] = [];
  let hasSpace = false;
  for (const letter of letters) {
    const { text, x, y, width, size, angle } = letter;
    if (text.trim() === '') {
      hasSpace ||= text !== '';
      continue;
    }
    let line = lines.at(-1);
    let run = line?.runs.at(-1);
    const gap = run === undefined ? 0 : (x - run.right) / Math.max(size, run.size);
    if (
      line === undefined ||
      line.angle !== angle ||
      Math.abs(y - line.y) > Math.max(size, line.size) * (gap < -1 ? 0.5 : 0.7)
    ) {
      lines.push((line = { runs: [], angle, y, size }));
      [run, drawn] = [undefined, []];
    } else if (gap < 0 && isDrawnAgain(letter, drawn)) continue;
    if (size > line.size) Object.assign(line, { y, size });
    drawn.push(letter);
    const isApart = gap > (hasSpace ? 0.03 : minSpaceWidth) || gap < -1;
    hasSpace = false;
    if (run === undefined || Math.abs(run.y - y) > size * 0.04 || Math.abs(run.size - size) > size * 0.04 || isApart)
      line.runs.push({ text, left: x, right: x + width, y, size, isApart });
    else {
      run.text += text;
      run.right = Math.max(run.right, x + width);
    }
  }
  const whole = lines.filter(
    (line, index) => !fillsBlank(line, lines.slice(Math.max(0, index - maxComparedLines), index)),
  );
  for (const answer of answers) place(answer, whole);
  return whole.map(({ runs }) =>
    runs.some(({ text }) => rightToLeft.test(text)) ? inReadingOrder(runs) : textOf(runs),
  );
}

/**
 * Merges a line into an earlier one if it sits in a gap or after a colon there, and returns whether it did. Programs that fill in a form
 * draw the form first and the values later. Other lines at the same height stay separate, because they may belong to another column.
 */
function fillsBlank(line: Line, earlier: readonly Line[]): boolean {
  const [first, last] = [line.runs[0], line.runs.at(-1)];
  if (first === undefined || last === undefined) return false;
  const slack = line.size / 4;
  for (const { runs, y, size, angle } of earlier) {
    if (angle !== line.angle || Math.abs(y - line.y) > Math.max(size, line.size) / 2) continue;
    const at = runs.findLastIndex(({ left }) => left < first.left) + 1;
    const [before, after] = [runs[at - 1], runs[at]];
    if (before === undefined || before.right > first.left + slack) continue;
    if (
      after === undefined
        ? !/[:：]$/.test(before.text) && first.left - before.right > slack
        : after.left < last.right - slack
    )
      continue;
    if (after !== undefined) runs[at] = { ...after, isApart: after.left - last.right > size * minSpaceWidth };
    const [, ...others] = line.runs.splice(0);
    runs.splice(at, 0, { ...first, isApart: first.left - before.right > size * minSpaceWidth }, ...others);
    return true;
  }
  return false;
}

/** True if the character repeats one at almost the same position, which is how printer drivers simulate bold. */
const isDrawnAgain = ({ text, x, y, width, size }: Letter, drawn: readonly Letter[]): boolean =>
  drawn.some((one) => one.text === text && Math.abs(one.x - x) < width / 4 && Math.abs(one.y - y) < size / 10);

function textOf(runs: readonly Run[]): string {
  let text = '';
  let last: Shift | null = null;
  for (const [index, run] of runs.entries()) {
    const [before, after] = [runs[index - 1], runs[index + 1]];
    const follows: boolean = before !== undefined && !run.isApart;
    const shift: Shift | null =
      (follows && last === null ? shiftBeside(run, before) : null) ??
      (after?.isApart === false && after.size > run.size ? shiftBeside(run, after) : null) ??
      // A subscript may be followed directly by a superscript, as in SO₄²⁻.
      (follows && last !== null && run.size === before?.size ? shiftBeside(run, runs[index - 2]) : null);
    if (index > 0 && run.isApart) text += ' ';
    text += shift === null ? run.text : raisedText(run.text, shift, text);
    last = shift;
  }
  return text;
}

/**
 * Returns whether a run that touches `base` is a superscript or a subscript, or null if it is neither. A run that is not smaller than
 * `base` needs a larger offset.
 */
function shiftBeside(run: Run, base: Run | undefined): Shift | null {
  if (base === undefined || run.size > base.size * 1.04 || run.size < base.size * 0.4) return null;
  const rise = (run.y - base.y) / base.size;
  const isSmaller = run.size < base.size * 0.92;
  if (rise > (isSmaller ? 0.12 : 0.2)) return 'up';
  return rise < (isSmaller ? -0.05 : -0.2) && (isSmaller || /^\d{1,2}$/.test(run.text)) ? 'down' : null;
}

/** Inserts a form value into the nearest line at the same height, or else as a new line below the nearest line above it. */
function place({ text, left, right, top, bottom }: FormValue, lines: Line[]): void {
  const upright = lines.filter(({ angle }) => angle === 0);
  const distance = ({ runs, y }: Line): number =>
    Math.max(0, (runs[0]?.left ?? 0) - right, left - (runs.at(-1)?.right ?? 0)) + (top - y);
  const [beside] = upright
    .filter(({ y, size }) => y + size * 0.3 > bottom && y + size * 0.3 < top)
    .sort((one, other) => distance(one) - distance(other));
  const run = {
    text,
    left,
    right,
    y: beside?.y ?? Math.max(bottom, top - 10),
    size: beside?.size ?? 10,
    isApart: true,
  };
  if (beside === undefined) {
    const [above] = upright.filter(({ y }) => y > run.y).sort((one, other) => one.y - other.y);
    lines.splice(above === undefined ? 0 : lines.indexOf(above) + 1, 0, {
      runs: [run],
      angle: 0,
      y: run.y,
      size: run.size,
    });
    return;
  }
  const { runs } = beside;
  const at = runs.findLastIndex((one) => one.left < left + 1) + 1;
  const next = runs[at];
  if (next !== undefined) runs[at] = { ...next, isApart: true };
  runs.splice(at, 0, run);
}

const reversed = (text: string): string => (text.match(/\P{M}\p{M}*/gu) ?? []).reverse().join('');

/**
 * Restores the reading order of Hebrew and Arabic, which are drawn from left to right like all other text. Numbers and Latin words keep
 * their order.
 */
function inReadingOrder(runs: readonly Run[]): string {
  const sorted = runs.toSorted((one, other) => one.left - other.left);
  const seen = sorted
    .map(({ text, left, size }, index) =>
      left - (sorted[index - 1]?.right ?? left) > size * minSpaceWidth ? ` ${text}` : text,
    )
    .join('');
  const own = '\\p{sc=Hebrew}\\p{sc=Arabic}';
  if ((seen.match(/[a-z]/gi)?.length ?? 0) > seen.length / 2)
    return seen.replaceAll(new RegExp(`[${own}]+(?: [${own}]+)*`, 'gu'), reversed);
  return reversed(seen).replaceAll(/[\p{sc=Latin}\p{Nd}µ]+(?:[ .,:/%-][\p{sc=Latin}\p{Nd}µ]+)*/gu, reversed);
}
