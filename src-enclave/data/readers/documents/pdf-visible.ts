// Determines which characters of a PDF page are visible and not struck out, and finds check boxes that are drawn as shapes. Strikethrough
// has to be inferred from geometry, because a PDF has only characters and a separate line.

import { checkBox } from './page.ts';
import type { Box, Letter, Shape } from './pdf-drawing.ts';

/** Text that does not come from the page's drawn characters: a form value or a check box. */
export type FormValue = Box & { readonly text: string };

const paper = '#ffffff';
const holds = (box: Box, x: number, y: number): boolean =>
  x > box.left && x < box.right && y > box.bottom && y < box.top;
export const covers = (box: Box, { x, y, width, size, angle }: Letter): boolean =>
  angle === 0 && holds(box, x + width / 2, y + size * 0.3);

type Surface = {
  readonly shapes: readonly Shape[];
  /** True if the document has images. They are not decoded, so their positions are unknown. */
  readonly hasPictures: boolean;
};

export function visibleLetters(letters: readonly Letter[], { shapes, hasPictures }: Surface): readonly Letter[] {
  const invisible = letters.filter(({ isInvisible }) => isInvisible).length;
  // In a scan, the OCR text is an invisible layer over the image and must be kept.
  const isRecognised = invisible === letters.length || (hasPictures && invisible > letters.length / 2);
  const fills = shapes.flatMap((shape, order) =>
    shape.colour === null || shape.top - shape.bottom < 3 ? [] : [{ shape, order }],
  );
  const struck = struckLetters(letters, shapes);
  let [near, nearY] = [fills, Number.NaN];
  return letters.filter((letter) => {
    if (letter.isOff || struck.has(letter)) return false;
    if (letter.isInvisible) return isRecognised;
    if (letter.angle !== 0) return true;
    const middle = letter.y + letter.size * 0.3;
    if (middle !== nearY)
      [near, nearY] = [fills.filter(({ shape }) => shape.bottom < middle && shape.top > middle), middle];
    const top = near.findLast(({ shape }) => covers(shape, letter));
    if (top !== undefined && top.order >= letter.shapes)
      return !(top.shape.isOpaque && top.shape.top - top.shape.bottom > letter.size * 0.6);
    if (top !== undefined && top.shape.colour !== paper)
      return !(top.shape.isOpaque && top.shape.colour === letter.colour);
    return letter.colour !== paper || hasPictures;
  });
}

/** Returns the characters that have a thin line through their middle. The line must end where the characters end, unlike a table rule. */
function struckLetters(letters: readonly Letter[], shapes: readonly Shape[]): ReadonlySet<Letter> {
  const struck = new Set<Letter>();
  const lines = shapes.filter(
    ({ left, right, top, bottom, colour }) => top - bottom < 2.5 && right - left > 2 && colour !== paper,
  );
  if (lines.length === 0) return struck;
  const byHeight = new Map<number, Letter[]>();
  for (const letter of letters) {
    const band = letter.angle === 0 ? Math.round(letter.y / 8) : Number.NaN;
    if (byHeight.get(band)?.push(letter) === undefined) byHeight.set(band, [letter]);
  }
  for (const line of lines) {
    const height = (line.top + line.bottom) / 2;
    const band = Math.round(height / 8);
    const crossed = [band, band - 1, band - 2]
      .flatMap((key) => byHeight.get(key) ?? [])
      .filter(({ x, y, width, size }) => {
        const middle = x + width / 2;
        return height > y + size * 0.15 && height < y + size * 0.5 && middle > line.left && middle < line.right;
      });
    const covered = crossed.reduce((sum, { width }) => sum + width, 0);
    const endsWith = (end: (letter: Letter) => number): boolean =>
      crossed.some((letter) => Math.abs(end(letter)) < letter.size * 0.4);
    if (
      covered > (line.right - line.left) * 0.6 &&
      endsWith(({ x }) => x - line.left) &&
      endsWith(({ x, width }) => x + width - line.right)
    )
      for (const letter of crossed) struck.add(letter);
  }
  return struck;
}

/**
 * Finds small squares and circles on a line of text, which is how Word and browsers print check boxes. One with a mark inside is checked.
 */
export function drawnBoxes(letters: readonly Letter[], shapes: readonly Shape[]): readonly FormValue[] {
  const boxes: FormValue[] = [];
  const widthOf = ({ left, right }: Box): number => right - left;
  const small = shapes.filter((shape) => widthOf(shape) < 16 && shape.top - shape.bottom < 16);
  // More than 2,000 small shapes are a drawing rather than a form.
  for (const shape of small.length > 2000 ? [] : small) {
    const side = widthOf(shape);
    const isAround = (box: Box, inner: Box): boolean =>
      holds(box, (inner.left + inner.right) / 2, (inner.bottom + inner.top) / 2);
    if (shape.outline === 'other' || side < 6 || Math.abs(shape.top - shape.bottom - side) > side * 0.12) continue;
    const isMark = (other: Shape): boolean =>
      (other.isStroked
        ? other.outline === 'other'
        : other.colour !== (shape.colour ?? paper) && widthOf(other) < side * 0.9) &&
      Math.min(widthOf(other), other.top - other.bottom) > side * 0.25 &&
      isAround(shape, other);
    const isChecked = small.some(isMark);
    const isFrame = shape.isStroked || (isChecked && shape.colour !== paper);
    if (!isFrame || boxes.some((box) => isAround(box, shape))) continue;
    // A circle could also be a point in a chart, so it needs text close by.
    const reach = shape.outline === 'round' ? 30 : Infinity;
    const line = { ...shape, left: shape.left - reach, right: shape.right + reach };
    const beside = letters.filter((letter) => covers(line, letter) && letter.text.trim() !== '');
    // A box with a character inside is represented by that character.
    if (beside.length > 0 && !beside.some((letter) => covers(shape, letter)))
      boxes.push({ ...shape, text: checkBox(isChecked) });
  }
  return boxes;
}
