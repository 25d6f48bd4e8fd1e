// Lines that reports print between the rows of a table: the number of a page, and what a column comes to.

import { looksLikeNumber } from './header.ts';

type Keyed = { readonly columns: readonly string[]; readonly key: RegExp | null };

const pageNumber =
  /^(?:(?:page|seite|p[áa]gina|strona|bl\.|s\.|p\.)\s*:?\s*\d{1,5}(?:\s*(?:\/|of|von|sur|de|di|z)\s*\d{1,5})?|第\s*\d{1,5}\s*页.*)$/iu;
const total =
  /^(?:(?:grand |sub[ -]?|sous-|zwischen|teil|gesamt)?(?:total(?:es|e|s)?|totaux|sum|summe)|insgesamt|somme|suma(?: parcial)?|razem|合计|小计|总计)(?!\p{L})/iu;
const totalAlone = new RegExp(`${total.source}\\s*:?$`, total.flags);

/** A row may begin with such a word ("Total knee replacement"): where its first cell is none of a row, or nothing else stands there. */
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
