// Recognises the lines that printed reports insert between the rows of a table: page numbers and totals.

import { looksLikeNumber } from './header.ts';

type Keyed = { readonly columns: readonly string[]; readonly key: RegExp | null };

const pageNumber =
  /^(?:(?:page|seite|p[áa]gina|strona|bl\.|s\.|p\.)\s*:?\s*\d{1,5}(?:\s*(?:\/|of|von|sur|de|di|z)\s*\d{1,5})?|第\s*\d{1,5}\s*页.*)$/iu;
const total =
  /^(?:(?:grand |sub[ -]?|sous-|zwischen|teil|gesamt)?(?:total(?:es|e|s)?|totaux|sum|summe)|insgesamt|somme|suma(?: parcial)?|razem|合计|小计|总计)(?!\p{L})/iu;
const totalAlone = new RegExp(`${total.source}\\s*:?$`, total.flags);

/**
 * True for a page number or a total. A data row can also begin with such a word ("Total knee replacement"), so the word must stand alone in
 * its cell, unless the first cell does not look like a row's key.
 */
export function isPageLine(cells: readonly string[], { columns, key }: Keyed): boolean {
  const most = Math.max(1, Math.floor((columns.length * 2) / 3));
  let filled = 0;
  for (const cell of cells) if (cell !== '' && cell.trim() !== '' && ++filled > most) return false;
  if (filled === 0 || columns.length < 3) return false;
  const [first = '', ...others] = cells.map((cell) => cell.trim()).filter((cell) => cell !== '');
  if (others.length === 0 && pageNumber.test(first)) return true;
  const isNoRow = key !== null && !key.test((cells[0] ?? '').trim());
  return others.every(looksLikeNumber) && (isNoRow ? total : totalAlone).test(first);
}
