// Fonts that show other signs than the letters that a file holds: in Symbol, m is µ and ³ is ≥. Windows keeps their signs at the
// codes 20 to FF and again from F020 on (OpenType, "Non-standard (symbol) fonts").

import { codePoint } from 'dingbat-to-unicode';
import { encode } from 'iconv-lite';

/** `unknown`: a font of signs that there is no table of. */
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

/** Null for a font of letters. Of a list of fonts the first counts. */
export function symbolFontOf(name: string): SymbolFont | null {
  if (!/symbol|ding|sorts|extra|marlett|special|outlook|wp/i.test(name)) return null;
  const plain = (name.split(/[,;]/, 1)[0] ?? '').toLowerCase().replaceAll(/[\s"'-]|regular|bold|italic/g, '');
  return names.find(([pattern]) => pattern.test(plain))?.[1] ?? null;
}

/** Unicode has many boxes, ticks and arrows that differ in weight alone, and that no tokenizer knows: these are the usual ones. */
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

/** Of Zapf Dingbats, what forms use. */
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

/** A sign that the font's table lacks becomes U+FFFD. What is none of its codes stays: programs take that from another font. */
export function inFont(text: string, font: SymbolFont): string {
  return text.replaceAll(/[!-\u009F¡-ÿ\uF020-\uF0FF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]/g, (letter) => {
    const code = letter.charCodeAt(0);
    if (code <= 0xff || code >= 0xf000) return signOf(font, code & 0xff) ?? '\uFFFD';
    // The codes 80 to 9F, read as Windows-1252.
    return signOf(font, encode(letter, 'cp1252')[0] ?? 0) ?? letter;
  });
}

function signOf(font: SymbolFont, code: number): string | undefined {
  if (code === 0x20) return ' ';
  if (font === 'dingbats') return dingbats[String.fromCharCode(code)];
  // The library's table of Symbol lacks the gap that Adobe's encoding has at F0.
  const sign = codePoint(font, font === 'symbol' && code > 0xf0 ? code - 1 : code)?.string;
  return usualSigns.get(sign ?? '') ?? sign;
}
