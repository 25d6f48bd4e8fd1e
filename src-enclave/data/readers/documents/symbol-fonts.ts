// Maps text in symbol fonts to the characters that it displays: in Symbol, m appears as µ and ³ as ≥. Windows places these symbols at the
// codes 20 to FF and again from F020 (OpenType, "Non-standard (symbol) fonts").

import { codePoint } from 'dingbat-to-unicode';
import { encode } from 'iconv-lite';

/** `unknown` is a symbol font for which there is no mapping table. */
export type SymbolFont = 'symbol' | 'wingdings' | 'wingdings 2' | 'wingdings 3' | 'webdings' | 'dingbats' | 'unknown';

const names: readonly (readonly [RegExp, SymbolFont])[] = [
  [/^(?:symbol(?:mt|ps|std|itcbybt)?|standardsymbols(?:l|ps)?)$/, 'symbol'],
  [/^wingdings$/, 'wingdings'],
  [/^wingdings2$/, 'wingdings 2'],
  [/^wingdings3$/, 'wingdings 3'],
  [/^webdings$/, 'webdings'],
  [/^(?:(?:itc)?zapfdingbats(?:itc|bt)?|dingbats|monotypesorts)$/, 'dingbats'],
  [
    /^(?:mtextra|marlett|bookshelfsymbol\d|msreferencespecialty|msoutlook|wp(?:math|greek|iconic|typographic).*)$/,
    'unknown',
  ],
];

/** Identifies a symbol font by name, or returns null for an ordinary font. In a list of fonts, only the first counts. */
export function symbolFontOf(name: string): SymbolFont | null {
  if (!/symbol|ding|sorts|extra|marlett|special|outlook|wp/i.test(name)) return null;
  const plain = (name.split(/[,;]/, 1)[0] ?? '').toLowerCase().replaceAll(/[\s"'-]|regular|bold|italic/g, '');
  return names.find(([pattern]) => pattern.test(plain))?.[1] ?? null;
}

/**
 * Maps variants to the common form of a symbol. Unicode has many boxes, ticks and arrows that differ only in weight, and that tokenizers do
 * not know.
 */
const usualSigns: ReadonlyMap<string, string> = new Map(
  Object.entries({
    µ: 'μ',
    '-': '−',
    '☐': '🞏🞐🞎❑❒□',
    '☒': '🗷🗵⮽⌧',
    '☑': '🗹',
    '✓': '🗸',
    '✗': '🗶🗴',
    '←': '🡨🡸⇦⭠',
    '→': '🡪🡺⇨⭢',
    '↑': '🡩🡹⇧⭡',
    '↓': '🡫🡻⇩⭣',
  }).flatMap(([usual, others]) => Array.from(others, (other) => [other, usual] as const)),
);

/** The Zapf Dingbats characters that are used in forms. */
const dingbats: Readonly<Record<string, string>> = {
  3: '✓',
  4: '✓',
  5: '✗',
  6: '✗',
  7: '✗',
  8: '✗',
  l: '●',
  n: '■',
  o: '☐',
  p: '☐',
  q: '☐',
  r: '☐',
};

/**
 * Maps a text to the symbols that the font shows. A code that is missing from the font's table becomes U+FFFD. Characters outside the
 * font's code range are kept, because programs draw them with another font.
 */
export function inFont(text: string, font: SymbolFont): string {
  return text.replaceAll(/[!-\u009F¡-ÿ\uF020-\uF0FF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]/g, (letter) => {
    const code = letter.charCodeAt(0);
    if (code <= 0xff || code >= 0xf000) return signOf(font, code & 0xff) ?? '\uFFFD';
    // These characters are the codes 80 to 9F, decoded as Windows-1252.
    return signOf(font, encode(letter, 'cp1252')[0] ?? 0) ?? letter;
  });
}

function signOf(font: SymbolFont, code: number): string | undefined {
  if (code === 0x20) return ' ';
  if (font === 'dingbats') return dingbats[String.fromCharCode(code)];
  // The library's table for Symbol lacks the gap that Adobe's encoding has at F0.
  const sign = codePoint(font, font === 'symbol' && code > 0xf0 ? code - 1 : code)?.string;
  return usualSigns.get(sign ?? '') ?? sign;
}
