// The font table of an RTF document (RTF 1.9.1, "Font Table"). A byte's font determines the code page that decodes it.

import { decode, encodingExists } from 'iconv-lite';

import { symbolFontOf } from './symbol-fonts.ts';
import type { SymbolFont } from './symbol-fonts.ts';

/** The code page for each \fcharset value. Any other value uses the document's code page. */
const codePages: Readonly<Record<number, string>> = {
  0: 'cp1252',
  77: 'macroman',
  78: 'cp932',
  79: 'cp949',
  80: 'cp936',
  81: 'cp950',
  85: 'macgreek',
  86: 'macturkish',
  88: 'maccenteuro',
  89: 'maccyrillic',
  128: 'cp932',
  129: 'cp949',
  130: 'cp1361',
  134: 'cp936',
  136: 'cp950',
  161: 'cp1253',
  162: 'cp1254',
  163: 'cp1258',
  177: 'cp1255',
  178: 'cp1256',
  186: 'cp1257',
  204: 'cp1251',
  222: 'cp874',
  238: 'cp1250',
  254: 'cp437',
  255: 'cp850',
};
const documentPages: Readonly<Record<string, string>> = { mac: 'macroman', pc: 'cp437', pca: 'cp850' };
const symbolCharset = 2;

const pageNumbered = (number: number): string =>
  number === 65_001 ? 'utf8' : number === 10_000 ? 'macroman' : `cp${number}`;

type Font = { name: string; codePage: string | null; symbols: SymbolFont | null };

export class RtfFonts {
  readonly #fonts = new Map<number, Font>();
  #codePage = 'cp1252';
  #preset = 0;
  #defined: Font = { name: '', codePage: null, symbols: null };

  /** Handles a control word of the document header. */
  takeSetting(word: string, number: number): void {
    if (word === 'deff') this.#preset = number;
    else if (word !== 'ansicpg') this.#codePage = documentPages[word] ?? this.#codePage;
    else if (number > 0) this.#codePage = pageNumbered(number);
  }

  /** Handles a control word of the font table. */
  takeWord(word: string, number: number): void {
    if (word === 'f') this.#fonts.set(number, (this.#defined = { name: '', codePage: null, symbols: null }));
    else if (word === 'cpg') this.#defined.codePage = pageNumbered(number);
    else if (word === 'fcharset') {
      this.#defined.codePage = codePages[number] ?? null;
      if (number === symbolCharset) this.#defined.symbols = 'unknown';
    }
  }

  takeName(text: string): void {
    const font = this.#defined;
    font.name = (font.name + text).slice(0, 100);
    // LibreOffice's own symbol font uses Unicode and needs no mapping.
    font.symbols = symbolFontOf(font.name) ?? (/^(?:open|star)symbol/i.test(font.name) ? null : font.symbols);
  }

  /**
   * Returns the symbol font for a font number, or null for an ordinary font.
   * @param font Null for the document's default font.
   */
  symbolsOf(font: number | null): SymbolFont | null {
    return this.#fonts.get(font ?? this.#preset)?.symbols ?? null;
  }

  /**
   * Decodes bytes in the font's code page. If the code page is unknown, non-ASCII bytes become U+FFFD.
   * @param bytes A string with one byte in each character.
   */
  decode(bytes: string, font: number | null): string {
    if (!/[\u0080-\u00FF]/.test(bytes) || this.symbolsOf(font) !== null) return bytes;
    const own = this.#codePage === 'utf8' ? null : this.#fonts.get(font ?? this.#preset)?.codePage;
    // Some programs leave a Western font on Russian or Chinese text, which shows in runs of non-ASCII bytes.
    const isForeign = own === 'cp1252' && /[\u0080-\u00FF]{3}/.test(bytes);
    const codePage = own === null || own === undefined || isForeign ? this.#codePage : own;
    if (codePage === 'cp1252' && !/[\u0080-\u009F]/.test(bytes)) return bytes;
    return encodingExists(codePage)
      ? decode(Buffer.from(bytes, 'latin1'), codePage)
      : bytes.replaceAll(/[\u0080-\u00FF]/g, '\uFFFD');
  }
}
