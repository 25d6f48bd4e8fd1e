// Maps the glyphs of a PDF's fonts to text. For symbol fonts, some programs record the symbol itself and others the letter that was typed
// for it, such as m for µ.

import { z } from 'zod';

import type { Font, Glyph } from './pdf-drawing.ts';
import { inFont, symbolFontOf } from './symbol-fonts.ts';

export const numbersSchema = z.custom<ArrayLike<number> & Iterable<number>>(
  (value) => Array.isArray(value) || ArrayBuffer.isView(value),
);
const fontSchema = z.object({
  name: z.string().nullish(),
  fontMatrix: numbersSchema.nullish(),
  bbox: numbersSchema.nullish(),
  vertical: z.boolean().nullish(),
  isType3Font: z.boolean().nullish(),
});

/**
 * Converts a PDF.js font. Returns null if PDF.js could not load the font, in which case it draws nothing in it.
 * @param loaded The font object from PDF.js.
 */
export function fontOf(loaded: unknown): Font | null {
  const font = fontSchema.safeParse(loaded).data;
  if (font === undefined) return null;
  const { name, fontMatrix, bbox, vertical, isType3Font } = font;
  // A font subset has a six-letter prefix before its name (9.6.4).
  const family = name?.replace(/^[A-Z]{6}\+/, '') ?? '';
  const symbols = symbolFontOf(family);
  const ofSymbols = ({ unicode, originalCharCode }: Glyph): string => {
    const isTyped =
      symbols !== 'symbol' || unicode.charCodeAt(0) === originalCharCode || /[a-z\uF020-\uF0FF]/i.test(unicode);
    return symbols !== null && isTyped ? inFont(unicode, symbols) : unicode;
  };
  // A Type 3 font defines its own glyphs, which can have any scale.
  const height = Math.abs(((bbox?.[3] ?? 0) - (bbox?.[1] ?? 0)) * (fontMatrix?.[3] ?? 0));
  return {
    scale: fontMatrix?.[0] ?? 0.001,
    heightScale: isType3Font === true && (height > 2 || (height > 0 && height < 0.5)) ? height : 1,
    isVertical: vertical === true,
    textOf: family === 'OpenSymbol' ? ofOpenSymbol : symbols === null ? ({ unicode }) => unicode : ofSymbols,
  };
}

/** Hexadecimal character codes with the widths of their OpenSymbol glyphs, as found in PDFs from LibreOffice 7.4. */
const standIns = [
  [
    'symbol',
    '41:767 42:675 43:722 44:611 45:632 46:763 47:625 48:741 49:333 4a:552 4b:760 4c:699 4d:903 4e:732 4f:722 ' +
      '50:785 51:741 52:556 53:591 54:610 55:689 56:438 57:768 58:645 59:794 5a:640 61:630 62:548 63:548 64:494 ' +
      '65:433 66:520 67:564 68:603 69:329 6a:603 6b:548 6c:548 6d:576 6e:520 6f:548 70:548 71:520 72:548 73:603 ' +
      '74:438 75:576 76:712 77:686 78:493 79:686 7a:494 2b:583 2d:332 3c:583 3d:794 3e:583 7e:794 a3:794 a5:751 ' +
      'ab:1015 ac:811 ad:407 ae:811 af:401 b0:259 b1:794 b3:794 b4:794 b7:411 b8:794 b9:794 bb:794 c6:794 d2:790 ' +
      'd7:577 de:797',
  ],
  [
    'wingdings',
    '28:1051 2a:965 4a:843 4c:843 6c:1000 6e:762 6f:903 70:928 71:900 72:878 76:915 78:605 9f:355 a7:461 a8:890 ' +
      'd8:796 df:1000 e0:1000 e1:896 e2:894 e8:1000 e9:1000 ea:1000 f0:1000 f1:1000 f2:1000 fb:683 fc:828 fd:919 fe:925',
  ],
] as const;

/**
 * Maps an OpenSymbol glyph. LibreOffice substitutes this font for both Symbol and Wingdings, and only the glyph's width shows which was
 * meant.
 */
function ofOpenSymbol({ unicode, width }: Glyph): string {
  const code = unicode.charCodeAt(0);
  if (code > 0xff && code >> 8 !== 0xf0) return unicode;
  const keys = [Math.floor(width), Math.floor(width) - 1].map((near) => ` ${(code & 0xff).toString(16)}:${near} `);
  const font = standIns.find(([, widths]) => keys.some((key) => ` ${widths} `.includes(key)))?.[0];
  return font === undefined ? unicode.replace(/[a-z]/i, '\uFFFD') : inFont(unicode, font);
}
